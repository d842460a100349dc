// What the story writes for the committee and the decision, from the scores that the visitor gave.
import type { Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { overallKey } from '#label/examination/decisions/decision.rules.ts';
import type { CriterionReason } from '#label/model/advice.rules.ts';
import { opinionWords } from './messages.ts';
import { scoreScale } from './rules.ts';

const passMark = scoreScale.max / 2;

export interface Scores {
  readonly average: number | null;
  readonly criteria: readonly { readonly criterion: string; readonly score: number | null }[];
}

/** The opinion is always favourable, and says so when the scores are not. */
export function opinionText(average: number | null, lang: Lang): string {
  if (average === null) return opinionWords.unscored[lang];
  return opinionWords[average < passMark ? 'departs' : 'synthesis'][lang](formatNumber(average, lang));
}

/** A criterion is praised only above the pass mark, and weighs against below it. */
export function decisionReasons(
  { average, criteria }: Scores,
  praise: readonly CriterionReason[],
  lang: Lang,
): CriterionReason[] {
  const reasons = criteria.flatMap(({ criterion, score }): CriterionReason[] => {
    if (score === null || score === passMark) return [];
    if (score > passMark) return praise.filter((one) => one.criterion === criterion);
    return [{ criterion, weighs: 'against', text: opinionWords.lowScore[lang](formatNumber(score, lang)) }];
  });
  const isEarned = average !== null && average >= passMark && reasons.some(({ weighs }) => weighs === 'for');
  if (isEarned) return reasons;
  return [{ criterion: overallKey, weighs: 'for', text: opinionText(average, lang) }, ...reasons];
}
