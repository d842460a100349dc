import { newSecret } from '../base/ids.ts';
import type { Ctx } from '../context/ctx.ts';
import type { RunningJob } from '../context/running-job.ts';
import { DatabaseUnavailable } from '../db/database-error.ts';
import type { Visit } from '../http/visit.ts';
import type { JobRequest } from './job-request.ts';
import type { KeptAnswer } from './kept-answer.ts';

export type Phase =
  'working' | 'waiting' | 'reading' | 'downloading' | 'checking' | 'writing' | 'undoing' | 'exporting';

export interface Progress {
  readonly phase: Phase;
  /** Any unit if `total` is known. Otherwise bytes while exporting, or else rows. */
  readonly done: number;
  readonly total: number | null;
}

const waiting: Progress = { phase: 'waiting', done: 0, total: null };

/** One request whose work may outlast its answer. */
export class Job implements RunningJob {
  readonly id: string;
  readonly request: JobRequest;
  /** The value of the cookie that ties it to a browser. */
  readonly browser: string;
  readonly #abort = new AbortController();
  readonly #end = Promise.withResolvers<void>();
  transaction: RunningJob['transaction'] = 'none';
  reported: Progress = { phase: 'working', done: 0, total: null };
  /** The percentages between which the rows that are being exported move the bar. */
  exportStep = { from: 0, to: 100 };
  /** Its sender can follow a progress page. */
  isFromPage: boolean;
  /** False until its upload has arrived: an answer would cut it. */
  hasBody: boolean;
  /** Its screen's own, so that the progress page is drawn without the database. */
  frame: Pick<Visit, 'site' | 'viewer' | 'lang' | 'href'> | null = null;
  /** The record whose page shows this job. */
  subject: string | null = null;
  /** That record's name, for the progress page. */
  name = '';
  /** What a program is answered if the work lasts, counted from `since`. */
  forPrograms: { readonly answer: () => Response; readonly since: number } | null = null;
  /** Somebody was answered before the end, or waits for the same work: its answer must be kept. */
  isKept = false;
  state: 'running' | 'done' | 'failed' = 'running';
  /** From `performance.now()`. */
  endedAt: number | null = null;
  answer: KeptAnswer | null = null;
  isCollected = false;
  /** Its browser was sent back to the page that it had asked for, where the answer is given. */
  isExpectedBack = false;

  constructor(processId: string, request: JobRequest) {
    this.id = `${processId}.${newSecret()}`;
    this.request = request;
    this.browser = request.browser ?? newSecret();
    this.isFromPage = request.isFromPage;
    this.hasBody = !request.route.upload;
  }

  get isLong(): boolean {
    return Boolean(this.request.route.job);
  }

  get signal(): AbortSignal {
    return this.#abort.signal;
  }

  get ended(): Promise<void> {
    return this.#end.promise;
  }

  get progress(): Progress {
    return !this.isLong || this.transaction === 'asked' ? waiting : this.reported;
  }

  get personId(): string | null {
    return this.frame?.viewer.personId ?? null;
  }

  /** Whether this is the browser that started it, with the same session. */
  belongsTo({ browser, session }: Pick<JobRequest, 'browser' | 'session'>): boolean {
    return browser === this.browser && session === this.request.session;
  }

  interrupt(): void {
    this.#abort.abort(new DatabaseUnavailable(new Error('the job was interrupted: Totem is stopping')));
  }

  end(state: 'done' | 'failed'): void {
    this.state = state;
    this.endedAt = performance.now();
    this.#end.resolve();
  }
}

export function jobOf({ job }: Pick<Ctx, 'job'>): Job | null {
  return job instanceof Job ? job : null;
}
