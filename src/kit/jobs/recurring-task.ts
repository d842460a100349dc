import type { Ctx } from '../context/ctx.ts';
import type { Log } from '../ui/handle.ts';

export type Period =
  /** Once in each such period, by one process. */
  | { readonly minutes: number }
  /** Once a day from this time (`07:00`) in the instance's zone, by one process. */
  | { readonly dayAt: string }
  /** For a queue whose items are claimed one by one in the database: every process polls it. */
  | { readonly pollSeconds: number };

export interface TaskRun {
  readonly publicUrl: string;
  readonly log: Log;
  /** Aborted when the program stops, or when the run is past its time limit. */
  readonly signal: AbortSignal;
  /** Starts work that the next run does not wait for, unless the work with this key is still going on. */
  detach(key: string, work: () => Promise<unknown>): void;
}

/** Recurring work. A feature declares it in its `tasks.ts`, and `app/tasks.ts` lists it. */
export interface RecurringTask {
  /** Stored, so it never changes. What precedes a dot is the author in the journal and the `part` in the log. */
  readonly name: string;
  readonly every: Period;
  /** Runs only with a mail server, or in the demo. */
  readonly needsMail?: boolean;
  /** Also runs at each start, even if it has run in this period: the settings may have changed. */
  readonly runsAtStart?: boolean;
  /** Its first run ever waits this long after the start. At later starts it waits one minute. */
  readonly firstAfterMinutes?: number;
  /** 30 by default. */
  readonly limitMinutes?: number;
  /** `error` by default. */
  readonly failureLevel?: 'warn';
  /** Does all that is due at `ctx.now()`, however late. It is repeated after a crash, so it must store what it has done. */
  run(ctx: Ctx, run: TaskRun): Promise<unknown>;
}
