import { assert } from '#kit/base/result.ts';
import { within } from '#kit/base/within.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { RecurringTask, TaskRun } from '#kit/jobs/recurring-task.ts';
import { claimMs, describeError, isClaimed, isDue, minuteMs, neverRun, type TaskState } from './rules.ts';
import { type Outcome, TaskRunner } from './runner.actions.ts';
import { changeStates } from './states.actions.ts';

export interface SchedulerOptions extends Pick<TaskRun, 'publicUrl' | 'log'> {
  /** No other process can use this database, so another's claim was left by a crash. */
  readonly isAlone?: boolean;
  /** How long a task waits for the one before it. They run in turn, to leave database connections to pages. */
  readonly turnMs?: number;
}

const pollMs = 2_000;
const defaultTurnMs = 5_000;
const defaultStopMs = 20_000;

/** Runs the recurring tasks: see docs/reference/jobs.md#recurring-tasks. */
export class Scheduler {
  readonly #id = crypto.randomUUID();
  readonly #ctx: Ctx;
  readonly #options: SchedulerOptions;
  readonly #runners: readonly TaskRunner[];
  readonly #createdAt: Date;
  readonly #pending = new Set<Promise<unknown>>();
  readonly #asked = new Set<string>();
  #timers: NodeJS.Timeout[] = [];
  #lastSave: Promise<unknown> = Promise.resolve();
  #round: Promise<void> = Promise.resolve();
  #isClaiming = false;
  #isStopped = false;

  constructor(ctx: Ctx, tasks: readonly RecurringTask[], options: SchedulerOptions) {
    assert(new Set(tasks.map((task) => task.name)).size === tasks.length, 'each task has its own name');
    // A malformed period throws here, and not later, when it would keep every task from being claimed.
    for (const { every, name } of tasks) isDue(every, neverRun(name), ctx.now());
    this.#ctx = ctx;
    this.#options = options;
    this.#runners = tasks.map((task) => new TaskRunner(ctx, task, options));
    this.#createdAt = ctx.now();
  }

  start(): void {
    void this.runDue();
    this.#timers = [setInterval(() => this.poll(), pollMs), setInterval(() => this.runDue(), minuteMs)];
  }

  /** Starts the tasks that poll a queue. It writes nothing: `runDue` stores their outcomes. */
  poll(): void {
    const now = this.#ctx.now().getTime();
    for (const runner of this.#runners) {
      const { every } = runner.task;
      if (!('pollSeconds' in every) || runner.isRunning || this.#isStopped) continue;
      const elapsed = Math.abs(now - (runner.startedAt?.getTime() ?? 0));
      if (elapsed >= every.pollSeconds * 1000 - pollMs / 2) void this.#track(runner.run());
    }
  }

  /** Claims the other tasks that are due, and resolves when each has ended or has had its turn. Never rejects. */
  runDue(): Promise<void> {
    for (const runner of this.#runners) runner.abortIfLate();
    if (!this.#isClaiming && !this.#isStopped) this.#round = this.#track(this.#claimAndRun());
    return this.#round;
  }

  get taskNames(): string[] {
    return this.#runners.map(({ name }) => name);
  }

  /** Runs this task as soon as it can be claimed, even if it has run in this period. */
  runSoon(name: string): void {
    this.#asked.add(name);
    void this.#lastSave.then(() => this.runDue());
  }

  /** Resolves when nothing is running. */
  async idle(): Promise<void> {
    while (this.#pending.size > 0) await Promise.all(this.#pending);
    await Promise.all(this.#runners.flatMap((runner) => [...runner.detached.values()]));
  }

  /** Gives the claimed tasks one turn's time to end. Then aborts the runs, and waits for them this long at most. */
  async stop(waitMs: number = defaultStopMs): Promise<void> {
    for (const timer of this.#timers) clearInterval(timer);
    await within(this.#options.turnMs ?? defaultTurnMs, this.#round);
    this.#isStopped = true;
    for (const runner of this.#runners) runner.abort();
    await within(waitMs, this.idle());
  }

  #track<T>(work: Promise<T>): Promise<T> {
    this.#pending.add(work);
    return work.finally(() => this.#pending.delete(work));
  }

  async #claimAndRun(): Promise<void> {
    this.#isClaiming = true;
    const claimed = await this.#save({ claims: true });
    this.#isClaiming = false;
    for (const runner of claimed) {
      if (this.#isStopped) runner.hasClaim = false;
      else await this.#takeTurn(runner);
    }
    if (claimed.length > 0) await this.#save({ claims: false });
  }

  /** The short runs of every minute are stored together afterwards. Others are stored at once, so that a crash does not repeat them. */
  async #takeTurn(runner: TaskRunner): Promise<void> {
    const run = runner.run();
    await within(this.#options.turnMs ?? defaultTurnMs, run);
    if (runner.isRunning) void this.#track(run.then(() => this.#save({ claims: false })));
    else if ('dayAt' in runner.task.every) await this.#save({ claims: false });
  }

  /** Returns the tasks that it claimed. After a failure, the outcomes wait for the next call. */
  #save({ claims }: { claims: boolean }): Promise<TaskRunner[]> {
    const saving = this.#lastSave
      .then(() => this.#write(claims))
      .catch((error: unknown) => {
        this.#options.log({ level: 'error', part: 'scheduler', error: describeError(error) });
        return [];
      });
    this.#lastSave = saving;
    return saving;
  }

  /** One transaction stores the outcomes and releases the ended runs. With `claims`, it also renews and takes claims. */
  async #write(claims: boolean): Promise<TaskRunner[]> {
    const saved = new Map<TaskRunner, Outcome | null>();
    const claimed: TaskRunner[] = [];
    await changeStates(this.#ctx, this.#runners, (runner, stored) => {
      const now = this.#ctx.now();
      const state = runner.unsaved ? { ...stored, ...runner.unsaved } : stored;
      saved.set(runner, runner.unsaved);
      const isOwn = state.claimedBy === this.#id;
      if (!isOwn && !this.#options.isAlone && isClaimed(state, now)) return state;
      const withClaim = { ...state, claimedBy: this.#id, claimedUntil: new Date(now.getTime() + claimMs) };
      if (runner.hasClaim) return claims ? withClaim : state;
      if (claims && this.#mustRun(runner, state, now)) {
        claimed.push(runner);
        return withClaim;
      }
      return isOwn ? { ...state, claimedBy: null, claimedUntil: null } : state;
    });
    for (const [runner, outcome] of saved) if (runner.unsaved === outcome) runner.unsaved = null;
    for (const runner of claimed) runner.hasClaim = true;
    return claimed;
  }

  #mustRun({ task, startedAt }: TaskRunner, state: TaskState, now: Date): boolean {
    if (this.#asked.delete(task.name)) return true;
    if (task.runsAtStart && startedAt === null) return true;
    const first = task.firstAfterMinutes ?? 0;
    const minutesUp = Math.round(Math.abs(now.getTime() - this.#createdAt.getTime()) / minuteMs);
    return minutesUp >= (state.succeededAt ? Math.min(first, 1) : first) && isDue(task.every, state, now);
  }
}
