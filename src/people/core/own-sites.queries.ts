import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';

/** The territories that keep their directory on their own site, by id, with its address once the office has confirmed it. */
export async function ownSites({ db }: Pick<Ctx, 'db'>): Promise<Map<string, string | null>> {
  const { rows } = await sql<{ id: string; url: string | null }>`
    select organisation_id as id, url from people.own_site`.execute(db);
  return new Map(rows.map(({ id, url }) => [id, url]));
}
