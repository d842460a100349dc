import { sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import { owned, ownedActor, type Reader } from '#register/actors/core/territory.queries.ts';
import { ownField } from '#register/actors/fields/describe.rules.ts';
import type { OwnColumn } from '#register/actors/fields/field.rules.ts';
import { membersPath } from '#register/community/memberships/rules.ts';
import { datedQuery } from '../saved-views/list-views.queries.ts';
import { tablePath } from '../table/change.rules.ts';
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

export interface ViewUse extends ColumnUse {
  /** The codes of the column's choices that its filter names. */
  readonly choices: readonly string[];
}

interface ViewRow {
  readonly id: string;
  readonly name: Said;
  readonly slug: string;
  /** Null for a public view. */
  readonly list: string | null;
  readonly query: string;
  readonly savedAt: Date;
}

/** The saved views whose address names the column. */
export async function viewsUsing(ctx: Reader, key: string): Promise<ViewUse[]> {
  const { rows } =
    await sql<ViewRow>`select id, jsonb_build_object('fr', name_fr, 'en', name_en) as name, slug, query,
      case picture when 'table' then coalesce(list_path, ${tablePath}) end as list, saved_at as "savedAt"
    from register.saved_view as v where ${owned(ctx)} and coalesce(list_path, ${tablePath}) in (${tablePath}, ${membersPath})
      and query ~ ${`${key}(\\D|$)`}
      and not exists (select from register.saved_view_withdrawal as w where w.view_id = v.id) order by name_fr`.execute(
      ctx.db,
    );
  return rows.map(({ id, name, slug, list, query, savedAt }) => ({
    name,
    path: list === null ? `/vues/${slug}` : `${list}?${datedQuery(list, query, savedAt)}&onglet=${id}`,
    choices: [key, `${key}-sauf`].flatMap((parameter) => new URLSearchParams(query).getAll(parameter)),
  }));
}

/** The saved views that filter on a choice which the column no longer has. */
export async function viewsOfRemovedChoices(ctx: Reader, { key, choices }: OwnColumn): Promise<ViewUse[]> {
  const removed = choices.filter((choice) => choice.removed).map((choice) => choice.code);
  if (removed.length === 0) return [];
  return (await viewsUsing(ctx, key)).filter((view) => view.choices.some((code) => removed.includes(code)));
}
