import type { Ctx } from '#kit/context/ctx.ts';
import type { Scope } from '#kit/context/scope.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { sharedCommitments, sharedPlans } from '#label/public.ts';
import { countedPerimeter } from '#register/public.ts';
import { commitmentsMax, plansMax, progressShape } from '../model/label-parts.rules.ts';
import type { SummaryParts } from '../model/summary-parts.rules.ts';
import { archivedOrganisations } from './archived.queries.ts';

export async function summaryParts(ctx: Ctx & { readonly territory: Scope }): Promise<SummaryParts> {
  const shared = await sharedCommitments(ctx, ctx.territory.id, civilDay(ctx.now()));
  const plans = (await sharedPlans(ctx, ctx.territory.id)).slice(-plansMax);
  return {
    perimeter: [...(await countedPerimeter(ctx)).codes],
    archived: await archivedOrganisations(ctx),
    // The shape keeps only the fields that are published.
    commitments: progressShape.parse(shared.slice(0, commitmentsMax)),
    ...(plans.length > 0 && { plans }),
  };
}
