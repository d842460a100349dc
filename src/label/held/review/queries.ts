import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import {
  type Candidature,
  candidatureOf,
  selectCandidatures,
} from '../../candidature/candidatures/queries.ts';
import { labelledSince } from '../../candidature/plan/labelled.queries.ts';
import { readNews } from '../../candidature/plan/news.queries.ts';
import { effectOf } from '../../model/label-on.rules.ts';
import { yearOf } from '../project/progress.rules.ts';
import { readPlanProgress } from '../project/queries.ts';
import { progressSums } from '../project/sums.rules.ts';
import { coversYear, type PlanReview, publicProgress, reviewDay } from './rules.ts';

/** The years of a label that has ended are still reviewed. */
export async function labelDate(ctx: Ctx, candidature: Candidature): Promise<string | null> {
  const step = candidature.label.steps.find(({ event }) => event === 'labelled');
  return (await labelledSince(ctx, candidature)) ?? (step && effectOf(step)) ?? null;
}

export async function readReview(ctx: Ctx, candidatureId: string, year: number): Promise<PlanReview> {
  const today = civilDay(ctx.now());
  const day = reviewDay(year, today, await readNews(ctx, candidatureId));
  const accounts = publicProgress(await readPlanProgress(ctx, candidatureId, today));
  const progress = day === today ? accounts : publicProgress(await readPlanProgress(ctx, candidatureId, day));
  return { candidatureId, year, progress, accounts };
}

/** Of the territory's latest label whose plan has actions and covers the year, or of an earlier one if only that has the year's spending. Rehearsals are left out. */
export async function territoryReview(
  ctx: Ctx,
  organisationId: string,
  year: number,
  withExternal: boolean,
): Promise<PlanReview | null> {
  const rows = await selectCandidatures(ctx)
    .where('candidature.organisation_id', '=', organisationId)
    .where('candidature.standing', '<>', 'rehearsal')
    .execute();
  const labels: { id: string; since: string }[] = [];
  for (const candidature of rows.map(candidatureOf).filter((one) => withExternal || !one.isExternal)) {
    const since = await labelDate(ctx, candidature);
    if (since && yearOf(since) <= year) labels.push({ id: candidature.id, since });
  }
  const reviews: PlanReview[] = [];
  for (const { id } of labels.toSorted((a, b) => b.since.localeCompare(a.since))) {
    const review = await readReview(ctx, id, year);
    if (review.accounts.actions.length > 0 && coversYear(review)) reviews.push(review);
  }
  return reviews.find(({ accounts }) => progressSums(accounts, year).spent.amount) ?? reviews[0] ?? null;
}
