import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ListView } from '#kit/http/visit.ts';

/** One organisation's views of the list at this path. */
export interface ViewPlace {
  readonly teamId: string;
  readonly path: string;
}

/** Views saved before other lists had any have no path: they are those of the organisations' table. */
export async function readListViews(
  { db }: Pick<Ctx, 'db'>,
  { teamId, path }: ViewPlace,
): Promise<ListView[]> {
  const { rows } = await sql<ListView>`select id, name_fr as name, query from register.saved_view
    where picture = 'table' and territory_id = ${teamId} and coalesce(list_path, '/territoire/acteurs') = ${path}
      and id not in (select view_id from register.saved_view_withdrawal)
    order by coalesce(first_saved_at, saved_at), id`.execute(db);
  return rows;
}
