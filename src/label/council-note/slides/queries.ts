import { findCohort, listCohorts } from '#champions/public.ts';
import type { NamesToShow } from '#council/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { formerNames, listedRows } from '#register/public.ts';
import { directoryReader } from '../../dossier/figures/counts.queries.ts';
import { readSupporters } from '../../letters/supporters/queries.ts';

/** With their former names, and from every cohort: a deck may be older than a renaming or a new selection. */
async function publicChampions(reader: Ctx, candidatureId: string): Promise<string[]> {
  const ctx = await directoryReader(reader, candidatureId);
  if (!ctx) return [];
  const names: string[] = [];
  for (const { slug, owner } of await listCohorts(ctx)) {
    const members = (owner.id === ctx.territory?.id && (await findCohort(ctx, slug))?.members) || [];
    const former = await formerNames(
      ctx,
      members.map((one) => one.slug),
    );
    names.push(...members.map((one) => one.name), ...[...former.values()].flat());
  }
  return names;
}

/** The organisations that the slides sent for this subject may show today. */
export async function publicSlideNames(ctx: Ctx, subject: string): Promise<NamesToShow> {
  const id = subject.replace('label/candidature/', '');
  const { named } = await readSupporters(ctx, id);
  const directory = await directoryReader(ctx, id);
  return {
    slugs: directory ? (await listedRows({ ...directory, seesTeamOnly: false })).map((row) => row.slug) : [],
    names: named.flatMap(({ letters }) => letters.map((letter) => letter.structureName)),
    profiles: await publicChampions(ctx, id),
  };
}
