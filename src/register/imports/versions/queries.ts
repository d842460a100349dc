// What a list's earlier versions gave to some actors, and that still stands.

import { type RawBuilder, sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';
import { among, idArray } from '#kit/db/parameters.ts';
import { cleanCell } from '#kit/fields/cells.ts';
import { isInferredLayer } from '#register/actors/core/inferred-layer.queries.ts';
import {
  type ContentColumns,
  contentOf,
  type FigureContent,
  sameFigure,
} from '#register/actors/model/figure.rules.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import type { RowRemark } from '#register/actors/model/import-row.rules.ts';
import type { Given, GivenTo } from '../batches/given.rules.ts';
import type { Departures } from '../changes/same-list.queries.ts';
import { replacedOf } from '../plan-figures.rules.ts';
import type { PlannedRow } from '../plan-import.rules.ts';
import type { EarlierList } from './facts.rules.ts';
import { dealKeys } from './facts.rules.ts';
import { clearsBlanks, importsWithReplacedFigures, replacedImports } from './replaced.rules.ts';

/** A condition on `actor_id`: these profiles, and those merged into them. */
function ofActors(actorIds: readonly string[]): RawBuilder<boolean> {
  return sql`actor_id = any(array(
    select unnest(${idArray(actorIds)}) union all select id from register.actor where ${among('survivor_id', actorIds)}))`;
}

export async function earlierValueIds(
  db: ReadDb,
  columns: readonly MappedColumn[],
  actorIds: readonly string[],
): Promise<Set<string>> {
  const imports = replacedImports(columns);
  if (imports.length === 0 || actorIds.length === 0) return new Set();
  // With `offset 0` the values are found by actor, and not among all those of the imports.
  const { rows } = await sql<{ id: string }>`
    select id from (select id, import_id from register.field_value where ${ofActors(actorIds)} offset 0) as theirs
    where import_id = any(${idArray(imports)})`.execute(db);
  return new Set(rows.map(({ id }) => id));
}

type EarlierFigure = ContentColumns &
  Readonly<Record<'id' | 'actor' | 'code' | 'indicatorId' | 'period', string>>;

function figureRemarks(
  row: PlannedRow,
  { figure, index, heading }: MappedColumn,
  all: readonly EarlierFigure[],
  given: Given,
  blankClears: boolean,
): RowRemark[] {
  const earlier = all.filter(({ code, period }) => code === figure?.code && period === figure.year);
  const last = earlier.at(-1);
  if (!last) return [];
  const [stated = [], added = []] = [given.stated.figures, given.figures].map((some) =>
    some.filter(({ code, year }) => code === last.code && year === last.period).map((one) => one.content),
  );
  // A cell that was unreadable, or that did not replace a typed figure, withdraws nothing.
  const cell = row.cells[index] ?? '';
  const isFilled = cell.trim() ? cleanCell(cell).text !== '' : given.stated.filled.has(index);
  const standing = [...added, ...earlier.map(contentOf)];
  if ((isFilled || !blankClears) && !stated.some((one) => standing.some((other) => sameFigure(one, other))))
    return [];
  const isAmong = (some: readonly FigureContent[], one: EarlierFigure): boolean =>
    some.some((other) => sameFigure(other, contentOf(one)));
  if (earlier.every((one) => isAmong(stated, one))) return [];
  // One that the file stores again goes too, or on the same day it would be shown before the corrected one.
  const ids = earlier.filter((one) => !isAmong(stated, one) || isAmong(added, one)).map(({ id }) => id);
  const isReported = row.remarks.some(
    ({ code, column }) =>
      ['FIGURE_ADDED', 'FIGURE_BESIDE', 'FIGURE_CONFIDENTIAL'].includes(code) && column === index,
  );
  const isStatedElsewhere =
    stated.length > 0 &&
    !row.figures?.some(
      ({ indicator, period }) => indicator.id === last.indicatorId && period === last.period,
    );
  if (isReported || isStatedElsewhere)
    return [{ code: 'SUPERSEDED', text: heading, superseded: { table: 'figure', ids } }];
  const superseded = { table: 'figure', ids, column: index } as const;
  return [{ code: 'SUPERSEDED', text: heading, replaced: replacedOf(contentOf(last)), superseded }];
}

/** Those that a next version may replace. One that was corrected by hand stays. */
export async function earlierFigures(
  db: ReadDb,
  columns: readonly MappedColumn[],
  actorIds: readonly string[],
): Promise<EarlierFigure[]> {
  const imports = importsWithReplacedFigures(columns);
  if (imports.length === 0 || actorIds.length === 0 || !columns.some(({ figure }) => figure)) return [];
  const { rows } = await sql<EarlierFigure>`
    select f.id, (select coalesce(survivor_id, id) from register.actor where id = f.actor_id) as actor, i.code,
      i.id as "indicatorId", f.period, f.number::text as number, f.amount_cents, f.words, f.unknown_reason
    from (select * from register.actor_figure where ${ofActors(actorIds)} offset 0) as f
    join register.indicator as i on i.id = f.indicator_id
    where f.import_id = any(${idArray(imports)})
      and not exists (select from register.figure_withdrawal where figure_id = f.id)
      and not exists (select from register.actor_figure as c where c.replaces = f.id
        and not exists (select from register.figure_withdrawal where figure_id = c.id)) order by f.rank`.execute(
    db,
  );
  return rows;
}

/** Marks the figures that these rows change or, in a list's next version, leave blank. */
export function withOutdatedFigures(
  planned: readonly PlannedRow[],
  columns: readonly MappedColumn[],
  earlier: readonly EarlierFigure[],
  list: { readonly givenTo: GivenTo; isLastRow(actor: string, line: number): boolean },
): readonly PlannedRow[] {
  if (earlier.length === 0) return planned;
  const byActor = Map.groupBy(earlier, ({ actor }) => actor);
  const blankClears = clearsBlanks(columns);
  return planned.map((row) => {
    const { actor, line } = row;
    if (actor === null || !list.isLastRow(actor, line)) return row;
    const remarks = columns.flatMap((column) =>
      figureRemarks(row, column, byActor.get(actor) ?? [], list.givenTo(actor), blankClears),
    );
    return remarks.length > 0 ? { ...row, remarks: [...row.remarks, ...remarks] } : row;
  });
}

export async function earlierList(
  db: ReadDb,
  importIds: readonly string[] = [],
): Promise<EarlierList | undefined> {
  if (importIds.length === 0) return undefined;
  const { rows } = await sql<{ id: string; name: string }>`
    select id, name from register.actor where state = 'listed' and id = any(array(
      select distinct register.survivor(actor_id) from register.standing_company_fact where ${among('import_id', importIds)}))
    order by slug`.execute(db);
  const hidden = await sql<
    Parameters<typeof dealKeys>[1] & { name: string }
  >`select a.name, f.type, f.date, f.cents
    from register.standing_company_fact as f join register.actor as a on a.id = f.actor_id
    where f.confidential and f.type in ('round', 'grant', 'debt', 'exit') and f.cents is not null
      and ${among('f.import_id', importIds)}`.execute(db);
  const names = new Map(rows.map(({ id, name }) => [id, name]));
  return { importIds, names, hiddenDeals: new Set(hidden.rows.flatMap((one) => dealKeys(one.name, one))) };
}

/** The companies whose last fact this version withdrew, and that only its list had named. */
export async function companiesWithoutFacts(
  db: ReadDb,
  importId: string,
  earlier: readonly string[],
): Promise<Departures['actors']> {
  const { rows } = await sql<Departures['actors'][number]>`
    select slug, name, rank from register.actor as a where state = 'listed' and id = any(array(
        select (select actor_id from register.company_fact where id = w.fact_id)
        from register.company_fact_withdrawal as w where w.import_id = ${importId}::uuid))
      and not exists (select from register.standing_company_fact where actor_id = a.id)
      and not exists (select from register.standing_value as v
        where actor_id = a.id and not ${isInferredLayer('v')} and (import_id is null or import_id <> all(${idArray(earlier)})))
    order by sort_name collate "C"`.execute(db);
  return rows;
}

/**
 * By actor, indicator and period, the merged profile whose figure this version has withdrawn, if no other profile had one. Its
 * correction is stored there, so that a separation gives it back.
 */
export async function profilesOfReplacedFigures(db: ReadDb, importId: string): Promise<Map<string, string>> {
  const { rows } = await sql<{ key: string; profile: string }>`
    select concat_ws(' ', coalesce(a.survivor_id, a.id), f.indicator_id, f.period) as key, min(a.id::text) as profile
    from register.figure_withdrawal as w join register.actor_figure as f on f.id = w.figure_id
    join register.actor as a on a.id = f.actor_id
    where w.import_id = ${importId}::uuid group by 1
    having count(distinct a.id) = 1 and bool_and(a.survivor_id is not null)`.execute(db);
  return new Map(rows.map(({ key, profile }) => [key, profile]));
}
