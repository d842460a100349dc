// A row that was imported before is about the same organisation again, whatever namesakes have come since.
import { sql } from 'kysely';
import { idArray } from '#kit/db/parameters.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import { isContactColumn } from '../changes/contacts.rules.ts';
import type { MatchedRow } from '../plan-import.rules.ts';
import type { ImportNow } from '../queries.ts';

/** By line, the slug of the one candidate that an earlier edition gave the same cells to. */
export async function importedBefore(
  { db }: Reader,
  editions: readonly ImportNow[],
  columns: readonly MappedColumn[],
  matched: readonly MatchedRow[],
): Promise<Map<number, string>> {
  const found = new Map<number, string>();
  const doubtful = matched.filter((one) => candidatesOf(one).length > 0);
  if (doubtful.length === 0) return found;
  const { rows } = await sql<{ slug: string; cells: string[] }>`
    select a.slug, r.cells from register.actor as a, lateral (
      select cells, import_id from register.import_row
      where actor_id = any(array(select a.id union all select id from register.actor where survivor_id = a.id)) offset 0) as r
    where a.slug = any(${doubtful.flatMap(candidatesOf)}::text[])
      and r.import_id = any(${idArray(editions.map(({ id }) => id))})`.execute(db);
  // The cells of contacts are not kept.
  const compared = columns.filter((column) => column.field !== null && !isContactColumn(column));
  const keyOf = (cells: readonly string[]): string =>
    JSON.stringify(compared.map(({ index }) => cells[index] ?? ''));
  const earlier = Map.groupBy(rows, ({ cells }) => keyOf(cells));
  for (const { row } of doubtful) {
    const [slug, other] = new Set(earlier.get(keyOf(row.cells))?.map((one) => one.slug));
    if (slug && !other) found.set(row.line, slug);
  }
  return found;
}

function candidatesOf({ remarks }: MatchedRow): string[] {
  return remarks.flatMap(({ code, slug, candidates = [] }) =>
    code === 'MAY_BE_KNOWN' && slug ? [slug, ...candidates] : candidates,
  );
}
