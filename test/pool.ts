// Runs the jobs of a test run, one for each core.
import { availableParallelism, totalmem } from 'node:os';

export interface Job {
  readonly browser?: boolean;
  /** How long it is expected to take. */
  readonly seconds: number;
  /** Jobs of the same pool that must end before it starts. */
  readonly needs?: readonly Job[];
  /** Its test files. */
  readonly files?: { done: number; readonly total: number };
  run(): Promise<void>;
}

/** A process of stories, with its embedded databases. */
const bytesPerProcess = 2.5 * 2 ** 30;

export const processesAtOnce = Math.max(
  1,
  Math.min(
    Number(process.env['TOTEM_TEST_PROCESSES']) || availableParallelism(),
    Math.floor(totalmem() / bytesPerProcess),
  ),
);

export function longestFirst(jobs: readonly Job[]): Job[] {
  return jobs.toSorted((a, b) => b.seconds - a.seconds);
}

/**
 * Starts the jobs in their order, but gives browsers half of the processes at most while other jobs remain. A browser can use more
 * than one core, and takes the time that another job spends waiting for a disk or a timer.
 */
export async function inPool(jobs: readonly Job[], size = processesAtOnce): Promise<void> {
  const waiting = [...jobs];
  const running = new Map<Job, Promise<void>>();
  const isReady = (job: Job): boolean => !job.needs?.some((one) => waiting.includes(one) || running.has(one));
  while (waiting.length > 0 || running.size > 0) {
    const ready = running.size < size ? waiting.filter(isReady) : [];
    const hasEnoughBrowsers = [...running.keys()].filter((job) => job.browser).length >= size / 2;
    const next = ready.find((job) => !(hasEnoughBrowsers && job.browser)) ?? ready[0];
    if (next) {
      waiting.splice(waiting.indexOf(next), 1);
      running.set(
        next,
        next.run().finally(() => running.delete(next)),
      );
    } else await Promise.race(running.values());
  }
}
