import { sql } from 'kysely';
import { findCohort, listCohorts, readChampions } from '#champions/public.ts';
import type { NamesToShow } from '#council/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { formerNames, listedRows } from '#register/public.ts';
import { championFigures } from '../dossier/embeds/champions.rules.ts';
import { directoryReader } from '../dossier/figures/counts.queries.ts';
import { readSupporters } from '../letters/supporters/queries.ts';
import { readTeamAndPlace } from '../plan/team/queries.ts';
import { type StoredTalk, withoutExcerpts } from './plan.rules.ts';

export async function readStoredTalk(db: ReadDb, candidatureId: string): Promise<StoredTalk> {
  const { rows } = await sql<{
    slides: StoredTalk;
  }>`select slides from label.talk where candidature_id = ${candidatureId}`.execute(db);
  return withoutExcerpts(rows[0]?.slides ?? []);
}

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

/** The organisations that the slides sent for this subject may show today, and the figures of these `companies`. */
export async function publicSlideNames(
  ctx: Ctx,
  subject: string,
  companies: readonly string[],
): Promise<NamesToShow> {
  const id = subject.replace('label/candidature/', '');
  const { named } = await readSupporters(ctx, id);
  const directory = await directoryReader(ctx, id);
  const champions = directory ? await readChampions(directory, companies, civilDay(ctx.now())) : [];
  return {
    figures: new Map(champions.map((one) => [one.actor.slug, championFigures(one)])),
    slugs: directory ? (await listedRows({ ...directory, seesTeamOnly: false })).map((row) => row.slug) : [],
    names: named.flatMap(({ letters }) => letters.map((letter) => letter.structureName)),
    profiles: await publicChampions(ctx, id),
    people: (await readTeamAndPlace(ctx, id)).posts,
  };
}
