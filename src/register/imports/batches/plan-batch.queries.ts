// The second half of a plan: what a batch of identified rows would change. Only its own actors are read.

import { setImmediate } from 'node:timers/promises';
import { sql } from 'kysely';
import { memoize } from '#kit/base/memoize.ts';
import { present } from '#kit/base/result.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { among, idArray } from '#kit/db/parameters.ts';
import { standingValues } from '#register/actors/actors/values.queries.ts';
import type { Standing } from '#register/actors/actors/values.rules.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import {
  confidentialColumns,
  confidentialYears,
} from '#register/actors/fields/confidential-answers.queries.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { actorFields, ownColumns, storedActors } from '#register/actors/fields/queries.ts';
import { importedIndicators, type TypedIndicator } from '#register/actors/figures/built-in.rules.ts';
import { readFigures } from '#register/actors/figures/data/figures.queries.ts';
import { readIndicators } from '#register/actors/figures/indicators.queries.ts';
import { standingLinks } from '#register/actors/links/links.queries.ts';
import { standingSites } from '#register/actors/links/sites.queries.ts';
import { type ActorField, sourceKey } from '#register/actors/model/actor-fields.rules.ts';
import { type ContentColumns, contentOf } from '#register/actors/model/figure.rules.ts';
import { readChoices } from '#register/actors/publishing/queries.ts';
import type { TableReader } from '#register/team-table/table/rows.queries.ts';
import { withContacts } from '../changes/contacts.queries.ts';
import {
  type ActorReader,
  actorReader,
  isExport,
  isOwnFile,
  withExportEdits,
  withFinalOutcomes,
  withOwnNews,
} from '../changes/edits.queries.ts';
import { withRefusalRemarks } from '../changes/mail-refusals.queries.ts';
import { raisedColumns, withRaisedEdits } from '../changes/raised.rules.ts';
import { removedFigures } from '../changes/removed.queries.ts';
import { withConfidentialKept } from '../changes/removed.rules.ts';
import { importedValues } from '../changes/typed.queries.ts';
import { type Imported, withTypedKept } from '../changes/typed.rules.ts';
import { type SizeContext, withSize } from '../kinds/plan.rules.ts';
import { givenLinks, withEarlierLinks } from '../links/earlier.queries.ts';
import { type FilledColumn, filledColumns, lastFillingLines, withOwnValues } from '../own-columns.rules.ts';
import { withFigures } from '../plan-figures.rules.ts';
import { type MatchedRow, type PlannedRow, planRows, storedIds } from '../plan-import.rules.ts';
import { earlierFigures, earlierValueIds, withOutdatedFigures } from '../versions/queries.ts';
import { withStillPublic, withStillTeamOnly } from '../visibility/queries.ts';
import { GivenByRows, type GivenTo, type StandingFigure } from './given.rules.ts';
import type { IdentifiedRows, PlannedImport } from './identify.queries.ts';
import { inRowBatches } from './limits.rules.ts';

/** What every batch needs, read once. */
interface Planning extends PlannedImport {
  readonly fields: readonly Field[];
  readonly filled: readonly FilledColumn[];
  readonly lastLines: ReadonlyMap<string, readonly number[]>;
  readonly indicators: readonly TypedIndicator[];
  readonly confidential: {
    readonly years: ReadonlySet<string>;
    readonly columns: ReadonlyMap<string, readonly string[]>;
  };
  readonly readRaised: ActorReader;
  readonly givenTo: GivenTo;
  linksOfRepeated(): ReturnType<typeof givenLinks>;
  isRepeated(actor: string): boolean;
  isLastRow(actor: string, line: number): boolean;
}

/** The planned rows, in the order of the file. */
export async function* plannedBatches(
  ctx: TableReader,
  planned: PlannedImport,
  { rows, repeated }: IdentifiedRows,
): AsyncGenerator<readonly PlannedRow[], void, undefined> {
  const { columns } = planned.terms;
  const given = new GivenByRows(planned.scratch);
  const fields = await actorFields(ctx);
  const hasFigures = columns.some((one) => one.figure);
  const linksOfRepeated = memoize((all: typeof rows) =>
    givenLinks(repeated.size > 0 ? all.filter(({ actor }) => repeated.has(actor ?? '')) : []),
  );
  const filled = filledColumns(columns, await ownColumns(ctx), fields);
  const mayOverwrite = repeated.size > 0 && filled.some(({ stored }) => stored);
  const planning: Planning = {
    ...planned,
    fields,
    filled,
    lastLines: await lastFillingLines(
      mayOverwrite ? rows.filter(({ actor }) => repeated.has(actor ?? '')) : [],
      filled,
    ),
    indicators: hasFigures ? importedIndicators(await readIndicators(ctx.db, ctx.territory)) : [],
    confidential: {
      years: hasFigures ? await confidentialYears(ctx) : new Set(),
      columns: await confidentialColumns(ctx),
    },
    readRaised: await actorReader(
      ctx,
      raisedColumns(columns).map(({ figure }) => `raised_${figure.year}`),
    ),
    givenTo: given.to,
    linksOfRepeated: () => linksOfRepeated(rows),
    isRepeated: (actor) => repeated.has(actor),
    isLastRow: (actor, line) => (repeated.get(actor)?.last ?? line) === line,
  };
  for (const batch of inRowBatches(rows, ({ row }) => row.exportEdits?.cells ?? row.cells)) {
    await setImmediate();
    yield await planBatch(ctx, planning, batch);
    const line = batch.at(-1)?.row.line ?? 0;
    given.endBatch((actor) => (repeated.get(actor)?.last ?? 0) > line);
    planned.advance(batch.length);
  }
}

async function planBatch(
  ctx: TableReader,
  planning: Planning,
  matched: readonly MatchedRow[],
): Promise<readonly PlannedRow[]> {
  const { one, terms, ticked, givenTo, isLastRow } = planning;
  const { columns } = terms;
  const ids = storedIds(matched);
  const standing = await standingValues(ctx.db, ids);
  const links = await standingLinks(ctx.db, storedIds(matched.filter((met) => met.links.length > 0)));
  const sites = await standingSites(ctx.db, storedIds(matched.filter((met) => met.row.site !== null)));
  const earlier = await earlierValueIds(ctx.db, columns, ids);
  let rows: readonly PlannedRow[] = planRows(
    matched,
    terms,
    { values: standing, links, sites, earlier, isLastRow },
    givenTo,
  );
  await setImmediate();
  const figures = await earlierFigures(ctx.db, columns, ids);
  rows = await addFigures(ctx, planning, rows, ids, new Set(figures.map(({ id }) => id)));
  rows = withOutdatedFigures(rows, columns, figures, planning);
  rows = await withEarlierLinks(ctx.db, rows, matched, columns, planning.linksOfRepeated);
  rows = await addOwnValues(ctx, planning, rows, matched);
  rows = await withContacts(ctx, rows, columns, planning.isRepeated, ticked.replaced);
  rows = rows.map((row, at) => withExportEdits(row, matched[at]?.row.exportEdits));
  if (isOwnFile(one) || earlier.size > 0)
    rows = await withOwnNews(ctx, rows, { ...planning, standing, earlier });
  rows = await keepConfidential(ctx, planning, rows, ids);
  rows = await withStillTeamOnly(ctx, rows);
  if (!isExport(one, columns)) rows = await withStillPublic(ctx, rows, columns);
  const exported = new Set(matched.flatMap(({ row }) => (row.exportEdits ? row.line : [])));
  const isGuarded = ({ line }: PlannedRow): boolean => !exported.has(line) && !ticked.replaced?.has(line);
  rows = await keepTyped(ctx, planning, rows, { isGuarded, standing });
  rows = await withRefusalRemarks(ctx, rows, columns);
  await setImmediate();
  return withFinalOutcomes(ctx, rows);
}

interface FigureRow extends ContentColumns {
  readonly actor: string;
  readonly code: string;
  readonly year: string;
  readonly title: string;
  readonly publisher: string;
  readonly published: PartialDate | null;
}

/** Every figure that stands of these actors, with who said it. `imported`: those that applied imports gave, standing or not. */
async function standingFigures(
  db: ReadDb,
  actorIds: readonly string[],
  which: 'standing' | 'imported',
): Promise<StandingFigure[]> {
  if (actorIds.length === 0) return [];
  const imported = sql`(select * from register.actor_figure as given
    where (select state from register.import where id = import_id) = 'applied'
      and (select w.import_id from register.figure_withdrawal as w where w.figure_id = given.id) is null)`;
  // The view's `actor_id` is computed, so no index finds it.
  const theirs = sql`select id from register.actor_figure where actor_id = any(array(
    select unnest(${idArray(actorIds)}) union all select id from register.actor where ${among('survivor_id', actorIds)}))`;
  const { rows } = await sql<FigureRow>`
    select f.actor_id as actor, i.code, left(f.period, 4) as year, f.number::text as number, f.amount_cents, f.words,
      f.unknown_reason, s.title, s.publisher, s.published
    from ${which === 'imported' ? imported : sql`register.standing_figure`} as f join register.indicator as i on i.id = f.indicator_id
    join register.source as s on s.id = f.source_id
    where ${which === 'imported' ? among('f.actor_id', actorIds) : sql`f.id = any(array(${theirs}))`} order by f.rank`.execute(
    db,
  );
  return rows.map((row) => ({
    actor: row.actor,
    code: row.code,
    year: row.year,
    content: contentOf(row),
    sourceKey: sourceKey(row),
  }));
}

/** With the funds raised, which new organisations get too. */
async function addFigures(
  ctx: Reader,
  { one, terms: { columns }, ticked, indicators, confidential, readRaised, givenTo }: Planning,
  rows: readonly PlannedRow[],
  ids: readonly string[],
  earlier: ReadonlySet<string>,
): Promise<readonly PlannedRow[]> {
  if (!columns.some(({ figure }) => figure)) return rows;
  const withOthers = withFigures(
    rows,
    columns,
    indicators,
    await standingFigures(ctx.db, ids, 'standing'),
    one.source,
    ids.length > 0 ? await readFigures(ctx, 'team', ids) : new Map(),
    {
      imported: await standingFigures(ctx.db, ids, 'imported'),
      earlier,
      isOwnFile: isOwnFile(one),
      replaced: ticked.replaced,
      removed: await removedFigures(ctx, ids),
      confidential: confidential.years,
      choices: await readChoices(ctx.db, ids),
      givenTo,
    },
  );
  const raised = raisedColumns(columns);
  if (raised.length === 0) return withOthers;
  return withRaisedEdits(withOthers, raised, await readRaised(ids), confidential.years, givenTo);
}

async function addOwnValues(
  ctx: Reader,
  { terms: { columns, ownKinds = new Map() }, fields, filled, givenTo, lastLines }: Planning,
  rows: readonly PlannedRow[],
  matched: readonly MatchedRow[],
): Promise<readonly PlannedRow[]> {
  if (ownKinds.size === 0 && !columns.some((one) => one.own || one.defaultsToUnknownSize)) return rows;
  const ids = storedIds(matched);
  const actors = ids.length > 0 ? await storedActors(ctx, { ids }) : [];
  const kind = { column: columns.find((one) => one.field === 'kind'), codes: ownKinds };
  const sizes: SizeContext = {
    columns,
    kindField: present(
      fields.find(({ key }) => key === 'kind'),
      'the kind is a shipped field',
    ),
    stored: new Map(actors.map((one) => [one.id, one])),
    givenTo,
  };
  return withOwnValues(rows, { columns: filled, kind, actors, givenTo, lastLines }).map((row, at) =>
    withSize(row, present(matched[at], 'each planned row was matched'), sizes),
  );
}

async function keepConfidential(
  ctx: Reader,
  { terms, confidential: { columns: answered } }: Planning,
  rows: readonly PlannedRow[],
  actorIds: readonly string[],
): Promise<readonly PlannedRow[]> {
  const ids = actorIds.filter((id) => answered.has(id));
  if (ids.length === 0) return rows;
  const empty = (await storedActors(ctx, { ids })).map(
    ({ id, values }) =>
      [id, answered.get(id)?.filter((key) => (values[key] ?? null) === null) ?? []] as const,
  );
  return withConfidentialKept(rows, terms.columns, new Map(empty));
}

interface TypedGuard {
  isGuarded(row: PlannedRow): boolean;
  readonly standing: ReadonlyMap<string, Standing>;
}

async function keepTyped(
  ctx: Reader,
  { terms: { columns }, givenTo }: Planning,
  rows: readonly PlannedRow[],
  { isGuarded, standing }: TypedGuard,
): Promise<PlannedRow[]> {
  const changing = rows.filter((row) => isGuarded(row) && row.remarks.some(({ own, edit }) => own ?? edit));
  const values = await importedValues(ctx, storedIds(changing));
  const imported: Imported = {
    valuesOf: (actor) => values.get(actor),
    keyOf: (index) => (columns[index]?.own ? (columns[index].own.key ?? '') : 'kind'),
    isChosen: (actor, key) => Boolean(standing.get(actor)?.choices.get(key as ActorField)),
  };
  return rows.map((row) => (isGuarded(row) ? withTypedKept(row, imported, givenTo) : row));
}
