import type { Ctx } from '#kit/context/ctx.ts';
import { formerlyListed } from '#register/public.ts';
import { type Archived, archivedKey, archivedLimit, staffOf } from '../model/details.rules.ts';
import { inGroups } from '../model/size.rules.ts';

/** Beyond this, only the years are sent, so that the summary stays within what a reader takes. */
const detailedBytes = 1_000_000;

/** Lets a reader tell an organisation that was archived, whose figures are still public, from one that was hidden. */
export async function archivedOrganisations(ctx: Ctx): Promise<Archived> {
  const all = (await formerlyListed(ctx, archivedLimit)).map((one) => ({
    key: archivedKey(one.slug),
    years: one.years,
    ...(one.survivor && { mergedInto: archivedKey(one.survivor) }),
    kind: one.kind,
    communeCode: one.communeCode,
    ...(one.counting && { counting: one.counting }),
    staff: staffOf(one),
  }));
  const [detailed = [], ...others] = inGroups(all, detailedBytes);
  return [
    ...detailed,
    ...others.flat().map(({ key, years, mergedInto }) => ({ key, years, ...(mergedInto && { mergedInto }) })),
  ];
}
