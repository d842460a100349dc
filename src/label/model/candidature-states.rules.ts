import type { Said } from '#kit/base/i18n.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { SourceRef } from './call-content.rules.ts';
import type { NamedLabel } from './label-request.rules.ts';

/** Where a candidature stands: one stored value (LBL-04). The French words people read are in `core/messages.ts`. */
export const candidatureStates = [
  'summary_received',
  'invited',
  'draft',
  'filed',
  'to_complete',
  'co_construction',
  'proposed',
  'in_committee',
  'advised',
  'labelled_trial',
  'in_audit',
  'confirmed',
  'back_in_play',
  'suspended',
  'refused',
  'not_confirmed',
  'expired',
  'abandoned',
  'closed',
] as const;
export type CandidatureState = (typeof candidatureStates)[number];

export const candidatureEvents = [
  'summary_filed',
  'invited',
  'draft_opened',
  'deposited',
  'completeness_accepted',
  'completeness_refused',
  'round_opened',
  'round_answered',
  'visit_reported',
  'item_waived',
  'proposed',
  'put_on_session',
  'advice_given',
  'labelled',
  'sent_back',
  'refused',
  'commitments_published',
  'audit_opened',
  'confirmed',
  'not_confirmed',
  'put_back_in_play',
  'renewed',
  'not_renewed',
  'suspended',
  'suspension_lifted',
  'withdrawn',
  'revoked',
  'closed',
] as const;
export type CandidatureEvent = (typeof candidatureEvents)[number];

/** Who does a step, whatever the programme calls them: the territory, the Mission, the experts, the State, the calendar. */
export const actors = ['carrier', 'mission', 'committee', 'state', 'clock'] as const;
export type Actor = (typeof actors)[number];

/** What must also be true, checked by the action that makes the step. */
export type Guard =
  | 'INDICATORS_PRESENT'
  | 'SUMMARY_RESPECTS_CALL'
  | 'TEMPLATE_VERSION_RECORDED'
  | 'EACH_BLANK_HAS_A_REASON'
  | 'CONTACT_NAMED'
  | 'MISSING_ITEMS_LISTED'
  | 'ROUND_DATED'
  | 'VISIT_DATED'
  | 'WAIVER_COMPLETE'
  | 'CONTENTS_FROZEN'
  | 'SESSION_CHOSEN'
  | 'ADVICE_WRITTEN'
  | 'ACT_DATED'
  | 'RECOMMENDATIONS_LISTED'
  | 'REASONS_WRITTEN'
  | 'COMMITMENTS_PUBLIC'
  | 'PERIOD_ENDED'
  | 'NONE';

export interface Step {
  /** The row of the table it comes from: T1 … T27; a letter tells rows of one number apart. */
  readonly id: string;
  /** Null: nothing yet. */
  readonly from: readonly (CandidatureState | null)[];
  readonly event: CandidatureEvent;
  /** `same` stays where it is; `before` goes back to the state held before the suspension. */
  readonly to: CandidatureState | 'same' | 'before';
  readonly actors: readonly Actor[];
  readonly guard: Guard;
  /** Facts of the field this row rests on. */
  readonly facts: readonly string[];
  /** S when a text says it; I when we deduced it from the facts. */
  readonly mark: 'S' | 'I';
}

/** What a step of the history carries besides its date and basis. Everything is optional: absent means not recorded. */
export interface TransitionDetails {
  /** Who took a step of the past, as its sources say. */
  readonly by?: Said;
  /** Who was there, by role: persons are not named (GRE-21, GRE-22). */
  readonly participants?: readonly Said[];
  /** Words reported by a source, attributed. */
  readonly quotes?: readonly { readonly text: string; readonly by: Said; readonly source: SourceRef }[];
  /** Another date given by a minority of sources (GRE-18). */
  readonly rivalDates?: readonly { readonly date: PartialDate; readonly source: SourceRef }[];
  readonly notes?: readonly { readonly said: Said; readonly sources: readonly SourceRef[] }[];
  /** The deposit this step made, or the one that it puts before the jury (T11), by its number. */
  readonly deposit?: number;
  /** The waiver this step granted: its item. */
  readonly waiver?: string;
  /** When the label that this step gives ends, where the step says it: two years in 2016, where the call planned three (F2.1). */
  readonly until?: PartialDate;
  /** The label was given outside the call (LBL-12). */
  readonly outsideCall?: boolean;
  /** A pilot thematic label (F1.22). */
  readonly thematic?: boolean;
  /** Such as « Capitale », as its source writes it. */
  readonly labelKind?: string;
  /** The label that this step grants or renews, where the call has several. */
  readonly label?: NamedLabel;
}

/** Opinions are written while the committee has the dossier, and has not yet advised on it (T11–T13). */
export function takesReviews(state: CandidatureState): boolean {
  return state === 'proposed' || state === 'in_committee';
}
