import { addDays, daysBetween } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { CallParameters } from './call-content.rules.ts';

/**
 * How long a candidate has to answer an intended refusal or withdrawal where the edition does not say it. Ours, deduced: the law
 * asks that they be able to answer (L121-1, L122-1 CRPA) and gives no number of days.
 */
export const usualReplyDays = 15;

export interface ReplyNotice {
  /** YYYY-MM-DD, still theirs to answer. */
  readonly lastDay: string;
  readonly repliedAt: Date | null;
}

export type ReplyPeriod =
  | { readonly kind: 'not_told' }
  | { readonly kind: 'running'; readonly lastDay: string; readonly daysLeft: number }
  | { readonly kind: 'over'; readonly lastDay: string }
  | { readonly kind: 'answered'; readonly at: Date };

/** The last day to answer what is told at this moment. The day it is told does not count. */
export function lastReplyDay(told: Date, days: number): string {
  return addDays(civilDay(told), days);
}

/**
 * Where the right of reply stands (JRY-25). Nothing unfavourable may be decided while it was not told or while it runs: until the
 * candidate has answered, or the last day is over in Paris.
 */
export function replyPeriod(notice: ReplyNotice | null, now: Date): ReplyPeriod {
  if (notice === null) return { kind: 'not_told' };
  if (notice.repliedAt !== null) return { kind: 'answered', at: notice.repliedAt };
  const { lastDay } = notice;
  const daysLeft = daysBetween(civilDay(now), lastDay);
  return daysLeft >= 0 ? { kind: 'running', lastDay, daysLeft } : { kind: 'over', lastDay };
}

/** Fifteen days, where the call says nothing (J11.2 for the report; for the answer, ours). */
const modelDays = 15;

export function auditDelays(parameters: Pick<CallParameters, 'auditReportDays' | 'replyDays'>) {
  return {
    reportDays: parameters.auditReportDays ?? modelDays,
    replyDays: parameters.replyDays ?? modelDays,
  };
}

/** The last civil day on which a report first given on `given` may be replaced (JRY-24). */
export function lastReplacement(given: string, reportDays: number): string {
  return addDays(given, reportDays);
}

/** What a territory was told before a decision, as much as decides whether the decision may come. */
export interface Told {
  /** The last civil day for an answer. */
  readonly replyBy: string;
  readonly reply: unknown | null;
}

export type ReplyRefusal =
  { readonly code: 'NOT_TOLD' } | { readonly code: 'REPLY_RUNNING'; readonly until: string };

/**
 * Has the territory been heard (JRY-25)? It was told, and it answered or let its days pass. Only the last version told counts: a report
 * that is replaced opens the right again. Null when the decision may come.
 */
export function replyRefusal(told: readonly Told[], today: string): ReplyRefusal | null {
  const last = told.at(-1);
  if (last === undefined) return { code: 'NOT_TOLD' };
  if (last.reply !== null || today > last.replyBy) return null;
  return { code: 'REPLY_RUNNING', until: last.replyBy };
}

export type WrittenFault = 'TEXT_REQUIRED' | 'TEXT_TOO_LONG';

/** The longest answer or appeal, in characters: about eight pages. */
export const writtenMax = 20_000;

/** What is wrong with a text that somebody sends to the other side. */
export function letterFaults(text: string): WrittenFault[] {
  if (text.trim() === '') return ['TEXT_REQUIRED'];
  return text.length > writtenMax ? ['TEXT_TOO_LONG'] : [];
}

/** How long a team may answer a draft report where the edition says nothing: ours, after the audit's 15 days (J11.2) [I]. */
export const replyDaysElse = 15;
