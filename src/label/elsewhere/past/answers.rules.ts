// What the forms about a past label give, and how it is stored.

import type { Said } from '#kit/base/i18n.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { CommitmentDraft } from '../../candidature/commitments/commitment-form.rules.ts';
import type { SourceRef } from '../../model/call-content.rules.ts';
import type {
  CandidatureEvent,
  CandidatureState,
  TransitionDetails,
} from '../../model/candidature-states.rules.ts';
import { type PastStep, pastMoves, type StepFacts } from '../../model/past-step.rules.ts';
import type { LabelPlace } from './place.rules.ts';

export interface IdentityAnswers {
  readonly title: Said;
  readonly call: { readonly id: string; readonly slug: string } | null;
  readonly territory: { readonly id: string } | null;
  readonly carrier: string;
  readonly departments: readonly string[];
  readonly place: LabelPlace;
  readonly about: Said;
}

export interface StepAnswers
  extends Omit<StepFacts, 'details'>,
    Required<Pick<TransitionDetails, 'outsideCall' | 'thematic' | 'quotes' | 'rivalDates'>> {
  readonly until: PartialDate | null;
  readonly labelKind?: string | null | undefined;
  /** The item that the step waives. */
  readonly waiver: string | null;
  readonly by: Said | null;
  readonly participants: readonly { readonly role: Said }[];
  readonly notes: readonly { readonly text: Said }[];
}

export interface NewStep {
  readonly event: CandidatureEvent;
  readonly answers: StepAnswers;
}

export function stepFactsOf(answers: StepAnswers): StepFacts {
  const { knownDate, dateWords, basis, sources, by, until, waiver, quotes, rivalDates } = answers;
  const details: TransitionDetails = {
    ...(by && { by }),
    ...(until && { until }),
    ...(answers.labelKind && { labelKind: answers.labelKind }),
    ...(answers.outsideCall && { outsideCall: true }),
    ...(answers.thematic && { thematic: true }),
    participants: answers.participants.map(({ role }) => role),
    notes: answers.notes.map(({ text }) => ({ said: text, sources })),
    quotes,
    rivalDates,
    ...(waiver !== null && { waiver }),
  };
  return { knownDate, dateWords, basis, sources, details };
}

/** Null if this event cannot follow that state. */
export function stepAfter(state: CandidatureState | null, { event, answers }: NewStep): PastStep | null {
  const move = pastMoves(state).find((one) => one.event === event);
  return move ? { ...move, ...stepFactsOf(answers) } : null;
}

export interface CommitmentFacts extends Omit<CommitmentDraft, 'wording'> {
  readonly wording: Said;
  readonly asOf: PartialDate | null;
  /** Only where the amount is not known. */
  readonly amountReason: Said | null;
  readonly dueWords: Said | null;
  readonly sourceId: string;
  readonly mark: SourceRef['mark'];
  readonly note: Said | null;
}
