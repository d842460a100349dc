import { setMaxListeners } from 'node:events';
import type { Ctx } from '#kit/context/ctx.ts';
import { DatabaseUnavailable } from '#kit/db/database-error.ts';
import type { RecurringTask, TaskRun } from '#kit/jobs/recurring-task.ts';
import { describeError, minuteMs, storedError, type TaskState } from './rules.ts';

export type Outcome = Partial<Pick<TaskState, 'succeededAt' | 'failedAt' | 'error'>>;

type Instance = Pick<TaskRun, 'publicUrl' | 'log'>;

const defaultLimitMinutes = 30;

/** Runs one task in this process, and keeps its outcome until the scheduler stores it. */
export class TaskRunner {
  readonly name: string;
  readonly task: RecurringTask;
  /** True from the claim to the end of the run. */
  hasClaim = false;
  isRunning = false;
  startedAt: Date | null = null;
  unsaved: Outcome | null = null;
  readonly detached = new Map<string, Promise<unknown>>();
  readonly #ctx: Ctx;
  readonly #instance: Instance;
  #controller = new AbortController();

  constructor(ctx: Ctx, task: RecurringTask, { publicUrl, log }: Instance) {
    this.name = task.name;
    this.task = task;
    this.#ctx = { ...ctx, author: { kind: 'system', id: task.name.replace(/\..*/, ''), mandateId: null } };
    this.#instance = { publicUrl, log };
  }

  /** Never rejects. An aborted run may have left work undone, so it is no success. */
  async run(): Promise<void> {
    if (this.#controller.signal.aborted) this.#controller = new AbortController();
    const { signal } = this.#controller;
    setMaxListeners(0, signal);
    this.startedAt = this.#ctx.now();
    this.isRunning = true;
    try {
      await this.task.run(this.#ctx, { ...this.#instance, signal, detach: this.#detach.bind(this) });
      if (!signal.aborted) this.unsaved = { ...this.unsaved, succeededAt: this.startedAt };
    } catch (error) {
      if (!signal.aborted) this.#fail(error);
    }
    this.isRunning = false;
    this.hasClaim = false;
  }

  abort(): void {
    this.#controller.abort();
  }

  /** A late run keeps its claim until it ends, so that a second one never overlaps it. */
  abortIfLate(): void {
    if (!this.isRunning || !this.startedAt || this.#controller.signal.aborted) return;
    const { limitMinutes = defaultLimitMinutes } = this.task;
    if (this.#ctx.now().getTime() - this.startedAt.getTime() < limitMinutes * minuteMs) return;
    this.#fail(new Error(`Still running after ${limitMinutes} minutes`));
    this.abort();
  }

  #detach(key: string, work: () => Promise<unknown>): void {
    if (this.detached.has(key) || this.#controller.signal.aborted) return;
    const done = work()
      .catch((error: unknown) => this.#fail(error))
      .finally(() => this.detached.delete(key));
    this.detached.set(key, done);
  }

  #fail(cause: unknown): void {
    const error = describeError(cause);
    this.unsaved = { ...this.unsaved, failedAt: this.startedAt, error: storedError(error) };
    // The scheduler logs an outage once a minute. Each queue would do so at every poll.
    if (cause instanceof DatabaseUnavailable && 'pollSeconds' in this.task.every) return;
    const level = this.task.failureLevel ?? 'error';
    this.#instance.log({ level, part: this.#ctx.author.id, task: this.name, error });
  }
}
