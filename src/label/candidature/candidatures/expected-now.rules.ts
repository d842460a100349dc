import { addMonths, daysBetween } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { Actor, CandidatureState } from '../../model/candidature-states.rules.ts';

/** The clock on the completeness check, in civil days; `none` when the deposit's day is not known. */
export type CompletenessClock =
  | { readonly kind: 'none' }
  | { readonly kind: 'running'; readonly due: string; readonly daysLeft: number }
  | { readonly kind: 'overrun'; readonly due: string; readonly daysOver: number };

/**
 * When the completeness check is due and by how much it is late (LBL-06): the Mission examines a file « within one month »
 * of its deposit (F1.11; the number of months is the edition's). Counted from date to date; a day that the month lacks
 * becomes its last day (31 January → 28 February). The last day still counts: it is late from the next one.
 */
export function completenessClock(
  deposited: PartialDate | Date | null,
  months: number,
  today: Date,
): CompletenessClock {
  const from = deposited instanceof Date ? civilDay(deposited) : deposited;
  // A month alone says no day: the clock would be invented.
  if (from === null || from.length < 10) return { kind: 'none' };
  const due = addMonths(from, months);
  const days = daysBetween(civilDay(today), due);
  return days >= 0 ? { kind: 'running', due, daysLeft: days } : { kind: 'overrun', due, daysOver: -days };
}

/** What somebody has to do next; the sentences are in `progress.messages.ts`. */
export type ExpectedAct =
  | 'read_summary'
  | 'open_draft'
  | 'finish_draft'
  | 'check_completeness'
  | 'complete_file'
  | 'answer_requests'
  | 'read_answers'
  | 'go_on'
  | 'choose_session'
  | 'give_advice'
  | 'prepare_decision'
  | 'reply_before_decision'
  | 'decide'
  | 'keep_commitments'
  | 'open_audit'
  | 'decide_confirmation'
  | 'decide_renewal'
  | 'lift_or_end';

/** What is known of a file when somebody asks where it stands. */
export interface FileStanding {
  readonly state: CandidatureState;
  readonly clock: CompletenessClock;
  /** Requests that wait for the team, those that wait for the office, and the earliest last day given to the team. */
  readonly requests: { readonly team: number; readonly office: number; readonly due: string | null };
  /** It is a label whose last day has passed. */
  readonly hasEnded?: boolean;
  /** The office has yet to write or approve the decision, or to send the audit's report. */
  readonly isDecisionWithOffice?: boolean;
  /** The team may still reply to a proposed decision or to the audit's report. */
  readonly awaitsReply?: boolean;
}

/** `due`: the last civil day, null without one. `days`: how many are left, 0 on the last day, below 0 when it is late. */
export interface Expectation {
  readonly by: Actor;
  readonly act: ExpectedAct;
  readonly due: string | null;
  readonly days: number | null;
}

/**
 * What is expected now and from whom, the most pressing first; empty when nothing is (F1.11–F1.17, F2.19: clocks are public).
 * The office's list, its desk, the team's page and the public one all say this and nothing else. `today` is a civil day.
 */
export function expectedNow(file: FileStanding, today: string): readonly Expectation[] {
  const { state, clock, requests } = file;
  const answers: readonly Expectation[] = [
    ...(requests.team > 0 ? [within('carrier', 'answer_requests', requests.due, today)] : []),
    ...(requests.office > 0 ? [within('mission', 'read_answers', null, today)] : []),
  ];
  if (state === 'filed') {
    const due = clock.kind === 'none' ? null : clock.due;
    return [...answers, within('mission', 'check_completeness', due, today)].sort(mostPressing);
  }
  if (state === 'co_construction')
    return answers.length > 0 ? answers : [within('mission', 'go_on', null, today)];
  if (state === 'labelled_trial' && file.hasEnded) return [within('mission', 'open_audit', null, today)];
  const next = file.isDecisionWithOffice ? (['mission', 'prepare_decision'] as const) : nextOf[state];
  return [
    ...(file.awaitsReply ? [within('carrier', 'reply_before_decision', null, today)] : []),
    ...(next ? [within(...next, state === 'to_complete' ? requests.due : null, today)] : []),
  ];
}

/** The public is not told that an unfavourable decision is being considered. */
export function publicExpectations(expected: readonly Expectation[]): Expectation[] {
  return expected.filter((one) => one.act !== 'reply_before_decision');
}

/** The states where one thing alone is expected, whatever was asked or answered. */
const nextOf: Partial<Readonly<Record<CandidatureState, readonly [Actor, ExpectedAct]>>> = {
  summary_received: ['mission', 'read_summary'],
  invited: ['carrier', 'open_draft'],
  draft: ['carrier', 'finish_draft'],
  to_complete: ['carrier', 'complete_file'],
  proposed: ['mission', 'choose_session'],
  in_committee: ['committee', 'give_advice'],
  advised: ['state', 'decide'],
  labelled_trial: ['carrier', 'keep_commitments'],
  in_audit: ['state', 'decide_confirmation'],
  back_in_play: ['state', 'decide_renewal'],
  suspended: ['state', 'lift_or_end'],
};

function within(by: Actor, act: ExpectedAct, due: string | null, today: string): Expectation {
  return { by, act, due, days: due === null ? null : daysBetween(today, due) };
}

/** What is due first comes first; what has no day keeps its place after. */
function mostPressing(a: Expectation, b: Expectation): number {
  return (a.days ?? Number.MAX_SAFE_INTEGER) - (b.days ?? Number.MAX_SAFE_INTEGER);
}
