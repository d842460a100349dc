import type { Ctx } from '#kit/context/ctx.ts';
import { formerlyListed } from '#register/public.ts';
import { type Archived, archivedKey, archivedLimit } from '../model/details.rules.ts';

/** Lets a reader tell an organisation that was archived, whose figures are still public, from one that was hidden. */
export async function archivedOrganisations(ctx: Ctx): Promise<Archived> {
  return (await formerlyListed(ctx, archivedLimit))
    .filter((one) => one.years.length > 0)
    .map(({ slug, years }) => ({ key: archivedKey(slug), years }));
}
