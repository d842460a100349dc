import { type RawBuilder, sql } from 'kysely';
import type { DownloadedCsv } from '#kit/context/declaration-shape.ts';
import { columnsIn, type DeclaredTable } from '#kit/context/declared-tables.ts';
import { among } from '#kit/db/parameters.ts';
import { readIds } from '#kit/db/read-ids.ts';
import { type Batches, readAhead } from '#kit/formats/csv-stream.ts';
import { type Reader, territoryOf } from '#register/actors/core/territory.queries.ts';

type Cells = (string | null)[];

/** The territory's rows of a table that declares its own CSV file; null when it has none. */
export async function declaredRows(
  ctx: Reader,
  declared: DeclaredTable,
  { columns, territory, where = 'true' }: DownloadedCsv,
): Promise<{ heads: string[]; batches: Batches<Cells> } | null> {
  const table = sql.table(declared.table);
  const ids = await readIds(
    ctx.db,
    sql`select id from ${table} where ${sql.raw(territory)} = ${territoryOf(ctx)} and (${sql.raw(where)}) order by id`,
  );
  if (ids.length === 0) return null;
  const cells = new Map(columnsIn(columns).flatMap((column) => cellsOf(declared, column)));
  const batches = readAhead(ids, async (some) => {
    const { rows } = await sql<{ cells: Cells }>`
      select to_jsonb(array[${sql.join([...cells.values()])}]) as cells from ${table} as record
      where ${among('id', some)} order by id`.execute(ctx.db);
    return rows.map((row) => row.cells);
  });
  return { heads: [...cells.keys()], batches };
}

function cellsOf({ merge }: DeclaredTable, column: string): [head: string, value: RawBuilder<unknown>][] {
  const value = sql.id('record', column);
  const rule = merge?.[column];
  if (!rule) return [[column, sql`to_jsonb(${value}) #>> '{}'`]];
  const id = rule === 'stays' ? value : sql`(select ${sql.id('register', rule)}(${value}))`;
  const head = column.replace(/_id$/, '');
  return [
    [head, sql`(select slug from register.actor where id = ${id})`],
    [`${head}_name`, sql`(select name from register.actor where id = ${id})`],
  ];
}
