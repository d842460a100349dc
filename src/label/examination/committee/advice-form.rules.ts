import type { Lang } from '#kit/base/i18n.ts';
import { ok, type Result } from '#kit/base/result.ts';
import {
  type AdviceFault,
  type AdvicePoint,
  type AdviceText,
  adviceOutcomes,
} from '../../model/advice.rules.ts';
import type { CriterionReasons } from '../scoring/reasons-per-criterion.rules.ts';

/** The longest synthesis, and the longest reason for one criterion, in characters. */
export const synthesisMax = 20_000;
export const pointMax = 5_000;

export interface AdviceRead {
  readonly text: AdviceText;
  /** The version that the form showed: 0 before the first. */
  readonly basedOn: number;
}

/** Reads an advice as it is typed, criterion by criterion; blanks are allowed while it is a draft. Every fault at once. */
export function readAdvice(
  text: (field: string) => string,
  criteria: readonly string[],
): Result<AdviceRead, AdviceFault> {
  const faults: AdviceFault[] = [];
  const synthesis = text('synthesis');
  if (synthesis.length > synthesisMax) faults.push({ field: 'synthesis', code: 'TEXT_TOO_LONG' });
  const points = criteria.map((criterion): AdvicePoint => {
    const reason = text(`reason-${criterion}`);
    if (reason.length > pointMax) faults.push({ field: `reason-${criterion}`, code: 'TEXT_TOO_LONG' });
    const score = readScore(text(`score-${criterion}`));
    if (score === 'invalid') faults.push({ field: `score-${criterion}`, code: 'SCORE_INVALID' });
    return {
      ...{ criterion, reason, score: score === 'invalid' ? null : score },
      toArbitrate: text(`arbitrate-${criterion}`) === 'yes' ? 'yes' : 'no',
    };
  });
  const outcome = adviceOutcomes.find((one) => one === text('outcome')) ?? null;
  const version = text('version');
  if (faults.length > 0) return { ok: false, refusals: faults };
  return ok({
    text: { outcome, synthesis, points },
    basedOn: /^\d{1,9}$/.test(version) ? Number(version) : 0,
  });
}

/** A whole number from 0 to 100; null when nothing was typed: no score is not a zero. */
function readScore(typed: string): number | null | 'invalid' {
  if (typed === '') return null;
  const score = /^\d{1,3}$/.test(typed) ? Number(typed) : 101;
  return score > 100 ? 'invalid' : score;
}

/** The same text as the form holds it. */
export function adviceValues(text: AdviceText): Readonly<Record<string, string>> {
  const values: Record<string, string> = { outcome: text.outcome ?? '', synthesis: text.synthesis };
  for (const { criterion, reason, score, toArbitrate } of text.points) {
    values[`reason-${criterion}`] = reason;
    values[`score-${criterion}`] = score === null ? '' : String(score);
    if (toArbitrate === 'yes') values[`arbitrate-${criterion}`] = 'yes';
  }
  return values;
}

/** What a first draft says of each criterion: what the experts’ opinions come to, then their reasons, for the committee to make its own. */
export function firstValues(
  reasons: readonly Pick<CriterionReasons, 'criterion' | 'verdict' | 'said' | 'remarks'>[],
  lang: Lang,
): Readonly<Record<string, string>> {
  return Object.fromEntries(
    reasons
      .filter((one) => one.verdict !== 'unknown' || one.remarks.length > 0)
      .map(({ criterion, said, remarks }) => [
        `reason-${criterion}`,
        [said[lang], ...remarks].join('\n').slice(0, pointMax),
      ]),
  );
}
