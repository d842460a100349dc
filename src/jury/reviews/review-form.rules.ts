import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Fault, Form } from '#kit/http/form.ts';
import { keptScore, pointsOf, type ScoreScale } from './scale.rules.ts';

/** The line of the whole dossier: words without a score, kept beside those of the criteria. */
export const wholeKey = 'whole';
export const reasonMost = 4000;

/** What an expert says of one criterion. `score` as it is kept (`model/score-scale.rules.ts`); null: none yet, or none at all (`stance`). */
export interface ReviewLine {
  readonly criterion: string;
  readonly stance: 'score' | 'none';
  readonly score: number | null;
  readonly reason: string;
}

/** The same with the version that the expert was shown; 0 when nothing was saved. */
export interface SentLine extends ReviewLine {
  readonly version: number;
}

export type ReviewFault = 'OUT_OF_SCALE' | 'REASON_TOO_LONG';

/**
 * The lines that a form carries, of the criteria named here: the whole grid, or part of it. Every fault at once.
 * Fields are `score-C1`, `reason-C1`, `version-C1`; a score is in points, « none » for an expert who does not pronounce.
 */
export function readReview(
  { values: texts }: Pick<Form, 'values'>,
  criteria: readonly string[],
  scale: ScoreScale,
): Result<SentLine[], Fault<ReviewFault>> {
  const faults: Fault<ReviewFault>[] = [];
  const lines = [...criteria, wholeKey].flatMap((criterion): SentLine[] => {
    const version = texts[`version-${criterion}`];
    if (version === undefined) return [];
    const said = criterion === wholeKey ? '' : (texts[`score-${criterion}`] ?? '').trim();
    const score = /^\d+(\.\d+)?$/.test(said) ? keptScore(Number(said), scale) : null;
    const reason = texts[`reason-${criterion}`] ?? '';
    if (score === null && said !== '' && said !== 'none')
      faults.push({ field: `score-${criterion}`, code: 'OUT_OF_SCALE' });
    if (reason.length > reasonMost) faults.push({ field: `reason-${criterion}`, code: 'REASON_TOO_LONG' });
    const seen = /^\d{1,9}$/.test(version) ? Number(version) : 0;
    return [{ criterion, stance: said === 'none' ? 'none' : 'score', score, reason, version: seen }];
  });
  return faults.length > 0 ? refuse(...faults) : ok(lines);
}

/** What the field of a score holds for this line. */
export function scoreField(
  { stance, score }: Pick<ReviewLine, 'stance' | 'score'>,
  scale: ScoreScale,
): string {
  if (stance === 'none') return 'none';
  return score === null ? '' : String(pointsOf(score, scale));
}

export function saysTheSame(one: ReviewLine, other: ReviewLine): boolean {
  return one.stance === other.stance && one.score === other.score && one.reason === other.reason;
}

export interface MissingInReview {
  readonly criterion: string;
  readonly code: 'SCORE_MISSING' | 'REASON_MISSING';
}

/** What keeps an opinion from being given, all at once: each criterion wants a score or « ne se prononce pas », and a reason. */
export function missingInReview(
  criteria: readonly string[],
  lines: readonly ReviewLine[],
): MissingInReview[] {
  return criteria.flatMap((criterion) => {
    const line = lines.find((one) => one.criterion === criterion);
    const missing: MissingInReview[] = [];
    if (!line || (line.stance === 'score' && line.score === null))
      missing.push({ criterion, code: 'SCORE_MISSING' });
    if (!line || line.reason.trim() === '') missing.push({ criterion, code: 'REASON_MISSING' });
    return missing;
  });
}

/** Where an opinion stands. `withdrawn`: kept, shown apart, and no longer counted. */
export type ReviewState = 'to_write' | 'writing' | 'given' | 'reopened' | 'withdrawn';

export function reviewState(of: {
  readonly withdrawn: 'yes' | 'no';
  readonly lastStep: 'given' | 'reopened' | null;
  readonly lines: readonly ReviewLine[];
}): ReviewState {
  if (of.withdrawn === 'yes') return 'withdrawn';
  if (of.lastStep !== null) return of.lastStep;
  return of.lines.length > 0 ? 'writing' : 'to_write';
}
