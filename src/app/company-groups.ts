import { cohortGroups } from '#champions/cohorts/queries.ts';
import type { CompanyGroups } from '#kit/context/company-groups.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { delegationGroups } from '#outreach/from-table/queries.ts';

export async function companyGroups(ctx: Ctx): Promise<CompanyGroups> {
  const [champion, delegation] = await Promise.all([cohortGroups(ctx), delegationGroups(ctx)]);
  return { champion, delegation };
}
