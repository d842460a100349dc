// Reads every table in COPY's text format, the same on both databases and on every version of PostgreSQL.
import type { Connection } from './connection.ts';

/** Names are as SQL writes them, quoted where they must be. */
export interface TableLayout {
  readonly name: string;
  /** Without generated columns, which are computed again. */
  readonly columns: string[];
}

/** Makes the text of a value independent of the server's settings, and lifts the limits meant for pages. */
export const portableSettings = `set local timezone = 'UTC'; set local datestyle = 'ISO, MDY';
  set local intervalstyle = 'postgres'; set local extra_float_digits = 3; set local bytea_output = 'hex';
  set local statement_timeout = 0; set local idle_in_transaction_session_timeout = 0`;

/** Totem's tables are in the schemas of its modules: `public` and those of extensions belong to the host. */
export const ownRelations = `(select c.oid, c.relkind, format('%I.%I', n.nspname, c.relname) as name
  from pg_class c join pg_namespace n on n.oid = c.relnamespace where n.nspname = any (string_to_array($1, ' ')))`;

const partBytes = 2_000_000;

export async function select<Row>(
  connection: Connection,
  sql: string,
  ...parameters: unknown[]
): Promise<Row[]> {
  return (await connection.query(sql, parameters)).rows as Row[];
}

export function tablesOf(connection: Connection, schemas: readonly string[]): Promise<TableLayout[]> {
  return select<TableLayout>(
    connection,
    `select name, json_agg(quote_ident(attname) order by attnum) as columns from ${ownRelations} own
     join pg_attribute on attrelid = own.oid and attnum > 0 and not attisdropped and attgenerated = ''
     where relkind = 'r' group by name order by name collate "C"`,
    schemas.join(' '),
  );
}

/** The last value of each sequence that was used. */
export async function sequencesOf(
  connection: Connection,
  schemas: readonly string[],
): Promise<Record<string, string>> {
  const rows = await select<{ name: string; value: string }>(
    connection,
    `select format('%I.%I', schemaname, sequencename) as name, last_value::text as value from pg_sequences
     where schemaname = any (string_to_array($1, ' ')) and last_value is not null order by 1`,
    schemas.join(' '),
  );
  return Object.fromEntries(rows.map(({ name, value }) => [name, value]));
}

/**
 * A table's lines in parts of about two megabytes, inside a transaction. They are sorted by primary key: the order in
 * which rows were written would pair secret ballots with their voters.
 */
export async function* linesOf(connection: Connection, table: TableLayout): AsyncGenerator<string[]> {
  const { name, columns } = table;
  const [found] = await select<{ key: string | null; hasLongValues: boolean | null }>(
    connection,
    `select string_agg('stored.' || quote_ident(attname), ', ' order by array_position(conkey, attnum)) as key,
       (select pg_relation_size(reltoastrelid) > 0 from pg_class where oid = $1::text::regclass) as "hasLongValues"
     from pg_constraint join pg_attribute on attrelid = conrelid and attnum = any (conkey)
     where conrelid = $1::text::regclass and contype = 'p'`,
    name,
  );
  const text = `array_to_string(array[${columns.map(escaped)}], chr(9), chr(92) || 'N') || chr(10)`;
  const order = found?.key ?? text;
  const counts = found?.hasLongValues ? await rowsPerPart(connection, table, order) : [];
  await connection.exec(
    `declare dump no scroll cursor for select ${text} as line from ${name} stored order by ${order}`,
  );
  for (let count = counts.shift() ?? 100; ;) {
    const lines = (await select<{ line: string }>(connection, `fetch ${count} from dump`)).map(
      (row) => row.line,
    );
    if (lines.length > 0) yield lines;
    if (lines.length < count) break;
    const size = lines.reduce((sum, line) => sum + line.length, 0);
    count = counts.shift() ?? Math.max(1, Math.min(count * 10, Math.floor((count * partBytes) / size)));
  }
  await connection.exec('close dump');
}

/** Where long rows can follow short ones, the last part says nothing of the next, which could fill the memory. */
async function rowsPerPart(
  connection: Connection,
  { name, columns }: TableLayout,
  order: string,
): Promise<number[]> {
  const size = columns.map((column) => `coalesce(octet_length(${column}::text), 0)`).join(' + ');
  const parts = await select<{ count: number }>(
    connection,
    `select count(*)::integer as count from (
       select sum(${size}) over (order by ${order} rows unbounded preceding) / ${partBytes} as part from ${name} stored
     ) as placed group by part order by part`,
  );
  return parts.map(({ count }) => count);
}

function escaped(column: string): string {
  const signs = [
    ['\\\\', '\\\\\\\\'],
    ['\\t', '\\\\t'],
    ['\\n', '\\\\n'],
    ['\\r', '\\\\r'],
  ];
  return signs.reduce(
    (text, [sign, written]) => `replace(${text}, E'${sign}', E'${written}')`,
    `${column}::text collate "C"`,
  );
}
