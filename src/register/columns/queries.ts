import { sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import { owned, ownedActor, type Reader } from '../core/territory.queries.ts';
import { ownField } from '../fields/describe.rules.ts';
import type { OwnColumn } from '../fields/field.rules.ts';
import type { Cell } from './retype.rules.ts';

/** Every stored value of a column, by actor name. A value whose choices were all removed is null. */
export async function columnCells(ctx: Reader, column: OwnColumn): Promise<Cell[]> {
  const { rows } = await sql<Cell>`select v.actor_id as "actorId", a.name as "actorName", v.value
    from register.own_value as v join register.actor as a on a.id = v.actor_id
    where v.field = ${column.key} and v.value is not null and ${owned(ctx, 'a')} order by a.sort_name collate "C", a.rank`.execute(
    ctx.db,
  );
  const field = ownField(column);
  return rows.map((row) => ({ ...row, value: field.read({ values: { [column.key]: row.value } }) }));
}

/** How many profiles have a value, by column key. */
export async function valueCounts(ctx: Reader): Promise<ReadonlyMap<string, number>> {
  const { rows } = await sql<{ field: string; count: number }>`select field, count(*)::int as count
    from register.standing_own_value where ${ownedActor(ctx, 'actor_id')} group by field`.execute(ctx.db);
  return new Map(rows.map((row) => [row.field, row.count]));
}

/** Something that depends on a column, with the address of its page. */
export interface ColumnUse {
  readonly name: Said;
  readonly path: string;
}

/** The saved views whose address names the column. */
export async function viewsUsing(ctx: Reader, key: string): Promise<ColumnUse[]> {
  const { rows } = await sql<ColumnUse>`select jsonb_build_object('fr', name_fr, 'en', name_en) as name,
      case picture when 'table' then '/territoire/acteurs?' || query else '/vues/' || slug end as path
    from register.saved_view as v where ${owned(ctx)} and coalesce(list_path, '/territoire/acteurs') = '/territoire/acteurs'
      and query ~ ${`${key}(\\D|$)`}
      and not exists (select from register.saved_view_withdrawal as w where w.view_id = v.id) order by name_fr`.execute(
    ctx.db,
  );
  return rows;
}
