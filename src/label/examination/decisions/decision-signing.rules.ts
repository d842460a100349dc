import type { Mandate } from '#kit/context/viewer.ts';
import { lastDay } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { DecisionOutcome } from '../../model/advice.rules.ts';
import {
  answersFor,
  type ChainAnswer,
  type ChainStep,
  stepWaited,
} from '../../model/approval-chain.rules.ts';
import { type ReplyNotice, replyPeriod, replyRefusal, type Told } from '../../model/reply-period.rules.ts';
import {
  type DecisionText,
  endsAudit,
  groundsNotTold,
  isAdverse,
  periodOf,
  type TextFault,
  textFaults,
} from './decision.rules.ts';

/** A draft decision as it stands: everything that says whether it may be signed. */
export interface DraftStanding {
  readonly steps: readonly ChainStep[];
  readonly state: 'writing' | 'in_approval' | 'taken';
  readonly text: DecisionText;
  /** How many steps approved the present text. */
  readonly signed: number;
  /** What the table of steps lets the authority decide from where the candidature is. */
  readonly possible: readonly DecisionOutcome[];
  /** The texts that the candidate was told, and the last time they were. */
  readonly told: readonly DecisionText[];
  readonly notice: ReplyNotice | null;
  /** The versions of the audit's report that the territory was given: none before its first year is over. */
  readonly reports: readonly Told[];
  /** When the labels of its call end, where the call gives a date and not a duration. */
  readonly callEnd: PartialDate | null;
}

export type SignFault =
  | TextFault
  | 'NOT_OPEN'
  /** The mandate acted under is not the one that this step waits for. */
  | 'NOT_YOUR_STEP'
  | 'ANSWER_NOT_ALLOWED'
  | 'COMMENT_REQUIRED'
  /** The right of reply (JRY-25): not told yet, still running, or told without one of the present grounds. */
  | 'NOT_TOLD'
  | 'REPLY_RUNNING'
  | 'GROUND_NOT_TOLD'
  /** The last day given to the label is over. */
  | 'UNTIL_PAST'
  | 'CALL_TERM_PAST'
  /** The same right, on the report of the audit that this decision ends. */
  | 'REPORT_NOT_GIVEN'
  | 'REPORT_REPLY_RUNNING';

/** Why this answer may not be given now under this mandate: what the button shows, and what the act refuses. Every reason at once. */
export function signFaults(
  draft: DraftStanding,
  mandate: Mandate | null,
  given: { readonly answer: ChainAnswer; readonly comment: string },
  now: Date,
): SignFault[] {
  const step = stepWaited(draft.steps, draft.signed);
  // A text that was sent back waits for another one.
  const returned = draft.state === 'writing' && draft.signed > 0;
  if (draft.state === 'taken' || step === null || returned) return ['NOT_OPEN'];
  const faults: SignFault[] = [];
  if (!answersFor(step, mandate)) faults.push('NOT_YOUR_STEP');
  if (!step.answers.includes(given.answer)) faults.push('ANSWER_NOT_ALLOWED');
  if (given.answer === 'requires_modification')
    return given.comment === '' ? [...faults, 'COMMENT_REQUIRED'] : faults;
  return [
    ...faults,
    ...textFaults(draft.text, draft.possible),
    // Not in between: a step that may only approve would keep the draft for ever.
    ...(draft.signed === 0 || isLast(draft) ? termFaults(draft, civilDay(now)) : []),
    ...(isLast(draft) ? replyFaults(draft, now) : []),
  ];
}

/** No label is given that has already ended, by its own last day or by that of its call. */
function termFaults({ text, callEnd }: DraftStanding, today: string): SignFault[] {
  if (text.until !== null) return text.until <= today ? ['UNTIL_PAST'] : [];
  const gives = text.outcome !== null && periodOf(text.outcome) !== null;
  return gives && callEnd !== null && lastDay(callEnd) <= today ? ['CALL_TERM_PAST'] : [];
}

/** Is the draft out of its writer’s hands, so that it may be told as an intention? An authority that is its whole chain hands it to nobody. */
export function isProposed({ state, steps }: Pick<DraftStanding, 'state' | 'steps'>): boolean {
  return state === 'in_approval' || (state === 'writing' && steps.length === 1);
}

/** Does the next signature take the decision? */
export function isLast({ steps, signed }: Pick<DraftStanding, 'steps' | 'signed'>): boolean {
  return signed === steps.length - 1;
}

/**
 * Nothing is decided on what the candidate could not answer (JRY-25): the report of an audit, whichever way it ends; and the intention of
 * an unfavourable decision, with each of its grounds. Both times may run together.
 */
function replyFaults(draft: DraftStanding, now: Date): SignFault[] {
  const { text, told, notice, reports } = draft;
  if (text.outcome === null) return [];
  const faults: SignFault[] = [];
  const report = endsAudit(text.outcome) ? replyRefusal(reports, civilDay(now)) : null;
  if (report !== null) faults.push(report.code === 'NOT_TOLD' ? 'REPORT_NOT_GIVEN' : 'REPORT_REPLY_RUNNING');
  if (!isAdverse(text.outcome)) return faults;
  const period = replyPeriod(notice, now).kind;
  if (period === 'not_told') return [...faults, 'NOT_TOLD'];
  if (period === 'running') faults.push('REPLY_RUNNING');
  if (groundsNotTold(text, told).length > 0) faults.push('GROUND_NOT_TOLD');
  return faults;
}

/** Whom a decision waits for, and for what. */
export type DecisionWaits =
  | { readonly kind: 'writer' | 'signature'; readonly step: ChainStep }
  /** The authority must tell the candidate before it signs (JRY-25). */
  | { readonly kind: 'telling'; readonly step: ChainStep }
  /** The office must give the report of the audit first. */
  | { readonly kind: 'report' }
  | { readonly kind: 'candidate'; readonly lastDay: string };

/** `draft` is null when nobody wrote anything yet: then the first of `steps` is waited for. Null: nothing is awaited. */
export function decisionWaits(
  draft: DraftStanding | null,
  steps: readonly ChainStep[],
  now: Date,
): DecisionWaits | null {
  const writing = draft === null || draft.state === 'writing';
  const step = stepWaited(draft?.steps ?? steps, writing ? 0 : draft.signed);
  if (step === null) return null;
  if (writing) return { kind: 'writer', step };
  const { outcome } = draft.text;
  if (!isLast(draft) || outcome === null) return { kind: 'signature', step };
  const report = endsAudit(outcome) ? replyRefusal(draft.reports, civilDay(now)) : null;
  if (report?.code === 'NOT_TOLD') return { kind: 'report' };
  const period = isAdverse(outcome) ? replyPeriod(draft.notice, now) : null;
  if (period?.kind === 'not_told') return { kind: 'telling', step };
  const lastDays = [report?.until, period?.kind === 'running' ? period.lastDay : undefined];
  const lastDay = lastDays
    .filter((day) => day !== undefined)
    .sort()
    .at(-1);
  return lastDay === undefined ? { kind: 'signature', step } : { kind: 'candidate', lastDay };
}
