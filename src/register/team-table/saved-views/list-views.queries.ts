import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { ListView } from '#kit/http/visit.ts';
import { withIdsReplaced } from '#kit/lists/query.ts';
import { statusKey } from '#register/community/memberships/cells.rules.ts';
import { membersPath } from '#register/community/memberships/rules.ts';

/** One organisation's views of the list at this path. */
export interface ViewPlace {
  readonly teamId: string;
  readonly path: string;
}

/** A view now names its years. One saved by an earlier release left them to the calendar, so it is about the year in which it was saved. */
export function datedQuery(path: string, query: string, savedAt: Date): string {
  const year = Number(civilDay(savedAt).slice(0, 4));
  const parameters = new URLSearchParams(query);
  if (path === membersPath && !parameters.get('annee')) {
    parameters.set('annee', String(year));
    return String(parameters);
  }
  if (path !== '/territoire/acteurs') return query;
  const ids = { membership: statusKey(year), turnover: `turnover_${year - 1}` };
  return String(new URLSearchParams(withIdsReplaced([...parameters], ids)));
}

/** Views saved before other lists had any have no path: they are those of the organisations' table. */
export async function readListViews(
  { db }: Pick<Ctx, 'db'>,
  { teamId, path }: ViewPlace,
): Promise<ListView[]> {
  const { rows } = await sql<
    ListView & { savedAt: Date }
  >`select id, name_fr as name, query, saved_at as "savedAt" from register.saved_view
    where picture = 'table' and territory_id = ${teamId} and coalesce(list_path, '/territoire/acteurs') = ${path}
      and id not in (select view_id from register.saved_view_withdrawal)
    order by coalesce(first_saved_at, saved_at), id`.execute(db);
  return rows.map(({ id, name, query, savedAt }) => ({ id, name, query: datedQuery(path, query, savedAt) }));
}
