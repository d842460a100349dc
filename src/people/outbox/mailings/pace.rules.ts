// How fast mail leaves under the mail provider's limits.

import type { MailLimits } from '#kit/context/hosting.ts';
import { priorities } from './priority.rules.ts';

/** For the estimate only. A mail server on another machine seldom takes more over one connection. */
const perSecondMax = 25;

/** Messages of any kind that left in the past hour and day, and those to many that wait. */
export interface OutboxLoad {
  readonly perHour: number;
  readonly perDay: number;
  readonly waiting: number;
}

export type Sent = Omit<OutboxLoad, 'waiting'>;

export const periods = [
  ['perHour', 3600],
  ['perDay', 86_400],
] as const;

/** Mail to many leaves a tenth of each limit for the rest. */
function mailingShare(limit: number): number {
  return Math.max(Math.floor(limit * 0.9), 1);
}

export function hasLimit(limits: MailLimits): boolean {
  return Boolean(limits.perHour || limits.perDay);
}

/** How much of a limit this priority may use. Mail to one person leaves a twentieth of it. */
export function shareOf(priority: number, limit: number): number {
  return priority > priorities.single ? mailingShare(limit) : Math.ceil(limit * 0.95);
}

/** The last priority that may leave now. A link is always tried. */
export function lastPriority(limits: MailLimits, sent: Sent): number {
  const isWithin = (priority: number): boolean =>
    periods.every(([period]) => !limits[period] || sent[period] < shareOf(priority, limits[period]));
  return [priorities.bulk, priorities.single].find(isWithin) ?? priorities.link;
}

/** A limit that the provider showed by refusing a message. */
export interface Quota {
  readonly period: keyof MailLimits;
  readonly count: number;
  /** What the host had declared for that period. */
  readonly declared: number | null;
}

export const quotaKeptDays = 45;

/** Fewer messages than this mean that other senders share the account. */
const quotaMin = 10;

/**
 * `sent` is counted at the last message that the provider took, `blockedMs` ago. An answer that names no period may be about a burst,
 * so it counts only once it has lasted.
 */
export function quotaShown(
  answer: string,
  sent: Sent,
  blockedMs: number,
  limits: MailLimits | undefined,
): Quota | null {
  const minutes = blockedMs / 60_000;
  const isDaily = minutes > 65 || /daily|\bday\b|24 ?h|5\.4\.5|5\.1\.90|5\.7\.23[23]/i.test(answer);
  if (minutes > 1440 || !(isDaily || minutes >= 10 || /hour/i.test(answer))) return null;
  const period = isDaily ? 'perDay' : 'perHour';
  return sent[period] < quotaMin ? null : { period, count: sent[period], declared: limits?.[period] ?? null };
}

/** A host who declares another limit for that period replaces the one that was shown. */
export function withQuota(declared: MailLimits | undefined, quota: Quota | undefined): MailLimits {
  if (!quota || quota.declared !== (declared?.[quota.period] ?? null)) return declared ?? {};
  return { ...declared, [quota.period]: Math.min(quota.count, quota.declared ?? Infinity) };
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
