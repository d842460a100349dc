import { daysBetween } from '#kit/dates/calendar.ts';
import {
  type Attendee,
  type SiteVisitState,
  type VisitPlan,
  type VisitSide,
  visitSides,
} from '../../model/site-visit.rules.ts';

/** One role a line, its English after « | »; without it the French stands in both languages. */
export function attendeesOf(typed: Readonly<Record<VisitSide, string>>): Attendee[] {
  return visitSides.flatMap((side) =>
    linesOf(typed[side]).map((line) => {
      const [fr = '', en = ''] = line.split('|').map((one) => one.trim());
      return { side, role: { fr: fr || en, en: en || fr } };
    }),
  );
}

/** The same back as lines to type in. */
export function attendeeLines(attendees: readonly Attendee[], side: VisitSide): string {
  const own = attendees.filter((one) => one.side === side);
  return own.map(({ role: { fr, en } }) => (fr === en ? fr : `${fr} | ${en}`)).join('\n');
}

/** What was typed one thing a line, without the empty ones. */
export function linesOf(text: string): string[] {
  return text.split('\n').flatMap((line) => (/[^\s|]/.test(line) ? [line.trim()] : []));
}

/** A plan may change until the eve of the visit; from its day on, the visit may be reported. Civil days. */
export function stillAhead(visitDay: string, today: string): boolean {
  return daysBetween(today, visitDay) > 0;
}

export type ClosingRefusal = 'NOT_SENT' | 'VISIT_OVER' | 'REPLY_AWAITED';

/**
 * May the report become final? Only once the team replied, or had its whole period to do so: the last day is theirs (JRY-21).
 */
export function closingRefusals(visit: {
  readonly state: SiteVisitState;
  readonly reply: 'given' | 'none';
  readonly replyUntil: string | null;
  readonly today: string;
}): ClosingRefusal[] {
  const { state, reply, replyUntil, today } = visit;
  if (state === 'closed' || state === 'cancelled') return ['VISIT_OVER'];
  if (state === 'planned' || replyUntil === null) return ['NOT_SENT'];
  return reply === 'none' && today <= replyUntil ? ['REPLY_AWAITED'] : [];
}

export type ReplyRefusal = 'VISIT_OVER' | 'REPLY_GIVEN' | 'REPLY_LATE';

/** May the team still reply? Once, and until the last day of its period. */
export function replyRefusals(visit: {
  readonly state: SiteVisitState;
  readonly reply: 'given' | 'none';
  readonly replyUntil: string | null;
  readonly today: string;
}): ReplyRefusal[] {
  const { state, reply, replyUntil, today } = visit;
  if (reply === 'given') return ['REPLY_GIVEN'];
  if (state !== 'sent' || replyUntil === null) return ['VISIT_OVER'];
  return today > replyUntil ? ['REPLY_LATE'] : [];
}

export interface PlanDraft {
  readonly day: string;
  readonly hour: string;
  readonly names: string;
  readonly plan: VisitPlan;
}

/** What goes with a photograph: the day it was taken, a caption in one language at least. */
export interface PhotoDraft {
  readonly takenOn: string;
  readonly caption: { readonly fr: string | null; readonly en: string | null };
}
