// The rows that migrations write in a new database.
import { type ConnectionSource, inTransaction } from '#kit/db/connection.ts';

/** An identifier or an instant, which would differ between two new databases. */
export const varyingValue: RegExp = /[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}|\d{4}-\d\d-\d\d[ T][\d:.]+/g;

export async function rowsOf<Row>(source: ConnectionSource, query: string): Promise<Row[]> {
  return (await inTransaction(source, (connection) => connection.query(query, []))).rows as Row[];
}

/** One line for each, apart from the list of migrations. */
export async function everyRow(source: ConnectionSource): Promise<string[]> {
  const lines: string[] = [];
  const tables = `select relid::regclass::text as name from pg_stat_user_tables
    where relid <> 'totem.migration'::regclass and pg_relation_size(relid) > 0`;
  for (const { name } of await rowsOf<{ name: string }>(source, tables)) {
    const rows = await rowsOf<{ text: string }>(
      source,
      `select whole_row::text as text from ${name} as whole_row`,
    );
    lines.push(...rows.map(({ text }) => `${name} ${text}`));
  }
  return lines;
}
