import type { Said } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { canonicalJson, type Json } from '#kit/formats/canonical-json.ts';
import type { Fault } from '#kit/http/form.ts';
import { withoutNames } from './expert-names.rules.ts';

/** What a committee may advise (F1.12): the third outcome of 2014 is not known; « unfavourable » is our inference. */
export const adviceOutcomes = [
  'favourable',
  'favourable_with_reservations',
  'back_to_co_construction',
  'unfavourable',
] as const;
export type AdviceOutcome = (typeof adviceOutcomes)[number];

/** What the committee keeps of one criterion. */
export interface AdvicePoint {
  /** Its key in the edition: C1 … C5. */
  readonly criterion: string;
  readonly reason: string;
  /** The experts differed: the committee settles it, and the score it keeps is written down. */
  readonly toArbitrate: 'yes' | 'no';
  /** Out of 100; null: the committee keeps none. */
  readonly score: number | null;
}

export interface AdviceText {
  /** Null while it is not chosen. */
  readonly outcome: AdviceOutcome | null;
  readonly synthesis: string;
  readonly points: readonly AdvicePoint[];
}

/** The quorum as the sitting found it last. */
export interface QuorumSeen {
  readonly required: number;
  readonly present: number;
}

/** What became of the dossier in the sitting, as the council's engine tells it. */
export type Hearing =
  | { readonly kind: 'not_on_agenda' | 'to_come' | 'withdrawn' | 'postponed' }
  /** Put off, or never opened, because too few members could take part. */
  | { readonly kind: 'no_quorum'; readonly quorum: QuorumSeen }
  /** The question « is the committee in favour? » was voted. */
  | { readonly kind: 'voted'; readonly carried: 'yes' | 'no'; readonly wording: Said }
  /** Settled without a vote: nobody asked for one. */
  | { readonly kind: 'consensus'; readonly wording: Said };

export type AdviceCode =
  | 'OUTCOME_REQUIRED'
  | 'SYNTHESIS_REQUIRED'
  | 'REASON_REQUIRED'
  | 'SCORE_INVALID'
  | 'SCORE_TO_SETTLE'
  | 'TEXT_TOO_LONG'
  | 'EXPERT_NAMED'
  | 'NOT_HEARD'
  | 'LEFT_COMMITTEE'
  | 'PUT_OFF'
  | 'NO_QUORUM'
  | 'AGAINST_THE_VOTE'
  | 'CHANGED_MEANWHILE'
  | 'ALREADY_FINAL'
  | 'ALREADY_DONE';
export type AdviceFault = Fault<AdviceCode>;

/**
 * Everything that keeps an advice from being final, at once: a synthesis and a reason for each criterion (JRY-20), a score for
 * each point the committee had to settle (J9.5), a deliberation with its quorum (JRY-19), and no contradiction with the vote.
 */
export function adviceLacks(text: AdviceText, hearing: Hearing): AdviceFault[] {
  const faults: AdviceFault[] = [];
  if (text.outcome === null) faults.push({ field: 'outcome', code: 'OUTCOME_REQUIRED' });
  if (text.synthesis.trim() === '') faults.push({ field: 'synthesis', code: 'SYNTHESIS_REQUIRED' });
  for (const point of text.points) {
    if (point.reason.trim() === '')
      faults.push({ field: `reason-${point.criterion}`, code: 'REASON_REQUIRED' });
    if (point.toArbitrate === 'yes' && point.score === null)
      faults.push({ field: `score-${point.criterion}`, code: 'SCORE_TO_SETTLE' });
  }
  const code = hearingFault(text.outcome, hearing);
  if (code !== null) faults.push({ field: null, code });
  return faults;
}

/** The fields that name an expert: the applicant reads the advice, and it can never be corrected. */
export function expertsNamed(text: AdviceText, names: readonly string[]): AdviceFault[] {
  return [
    { field: 'synthesis', said: text.synthesis },
    ...text.points.map((one) => ({ field: `reason-${one.criterion}`, said: one.reason })),
  ]
    .filter(({ said }) => withoutNames(said, names) !== said)
    .map(({ field }) => ({ field, code: 'EXPERT_NAMED' }));
}

function hearingFault(outcome: AdviceOutcome | null, hearing: Hearing): AdviceCode | null {
  switch (hearing.kind) {
    case 'not_on_agenda':
    case 'to_come':
      return 'NOT_HEARD';
    case 'withdrawn':
    case 'postponed':
      return 'PUT_OFF';
    case 'no_quorum':
      return 'NO_QUORUM';
    case 'consensus':
      return null;
    case 'voted':
      return outcome === null || isFavourable(outcome) === (hearing.carried === 'yes')
        ? null
        : 'AGAINST_THE_VOTE';
  }
}

function isFavourable(outcome: AdviceOutcome): boolean {
  return outcome === 'favourable' || outcome === 'favourable_with_reservations';
}

/** How the committee decided, copied from its deliberation the day the advice was given. */
export interface AdviceDecision {
  readonly manner: 'vote' | 'consensus';
  /** The civil day of the sitting, YYYY-MM-DD; null when not known. */
  readonly on: string | null;
  /** Where the deliberation is read, by those who may. */
  readonly deliberation: string;
  readonly wording: Said;
  /** Null by consensus: nothing was counted. */
  readonly counts: {
    readonly for: number | null;
    readonly against: number | null;
    readonly abstain: number | null;
  } | null;
  /** Members who took part in the quorum, and how many it asked for; null when it was not noted. */
  readonly quorum: { readonly present: number; readonly required: number } | null;
}

/** An advice as it is kept for ever: nobody's name is in it, and it can be handed to the applicant as it is. */
export interface AdviceContent {
  readonly format: 'totem-advice-1';
  readonly candidature: { readonly slug: string; readonly title: Said; readonly carrier: string };
  readonly call: { readonly slug: string; readonly version: number; readonly name: Said };
  readonly session: { readonly slug: string; readonly title: Said };
  readonly at: string;
  readonly outcome: AdviceOutcome;
  readonly synthesis: string;
  readonly points: readonly (AdvicePoint & { readonly name: Said })[];
  readonly decision: AdviceDecision;
}

/** SHA-256 of the canonical text, in hexadecimal: anybody who holds the content can compute it again. */
export function adviceHash(content: AdviceContent): string {
  return sha256(canonicalJson(content as unknown as Json));
}

/** What the authority may decide: steps of the table that it takes on an advice (F1.12), at the end of an audit (F1.14), or to withdraw (T26). */
export const decisionOutcomes = [
  'labelled',
  'sent_back',
  'refused',
  'confirmed',
  'not_confirmed',
  'revoked',
] as const;

/** A renewal has an act too, but no draft: the authority signs it on the label's own page. */
export type DecisionOutcome = (typeof decisionOutcomes)[number] | 'renewed';

/** What one criterion of the call says for or against the candidature, in the words and the language of whoever wrote it. */
export interface CriterionReason {
  /** C1 … C5. */
  readonly criterion: string;
  readonly weighs: 'for' | 'against';
  readonly text: string;
}
