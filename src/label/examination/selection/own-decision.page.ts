// The fields that each application has in the form of a selection's decisions.
import type { Lang } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { Fault } from '#kit/http/form.ts';
import { grantedLabelField } from '../../candidature/candidatures/label-field.component.ts';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import type { DecisionOutcome } from '../../model/advice.rules.ts';
import { type LabelRequest, labelChoices, type NamedLabel } from '../../model/label-request.rules.ts';
import {
  type DecisionText,
  type FirstDraft,
  outcomesFor,
  overallKey,
  overallReason,
  ownOutcome,
  periodOf,
  reasonMax,
  recommendationsIn,
  type TextFault,
} from '../decisions/decision.rules.ts';
import { outcomeChoice } from '../decisions/edit.page.tsx';
import { writeDecisionWords } from '../decisions/messages.ts';
import { reasonHeading } from '../decisions/names.messages.ts';
import { selectionWords } from './messages.ts';

export interface OwnDecision {
  readonly candidature: Candidature;
  readonly start: FirstDraft | null;
  readonly request: LabelRequest;
}

/** Where the whole selection gets one decision, only the label is read. */
interface OwnAnswers {
  readonly outcome: DecisionOutcome | null;
  readonly label: NamedLabel | null;
  readonly reason: string | null;
  readonly recommendations: string | null;
}

function criterionReasons({ start }: OwnDecision): FirstDraft['reasons'] {
  return start?.reasons.filter((one) => one.criterion !== overallKey) ?? [];
}

function reasonLines({ candidature }: OwnDecision, reasons: FirstDraft['reasons'], lang: Lang): string[] {
  return reasons.map((one) => `${reasonHeading(candidature.call.content, one.criterion, lang)}. ${one.text}`);
}

export function ownFields(row: OwnDecision, lang: Lang): FormField<OwnAnswers> {
  const { candidature, request, start } = row;
  const { slug, title, call } = candidature;
  const withLabel = labelChoices(call.content).length > 0 ? [ownOutcome, 'labelled'] : [ownOutcome];
  const kept = [...reasonLines(row, criterionReasons(row), lang), start?.considerations].filter(Boolean);
  const hint = kept.length > 0 ? selectionWords.keptReasons[lang](kept.join(' ')) : undefined;
  const fields = {
    outcome: ask
      .one(selectionWords.ownDecision, outcomesFor(candidature), outcomeChoice)
      .named(`outcome-${slug}`)
      .when('outcome', [ownOutcome]),
    label: grantedLabelField(call.content, request.chosen).named(`label-${slug}`).when('outcome', withLabel),
    reason: ask
      .long(selectionWords.ownReason, { hint, lines: 3, max: reasonMax })
      .ifBlank('')
      .named(`overall-${slug}`)
      .when('outcome', [ownOutcome]),
    recommendations: ask
      .long(writeDecisionWords.recommendations, { lines: 2, max: 10 * reasonMax })
      .or('')
      .named(`recommendations-${slug}`)
      .when('outcome', [ownOutcome]),
  };
  return ask.group<OwnAnswers>(
    ask.section(title, fields, { kind: 'group', when: { name: 'outcome', is: withLabel } }),
  );
}

export function proposedAnswers({ start, request }: OwnDecision): OwnAnswers {
  return {
    outcome: start?.outcome ?? null,
    label: start?.label ?? request.chosen,
    reason: start?.reasons.find((one) => one.criterion === overallKey)?.text ?? '',
    recommendations: start?.recommendations.join('\n') ?? '',
  };
}

/** The committee's reasons on a criterion go to the considerations when its opinion does not say on which side they weigh. */
export function ownText(
  row: OwnDecision,
  { outcome, reason, recommendations }: OwnAnswers,
  until: string,
  lang: Lang,
): DecisionText {
  const { start } = row;
  const reasons = criterionReasons(row);
  const withoutSide = reasonLines(
    row,
    reasons.filter((one) => one.weighs === null),
    lang,
  );
  return {
    outcome,
    reasons: [
      ...(outcome && reason ? [overallReason(outcome, reason)] : []),
      ...reasons.flatMap(({ weighs, ...one }) => (weighs ? { ...one, weighs } : [])),
    ],
    considerations: [start?.considerations, ...withoutSide].filter(Boolean).join('\n\n'),
    recommendations: recommendationsIn(recommendations ?? ''),
    until: outcome && periodOf(outcome) ? until || (start?.until ?? null) : null,
    letter: outcome === start?.outcome ? start.letter : null,
  };
}

/** What its text lacks, beside the field that is to be filled in. */
export function ownFault({ candidature: { slug } }: OwnDecision, code: TextFault): Fault {
  return code === 'RECOMMENDATION_REQUIRED'
    ? { field: `recommendations-${slug}`, code }
    : { field: `overall-${slug}`, code: 'OWN_REASON_REQUIRED' };
}
