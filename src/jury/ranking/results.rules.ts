import { type CalibratedDossier, type Calibration, calibrate } from '../calibration/calibrate.rules.ts';
import type { ScoreScale, WeighedCriterion } from '../reviews/scale.rules.ts';

/** An opinion given and counted. Scores in points by criterion; null, or absent, where the expert did not pronounce. */
export interface CountedReview {
  readonly dossier: string;
  readonly expert: string;
  readonly scores: Readonly<Record<string, number | null>>;
}

export interface CriterionMean {
  readonly criterion: string;
  /** In points; null when nobody scored it. */
  readonly mean: number | null;
  readonly scored: number;
  /** How many experts did not pronounce: they are not in the mean. */
  readonly abstained: number;
}

/**
 * The figures of a dossier. Where no difference between dossiers can be told, `low`, `high` and the calibrated rank are null: an interval
 * around the mean that all then share would look surer than it is.
 */
export type DossierFigures = Omit<CalibratedDossier, Untold> & {
  readonly [K in Untold]: number | null;
};
type Untold = 'low' | 'high' | 'rank' | 'rankLow' | 'rankHigh';

export interface DossierResult {
  readonly id: string;
  readonly criteria: readonly CriterionMean[];
  /** Null when no opinion that counts gives a score. */
  readonly figures: DossierFigures | null;
}

export interface JuryResults {
  readonly dossiers: readonly DossierResult[];
  /** Null as long as no opinion counts. Worked out each time it is read, and never kept (J7.9). */
  readonly calibration: Calibration | null;
}

/** Raw means beside calibrated scores (J7.10), from the opinions that count; criteria weigh what they are told to. */
export function juryResults(of: {
  readonly dossiers: readonly string[];
  readonly criteria: readonly WeighedCriterion[];
  readonly scale: ScoreScale;
  readonly reviews: readonly CountedReview[];
}): JuryResults {
  const { criteria, scale } = of;
  const reviews = of.reviews.flatMap(({ dossier, expert, scores }) => {
    const score = reviewScore(scores, criteria);
    return score === null ? [] : [{ dossier, expert, score }];
  });
  const calibration =
    reviews.length === 0
      ? null
      : calibrate({ scale: { min: scale.min, max: scale.max }, variances: null, mean: null, reviews });
  const alike = calibration?.notes.some((note) => note.code === 'DOSSIERS_ALIKE') ?? false;
  const dossiers = of.dossiers.map((id) => {
    const own = of.reviews.filter((one) => one.dossier === id);
    const figures = calibration?.dossiers.find((one) => one.id === id) ?? null;
    return {
      id,
      criteria: criteria.map(({ key }) => criterionMean(key, own)),
      figures: figures && alike ? untold(figures) : figures,
    };
  });
  return { dossiers, calibration };
}

/** Without the interval and the adjusted rank. */
export function untold(figures: CalibratedDossier): DossierFigures {
  const flags = figures.flags.filter((flag) => flag !== 'RANK_CHANGES');
  return { ...figures, flags, low: null, high: null, rank: null, rankLow: null, rankHigh: null };
}

/** One expert's score of a dossier: the weighed mean of the criteria they scored; the others are left out, never zero (J2.16). */
export function reviewScore(
  scores: CountedReview['scores'],
  criteria: readonly WeighedCriterion[],
): number | null {
  let [sum, weights] = [0, 0];
  for (const { key, weight } of criteria) {
    const score = scores[key] ?? null;
    if (score === null) continue;
    sum += weight * score;
    weights += weight;
  }
  return weights === 0 ? null : sum / weights;
}

function criterionMean(criterion: string, reviews: readonly CountedReview[]): CriterionMean {
  const scores = reviews.flatMap((one) => one.scores[criterion] ?? []);
  return {
    criterion,
    mean: meanOf(scores),
    scored: scores.length,
    abstained: reviews.length - scores.length,
  };
}

/** Null for none: unknown is not zero. */
export function meanOf(values: readonly number[]): number | null {
  return values.length === 0 ? null : values.reduce((sum, one) => sum + one, 0) / values.length;
}

/** To one decimal, as on the page (J7.8); null stays null. */
function tenth(value: number | null | undefined): number | null {
  return value === null || value === undefined ? null : Math.round(value * 10) / 10 + 0;
}

interface Results extends JuryResults {
  readonly scale: ScoreScale;
  readonly weights: readonly WeighedCriterion[];
  readonly counted: readonly CountedReview[];
}

/** The results as a table: one row a dossier, its criteria last. An empty cell is not known. */
export function resultsTable({ dossiers, weights, calibration }: Results) {
  const groupOf = (id: string) => {
    const at = calibration?.groups.findIndex((group) => group.dossiers.includes(id)) ?? -1;
    return at < 0 ? null : at + 1;
  };
  const head = [
    ...['dossier', 'groupe', 'avis_comptes', 'note_brute', 'rang_brut', 'note_calee', 'calee_basse'],
    ...['calee_haute', 'rang_cale', 'signalements', ...weights.map((one) => one.key)],
  ];
  const rows = dossiers.map(({ id, figures, criteria }) => [
    ...[id, groupOf(id), figures?.reviews ?? 0, tenth(figures?.raw), figures?.rawRank ?? null],
    ...[tenth(figures?.calibrated), tenth(figures?.low), tenth(figures?.high), figures?.rank ?? null],
    figures?.flags.join(' ') ?? null,
    ...criteria.map((one) => tenth(one.mean)),
  ]);
  return { head, rows };
}

/** The same with the scores it was worked out from: anybody who holds them can calibrate them again. */
export function resultsJson(session: string, results: Results) {
  const { scale, weights, dossiers, calibration, counted } = results;
  return {
    ...{ session, scale, weights, identifiable: calibration?.identifiable ?? null },
    groups: calibration?.groups ?? [],
    dossiers: dossiers.map(({ id, figures, criteria }) => ({
      ...{ id, reviews: figures?.reviews ?? 0, raw: tenth(figures?.raw), rawRank: figures?.rawRank ?? null },
      ...{ calibrated: tenth(figures?.calibrated), low: tenth(figures?.low), high: tenth(figures?.high) },
      ...{ rank: figures?.rank ?? null, flags: figures?.flags ?? [] },
      criteria: criteria.map((one) => ({ ...one, mean: tenth(one.mean) })),
    })),
    experts: (calibration?.experts ?? []).map((one) => ({
      ...{ id: one.id, reviews: one.reviews, offset: tenth(one.offset) },
      ...{ low: tenth(one.low), high: tenth(one.high), flags: one.flags },
    })),
    notes: calibration?.notes ?? [],
    reviews: counted,
  };
}

/** Means nearer than this are the same. */
const near = 1e-9;

/** Rank 1 is the highest mean. Equal means share a rank and the next ranks are skipped: 1, 2, 2, 4. A null mean has none. */
export function sharedRanks(
  means: ReadonlyMap<string, number | null>,
): ReadonlyMap<string, { readonly mean: number; readonly rank: number; readonly equals: number }> {
  const sorted = [...means]
    .flatMap(([id, mean]) => (mean === null ? [] : [{ id, mean }]))
    .sort((a, b) => b.mean - a.mean);
  let rank = 0;
  const byRank = Map.groupBy(sorted, ({ mean }, index) => {
    if ((sorted[index - 1]?.mean ?? Number.POSITIVE_INFINITY) > mean + near) rank = index + 1;
    return rank;
  });
  return new Map(
    [...byRank].flatMap(([rank, all]) =>
      all.map(({ id, mean }) => [id, { mean, rank, equals: all.length }] as const),
    ),
  );
}
