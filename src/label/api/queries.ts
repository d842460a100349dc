import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { noCallSlug } from '../model/no-call.rules.ts';

/** By slug, the id of each published call's first version, which stays the call's id when it is corrected. */
export async function callIds({ db }: Pick<Ctx, 'db'>): Promise<Map<string, string>> {
  const { rows } = await sql<{
    slug: string;
    id: string;
  }>`select distinct on (slug) slug, id from label.edition
    where organisation_id is null and slug <> ${noCallSlug} order by slug, version`.execute(db);
  return new Map(rows.map((row) => [row.slug, row.id]));
}
