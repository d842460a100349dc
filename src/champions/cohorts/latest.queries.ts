import { hasArea } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { CohortWithMembers } from '../core/cohort.rules.ts';
import { findCohort, listCohorts } from './queries.ts';

/** The territory's own latest published cohort, with the members that have a public profile. */
export async function latestOwnCohort(ctx: Ctx): Promise<CohortWithMembers | null> {
  const cohorts = hasArea(ctx, 'champions') ? await listCohorts(ctx) : [];
  const latest = cohorts.find((one) => one.owner.id === ctx.territory?.id);
  return latest ? findCohort(ctx, latest.slug) : null;
}
