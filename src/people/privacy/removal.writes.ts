import { type RawBuilder, sql } from 'kysely';
import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import type { Removal } from '#kit/context/declaration-shape.ts';
import { columnsIn, declaredReferences, type Reference } from '#kit/context/declared-tables.ts';
import type { Tx } from '#kit/db/database.ts';
import { refersTo } from '#kit/db/refers-to.ts';
import { eraseMessages } from '../outbox/writes.ts';

/** Answers how many rows changed. */
export async function removeRows(
  tx: Tx,
  table: string,
  removal: Removal,
  which: RawBuilder<unknown>,
): Promise<number> {
  const columns = removal === 'delete' ? [] : columnsIn(removal.clear).map((name) => sql.ref(name));
  const statement =
    removal === 'delete'
      ? sql`delete from ${sql.table(table)} where ${which}`
      : sql`update ${sql.table(table)} set ${sql.join(columns.map((column) => sql`${column} = null`))}
        where ${which} and num_nonnulls(${sql.join(columns)}) > 0`;
  return Number((await statement.execute(tx)).numAffectedRows);
}

/** A row goes before the one that it points to: first those found through another table, and later features before earlier ones. */
export function erasureOrder(data: readonly DataDeclaration[]): Reference[] {
  const erased = declaredReferences(data)
    .filter((one) => one.erase !== 'keep')
    .reverse();
  return [...erased.filter((one) => one.through), ...erased.filter((one) => !one.through)];
}

/** Erases the declared rows that refer to these keys. All are found first, since erasing one may remove what leads to another. */
export async function eraseReferences(
  tx: Tx,
  data: readonly DataDeclaration[],
  keys: readonly string[],
  at: Date,
): Promise<void> {
  const found = new Map<Reference, readonly string[]>();
  for (const reference of erasureOrder(data))
    found.set(reference, reference.through ? await valuesOf(tx, reference, keys) : keys);
  for (const [{ table, column, erase }, values] of found) {
    if (values.length === 0 || erase === 'keep') continue;
    const theirs = refersTo({ column }, values);
    if (erase !== 'action') await removeRows(tx, table, erase, theirs);
    else if (table === 'people.outbox_message') await eraseMessages(tx, theirs, at);
  }
  for (const { afterMailErased } of data) await afterMailErased?.(tx);
}

async function valuesOf(tx: Tx, reference: Reference, keys: readonly string[]): Promise<string[]> {
  const { rows } = await sql<{ value: string }>`
    select distinct lower(${sql.ref(reference.column)}::text) as value from ${sql.table(reference.table)}
    where ${refersTo(reference, keys)}`.execute(tx);
  return rows.map((row) => row.value);
}
