import { addDays, lastDay } from '#kit/dates/calendar.ts';
import { isPartialDate, type PartialDate } from '#kit/dates/partial-date.ts';
import type { CandidatureEvent } from '../../model/candidature-states.rules.ts';
import { inPlayDays } from '../../model/label-deadlines.rules.ts';
import { type ReplyRefusal, replyRefusal, type Told } from '../../model/reply-period.rules.ts';

/** What is done to a label whose period is over (T21–T23). */
export const labelActs = [
  'put_back_in_play',
  'renewed',
  'not_renewed',
] as const satisfies readonly CandidatureEvent[];
export type LabelAct = (typeof labelActs)[number];

/** What the State decides on a label by its decision page, and nowhere else (T19, T20, T24). */
export const decidedActs = [
  'confirmed',
  'not_confirmed',
  'suspended',
  'suspension_lifted',
] as const satisfies readonly CandidatureEvent[];

export interface ActFacts {
  readonly act: LabelAct;
  /** The civil day. */
  readonly today: string;
  readonly reasons: string;
  /** The last day that the act gives, when it says one: YYYY-MM-DD. */
  readonly until: string | null;
  /** The last day of the period that runs; null when it is not known. */
  readonly periodEnd: string | null;
  /** When a label renewed today ends, by the call that the renewal answers; null where it does not say. */
  readonly callEnd: PartialDate | null;
  /** The versions of the notice of non-renewal: what a refusal to renew rests on. */
  readonly told: readonly Told[];
  /** Whether a file that asks for the renewal was deposited: it is not automatic (F2.11). */
  readonly renewalFiled: 'yes' | 'no';
}

export type ActRefusal =
  | {
      readonly code:
        | 'REASONS_REQUIRED'
        | 'UNTIL_REQUIRED'
        | 'UNTIL_INVALID'
        | 'UNTIL_PAST'
        | 'CALL_TERM_PAST'
        | 'CALL_TERM_UNKNOWN'
        | 'RENEWAL_NOT_FILED';
    }
  | { readonly code: 'PERIOD_RUNNING' | 'TOO_EARLY' | 'UNTIL_IN_PERIOD'; readonly until: string }
  | ReplyRefusal;

/**
 * What keeps an act from being taken, everything at once; whether the state and the role allow it is the table of steps. A label is put
 * back in play as its period ends, for all holders alike (F1.17), and nobody is decided against unheard (JRY-25).
 */
export function actRefusals(facts: ActFacts): ActRefusal[] {
  const { act, today, until } = facts;
  const refusals: ActRefusal[] = [];
  if (act === 'not_renewed' && facts.reasons.trim() === '') refusals.push({ code: 'REASONS_REQUIRED' });
  if (until !== null && !(until.length === 10 && isPartialDate(until)))
    refusals.push({ code: 'UNTIL_INVALID' });
  else if (until !== null && until <= today) refusals.push({ code: 'UNTIL_PAST' });
  if (act === 'put_back_in_play' && until === null) refusals.push({ code: 'UNTIL_REQUIRED' });
  refusals.push(...periodRefusals(facts), ...(act === 'renewed' ? renewalRefusals(facts) : []));
  const heard = act === 'not_renewed' ? replyRefusal(facts.told, today) : null;
  if (heard !== null) refusals.push(heard);
  return refusals;
}

/** The first day on which the office may open the renewal of a period that ends on this one. */
export function firstRenewalDay(periodEnd: string): string {
  return addDays(periodEnd, -inPlayDays);
}

/** None of these acts takes a day from the period that runs: that would be a withdrawal. */
function periodRefusals({ act, today, until, periodEnd }: ActFacts): ActRefusal[] {
  if (periodEnd === null || today >= periodEnd) return [];
  if (act === 'not_renewed') return [{ code: 'PERIOD_RUNNING', until: periodEnd }];
  const first = firstRenewalDay(periodEnd);
  if (act === 'put_back_in_play' && today < first) return [{ code: 'TOO_EARLY', until: first }];
  return until !== null && until < periodEnd ? [{ code: 'UNTIL_IN_PERIOD', until: periodEnd }] : [];
}

function renewalRefusals({ renewalFiled, until, callEnd, today }: ActFacts): ActRefusal[] {
  if (renewalFiled === 'no') return [{ code: 'RENEWAL_NOT_FILED' }];
  if (until !== null) return [];
  if (callEnd === null) return [{ code: 'CALL_TERM_UNKNOWN' }];
  return lastDay(callEnd) <= today ? [{ code: 'CALL_TERM_PAST' }] : [];
}
