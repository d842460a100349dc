// Helpers for the `obligations` and `numbers` of a feature's `data.ts`.
import { type RawBuilder, sql } from 'kysely';
import type { Tx } from '../db/database.ts';
import type { Ctx } from './ctx.ts';
import type { NumberSeries, ObligationKind, ObligationShape } from './declaration-shape.ts';

export type Obligation = ObligationShape<Ctx>;

export async function changedRows(tx: Tx, statement: RawBuilder<unknown>): Promise<number> {
  return Number((await statement.execute(tx)).numAffectedRows);
}

/** The statement answers a `name` for each row that it changed. */
export async function changedNames(tx: Tx, statement: RawBuilder<{ name: string }>): Promise<string[]> {
  return (await statement.execute(tx)).rows.map(({ name }) => name);
}

/** The `id` of each recorded row, as a subquery. */
export function recordedIds(rows: RawBuilder<unknown>): RawBuilder<string> {
  return sql`(select id from jsonb_to_recordset(${rows}) as recorded (id uuid))`;
}

/** A row of this table that was deleted after the backup is deleted again. */
export function staysDeleted(kind: ObligationKind, table: string): Obligation {
  return {
    name: table,
    kind,
    listsWhatRemains: true,
    rows: () => sql`select id from ${sql.table(table)}`,
    apply: (tx, rows) =>
      changedRows(tx, sql`delete from ${sql.table(table)} where id not in ${recordedIds(rows)}`),
  };
}

export function seriesKey({ name }: NumberSeries, ownerId: string): string {
  return `${name}_${ownerId.replaceAll('-', '')}`;
}

/** A query of `number`: those issued before the site was restored, which its tables may lack. */
export function lostNumbers(series: NumberSeries, ownerId: string): RawBuilder<{ number: string }> {
  const key = sql`${seriesKey(series, ownerId)}::text`;
  return sql`select number from totem.site_state, jsonb_array_elements_text(
    coalesce(recorded_numbers -> ${key}, '[]') || coalesce(typed_numbers -> ${key}, '[]')) as issued (number)`;
}

/** Zero if there is none. */
export function lastLostNumber(series: NumberSeries, ownerId = ''): RawBuilder<number> {
  return sql`(select coalesce(max(number::integer), 0) from (${lostNumbers(series, ownerId)}) as lost)`;
}
