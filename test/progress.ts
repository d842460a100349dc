// Says at intervals how many test files of a pool of jobs are done.
import { inPool, type Job } from './pool.ts';

const everyMs = 20_000;

export async function withProgress(jobs: readonly Job[], size: number): Promise<void> {
  const timer = setInterval(() => process.stdout.write(`${progressOf(jobs)}\n`), everyMs);
  await inPool(jobs, size).finally(() => clearInterval(timer));
}

export function progressOf(jobs: readonly Job[]): string {
  const sum = (count: 'done' | 'total'): number =>
    jobs.reduce((all, job) => all + (job.files?.[count] ?? 0), 0);
  return `${sum('done')} of ${sum('total')} files done`;
}
