import type { LookupAddress } from 'node:dns';
import { lookup } from 'node:dns/promises';
import { request as httpRequest } from 'node:http';
import { request as httpsRequest } from 'node:https';
import type { LookupFunction } from 'node:net';
import type { TLSSocket } from 'node:tls';
import { isListed, isPublicAddress, urlFault } from './address.rules.ts';
import { type Failure, failedWith, type PostWebhook, timeoutMs } from './delivery.rules.ts';

interface PostOptions {
  /** The private addresses and ranges that the operator allows. */
  readonly allowed: readonly string[];
  readonly stopped: AbortSignal;
  readonly resolve?: (hostname: string) => Promise<readonly LookupAddress[]>;
  readonly timeoutMs?: number;
}

class PostError extends Error {
  readonly failure: Failure;
  constructor(failure: Failure) {
    super(failure);
    this.failure = failure;
  }
}

/** By the error code of Node and OpenSSL. */
const certificateFailures: Readonly<Record<string, Failure>> = {
  DEPTH_ZERO_SELF_SIGNED_CERT: 'certificate_untrusted',
  SELF_SIGNED_CERT_IN_CHAIN: 'certificate_untrusted',
  UNABLE_TO_GET_ISSUER_CERT: 'certificate_untrusted',
  UNABLE_TO_GET_ISSUER_CERT_LOCALLY: 'certificate_untrusted',
  UNABLE_TO_VERIFY_LEAF_SIGNATURE: 'certificate_untrusted',
  ERR_TLS_CERT_ALTNAME_INVALID: 'certificate_name',
  CERT_HAS_EXPIRED: 'certificate_dates',
  CERT_NOT_YET_VALID: 'certificate_dates',
};

function failureOf(error: NodeJS.ErrnoException, socket: TLSSocket | null): Failure {
  if (error instanceof PostError) return error.failure;
  const { code = '' } = error;
  if (socket?.authorizationError) return certificateFailures[code] ?? 'certificate';
  return code === 'EPROTO' || code.startsWith('ERR_SSL_') ? 'tls' : 'connection';
}

/** The socket connects to the addresses checked here and to no other, so a name that changes its answer gains nothing. */
function checkedLookup({
  allowed,
  resolve = (name) => lookup(name, { all: true }),
}: PostOptions): LookupFunction {
  const mayConnect = ({ address }: LookupAddress): boolean =>
    isPublicAddress(address) || isListed(address, allowed);
  return (hostname, { all }, done) => {
    const answer = (found: readonly LookupAddress[]): void => {
      const [first] = found;
      if (!first) done(new PostError('dns'), []);
      else if (!found.every(mayConnect)) done(new PostError('address'), []);
      else if (all) done(null, [...found]);
      else done(null, first.address, first.family);
    };
    resolve(hostname).then(answer, () => answer([]));
  };
}

/**
 * Sends each request on a new connection, with Node's own client: it follows no redirect, and without the global agent it uses
 * no proxy. The connection is closed after the answer's headers, so its body is never read.
 */
export function webhookPoster(options: PostOptions): PostWebhook {
  const { allowed, stopped } = options;
  return async ({ url, headers, body }) => {
    // An IP address is not looked up, and the operator's list may have changed since the endpoint was saved.
    if (urlFault(url, allowed) !== null) return failedWith('address');
    if (stopped.aborted) return null;
    return new Promise((resolve) => {
      const send = new URL(url).protocol === 'https:' ? httpsRequest : httpRequest;
      const request = send(url, { method: 'POST', headers, agent: false, lookup: checkedLookup(options) });
      const end: typeof resolve = (outcome) => {
        clearTimeout(timer);
        stopped.removeEventListener('abort', stop);
        resolve(outcome);
        request.destroy();
      };
      const stop = (): void => end(null);
      const timer = setTimeout(() => end(failedWith('timeout')), options.timeoutMs ?? timeoutMs);
      stopped.addEventListener('abort', stop);
      request.on('response', ({ statusCode = 0, headers: answered }) =>
        end({ status: statusCode, failure: null, retryAfter: answered['retry-after'] ?? null }),
      );
      request.on('error', (error) => end(failedWith(failureOf(error, request.socket as TLSSocket | null))));
      request.on('close', () => end(failedWith('connection')));
      request.end(body);
    });
  };
}
