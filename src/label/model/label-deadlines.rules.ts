import { addDays, addMonths, lastDay } from '#kit/dates/calendar.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { CallParameters } from './call-content.rules.ts';
import type { CandidatureEvent } from './candidature-states.rules.ts';

/**
 * When a label ends that is given on this day, or month, or year (LBL-03): as the edition says it, at the precision that is known; null
 * where the edition’s duration is not known. `first`: the label itself; `then`: its confirmation.
 */
export function periodEnd(
  parameters: Pick<CallParameters, 'validityYears' | 'confirmationYears' | 'validUntil'>,
  which: 'first' | 'then',
  given: PartialDate,
): PartialDate | null {
  if (parameters.validUntil !== null) return parameters.validUntil;
  const years = which === 'first' ? parameters.validityYears : parameters.confirmationYears;
  return years === null ? null : addMonths(given, years * 12).slice(0, given.length);
}

/** When a label renewed on this call ends: it is not on trial again, unless the call knows one duration only. */
export function renewalEnd(parameters: Parameters<typeof periodEnd>[0], given: string): PartialDate | null {
  return periodEnd(parameters, 'then', given) ?? periodEnd(parameters, 'first', given);
}

/** How many years a first label lasts; null where its end is not known or is not a whole number of years away. */
export function labelYears(
  parameters: Parameters<typeof periodEnd>[0],
  given: PartialDate,
  until: PartialDate | null,
): number | null {
  const end = until ?? periodEnd(parameters, 'first', given);
  if (end === null || end.slice(4) !== given.slice(4)) return null;
  const years = Number(end.slice(0, 4)) - Number(given.slice(0, 4));
  return years > 0 ? years : null;
}

export const deadlineKinds = ['trial_end', 'period_end', 'renewal_end', 'reply_end'] as const;
export type DeadlineKind = (typeof deadlineKinds)[number];
export type Audience = 'team' | 'office' | 'authority';

/** How long before its last day a label may be put back in play. Ours: the day after, it has expired. */
export const inPlayDays = 30;

interface DeadlineRule {
  /** The steps that start it; none for one that an action opens by itself. */
  readonly opensOn: readonly CandidatureEvent[];
  /** The steps that are what was expected, or that make it pointless. */
  readonly endsOn: readonly CandidatureEvent[];
  readonly remind: readonly { readonly daysBefore: number; readonly who: readonly Audience[] }[];
  /** What the calendar does by itself the day after; null where it only reminds (the table of steps gives the others to people). */
  readonly act: CandidatureEvent | null;
}

/**
 * The deadlines of a label (F1.14, F1.17, T18–T23). How long before somebody is reminded is ours: no text says it.
 */
export const deadlineRules: Readonly<Record<DeadlineKind, DeadlineRule>> = {
  trial_end: {
    opensOn: ['labelled'],
    endsOn: ['audit_opened', 'revoked'],
    remind: [
      { daysBefore: 60, who: ['team', 'office'] },
      { daysBefore: 0, who: ['office'] },
    ],
    act: null,
  },
  period_end: {
    opensOn: ['confirmed', 'renewed'],
    endsOn: ['put_back_in_play', 'revoked'],
    remind: [
      { daysBefore: 180, who: ['team', 'office'] },
      { daysBefore: inPlayDays, who: ['office'] },
      { daysBefore: 0, who: ['office'] },
    ],
    act: 'not_renewed',
  },
  renewal_end: {
    opensOn: ['put_back_in_play'],
    endsOn: ['renewed', 'not_renewed'],
    remind: [
      { daysBefore: 60, who: ['team'] },
      { daysBefore: 15, who: ['team', 'authority'] },
    ],
    act: 'not_renewed',
  },
  reply_end: {
    opensOn: [],
    endsOn: ['confirmed', 'not_confirmed', 'renewed', 'not_renewed'],
    remind: [{ daysBefore: 5, who: ['team'] }],
    act: null,
  },
};

/** Where each acts on a deadline. Tasks and reminders link there. */
export const deadlinePages: Readonly<Record<DeadlineKind, Partial<Record<Audience, string>>>> = {
  trial_end: { office: '/instruction/:slug/audit' },
  period_end: { office: '/instruction/:slug/label', team: '/candidatures/:slug/renouvellement' },
  renewal_end: { team: '/candidatures/:slug/renouvellement', authority: '/instruction/:slug/label' },
  reply_end: { team: '/candidatures/:slug/dossier/observations' },
};

export interface NewDeadline {
  readonly kind: DeadlineKind;
  /** The last civil day. */
  readonly due: string;
}

/** The deadlines that a step answers, whatever their day. */
export function deadlinesEndedBy(event: CandidatureEvent): readonly DeadlineKind[] {
  return deadlineKinds.filter((kind) => deadlineRules[kind].endsOn.includes(event));
}

/**
 * The deadline that a step starts, or null: `given` is the day of the step, `until` what the act says of its end, which comes before
 * what the edition says (LBL-03). Null too where neither is known: nobody invents a term.
 */
export function deadlineOpenedBy(
  step: { readonly event: CandidatureEvent; readonly given: string; readonly until: PartialDate | null },
  parameters: Pick<CallParameters, 'validityYears' | 'confirmationYears' | 'validUntil'>,
): NewDeadline | null {
  const kind = deadlineKinds.find((one) => deadlineRules[one].opensOn.includes(step.event));
  if (kind === undefined) return null;
  const end = step.until ?? periodEnd(parameters, kind === 'trial_end' ? 'first' : 'then', step.given);
  return end === null ? null : { kind, due: lastDay(end) };
}

/** The days on which somebody is reminded, the first one first: none before `today`, when the deadline is opened. */
export function remindersOf({ kind, due }: NewDeadline, today: string) {
  return deadlineRules[kind].remind
    .map(({ daysBefore, who }) => ({ on: addDays(due, -daysBefore), who }))
    .filter(({ on }) => on >= today);
}

const noticeMonths = 6;

/** The audit can be opened as soon as the end of the first period is a task, so that it is decided in time. */
export function firstAuditDay(trialEnd: string): string {
  return addMonths(trialEnd, -noticeMonths);
}

/** A deadline becomes a task six months before its day. Until then it is only on the list of deadlines. */
export function isDeadlineNear(due: string, today: string): boolean {
  return due <= addMonths(today, noticeMonths);
}
