// How fast mailings leave under the mail provider's limits.
import type { MailLimits } from '#kit/context/hosting.ts';

/** The outbox sends at most 50 messages every 2 seconds. */
const perSecondMax = 25;

/** Messages of any kind that left in the past hour and day, and those of mailings that wait. */
export interface OutboxLoad {
  readonly perHour: number;
  readonly perDay: number;
  readonly waiting: number;
}

const periods = [
  ['perHour', 3600],
  ['perDay', 86_400],
] as const;

/** A tenth of each limit is left for sign-in links and other mail. */
function mailingShare(limit: number): number {
  return Math.max(Math.floor(limit * 0.9), 1);
}

export function hasLimit(limits: MailLimits | undefined): limits is MailLimits {
  return Boolean(limits?.perHour || limits?.perDay);
}

/** How many messages of mailings may leave now. */
export function mailingAllowance(limits: MailLimits, sent: Omit<OutboxLoad, 'waiting'>): number {
  return Math.min(...periods.map(([period]) => mailingShare(limits[period] ?? Infinity) - sent[period]));
}

/** The least time that `count` more messages take, after those that wait. */
export function sendingSeconds(count: number, limits: MailLimits | undefined, load: OutboxLoad): number {
  const total = count + load.waiting;
  const waits = periods.map(([period, seconds]) => {
    const limit = limits?.[period];
    return limit ? (Math.ceil((total + load[period]) / mailingShare(limit)) - 1) * seconds : 0;
  });
  return Math.max(total / perSecondMax, ...waits);
}
