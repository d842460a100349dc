// The one client for addresses that users give: webhooks, and the sites of a network.
import type { LookupAddress } from 'node:dns';
import { lookup } from 'node:dns/promises';
import { request as httpRequest, type IncomingHttpHeaders, type IncomingMessage } from 'node:http';
import { request as httpsRequest } from 'node:https';
import type { LookupFunction } from 'node:net';
import type { TLSSocket } from 'node:tls';
import { isListed, isPublicAddress, urlFault } from './outside-address.ts';

/** Why a request got no usable answer. */
export type RequestFailure =
  | 'address'
  | 'dns'
  | 'connection'
  | 'tls'
  | 'certificate'
  | 'certificate_untrusted'
  | 'certificate_name'
  | 'certificate_dates'
  | 'timeout';

export interface ClientOptions {
  /** The private addresses and ranges that the operator allows. */
  readonly allowed: readonly string[];
  readonly stopped?: AbortSignal | undefined;
  readonly resolve?: (hostname: string) => Promise<readonly LookupAddress[]>;
  /** For the whole exchange, so an answer that trickles in ends too. */
  readonly timeoutMs: number;
}

interface GuardedRequest {
  readonly method: 'GET' | 'POST';
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string;
  /** Reads the body of an answer of status 200, up to this size. Without it, no body is read. */
  readonly bytesMax?: number;
}

export interface GuardedAnswer {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  /** Null when it is larger than `bytesMax`. */
  readonly body: Buffer | null;
}

export class RequestError extends Error {
  readonly failure: RequestFailure;
  constructor(failure: RequestFailure) {
    super(failure);
    this.failure = failure;
  }
}

/** By the error code of Node and OpenSSL. */
const certificateFailures: Readonly<Record<string, RequestFailure>> = {
  DEPTH_ZERO_SELF_SIGNED_CERT: 'certificate_untrusted',
  SELF_SIGNED_CERT_IN_CHAIN: 'certificate_untrusted',
  UNABLE_TO_GET_ISSUER_CERT: 'certificate_untrusted',
  UNABLE_TO_GET_ISSUER_CERT_LOCALLY: 'certificate_untrusted',
  UNABLE_TO_VERIFY_LEAF_SIGNATURE: 'certificate_untrusted',
  ERR_TLS_CERT_ALTNAME_INVALID: 'certificate_name',
  CERT_HAS_EXPIRED: 'certificate_dates',
  CERT_NOT_YET_VALID: 'certificate_dates',
};

function failureOf(error: NodeJS.ErrnoException, socket: TLSSocket | null): RequestFailure {
  if (error instanceof RequestError) return error.failure;
  const { code = '' } = error;
  if (socket?.authorizationError) return certificateFailures[code] ?? 'certificate';
  return code === 'EPROTO' || code.startsWith('ERR_SSL_') ? 'tls' : 'connection';
}

/** The socket connects to the addresses checked here and to no other, so a name that changes its answer gains nothing. */
export function checkedLookup({
  allowed,
  resolve = (name) => lookup(name, { all: true }),
}: Pick<ClientOptions, 'allowed' | 'resolve'>): LookupFunction {
  const mayConnect = ({ address }: LookupAddress): boolean =>
    isPublicAddress(address) || isListed(address, allowed);
  return (hostname, { all }, done) => {
    const answer = (found: readonly LookupAddress[]): void => {
      const [first] = found;
      if (!first) done(new RequestError('dns'), []);
      else if (!found.every(mayConnect)) done(new RequestError('address'), []);
      else if (all) done(null, [...found]);
      else done(null, first.address, first.family);
    };
    resolve(hostname).then(answer, () => answer([]));
  };
}

async function bodyOf(response: IncomingMessage, bytesMax: number | undefined): Promise<Buffer | null> {
  if (bytesMax === undefined || response.statusCode !== 200) return Buffer.alloc(0);
  if (Number(response.headers['content-length']) > bytesMax) return null;
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of response as AsyncIterable<Buffer>) {
    size += chunk.length;
    if (size > bytesMax) return null;
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

/**
 * Sends the request on a new connection, with Node's own client: it follows no redirect, and without the global agent it uses no
 * proxy. Answers null when the program stops meanwhile.
 */
export async function guardedRequest(
  options: ClientOptions,
  { method, url, headers, body, bytesMax }: GuardedRequest,
): Promise<GuardedAnswer | RequestFailure | null> {
  const { allowed, stopped } = options;
  // An IP address is not looked up, and the operator's list may have changed since the address was saved.
  if (urlFault(url, allowed) !== null) return 'address';
  if (stopped?.aborted) return null;
  return new Promise((resolve) => {
    const send = new URL(url).protocol === 'https:' ? httpsRequest : httpRequest;
    const request = send(url, { method, headers, agent: false, lookup: checkedLookup(options) });
    const end: typeof resolve = (outcome) => {
      clearTimeout(timer);
      stopped?.removeEventListener('abort', stop);
      resolve(outcome);
      request.destroy();
    };
    const stop = (): void => end(null);
    const closed = (): void => end('connection');
    const timer = setTimeout(() => end('timeout'), options.timeoutMs);
    stopped?.addEventListener('abort', stop);
    request.on('response', (response) => {
      request.off('close', closed);
      bodyOf(response, bytesMax).then(
        (read) => end({ status: response.statusCode ?? 0, headers: response.headers, body: read }),
        closed,
      );
    });
    request.on('error', (error) => end(failureOf(error, request.socket as TLSSocket | null)));
    request.on('close', closed);
    request.end(body);
  });
}
