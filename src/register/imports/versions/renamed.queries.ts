// A new name whose row is otherwise that of an organisation which has left the list.
import { sql } from 'kysely';
import { withPauses } from '#kit/base/sequence.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import { headingKey, type MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import { isContactColumn } from '../changes/contacts.rules.ts';
import type { MatchedRow } from '../plan-import.rules.ts';
import type { ImportNow } from '../queries.ts';

export interface RenamedRow {
  readonly line: number;
  readonly slug: string;
  /** It has that organisation's own link, text or identifier. Otherwise it only has all the same cells. */
  readonly isSure: boolean;
}

/** Beyond so many departures, the file is another list. */
export const absentMax = 2_000;

/** A plain number may be the row's rank, so it counts only under the heading of an identifier. */
function identifies({ field, heading }: MappedColumn, cell: string): boolean {
  if (field !== null) return field.startsWith('summary_') && cell.length >= 20;
  const isIdentifier = /\b(?:id|uuid|identifiant|matricule|reference|ref)\b/.test(headingKey(heading));
  return /^https?:\/\/\S+\/\S/.test(cell) || (isIdentifier && cell !== '');
}

/** An organisation's row in an earlier version. */
export interface EarlierRow {
  readonly slug: string;
  readonly siren: string | null;
  readonly cells: readonly string[];
  /** Of that version. */
  readonly columns: readonly MappedColumn[];
}

export async function rowsOfActors(
  db: ReadDb,
  { id, judged }: ImportNow,
  slugs: readonly string[],
): Promise<EarlierRow[]> {
  if (slugs.length === 0 || slugs.length > absentMax) return [];
  const { rows } = await sql<Omit<EarlierRow, 'columns'>>`
    select a.slug, a.siren, r.cells from register.actor as a, lateral (
      select cells, import_id from register.import_row
      where actor_id = any(array(select a.id union all select id from register.actor where survivor_id = a.id)) offset 0) as r
    where a.slug = any(${slugs}::text[]) and r.import_id = ${id}::uuid order by a.slug`.execute(db);
  return rows.map((row) => ({ ...row, columns: judged?.columns ?? [] }));
}

/** The rows of the profiles that had several, and into which another was merged. One row may be renamed while the other stays. */
export async function rowsOfMerged(ctx: Reader, previous: ImportNow): Promise<EarlierRow[]> {
  const { rows } = await sql<{ slug: string }>`select slug from register.actor
    where id = any(array(select survivor_id from register.actor where survivor_id is not null)) and ${owned(ctx)} and state = 'listed'`.execute(
    ctx.db,
  );
  const all = await rowsOfActors(
    ctx.db,
    previous,
    rows.map(({ slug }) => slug),
  );
  return [...Map.groupBy(all, ({ slug }) => slug).values()].filter((own) => own.length > 1).flat();
}

export async function renamedRows(
  rows: readonly EarlierRow[],
  columns: readonly MappedColumn[],
  matched: Iterable<MatchedRow>,
): Promise<RenamedRow[]> {
  if (rows.length === 0) return [];
  const headings = new Set(rows.flatMap((row) => row.columns.map(({ heading }) => heading)));
  const shared = columns.filter(
    (column) => headings.has(column.heading) && column.field !== 'name' && !isContactColumn(column),
  );
  const keysOf = (cells: readonly string[]): string[] => [
    ...shared.flatMap((column, at) => (identifies(column, cells[at] ?? '') ? `own ${at} ${cells[at]}` : [])),
    ...(cells.filter(Boolean).length >= 3 ? [cells.join('\t')] : []),
  ];
  const earlier = Map.groupBy(
    rows.flatMap((row) => {
      const cells = shared.map(
        ({ heading }) => row.cells[row.columns.find((one) => one.heading === heading)?.index ?? -1] ?? '',
      );
      return keysOf(cells).map((key) => ({ ...row, key, cells }));
    }),
    ({ key }) => key,
  );
  // Null for a key that tells no row from the others.
  const found = new Map<string, RenamedRow | null>();
  for await (const { row, creates } of withPauses(matched)) {
    const cells = shared.map((column) => row.cells[column.index] ?? '');
    for (const key of keysOf(cells)) {
      const [before, other] = earlier.get(key) ?? [];
      if (!before) continue;
      const same = cells.filter((cell, at) => cell !== '' && cell === before.cells[at]).length;
      // A link that ends with a record's number is enough. A text may have been copied, and an identifier given again.
      const isMostlySame = same > 1 && same * 2 >= cells.filter(Boolean).length;
      const isSure = key.startsWith('own ') && (isMostlySame || /^own \d+ https?:\S+\/\d+\/?$/.test(key));
      const isOtherUnit = row.siren !== null && before.siren !== null && row.siren !== before.siren;
      const isOnly = !other && !isOtherUnit && !found.has(key) && creates !== 'no';
      found.set(key, isOnly ? { line: row.line, slug: before.slug, isSure } : null);
    }
  }
  return [...found.values()]
    .filter((one) => one !== null)
    .sort((a, b) => Number(b.isSure) - Number(a.isSure));
}
