import type { ScoreScale, WeighedCriterion } from '#jury/public.ts';
import { type CountedReview, rankScored } from '#jury/public.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Fault } from '#kit/http/form.ts';
import type { WhatIf } from '../model/score-scale.rules.ts';

export type WhatIfFault =
  | 'NOT_A_WEIGHT'
  | 'WEIGHTS_ALL_ZERO'
  | 'NOT_ON_SCALE'
  | 'NOT_A_COUNT'
  | 'NOT_AN_AMOUNT'
  | 'AMOUNTS_TOGETHER';

/** Names of the fields, which are those of the address as well: an address says the whole hypothesis. */
export const whatIfFields = { threshold: 'seuil', places: 'places', budget: 'budget', each: 'cout' } as const;
export const weightField = (criterion: string): string => `poids-${criterion}`;

/** Reads a hypothesis from a form or an address: what is left out is as in the edition. Every fault at once. */
export function readWhatIf(
  values: Readonly<Record<string, string | undefined>>,
  criteria: readonly WeighedCriterion[],
  scale: ScoreScale,
): Result<WhatIf, Fault<WhatIfFault>> {
  const faults: Fault<WhatIfFault>[] = [];
  const read = (field: string, code: WhatIfFault, fits: (value: number) => boolean): number | null => {
    const text = (values[field] ?? '').replace(/[\s\u00a0\u202f]/g, '').replace(',', '.');
    if (text === '') return null;
    const value = /^\d{1,12}(\.\d{1,4})?$/.test(text) ? Number(text) : Number.NaN;
    if (fits(value)) return value;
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
  const real = ranked(of.dossiers, of.criteria, of.reviews);
  const asked = ranked(of.dossiers, weighed, of.reviews);
  const rows = of.dossiers.map((id) => {
    const [was, would] = [real.get(id), asked.get(id)];
    const places = { rank: was?.rank ?? null, rankIf: would?.rank ?? null };
    const means = { mean: was?.mean ?? null, meanIf: would?.mean ?? null };
    return { id, ...means, ...places, outcome: outcomeOf(whatIf, would) };
  });
  const last = Number.POSITIVE_INFINITY;
  return rows.sort((a, b) => (a.rankIf ?? last) - (b.rankIf ?? last) || (a.id < b.id ? -1 : 1));
}

interface Ranked {
  readonly mean: number;
  readonly rank: number;
  /** How many share this rank. */
  readonly equals: number;
}

function ranked(
  dossiers: readonly string[],
  criteria: readonly WeighedCriterion[],
  reviews: readonly CountedReview[],
): ReadonlyMap<string, Ranked> {
  const rows = rankScored(
    dossiers.map((id) => ({ id, reviews: reviews.filter((one) => one.dossier === id) })),
    criteria,
  );
  return new Map(
    rows.flatMap(({ id, mean, rank }) =>
      mean === null || rank === null
        ? []
        : [[id, { mean, rank, equals: rows.filter((one) => one.rank === rank).length }]],
    ),
  );
}

function outcomeOf(whatIf: WhatIf, at: Ranked | undefined): WhatIfRow['outcome'] {
  const room = roomOf(whatIf);
  if (whatIf.threshold === null && room === null) return null;
  if (!at) return 'unknown';
  if (whatIf.threshold !== null && at.mean < whatIf.threshold) return 'below';
  if (room === null || at.rank + at.equals - 1 <= room) return 'kept';
  return at.rank <= room ? 'tie' : 'full';
}
