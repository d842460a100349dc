// Reads the long lists of a file of facts into temporary files, a part at a time.
import { sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';
import { CompactList } from '#kit/files/compact-list.ts';
import type { RowFault, TableRow } from '../facts-table.rules.ts';
import type { FactFileFault } from './left-out.rules.ts';

/** The items of each list: see the migration of `register.company_fact_import_part`. */
export interface StoredLists {
  readonly rows: TableRow;
  readonly faults: RowFault;
  readonly left_out: FactFileFault;
}

/** How many items are read at once from the single value of an earlier release. Each reading unpacks that value. */
const sliceLength = 1_000;

async function readPart<Item>(db: ReadDb, id: string, list: string, position: number): Promise<Item[]> {
  const { rows } = await sql<{ items: Item[] }>`select items from register.company_fact_import_part
    where import_id = ${id}::uuid and list = ${list} and position = ${position}`.execute(db);
  return rows[0]?.items ?? [];
}

async function readSlice<Item>(db: ReadDb, id: string, list: string, position: number): Promise<Item[]> {
  const path = `$.${list}[${position * sliceLength} to ${(position + 1) * sliceLength - 1}]`;
  const { rows } = await sql<{
    items: Item[];
  }>`select jsonb_path_query_array(content, ${path}::text::jsonpath) as items
    from register.company_fact_import where id = ${id}::uuid`.execute(db);
  return rows[0]?.items ?? [];
}

/** Null if the import has no such list. `advance` is told the share that is read. */
export async function readStoredList<Name extends keyof StoredLists>(
  db: ReadDb,
  id: string,
  list: Name,
  advance: (share: number) => void = () => {},
): Promise<CompactList<StoredLists[Name]> | null> {
  const { rows } = await sql<{ parts: number; length: number | null }>`
    select (select count(*)::int from register.company_fact_import_part where import_id = i.id and list = ${list}) as parts,
      jsonb_array_length(content -> ${list}::text) as length
    from register.company_fact_import as i where id = ${id}::uuid`.execute(db);
  const { parts = 0, length = null } = rows[0] ?? {};
  if (parts === 0 && length === null) return null;
  const [count, read] = length === null ? [parts, readPart] : [Math.ceil(length / sliceLength), readSlice];
  const items = new CompactList<StoredLists[Name]>();
  for (let position = 0; position < count; position += 1) {
    for (const item of await read<StoredLists[Name]>(db, id, list, position)) items.add(item);
    advance((position + 1) / count);
  }
  return items;
}
