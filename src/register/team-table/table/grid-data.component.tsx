// A list as the grid reads it: its columns, its groups and a block of rows.

import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { isChoice, valueList } from '#kit/fields/field.ts';
import type { Visit } from '#kit/http/visit.ts';
import { defaultCell } from '#kit/lists/cells.tsx';
import { isQuantityHeading } from '#kit/lists/groups.ts';
import type { DataColumn, Group, List, Slice } from '#kit/lists/list.ts';
import {
  isShown,
  type ListQuery,
  offeredColumns,
  queryParameters,
  withIdsReplaced,
  withParameters,
} from '#kit/lists/query.ts';
import { readSlice } from '#kit/lists/rows.ts';
import { faultText, filterFaults } from '#kit/lists/unapplied.ts';
import { colourOf } from '#kit/lists/values.ts';
import { yearVisibilities } from '#register/actors/company-facts/visibility.queries.ts';
import type { YearVisibility } from '#register/actors/company-facts/visibility.rules.ts';
import { type Closure, closureText } from '#register/actors/core/closed-tag.component.tsx';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import type { Field, StoredActor } from '#register/actors/fields/field.rules.ts';
import { tablePath } from './change.rules.ts';
import { cellText, isEditable, isFigure, listChoices, listColumn } from './columns.rules.ts';
import {
  type GridBlock,
  type GridColumn,
  type GridGroup,
  type GridPage,
  type GridRow,
  groupedText,
} from './grid.rules.ts';
import { fill, type GridWords, gridWords } from './grid-words.rules.ts';
import { columnAudience, isConfidential } from './visibility/audience.rules.ts';
import { Padlock } from './visibility/padlock.component.tsx';
import type { TableYears } from './years.rules.ts';

export interface GridSource<Row extends StoredActor> {
  readonly list: List<Row>;
  readonly query: ListQuery<Row>;
  /** By the id of their column in the list. */
  readonly fields: ReadonlyMap<string, Field>;
  /** The row as `saveCells` finds it. */
  edited(row: Row): StoredActor;
  shownAs?(row: Row): GridRow['shownAs'];
  summary?(row: Row): string;
  find(key: string): Promise<Row | undefined>;
}

export function gridRow(
  visit: Visit,
  { id, slug, rank }: Omit<StoredActor, 'values'>,
  cells: Iterable<readonly [string, string]>,
  confidential: readonly string[] = [],
): GridRow {
  return {
    id,
    key: String(rank),
    href: visit.href(`/acteurs/${slug}`),
    cells: Object.fromEntries(cells),
    ...(confidential.length > 0 && { confidential }),
  };
}

/** `archived` is set for a member whose profile left the directory. */
export function closureOf({ values }: StoredActor): Closure {
  return { activeUntil: values['active_until'], isArchived: Boolean(values['archived']) };
}

export function rowWith(visit: Visit, actor: StoredActor, fields: readonly Field[]): GridRow {
  const cells = fields.map((field) => [field.key, cellText(field, actor, visit.lang)] as const);
  const editable = fields.filter((field) => isEditable(field, actor)).map((field) => field.key);
  const confidential = fields.map((field) => field.key).filter((key) => isConfidential(key, actor));
  const closure = closureText(visit, closureOf(actor));
  return {
    ...gridRow(visit, actor, cells, confidential),
    ...(actor.slug === '' && { editable }),
    ...(closure && { closure }),
  };
}

/** A column of the plain table, whose choices look as they do in the grid. */
export function pageColumn(field: Field, lang: Lang, years: TableYears): DataColumn<StoredActor> {
  const column = listColumn(field, lang, years);
  const quantities = quantitiesOf(field, lang);
  const cell = (actor: StoredActor): VNode | string => {
    const text = groupedText(cellText(field, actor, lang), { quantities }, lang);
    if (!isConfidential(field.key, actor)) return text;
    return (
      <>
        <Padlock label={gridWords.confidential[lang]} />
        {text}
      </>
    );
  };
  if (quantities !== 'none' || isFigure(field.key)) return { ...column, cell };
  if (field.choices.length === 0) return column;
  const [choices, value] = [listChoices(field, lang), (actor: StoredActor) => valueList(field.read(actor))];
  return {
    ...column,
    cell: defaultCell({ id: column.id, head: column.head, type: 'choices', choices, value }, lang),
  };
}

function shownFields<Row extends StoredActor>({ list, query, fields }: GridSource<Row>): Map<string, Field> {
  const shown = offeredColumns(list).filter((column) => isShown(column, query));
  return new Map(shown.flatMap(({ id }) => [...fields].filter(([listId]) => listId === id)));
}

function mayConfigure({ viewer, ctx }: Visit): boolean {
  return may(viewer, registerPermissions, 'register.configure', ctx.territory?.id);
}

function quantitiesOf({ type, own, label }: Field, lang: Lang): GridColumn['quantities'] {
  if (type !== 'number' || !isQuantityHeading(label[lang])) return 'none';
  return own ? 'except years' : 'all';
}

function gridColumn(visit: Visit, listId: string, field: Field, held: readonly YearVisibility[]): GridColumn {
  const { key, type } = field;
  const audience = columnAudience(field, held);
  const choices = listChoices(field, visit.lang);
  const isConfigurable = field.own && mayConfigure(visit);
  return {
    id: key,
    listId,
    head: field.label[visit.lang],
    isEditable: field.editable,
    isNumber: type === 'number',
    quantities: quantitiesOf(field, visit.lang),
    isPrivate: audience === 'team',
    audience,
    choices:
      choices.length > 0
        ? choices.map(({ label }, rank) => ({ label, colour: colourOf({ choices }, rank) }))
        : null,
    isMultiple: type === 'choices',
    link: type === 'link' || type === 'email' || type === 'phone' ? type : null,
    settings: isConfigurable ? visit.href(`/territoire/colonnes/${key.replace('col_', '')}`) : null,
    takesChoices: isConfigurable && isChoice(field),
  };
}

function gridGroup({ key, label, colour, keys, sums }: Group, fields: ReadonlyMap<string, Field>): GridGroup {
  const byField = sums.map(({ column, text, coverage }) => [fields.get(column)?.key, { text, coverage }]);
  return { key, label, colour, count: keys.length, sums: Object.fromEntries(byField) };
}

function sourceRow<Row extends StoredActor>(
  visit: Visit,
  source: GridSource<Row>,
  fields: readonly Field[],
  row: Row,
): GridRow {
  const shownAs = source.shownAs?.(row);
  return {
    ...rowWith(visit, source.edited(row), fields),
    key: source.list.key(row),
    ...(shownAs && { shownAs }),
    ...(source.summary && { summary: source.summary(row) }),
  };
}

export async function gridBlock<Row extends StoredActor>(
  visit: Visit,
  source: GridSource<Row>,
  slice: Slice,
): Promise<GridBlock> {
  const shown = shownFields(source);
  const fields = [...shown.values()];
  const { rows, total, groups } = await readSlice(source.list, source.query, visit.lang, slice);
  const held = await yearVisibilities(visit.ctx);
  let [rank, end] = [0, groups[0]?.keys.length ?? Infinity];
  const unapplied = filterFaults(source.query).map((fault) => faultText(fault, visit.lang));
  return {
    total,
    ...(unapplied.length > 0 && { unapplied }),
    rows: rows.map((row, at) => {
      while (slice.offset + at >= end) end += groups[++rank]?.keys.length ?? Infinity;
      const group = groups[rank]?.key;
      return { ...sourceRow(visit, source, fields, row), ...(group !== undefined && { group }) };
    }),
    columns: [...shown].map(([listId, field]) => gridColumn(visit, listId, field, held)),
    groups: groups.map((group) => gridGroup(group, shown)),
  };
}

/** Without scripts, the headings have no marks: this line says who can see each column. */
function PrivateColumns({ lang, columns }: { lang: Lang; columns: readonly GridColumn[] }): VNode {
  const w = inLang(gridWords, lang);
  const named = (text: string, audience: GridColumn['audience']): string => {
    const heads = columns.filter((one) => one.audience === audience).map((one) => one.head);
    return heads.length === 0 ? '' : fill(text, { names: heads.join(', ') });
  };
  const sentences = [
    named(w.publicColumns, 'public'),
    named(w.mixedColumns, 'mixed'),
    named(w.teamColumns, 'team'),
  ];
  return (
    <noscript>
      <p class="muted">{sentences.filter(Boolean).join(' ')}</p>
    </noscript>
  );
}

/** The grid's place in the page, and its first rows. */
export async function gridData<Row extends StoredActor>(
  visit: Visit,
  source: GridSource<Row>,
): Promise<VNode> {
  const { list, query } = source;
  const isMain = list.path === tablePath;
  const view = queryParameters({ ...query, collapsed: [] });
  // Saving a cell may change the main year before the next rows are read.
  const datedView = withIdsReplaced(view, list.datedIds ?? {});
  const openKey = visit.url.searchParams.get('fiche');
  const block = await gridBlock(visit, source, { offset: 0, limit: 50 });
  const open = openKey && (block.rows.find((row) => row.key === openKey) ?? (await source.find(openKey)));
  const data: GridPage<GridWords> = {
    ...block,
    // The members' totals take the line of the hint.
    words: { ...inLang(gridWords, visit.lang), ...(!isMain && { hint: '' }) },
    addresses: {
      view: withParameters(list.path, view),
      rows: visit.href(
        withParameters(`${tablePath}/lignes.json`, isMain ? datedView : [['liste', 'adherents'], ...view]),
      ),
      save: visit.href(`${tablePath}/cellules.json`),
      newColumn: mayConfigure(visit) ? visit.href('/territoire/colonnes/nouvelle') : null,
    },
    canAddRows: isMain,
    open: !open
      ? null
      : 'cells' in open
        ? open
        : sourceRow(visit, source, [...shownFields(source).values()], open),
  };
  const json = JSON.stringify(data).replaceAll('<', '\\u003c');
  return (
    <>
      <PrivateColumns lang={visit.lang} columns={block.columns} />
      <script type="application/json" id="grid-data" dangerouslySetInnerHTML={{ __html: json }} />
      <div id="grid-frame" class="grid-frame" />
    </>
  );
}
