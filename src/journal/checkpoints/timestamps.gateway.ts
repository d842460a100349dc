import { randomBytes } from 'node:crypto';
import { SignedData } from '@peculiar/asn1-cms';
import { AsnConvert, OctetString } from '@peculiar/asn1-schema';
import { MessageImprint, TimeStampReq, TimeStampResp, TSTInfo } from '@peculiar/asn1-tsp';
import { AlgorithmIdentifier } from '@peculiar/asn1-x509';
import { outsideFetch } from '#kit/base/outside-fetch.ts';
import type { TimestampAuthority } from './timestamps.rules.ts';

const sha256Oid = '2.16.840.1.101.3.4.2.1';
const answerBytesMax = 65_536;
const limitMs = 15_000;

/** RFC 3161 §3.4, over HTTP. Only a hash is sent. A user name and password in the address are sent as Basic authentication. */
export function timestampAuthority(address: string, stopped: AbortSignal): TimestampAuthority {
  const url = new URL(address);
  const headers = new Headers({ 'content-type': 'application/timestamp-query' });
  if (url.username) {
    const credentials = Buffer.from(decodeURIComponent(`${url.username}:${url.password}`));
    headers.set('authorization', `Basic ${credentials.toString('base64')}`);
  }
  return {
    name: url.hostname,
    stamp: async (hash) => {
      const query = queryFor(hash);
      const response = await outsideFetch(url.origin + url.pathname + url.search, {
        method: 'POST',
        headers,
        body: AsnConvert.serialize(query),
        redirect: 'error',
        signal: AbortSignal.any([stopped, AbortSignal.timeout(limitMs)]),
      });
      const token = await bodyOf(response);
      return { token, time: timeIn(token, query) };
    },
  };
}

function queryFor(hash: string): TimeStampReq {
  return new TimeStampReq({
    certReq: true,
    // The first byte keeps the integer positive and minimal, as DER requires.
    nonce: new Uint8Array([1, ...randomBytes(8)]).buffer,
    messageImprint: new MessageImprint({
      hashAlgorithm: new AlgorithmIdentifier({ algorithm: sha256Oid, parameters: null }),
      hashedMessage: new OctetString(new Uint8Array(Buffer.from(hash, 'hex'))),
    }),
  });
}

async function bodyOf(response: Response): Promise<Buffer> {
  let body = Buffer.alloc(0);
  for await (const chunk of response.body ?? []) {
    body = Buffer.concat([body, chunk]);
    if (body.length > answerBytesMax) throw new Error('The timestamp authority’s answer is too large');
  }
  if (!response.ok) throw new Error(`The timestamp authority answered HTTP ${response.status}`);
  return body;
}

/** Checks that the token answers this query. Its signature is left to whoever trusts the authority's certificate. */
function timeIn(token: Uint8Array, query: TimeStampReq): Date {
  const { status, timeStampToken } = AsnConvert.parse(token, TimeStampResp);
  const content =
    timeStampToken && AsnConvert.parse(timeStampToken.content, SignedData).encapContentInfo.eContent;
  if (!content?.single) throw new Error(`The timestamp authority refused, with status ${status.status}`);
  const info = AsnConvert.parse(content.single.buffer, TSTInfo);
  const asked = ({ messageImprint, nonce }: TimeStampReq | TSTInfo): Buffer =>
    Buffer.concat([
      Buffer.from(messageImprint.hashedMessage.buffer),
      Buffer.from(nonce ?? new ArrayBuffer(0)),
    ]);
  if (!asked(info).equals(asked(query))) throw new Error('The timestamp answers another query');
  return info.genTime;
}
