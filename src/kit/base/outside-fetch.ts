// Node's `fetch` cannot be given the resolver that guards against private addresses, and decodes compressions that it did not
// ask for. Outside services are therefore called through `node:http`.
import { request as httpRequest, type IncomingMessage } from 'node:http';
import { request as httpsRequest } from 'node:https';
import type { LookupFunction } from 'node:net';
import { pipeline, Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';

export interface OutsideRequest extends Pick<RequestInit, 'method' | 'headers' | 'signal'> {
  /** An iterable is sent as it is read, and needs a `content-length` header. */
  readonly body?: RequestInit['body'] | Uint8Array | AsyncIterable<Uint8Array> | undefined;
  /** A redirection is never followed. With `error` it rejects, and is otherwise answered as it is. */
  readonly redirect?: RequestInit['redirect'];
  /** Resolves the host's name, on a connection that no other request shares. */
  readonly lookup?: LookupFunction | undefined;
}

const silenceMaxMs = 300_000;
const redirections = [301, 302, 303, 307, 308];
const withoutBody = [204, 205, 304];

/** Like `fetch`. It rejects an answer that is compressed with anything but gzip. */
export async function outsideFetch(url: string | URL, given: OutsideRequest = {}): Promise<Response> {
  const headers = new Headers(given.headers);
  const body = await encodeBody(given.body, headers);
  const send = new URL(url).protocol === 'https:' ? httpsRequest : httpRequest;
  const answer = await new Promise<IncomingMessage>((resolve, reject) => {
    const request = send(url, {
      method: given.method ?? 'GET',
      headers: {
        'user-agent': 'Totem',
        accept: '*/*',
        'accept-encoding': 'gzip',
        ...Object.fromEntries(headers),
      },
      signal: given.signal ?? undefined,
      timeout: silenceMaxMs,
      ...(given.lookup && { agent: false, lookup: given.lookup }),
    });
    request.on('response', resolve).on('error', reject);
    request.on('timeout', () => request.destroy(new Error('ETIMEDOUT')));
    request.on('close', () => reject(new Error('the connection closed without an answer')));
    if (body instanceof Readable) pipeline(body, request, (error) => error && reject(error));
    else request.end(body);
  });
  try {
    return responseOf(answer, given);
  } catch (error) {
    answer.destroy();
    throw error;
  }
}

async function encodeBody(
  body: OutsideRequest['body'],
  headers: Headers,
): Promise<Uint8Array | Readable | undefined> {
  if (body === null || body === undefined) return undefined;
  if (body instanceof Uint8Array) return body;
  if (typeof body === 'object' && Symbol.asyncIterator in body)
    return Readable.from(body, { objectMode: false });
  if (body instanceof URLSearchParams && !headers.has('content-type'))
    headers.set('content-type', 'application/x-www-form-urlencoded;charset=UTF-8');
  return new Uint8Array(await new Response(body).arrayBuffer());
}

function responseOf(answer: IncomingMessage, { redirect }: OutsideRequest): Response {
  const { statusCode: status = 0 } = answer;
  if (redirect === 'error' && redirections.includes(status)) throw new Error('unexpected redirect');
  const headers = new Headers();
  for (const [name, values = []] of Object.entries(answer.headersDistinct))
    for (const value of values) headers.append(name, value);
  if (withoutBody.includes(status)) {
    answer.resume();
    return new Response(null, { status, headers });
  }
  const encoding = headers.get('content-encoding') ?? '';
  if (/\b(br|zstd|deflate|compress)\b/i.test(encoding))
    throw new Error(`the answer is compressed with ${encoding}, which was not asked for`);
  // The reader of the body gets the error.
  const body = /gzip/i.test(encoding) ? pipeline(answer, createGunzip(), () => {}) : answer;
  const stream = Readable.toWeb(body, { strategy: { highWaterMark: 2 } }) as ReadableStream<Uint8Array>;
  return new Response(stream, { status, headers });
}
