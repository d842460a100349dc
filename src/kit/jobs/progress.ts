// What a screen or an action tells its job. Outside a job, as in a command, each of these does nothing.
import type { Ctx } from '../context/ctx.ts';
import { assertOutsideTransaction } from '../db/database.ts';
import { redirect } from '../http/answers.ts';
import type { Form } from '../http/form.ts';
import type { Visit } from '../http/visit.ts';
import { jobOf, type Phase, type Progress } from './job.ts';
import { jobsOf } from './job-list.ts';
import { asksForProgress } from './job-request.ts';

type JobCtx = Pick<Ctx, 'job' | 'live'>;

/** Says how far the work has come. It throws when the process is stopping. */
export function reportProgress(
  ctx: Pick<Ctx, 'job'>,
  phase: Phase,
  done = 0,
  total: number | null = null,
): void {
  const job = jobOf(ctx);
  if (!job) return;
  job.signal.throwIfAborted();
  job.reported = { phase, done, total };
}

/** Writes a long list a part at a time: a page read meanwhile waits for one part. `advance` is told how many more were written. */
export async function inBatches<Item>(
  items: readonly Item[],
  size: number,
  advance: (count: number) => void,
  write: (some: readonly Item[]) => Promise<unknown>,
): Promise<void> {
  for (let from = 0; from < items.length; from += size) {
    const some = items.slice(from, from + size);
    await write(some);
    advance(some.length);
  }
}

export type WorkSize = { readonly rows: number } | { readonly bytes: number } | 'large';

const largeFrom = { rows: 2_000, bytes: 500_000 };

/**
 * Large jobs run one at a time, so that their memory does not add up. Call it after checking the permission and before loading the
 * data. Answers whether the work is large: what was read earlier may then be out of date.
 */
export async function takeTurn(ctx: JobCtx, size: WorkSize): Promise<boolean> {
  const job = jobOf(ctx);
  const isLarge =
    size === 'large' || ('rows' in size ? size.rows >= largeFrom.rows : size.bytes >= largeFrom.bytes);
  if (!job?.isLong || !isLarge) return false;
  assertOutsideTransaction();
  const { phase, done, total } = job.reported;
  reportProgress(ctx, 'waiting');
  await jobsOf(ctx.live).takeTurn(job);
  reportProgress(ctx, phase, done, total);
  return true;
}

/** Called when an upload has arrived whole. From then on, its sender can be answered before the work ends. */
export async function uploadArrived(ctx: JobCtx, form: Form, bytes: number): Promise<void> {
  const job = jobOf(ctx);
  if (!job) return;
  job.hasBody = true;
  job.isFromPage ||= asksForProgress(form);
  reportProgress(ctx, 'reading');
  await takeTurn(ctx, { bytes });
}

/** Gives the progress page the menu and the name of the screen that runs. */
export function keepFrame({ ctx, site, viewer, lang, href }: Visit): void {
  const job = jobOf(ctx);
  if (job) job.frame = { site, viewer, lang, href };
}

/** Names the record that this job works on, for `jobOn`. Call it after checking the permission. */
export function workOn(ctx: JobCtx, subject: string, name = ''): void {
  const job = jobOf(ctx);
  if (!job) return;
  for (const other of jobsOf(ctx.live).all())
    if (other.subject === subject && other.state !== 'running') other.subject = null;
  job.subject = subject;
  job.name = name;
}

export interface JobOnRecord {
  readonly state: 'running' | 'done' | 'failed';
  readonly progress: Progress;
  /** Where its answer led, if it ended after its sender was answered. */
  readonly location: string | null;
}

/** Another request's job on this record, for the record's page. Read it before the record, which it may be about to change. */
export function jobOn(ctx: JobCtx, subject: string): JobOnRecord | null {
  const others = jobsOf(ctx.live)
    .all()
    .filter((job) => job.subject === subject && job !== ctx.job);
  const job = others.find(({ state }) => state === 'running') ?? others.at(-1);
  if (!job) return null;
  return { state: job.state, progress: job.progress, location: job.answer?.headers.get('location') ?? null };
}

/** If the rest of the work lasts, a program is sent to this page, which shows the progress. */
export function redirectProgramsTo(visit: Visit, path: string): void {
  const job = jobOf(visit.ctx);
  if (job) job.forPrograms = { answer: () => redirect(visit, path), since: performance.now() };
}
