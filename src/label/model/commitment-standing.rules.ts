import { slippageMonths } from '#evidence/public.ts';
import { lastDay } from '#kit/dates/calendar.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';

/** Announced, valued, kept, partly kept, late, not kept, void (J12.3: « annoncé, chiffré, tenu, tenu en partie, en retard, non tenu, caduc »). */
export const commitmentStandings = [
  'announced',
  'valued',
  'kept',
  'partly_kept',
  'late',
  'not_kept',
  'void',
] as const;
export type CommitmentStanding = (typeof commitmentStandings)[number];

/** What can be said of a commitment during its follow-up; the others are worked out. */
export const outcomes = ['kept', 'partly_kept', 'not_kept', 'void'] as const;
export type Outcome = (typeof outcomes)[number];

/** As much of a commitment and of what followed as tells where it stands. */
export interface FollowedCommitment {
  /** The day promised first: moving it later erases no delay. */
  readonly firstDue: PartialDate | null;
  readonly due: PartialDate | null;
  readonly amountKnown: 'yes' | 'no';
  /** When evidence says that it was fulfilled; `state` tells whether it does. */
  readonly state: 'pledged' | 'fulfilled';
  readonly fulfilledAt: PartialDate | null;
  /** What was said during the follow-up, in its order. */
  readonly outcomes: readonly { readonly outcome: Outcome; readonly happened: PartialDate | null }[];
}

/** Months after the first promise, and what they lead to: its keeping, the new date, or today for one that is late. */
export interface Slippage {
  readonly months: number;
  readonly to: 'kept' | 'planned' | 'today';
}

/**
 * Where a commitment stands on a day, from its records alone (J12.3). What was said last in the follow-up comes first, then what evidence
 * tells; a date that has passed without either is late, and one known to the month is late from the next month on.
 */
export function commitmentStanding(one: FollowedCommitment, today: string): CommitmentStanding {
  const last = one.outcomes.at(-1)?.outcome;
  if (last === 'void' || last === 'not_kept' || last === 'kept') return last;
  if (one.state === 'fulfilled') return 'kept';
  if (last === 'partly_kept') return last;
  if (one.due !== null && lastDay(one.due) < today) return 'late';
  return one.amountKnown === 'yes' ? 'valued' : 'announced';
}

/** How far it slipped from the first promise (GRE-14); null when that date, or the other, is not known to the month. */
export function slippageOf(one: FollowedCommitment, today: string): Slippage | null {
  const standing = commitmentStanding(one, today);
  if (standing === 'void' || standing === 'not_kept') return null;
  const kept = one.outcomes.findLast(({ outcome }) => outcome === 'kept')?.happened ?? one.fulfilledAt;
  const [to, date]: [Slippage['to'], PartialDate | null] =
    standing === 'kept' ? ['kept', kept] : standing === 'late' ? ['today', today] : ['planned', one.due];
  const months = slippageMonths(one.firstDue, date);
  return months === null ? null : { months, to };
}
