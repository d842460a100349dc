import type { Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';

/** The scores that a juror may give, in points: from `min` to `max`, both included, by `step`. */
export interface ScoreScale {
  readonly min: number;
  readonly max: number;
  readonly step: number;
}

/** Every score that can be given, lowest first. */
export function scoresOf({ min, max, step }: ScoreScale): number[] {
  const steps = Math.floor((max - min) / step + 1e-9);
  return Array.from({ length: steps + 1 }, (_, rank) => tidy(min + rank * step));
}

/** The answers that a criterion offers, as `readReview` reads them. The last one abstains, and counts in no mean. */
export function scoreChoices(
  scale: ScoreScale,
  lang: Lang,
  abstention: string,
): { value: string; label: string }[] {
  const scores = scoresOf(scale).map((points) => ({
    value: String(points),
    label: formatNumber(points, lang),
  }));
  return [...scores, { value: 'none', label: abstention }];
}

/** A score as it is kept: hundredths of the scale, so that calls of any scale share one column. Null off the scale. */
export function keptScore(points: number, scale: ScoreScale): number | null {
  return scoresOf(scale).includes(points) ? Math.round(100 * shareOf(points, scale)) : null;
}

/** A kept score in points: the nearest that can be given. */
export function pointsOf(kept: number, { min, max, step }: ScoreScale): number {
  return tidy(min + Math.round((kept * (max - min)) / 100 / step) * step);
}

/** Where points stand on the scale: 0 for the lowest score, 1 for the highest. */
export function shareOf(points: number, { min, max }: ScoreScale): number {
  return (points - min) / (max - min);
}

export interface WeighedCriterion {
  readonly key: string;
  readonly weight: number;
}

export interface NamedCriterion extends WeighedCriterion {
  readonly name: string;
}

function tidy(points: number): number {
  return Math.round(points * 1e6) / 1e6 + 0;
}
