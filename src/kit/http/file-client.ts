// Downloads many small files from addresses that users gave.
import { ok, type Result, refuse } from '../base/result.ts';
import {
  type ClientOptions,
  type GuardedAnswer,
  guardedRequest,
  type RequestFailure,
} from './guarded-client.ts';

export type DownloadFailure =
  | 'NOT_ALLOWED'
  | 'UNREACHABLE'
  | 'CERTIFICATE'
  | 'TOO_SLOW'
  | 'GONE'
  | 'HTTP_ERROR'
  | 'REDIRECTS'
  | 'COMPRESSED'
  | 'TOO_HEAVY'
  | 'HOST_SKIPPED';

interface Options extends ClientOptions {
  readonly accept: string;
  readonly bytesMax: number;
}

const redirectsMax = 3;
const redirectStatuses = [301, 302, 303, 307, 308];
/** After this many failures in a row, a host is down or asks for fewer requests. */
const hostFailuresMax = 10;

function failureOf(failure: RequestFailure | null): DownloadFailure {
  if (failure === 'address') return 'NOT_ALLOWED';
  if (failure === 'timeout') return 'TOO_SLOW';
  return failure === 'tls' || failure?.startsWith('certificate') ? 'CERTIFICATE' : 'UNREACHABLE';
}

function fileOf({ status, headers, body }: GuardedAnswer): Result<Buffer, DownloadFailure> {
  if (status !== 200) return refuse(status === 404 || status === 410 ? 'GONE' : 'HTTP_ERROR');
  // Nothing is unpacked: a few kilobytes could fill the memory, or reach a fault of the decoder.
  if (/gzip|br|deflate|zstd|compress/i.test(headers['content-encoding'] ?? '')) return refuse('COMPRESSED');
  return body === null ? refuse('TOO_HEAVY') : ok(body);
}

export class FileClient {
  readonly #options: Options;
  readonly #hostFailures = new Map<string, number>();

  constructor(options: Options) {
    this.#options = options;
  }

  /** The target of each redirect is checked like the first address. */
  async download(address: string): Promise<Result<Buffer, DownloadFailure>> {
    let url = URL.parse(address);
    for (let redirects = 0; redirects <= redirectsMax; redirects += 1) {
      if (url === null) return refuse('NOT_ALLOWED');
      const answer = await this.#get(url);
      if (typeof answer === 'string') return refuse(answer);
      const { location } = answer.headers;
      if (!location || !redirectStatuses.includes(answer.status)) return fileOf(answer);
      url = URL.parse(location, url.href);
    }
    return refuse('REDIRECTS');
  }

  async #get({ host, href }: URL): Promise<GuardedAnswer | DownloadFailure> {
    const failures = (): number => this.#hostFailures.get(host) ?? 0;
    if (failures() >= hostFailuresMax) return 'HOST_SKIPPED';
    const { accept, bytesMax } = this.#options;
    const headers = { 'user-agent': 'Totem', accept, 'accept-encoding': 'identity' };
    const answer = await guardedRequest(this.#options, { method: 'GET', url: href, headers, bytesMax });
    const isAnswered = answer !== null && typeof answer !== 'string';
    const isDown = isAnswered ? answer.status === 429 || answer.status >= 500 : answer !== 'address';
    this.#hostFailures.set(host, isDown ? failures() + 1 : 0);
    return isAnswered ? answer : failureOf(answer);
  }
}
