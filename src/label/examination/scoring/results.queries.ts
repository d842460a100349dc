import { corrected } from '#evidence/public.ts';
import {
  type CountedReview,
  type DossierFigures,
  type JuryResults,
  juryResults,
  type MissedMark,
  missedMarks,
  type Placing,
  pointsOf,
  rankScored,
  type Scored,
  type ScoreScale,
  scoresIn,
  shownFigures,
  type WeighedCriterion,
} from '#jury/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { personName } from '#people/public.ts';
import { takesReviews } from '../../model/candidature-states.rules.ts';
import type { ReviewTables } from '../../model/jury.tables.ts';
import { passMarksOf, scaleOf, type WhatIf, weightsOf } from '../../model/score-scale.rules.ts';
import { type JuryDossier, lastJuryOf, type ReviewedJurySession } from '../jury/sessions.queries.ts';
import { type CriterionReasons, reasonsPerCriterion } from './reasons-per-criterion.rules.ts';
import { type Review, sessionReviews } from './reviews.queries.ts';

/** Everything that the office reads of a session's opinions, worked out now. Dossiers are named by slug, experts by name. */
export interface ReadResults extends JuryResults {
  readonly scale: ScoreScale;
  readonly weights: readonly WeighedCriterion[];
  /** Of dossiers still on the session, those withdrawn too. */
  readonly reviews: readonly Review[];
  readonly counted: readonly CountedReview[];
  /** By id: a name, made unique where two experts share one. */
  readonly names: ReadonlyMap<string, string>;
}

export async function readResults(ctx: Pick<Ctx, 'db'>, jury: ReviewedJurySession): Promise<ReadResults> {
  const slugs = new Map(jury.dossiers.map((one) => [one.id, one.slug]));
  const all = (await sessionReviews(ctx, jury.id)).filter((one) => slugs.has(one.candidatureId));
  const experts = [...new Set(all.map((one) => one.expertId))];
  const names = uniqueNames(experts, await personName(ctx, experts));
  const placeOf = (one: Review) => `${names.get(one.expertId)} ${slugs.get(one.candidatureId)}`;
  const reviews = all.toSorted((a, b) => placeOf(a).localeCompare(placeOf(b), 'fr', { numeric: true }));
  const scale = scaleOf(jury.content);
  const weights = weightsOf(jury.content);
  const counted = reviews
    .filter((one) => one.state === 'given')
    .map((one) => ({
      dossier: slugs.get(one.candidatureId) ?? '',
      expert: names.get(one.expertId) ?? '',
      scores: scoresIn(one, scale),
    }));
  const dossiers = [...slugs.values()];
  const results = juryResults({ dossiers, criteria: weights, scale, reviews: counted });
  return { ...results, scale, weights, reviews, counted, names };
}

export interface RankedDossier extends JuryDossier, Placing, Scored {
  readonly assigned: number;
  /** Of experts who share applications, from 1; 0 without a score. */
  readonly group: number;
  readonly figures: DossierFigures | null;
}

/** Groups that have no expert in common are ranked apart. */
export function rankedDossiers(jury: ReviewedJurySession, results: ReadResults): RankedDossier[] {
  const groups = results.calibration?.groups ?? [];
  const figures = shownFigures(results, results.scale);
  const rows = jury.dossiers.map((dossier) => ({
    ...dossier,
    reviews: results.counted.filter((one) => one.dossier === dossier.slug),
    assigned: results.reviews.filter((one) => one.candidatureId === dossier.id && one.state !== 'withdrawn')
      .length,
    group: groups.findIndex((group) => group.dossiers.includes(dossier.slug)) + 1,
    figures: figures.get(dossier.slug) ?? null,
  }));
  return [...groups.map((_, index) => index + 1), 0].flatMap((group) =>
    rankScored(
      rows.filter((one) => one.group === group),
      results.weights,
    ),
  );
}

/** A candidature's mean score in its last session, as the ranking gives it. Null while it is reviewed, or if no review counts. */
export async function dossierScore(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
): Promise<{ readonly mean: number; readonly max: number; readonly missed: readonly MissedMark[] } | null> {
  const jury = await lastJuryOf(ctx, candidatureId);
  if (!jury) return null;
  const results = await readResults(ctx, jury);
  const own = rankedDossiers(jury, results).find((one) => one.id === candidatureId);
  if (!own || own.mean === null || takesReviews(own.state)) return null;
  return { mean: own.mean, max: results.scale.max, missed: missedMarks(own, passMarksOf(jury.content)) };
}

/** When each expert of a session was last reminded. */
export async function remindersOf(
  ctx: Pick<Ctx, 'db'>,
  sessionId: string,
): Promise<ReadonlyMap<string, Date>> {
  const rows = await ctx.db
    .withTables<ReviewTables>()
    .selectFrom('label.review_reminder')
    .select(['expert_id', 'at'])
    .where('session_id', '=', sessionId)
    .orderBy('at')
    .execute();
  return new Map(rows.map((row) => [row.expert_id, row.at]));
}

function uniqueNames(
  ids: readonly string[],
  known: ReadonlyMap<string, string | null>,
): ReadonlyMap<string, string> {
  const names = new Map<string, string>();
  for (const id of ids) {
    const name = known.get(id) ?? '–';
    const same = [...names.values()].filter((one) => one === name || one.startsWith(`${name} (`)).length;
    names.set(id, same === 0 ? name : `${name} (${same + 1})`);
  }
  return names;
}

export interface KeptWhatIf {
  readonly id: string;
  readonly name: string;
  readonly asked: WhatIf;
  readonly at: Date;
  /** Null once the person is erased. */
  readonly by: string | null;
}

/** The hypotheses that the office kept of a session, newest first. */
export async function keptWhatIfs(
  ctx: Pick<Ctx, 'db'>,
  sessionId: string,
  options?: { withdrawn: true },
): Promise<KeptWhatIf[]> {
  const rows = await ctx.db
    .withTables<ReviewTables>()
    .selectFrom('label.what_if')
    .select(['id', 'name', 'asked', 'at', 'person_id'])
    .where('session_id', '=', sessionId)
    .orderBy('at', 'desc')
    .orderBy('id', 'desc')
    .execute();
  const names = await personName(
    ctx,
    rows.map((row) => row.person_id),
  );
  const standing = await corrected(ctx, 'label/what_if', rows, (row) => row.id, options);
  return standing.map(({ person_id, ...row }) => ({ ...row, by: names.get(person_id) ?? null }));
}

/**
 * Why, or why not: the reasons per criterion of the last session that had this candidature, from the opinions given and counted. No
 * expert is named. Empty for a candidature that no session had.
 */
export async function reasonsFor(db: ReadDb, candidatureId: string): Promise<CriterionReasons[]> {
  const jury = await lastJuryOf({ db }, candidatureId);
  if (!jury) return [];
  const reviews = await sessionReviews({ db }, jury.id);
  const names = await personName(
    { db },
    reviews.map((one) => one.expertId),
  );
  return reasonsAmong(
    { jury, reviews, names: [...names.values()].flatMap((name) => name ?? []) },
    candidatureId,
  );
}

/** The same where the opinions of the session are read already. */
export function reasonsAmong(
  of: {
    readonly jury: ReviewedJurySession;
    readonly reviews: readonly Review[];
    readonly names: readonly string[];
  },
  candidatureId: string,
): CriterionReasons[] {
  const scale = scaleOf(of.jury.content);
  const given = of.reviews.filter((one) => one.candidatureId === candidatureId && one.state === 'given');
  return reasonsPerCriterion({
    criteria: of.jury.content.criteria,
    scale,
    opinions: given.flatMap((one) =>
      one.lines.map(({ criterion, score, reason }) => ({
        ...{ criterion, reason, score: score === null ? null : pointsOf(score, scale) },
      })),
    ),
    names: of.names,
  });
}
