import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { publicPurchases } from '#register/actors/needs/purchase.queries.ts';
import type { CardMarks, FindCohorts } from './marks.rules.ts';

export async function readCardMarks(
  ctx: Ctx,
  slugs: readonly string[],
  findCohorts?: FindCohorts,
): Promise<CardMarks> {
  return {
    purchases: await publicPurchases(ctx, slugs, civilDay(ctx.now())),
    cohorts: await findCohorts?.(ctx, slugs),
  };
}
