import type { ScoreScale, WeighedCriterion } from '#jury/public.ts';
import { type CountedReview, missedMarks, type Placing, rankScored, sidesOf } from '#jury/public.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { numberIn } from '#kit/base/parse-number.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Fault } from '#kit/http/form.ts';
import type { WhatIf } from '../../model/score-scale.rules.ts';

export type WhatIfFault =
  'NOT_A_WEIGHT' | 'WEIGHTS_ALL_ZERO' | 'NOT_ON_SCALE' | 'NOT_A_COUNT' | 'NOT_AN_AMOUNT' | 'AMOUNTS_TOGETHER';

/** Names of the fields, which are those of the address as well: an address says the whole hypothesis. */
export const whatIfFields = { threshold: 'seuil', places: 'places', budget: 'budget', each: 'cout' } as const;
export const weightField = (criterion: string): string => `poids-${criterion}`;

/** Reads a hypothesis from a form or an address: what is left out is as in the edition. Every fault at once. */
export function readWhatIf(
  values: Readonly<Record<string, string | undefined>>,
  criteria: readonly WeighedCriterion[],
  scale: ScoreScale,
  lang?: Lang,
): Result<WhatIf, Fault<WhatIfFault>> {
  const faults: Fault<WhatIfFault>[] = [];
  const read = (field: string, code: WhatIfFault, fits: (value: number) => boolean): number | null => {
    const text = (values[field] ?? '').trim();
    if (text === '') return null;
    const kind = code === 'NOT_AN_AMOUNT' ? 'money' : code === 'NOT_A_COUNT' ? 'count' : 'percent';
    const value = numberIn(text, kind, lang, 4);
    if (value >= 0 && value < 1e12 && fits(value)) return value;
    faults.push({ field, code });
    return null;
  };
  const weights = criteria.map(
    ({ key, weight }) =>
      [key, read(weightField(key), 'NOT_A_WEIGHT', (value) => value <= 100) ?? weight] as const,
  );
  if (faults.length === 0 && weights.every(([, weight]) => weight === 0))
    faults.push({ field: weightField(criteria[0]?.key ?? ''), code: 'WEIGHTS_ALL_ZERO' });
  const whole = (value: number) => Number.isInteger(value) && value > 0;
  const threshold = read(
    whatIfFields.threshold,
    'NOT_ON_SCALE',
    (value) => value >= scale.min && value <= scale.max,
  );
  const places = read(whatIfFields.places, 'NOT_A_COUNT', (value) => whole(value) && value <= 10_000);
  const budget = read(whatIfFields.budget, 'NOT_AN_AMOUNT', whole);
  const each = read(whatIfFields.each, 'NOT_AN_AMOUNT', whole);
  const amounts = [whatIfFields.budget, whatIfFields.each];
  const blank = amounts.filter((field) => (values[field] ?? '').trim() === '');
  if (blank.length === 1) faults.push({ field: blank[0] ?? null, code: 'AMOUNTS_TOGETHER' });
  if (faults.length > 0) return refuse(...faults);
  return ok({ weights: Object.fromEntries(weights), threshold, places, budget, each });
}

/** A hypothesis as the fields that say it again, number by number. */
export function whatIfValues({ weights, ...limits }: WhatIf): Record<string, number | null> {
  const keys = ['threshold', 'places', 'budget', 'each'] as const;
  return Object.fromEntries([
    ...Object.entries(weights).map(([key, weight]) => [weightField(key), weight]),
    ...keys.map((key) => [whatIfFields[key], limits[key]]),
  ]);
}

/** How many labels the hypothesis leaves room for; null when it sets no limit. */
export function roomOf({ places, budget, each }: WhatIf): number | null {
  const paid = budget !== null && each !== null ? Math.floor(budget / each) : null;
  if (places === null || paid === null) return places ?? paid;
  return Math.min(places, paid);
}

export interface WhatIfRow {
  readonly id: string;
  /** As the edition weighs criteria; null for a dossier that nobody scored. */
  readonly mean: number | null;
  readonly rank: number | null;
  readonly meanIf: number | null;
  readonly rankIf: number | null;
  /** `tie`: as many dossiers as places would not fit, and nothing tells them apart. Null where no limit is asked. */
  readonly outcome: 'kept' | 'below' | 'full' | 'tie' | 'unknown' | null;
}

/** The ranking as it would be, beside the one of the edition, best first as it would be; raw means, equals sharing a rank. */
export function rankedIf(
  whatIf: WhatIf,
  of: {
    readonly dossiers: readonly string[];
    readonly criteria: readonly WeighedCriterion[];
    readonly reviews: readonly CountedReview[];
  },
): WhatIfRow[] {
  const weighed = of.criteria.map(({ key }) => ({ key, weight: whatIf.weights[key] ?? 0 }));
  const scored = of.dossiers.map((id) => ({ id, reviews: of.reviews.filter((one) => one.dossier === id) }));
  const real = new Map(rankScored(scored, of.criteria).map((one) => [one.id, one]));
  const asked = rankScored(scored, weighed);
  const outcomes = outcomesOf(whatIf, asked);
  const rows = asked.map(({ id, mean: meanIf, rank: rankIf }, index) => {
    const { mean = null, rank = null } = real.get(id) ?? {};
    return { id, mean, meanIf, rank, rankIf, outcome: outcomes[index] ?? null };
  });
  const last = Number.POSITIVE_INFINITY;
  return rows.sort((a, b) => (a.rankIf ?? last) - (b.rankIf ?? last) || (a.id < b.id ? -1 : 1));
}

const outcomeBySide = {
  above: 'kept',
  tied: 'tie',
  below: 'full',
  aside: 'full',
  unranked: 'unknown',
} as const;

/** The pass mark and the line are those of every jury's decision page. */
function outcomesOf(whatIf: WhatIf, ranking: readonly Placing[]): WhatIfRow['outcome'][] {
  const room = roomOf(whatIf);
  if (whatIf.threshold === null && room === null) return ranking.map(() => null);
  const sides = sidesOf(
    ranking.map(({ rank }) => ({ order: rank, size: 1n, choice: null })),
    room === null ? null : BigInt(room),
  );
  const marks = { overall: whatIf.threshold, criteria: [] };
  return ranking.map((row, index) =>
    missedMarks(row, marks).length > 0 ? 'below' : outcomeBySide[sides[index] ?? 'unranked'],
  );
}
