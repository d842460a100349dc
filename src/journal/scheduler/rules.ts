import { addDays, momentOf } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Period } from '#kit/jobs/recurring-task.ts';

export interface TaskState {
  readonly name: string;
  readonly claimedBy: string | null;
  readonly claimedUntil: Date | null;
  /** When the last successful run began. */
  readonly succeededAt: Date | null;
  /** When the last failed run began. It is kept, with its error, after a success. */
  readonly failedAt: Date | null;
  readonly error: string | null;
}

export const minuteMs = 60_000;

/** A claim is renewed every minute. One that is not renewed for this long belongs to a crashed process. */
export const claimMs = 3 * minuteMs;

const dailyRetryMs = 10 * minuteMs;

/** A stored time further ahead than this was written under a wrong clock, and is ignored. */
const clockErrorMs = 10 * minuteMs;

export function neverRun(name: string): TaskState {
  return { name, claimedBy: null, claimedUntil: null, succeededAt: null, failedAt: null, error: null };
}

function isSince(time: Date | null, since: number, now: Date): boolean {
  return time !== null && time.getTime() >= since && time.getTime() <= now.getTime() + clockErrorMs;
}

export function isClaimed({ claimedUntil }: TaskState, now: Date): boolean {
  return isSince(claimedUntil, now.getTime() + 1, now);
}

/** A time that the change to summer time skips is taken 24 hours after that of the day before. */
function timeOn(day: string, time: string): number {
  const exact = momentOf(day, time);
  if (exact) return exact.getTime();
  const dayBefore = momentOf(addDays(day, -1), time);
  if (!dayBefore) throw new Error(`A daily task needs a time such as 07:00, not "${time}"`);
  return dayBefore.getTime() + 1440 * minuteMs;
}

/** However many periods were missed, one run makes up for them. */
export function isDue(every: Period, { succeededAt, failedAt }: TaskState, now: Date): boolean {
  if ('pollSeconds' in every) return false;
  if ('minutes' in every) {
    const start = now.getTime() - (now.getTime() % (every.minutes * minuteMs));
    return !isSince(succeededAt, start, now) && !isSince(failedAt, start, now);
  }
  const today = timeOn(civilDay(now), every.dayAt);
  const start = today <= now.getTime() ? today : timeOn(addDays(civilDay(now), -1), every.dayAt);
  return !isSince(succeededAt, start, now) && !isSince(failedAt, now.getTime() - dailyRetryMs + 1, now);
}

export function describeError(error: unknown): string {
  return error instanceof Error && error.cause ? `${error} (${error.cause})` : String(error);
}

/** No erasure reads the stored error, so it loses its links, tokens, addresses and quoted values. The log has the whole text. */
export function storedError(text: string): string {
  return text
    .slice(0, 2000)
    .replace(/\w+:\/\/\S+|\S+@\S+|[\w-]{40,}|(?<=: )".*"/g, '[hidden]')
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .slice(0, 500)
    .toWellFormed();
}
