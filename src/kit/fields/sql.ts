// The SQL columns of a record's fields.
import { type RawBuilder, sql } from 'kysely';
import type { Tx } from '../db/database.ts';
import type { Field, FieldType } from './field.ts';
import type { Fields, ValuesOf } from './record.ts';

/** By column name. */
type Columns = Readonly<Record<string, unknown>>;

const casts: Readonly<Partial<Record<FieldType, string>>> = { day: '::text', number: '::float8' };

function stored(fields: Fields): (readonly [Field, string])[] {
  return Object.values(fields).flatMap((field) => {
    const column = field.names?.column ?? field.key.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
    return column === false ? [] : [[field, column] as const];
  });
}

/** For a `select`: each field's column in the table of this alias, named by its key. */
export function selectFields(fields: Fields, alias: string): RawBuilder<unknown> {
  const columns = stored(fields).map(
    ([{ key, type }, column]) => sql`${sql.id(alias, column)}${sql.raw(casts[type] ?? '')} as ${sql.id(key)}`,
  );
  return sql.join(columns);
}

/** A record's values by column, for `insertRow` and `updateRow`. */
export function columnsOf<F extends Fields>(fields: F, values: NoInfer<ValuesOf<F>>): Columns {
  return Object.fromEntries(stored(fields).map(([{ key }, column]) => [column, values[key]]));
}

export async function insertRow(tx: Tx, table: string, columns: Columns): Promise<void> {
  const names = sql.join(Object.keys(columns).map((name) => sql.id(name)));
  await sql`insert into ${sql.table(table)} (${names}) values (${sql.join(Object.values(columns))})`.execute(
    tx,
  );
}

export async function updateRow(tx: Tx, table: string, id: string, columns: Columns): Promise<void> {
  const assignments = Object.entries(columns).map(([name, value]) => sql`${sql.id(name)} = ${value}`);
  await sql`update ${sql.table(table)} set ${sql.join(assignments)} where id = ${id}`.execute(tx);
}
