import type { LetterKind, LetterTemplate } from '#intake/public.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { plainWords } from '#kit/base/text.ts';
import { isPartialDate, type PartialDate } from '#kit/dates/partial-date.ts';
import type { Form } from '#kit/http/form.ts';
import {
  type AdviceOutcome,
  type AdvicePoint,
  type CriterionReason,
  type DecisionOutcome,
  decisionOutcomes,
} from '../../model/advice.rules.ts';
import type { CandidatureState } from '../../model/candidature-states.rules.ts';
import { candidatureSteps, eventsFor } from '../../model/candidature-steps.rules.ts';
import type { NamedLabel } from '../../model/label-request.rules.ts';

/** A decision that the candidate must have been able to answer first (JRY-25). */
export function isAdverse(outcome: DecisionOutcome): boolean {
  return outcome === 'refused' || outcome === 'revoked' || outcome === 'not_confirmed';
}

/** A decision that ends the audit of a label's first year, hence rests on its report (F1.14). */
export function endsAudit(outcome: DecisionOutcome): boolean {
  return outcome === 'confirmed' || outcome === 'not_confirmed';
}

/** Which period of the edition the outcome opens; null for one that gives no label. */
export function periodOf(outcome: DecisionOutcome): 'first' | 'then' | null {
  if (outcome === 'labelled') return 'first';
  return outcome === 'confirmed' || outcome === 'renewed' ? 'then' : null;
}

/** Which kind of template notifies it. */
export function letterKindOf(outcome: DecisionOutcome): LetterKind {
  return periodOf(outcome) === null ? 'refusal' : 'award';
}

/** The committee advises on an application, not on what later becomes of its label. */
export function followsAdvice(outcome: DecisionOutcome | null): boolean {
  return outcome === 'labelled' || outcome === 'sent_back' || outcome === 'refused';
}

/** What may be decided from here: read in the table of steps and nowhere else. */
export function outcomesFrom(state: CandidatureState): DecisionOutcome[] {
  const events = eventsFor('deciding_authority', state);
  return decisionOutcomes.filter((one) => events.includes(one));
}

/** The same for one file. One that asks for a renewal gets no label of its own: the label that it renews is renewed (T22). */
export function outcomesFor(file: {
  readonly state: CandidatureState;
  readonly renews: string | null;
}): DecisionOutcome[] {
  return outcomesFrom(file.state).filter((one) => one !== 'labelled' || file.renews === null);
}

/**
 * How a candidature may reach another decision once an appeal is upheld: it may be taken now, it comes further on the way, or the
 * table of steps has no way out of this state.
 */
export function wayAfter(state: CandidatureState): 'decideAnew' | 'goesOn' | 'noWay' {
  if (outcomesFrom(state).some((one) => one !== 'revoked')) return 'decideAnew';
  return candidatureSteps.some((step) => step.from.includes(state)) ? 'goesOn' : 'noWay';
}

/** A reason that a first draft starts from; `weighs` is null where whoever writes has to say it. */
interface FirstReason extends Omit<CriterionReason, 'weighs'> {
  readonly weighs: CriterionReason['weighs'] | null;
}

/** In place of a criterion's key, for a reason that is about the whole application. */
export const overallKey = '_overall';

/** In place of an outcome, in the form of a selection: each application gets its own. */
export const ownOutcome = 'own';

export interface FirstDraft extends Omit<DecisionText, 'reasons'> {
  readonly reasons: readonly FirstReason[];
}

/** Only the opinion of a formal sitting has reasons for each criterion. */
interface Opinion {
  readonly outcome: AdviceOutcome;
  readonly synthesis: string;
  readonly points?: readonly AdvicePoint[];
}

const advisedOutcomes: Readonly<Record<AdviceOutcome, DecisionOutcome>> = {
  favourable: 'labelled',
  favourable_with_reservations: 'labelled',
  back_to_co_construction: 'sent_back',
  unfavourable: 'refused',
};

export function overallReason(outcome: DecisionOutcome, text: string): CriterionReason {
  return { criterion: overallKey, weighs: periodOf(outcome) === null ? 'against' : 'for', text };
}

/**
 * The draft that follows the committee's opinion. A favourable one has all its criteria weigh for the candidature; any other does
 * not say on which side each of them weighs.
 */
export function firstDraft(opinion: Opinion, possible: readonly DecisionOutcome[]): FirstDraft {
  const { synthesis, points = [] } = opinion;
  const outcome = advisedOutcomes[opinion.outcome];
  const weighs = opinion.outcome === 'favourable' ? 'for' : null;
  return {
    outcome: possible.includes(outcome) ? outcome : null,
    reasons: [
      overallReason(outcome, synthesis),
      ...points.map(({ criterion, reason }): FirstReason => ({ criterion, weighs, text: reason })),
    ],
    recommendations: outcome === 'sent_back' ? recommendationsIn(synthesis) : [],
    considerations: '',
    until: null,
  };
}

/** One a line, without bullets or repeats. */
export function recommendationsIn(typed: string): string[] {
  const lines = typed.split('\n').map((line) => line.replace(/^\s*[-•]\s*/, '').trim());
  return [...new Set(lines)].filter((line) => line !== '');
}

/** What a draft decision says. `outcome` is null while it is not chosen. */
export interface DecisionText {
  readonly outcome: DecisionOutcome | null;
  /** What led to it beyond the criteria, such as what was made of the candidate's answer; may be empty. */
  readonly considerations: string;
  readonly reasons: readonly CriterionReason[];
  readonly recommendations: readonly string[];
  /** The last day of the label, YYYY-MM-DD, where the decision says it; null: what the call provides for. */
  readonly until: string | null;
  /** The template that notifies it, as it was when the draft was saved. Without one, the standard mail does. */
  readonly letter?: LetterTemplate | null;
  /** The label that it grants, refuses or withdraws, where the call has several. */
  readonly label?: NamedLabel | null;
}

export type TextFault =
  | 'OUTCOME_REQUIRED'
  | 'OUTCOME_NOT_POSSIBLE'
  | 'REASONS_REQUIRED'
  | 'GROUND_REQUIRED'
  | 'RECOMMENDATION_REQUIRED';

/**
 * What a text lacks to be approved: an outcome that the table allows, a reason at least; for an unfavourable one, a criterion
 * that weighs against; for a return, a recommendation (LBL-10, T15).
 */
export function textFaults(text: DecisionText, possible: readonly DecisionOutcome[]): TextFault[] {
  const { outcome, reasons, recommendations } = text;
  if (outcome === null) return ['OUTCOME_REQUIRED'];
  const against = reasons.some((one) => one.weighs === 'against');
  return [
    ...(possible.includes(outcome) ? [] : (['OUTCOME_NOT_POSSIBLE'] as const)),
    ...(reasons.length === 0 ? (['REASONS_REQUIRED'] as const) : []),
    ...(isAdverse(outcome) && reasons.length > 0 && !against ? (['GROUND_REQUIRED'] as const) : []),
    ...(outcome === 'sent_back' && recommendations.length === 0
      ? (['RECOMMENDATION_REQUIRED'] as const)
      : []),
  ];
}

/** The grounds held against the candidate of which they were never told: no answer could be given on them. */
export function groundsNotTold(text: DecisionText, told: readonly DecisionText[]): string[] {
  const known = new Set(told.flatMap(groundsOf));
  return groundsOf(text).filter((one) => !known.has(one));
}

/** No criterion says what the overall reason is about, so another text is another ground. */
function groundsOf({ reasons }: DecisionText): string[] {
  return reasons
    .filter((one) => one.weighs === 'against')
    .map(({ criterion, text }) =>
      criterion === overallKey ? `${criterion} ${plainWords(text)}` : criterion,
    );
}

/** The longest reason, in characters. */
export const reasonMax = 5000;

export interface DecisionFormFault {
  readonly field: string;
  /** A text on a criterion that says neither for nor against, or the reverse; a text over `reasonMax`; a last day that is none. */
  readonly code: 'SIDE_REQUIRED' | 'REASON_REQUIRED' | 'REASON_TOO_LONG' | 'UNTIL_INVALID';
}

/** Reads a draft decision as it was typed: each criterion of the call with its side and its reason, recommendations one a line. */
export function readDecisionForm(
  form: Form,
  criteria: readonly { readonly key: string }[],
): { readonly text: DecisionText; readonly faults: readonly DecisionFormFault[] } {
  const faults: DecisionFormFault[] = [];
  const reasons = [{ key: overallKey }, ...criteria].flatMap(({ key }): CriterionReason[] => {
    const text = form.text(`reason-${key}`);
    const side = form.text(`side-${key}`);
    const weighs = side === 'for' || side === 'against' ? side : null;
    if (text.length > reasonMax) faults.push({ field: `reason-${key}`, code: 'REASON_TOO_LONG' });
    if (text !== '' && weighs === null) faults.push({ field: `side-${key}`, code: 'SIDE_REQUIRED' });
    if (text === '' && weighs !== null) faults.push({ field: `reason-${key}`, code: 'REASON_REQUIRED' });
    return weighs === null || text === '' ? [] : [{ criterion: key, weighs, text }];
  });
  const considerations = form.text('considerations');
  if (considerations.length > reasonMax) faults.push({ field: 'considerations', code: 'REASON_TOO_LONG' });
  const outcome = outcomeOf(form.text('outcome'));
  const until = form.text('until');
  if (until !== '' && !(until.length === 10 && isPartialDate(until)))
    faults.push({ field: 'until', code: 'UNTIL_INVALID' });
  return {
    text: {
      ...{ outcome, considerations, reasons },
      recommendations: recommendationsIn(form.text('recommendations')),
      // A decision that gives no label gives it no last day.
      until: until === '' || outcome === null || periodOf(outcome) === null ? null : until,
    },
    faults,
  };
}

function outcomeOf(typed: string): DecisionOutcome | null {
  return decisionOutcomes.find((one) => one === typed) ?? null;
}

/** The act of a decision as a file, kept by its print. */
export interface KeptAct {
  readonly lang: Lang;
  readonly filename: string;
  readonly sha256: string;
  readonly bytes: number;
}

/** What is settled when a decision is signed, and the papers that say it. */
export interface DraftedAct {
  readonly number: number;
  /** The moment that the papers bear. */
  readonly at: Date;
  readonly until: PartialDate | null;
  readonly capacity: Said;
  readonly appealUntil: string;
  readonly files: readonly KeptAct[];
  readonly label: NamedLabel | null;
  /** The label that was asked for, if the act grants another. */
  readonly insteadOf: NamedLabel | null;
  /** The signer's name and capacity. */
  readonly signatory: Said;
  /** Null unless the decision has a template. `text` is also the mail's. */
  readonly letter: (KeptAct & { readonly text: string }) | null;
}

export const letterSlot = 'decision-letter';

export function actSubject(decisionId: string): string {
  return `label/decision/${decisionId}`;
}

export function actSlot(lang: Lang): string {
  return `decision-act-${lang}`;
}

export function actFilename(slug: string, number: number, lang: Lang): string {
  return `decision-${slug}-${number}${lang === 'fr' ? '' : `-${lang}`}.pdf`;
}
