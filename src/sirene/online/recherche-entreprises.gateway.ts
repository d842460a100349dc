import { ok, type Result, refuse } from '#kit/base/result.ts';
import { parseBoundedJson } from '#kit/formats/bounded-json.ts';
import {
  type OnlineRegister,
  questionAddress,
  type RecordRefusal,
  type RecordService,
  readOnlineAnswer,
  readRecordPage,
} from './api.rules.ts';
import type { DatasetAddresses } from './datasets.rules.ts';

/** Lets through so many a second, in the order in which they come, whoever they are. */
export class Turnstile {
  readonly #most: number;
  readonly #clock: { readonly now: () => number; readonly wait: (milliseconds: number) => Promise<void> };
  /** The last ones let through, oldest first. */
  readonly #passed: number[] = [];
  #closedUntil = 0;
  #line: Promise<void> = Promise.resolve();

  constructor(most: number, clock: { now: () => number; wait: (milliseconds: number) => Promise<void> }) {
    this.#most = most;
    this.#clock = clock;
  }

  /** Once it is one’s turn. */
  pass(): Promise<void> {
    this.#line = this.#line.then(() => this.#turn());
    return this.#line;
  }

  /** Nobody goes through for so long. */
  closeFor(milliseconds: number): void {
    this.#closedUntil = Math.max(this.#closedUntil, this.#clock.now() + milliseconds);
  }

  async #turn(): Promise<void> {
    for (;;) {
      const now = this.#clock.now();
      const oldest = this.#passed.length < this.#most ? 0 : (this.#passed[0] ?? 0) + 1_000;
      const pause = Math.max(oldest, this.#closedUntil) - now;
      if (pause <= 0) break;
      await this.#clock.wait(pause);
    }
    this.#passed.push(this.#clock.now());
    if (this.#passed.length > this.#most) this.#passed.shift();
  }
}

/** What it stands on: the clock, a way to wait and a way to fetch are arguments. */
export interface OnlineTools {
  readonly base: string;
  readonly datasets?: DatasetAddresses | undefined;
  readonly now: () => number;
  readonly wait: (milliseconds: number) => Promise<void>;
  readonly fetch: (url: URL, options: RequestInit) => Promise<Response>;
  /** After which an answer is given up, in milliseconds. */
  readonly patience?: number;
}

export const rechercheEntreprisesBase = 'https://recherche-entreprises.api.gouv.fr';

/** Seven calls a second from one address, says its documentation: a ceiling, not a promise. */
const callsPerSecond = 7;
const attemptsMax = 3;
const retryAfterMax = 10_000;
/** What it may ask at most: a mistaken header must not silence an instance for ever. */
const pauseMax = 3_600_000;
const userAgent = 'Totem (open-source programme of territorial labels; register of a territory)';

interface PacedClient {
  /** The reply's JSON; null when it is not JSON. */
  get(url: URL): Promise<Result<unknown, RecordRefusal>>;
  pauseLeft(): number;
}

/** Keeps to a service's rate, tries again after a failure, and sends nothing during the pause that a 429 asks for. */
function pacedClient(tools: OnlineTools, perSecond: number, longestPause: number): PacedClient {
  const turnstile = new Turnstile(perSecond, tools);
  let quietUntil = 0;
  const pauseLeft = (): number => Math.max(0, quietUntil - tools.now());
  return {
    pauseLeft,
    get: async (url) => {
      if (pauseLeft() > 0) return refuse('BUSY');
      for (let attempt = 1; ; attempt += 1) {
        await turnstile.pass();
        const heard = await hear(tools, url);
        if (heard.kind === 'answer') return ok(heard.body);
        if (heard.kind === 'rejected') return refuse('REJECTED');
        const pause = heard.kind === 'busy' ? heard.retryAfter : 250 * 2 ** attempt;
        if (heard.kind === 'busy' && (pause > retryAfterMax || attempt === attemptsMax)) {
          quietUntil = tools.now() + Math.min(pause, longestPause);
          return refuse('BUSY');
        }
        if (attempt === attemptsMax) return refuse('UNREACHABLE');
        if (heard.kind === 'busy') turnstile.closeFor(pause);
        else await tools.wait(pause);
      }
    },
  };
}

function recordService(client: PacedClient, base: string, path: string): RecordService {
  return {
    host: new URL(base).host,
    pauseLeft: client.pauseLeft,
    records: async (parameters) => {
      const url = new URL(path, base.endsWith('/') ? base : `${base}/`);
      url.search = new URLSearchParams(parameters).toString();
      const body = await client.get(url);
      if (!body.ok) return body;
      const page = readRecordPage(body.value);
      return page === null ? refuse('NOT_UNDERSTOOD') : ok(page);
    },
  };
}

/** An Opendatasoft dataset (Explore API 2.1). Its quota is daily, so it may ask for a day's pause. */
function dataset(tools: OnlineTools, base: string | null | undefined): RecordService | null {
  return base
    ? recordService(pacedClient({ ...tools, patience: 20_000 }, 2, 86_400_000), base, 'records')
    : null;
}

/** API recherche-entreprises (https://recherche-entreprises.api.gouv.fr/docs): no key, public data, Licence Ouverte 2.0. */
export function rechercheEntreprises(tools: OnlineTools): OnlineRegister {
  const client = pacedClient(tools, callsPerSecond, pauseMax);
  return {
    host: new URL(tools.base).host,
    pauseLeft: client.pauseLeft,
    services: {
      companies: recordService(client, tools.base, 'search'),
      ratios: dataset(tools, tools.datasets?.ratios),
      bodacc: dataset(tools, tools.datasets?.bodacc),
    },
    ask: async (question) => {
      const address = questionAddress(tools.base, question);
      if (!address.ok) return refuse(address.fault);
      const body = await client.get(address.url);
      if (!body.ok)
        return refuse(...body.refusals.map((one) => (one === 'REJECTED' ? 'NOT_UNDERSTOOD' : one)));
      const answer = readOnlineAnswer(body.value);
      return answer === null ? refuse('NOT_UNDERSTOOD') : ok(answer);
    },
  };
}

type Heard =
  | { readonly kind: 'answer'; readonly body: unknown }
  | { readonly kind: 'busy'; readonly retryAfter: number }
  | { readonly kind: 'rejected' }
  | { readonly kind: 'failed' };

async function hear({ fetch, now, patience = 8_000 }: OnlineTools, url: URL): Promise<Heard> {
  try {
    const response = await fetch(url, {
      headers: { 'user-agent': userAgent, accept: 'application/json' },
      signal: AbortSignal.timeout(patience),
      redirect: 'error',
    });
    if (response.status === 429) {
      await response.body?.cancel();
      return { kind: 'busy', retryAfter: delayOf(response.headers.get('retry-after'), now()) };
    }
    if (response.status >= 500) {
      await response.body?.cancel();
      return { kind: 'failed' };
    }
    const body = await response.text();
    if (response.status === 400 || response.status === 422) return { kind: 'rejected' };
    return { kind: 'answer', body: response.ok ? parsed(body) : null };
  } catch {
    // Refused, unknown host, cut in the middle, or past our patience: whichever it is, it may be tried again.
    return { kind: 'failed' };
  }
}

function parsed(body: string): unknown {
  try {
    return parseBoundedJson(body);
  } catch {
    return null;
  }
}

/** Retry-After in milliseconds: seconds, or a date (RFC 9110, § 10.2.3); a second when it says nothing. */
function delayOf(said: string | null, now: number): number {
  if (said === null) return 1_000;
  if (/^\d+$/.test(said.trim())) return Number(said) * 1_000;
  const until = Date.parse(said);
  return Number.isNaN(until) ? 1_000 : Math.max(0, until - now);
}
