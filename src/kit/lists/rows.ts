// The rows of a list that a request asks for: filtered, sorted, cut into pages, selected.

import type { Lang } from '../base/i18n.ts';
import { foldedText } from '../base/text.ts';
import { type Batches, inBatches } from '../formats/csv-stream.ts';
import { Stop, type StopPage } from '../http/stop.ts';
import { resumedForm } from '../http/unsent/kept-forms.ts';
import type { Visit } from '../http/visit.ts';
import { reportProgress } from '../jobs/progress.ts';
import { askedPage } from '../ui/paged.tsx';
import { type Condition, combinedTest, conditionTest } from './filters.ts';
import { groupRows, summedColumns } from './groups.ts';
import { dataColumns, type Group, type List, type RowReader, type Section, type Slice } from './list.ts';
import { listWords } from './messages.ts';
import { type ListQuery, queryParameters, readQuery, withParameters } from './query.ts';
import { faultText, filterFaults, isBlocked } from './unapplied.ts';
import { sortedRows, textOf } from './values.ts';

/** A group, and those of its rows that are on the page asked for. */
export interface ShownGroup<Row> extends Group {
  readonly rows: readonly Row[];
  readonly isCollapsed: boolean;
}

/** The rows of one table on the page asked for. */
export interface ShownSection<Row> extends Section {
  readonly rows: readonly Row[];
  /** On all its pages, and in its collapsed groups. */
  readonly total: number;
  /** The same rows by group, and how many lines its pages hold: a collapsed group takes one. */
  readonly grouped?: { readonly groups: readonly ShownGroup<Row>[]; readonly lines: number };
}

export function pageSizeOf<Row>(list: List<Row>): number {
  return list.pageSize ?? 50;
}

/** Groups take the place of the list's own sections. */
export async function shownSections<Row>(
  visit: Visit,
  list: List<Row>,
  query: ListQuery<Row>,
): Promise<ShownSection<Row>[]> {
  const size = pageSizeOf(list);
  const whole = { id: 'page', caption: list.title };
  if (isBlocked(query)) return [{ ...whole, rows: [], total: 0 }];
  if (query.group) return [{ ...whole, ...(await groupedPage(visit, list, query)) }];
  if (typeof list.rows === 'function')
    return [{ ...whole, ...(await readPage(list.rows, askedPage(visit), size)) }];
  const all = filteredRows(list, list.rows, query, visit.lang);
  const groups = list.sections ? Map.groupBy(all, list.sections.of) : new Map([[whole.id, all]]);
  return (list.sections?.all ?? [whole]).map((section) => {
    const rows = groups.get(section.id) ?? [];
    const page = Math.min(askedPage(visit, section.id), Math.ceil(rows.length / size));
    return { ...section, rows: rows.slice((page - 1) * size, page * size), total: rows.length };
  });
}

async function groupedPage<Row>(
  visit: Visit,
  list: List<Row>,
  query: ListQuery<Row>,
): Promise<Omit<ShownSection<Row>, keyof Section>> {
  const all = list.groups ? null : await ungroupedRows(list, query, visit.lang);
  const groups = (await list.groups?.()) ?? groupsOf(list, all ?? [], query, visit.lang);
  const collapsed = new Set(query.collapsed);
  const linesOf = (group: Group): number => (collapsed.has(group.key) ? 1 : group.keys.length);
  const lines = groups.reduce((sum, group) => sum + linesOf(group), 0);
  const size = pageSizeOf(list);
  let skipped = (Math.min(askedPage(visit), Math.ceil(lines / size)) - 1) * size;
  const onPage = groups.flatMap((group) => {
    const [from, to] = [Math.max(skipped, 0), Math.min(skipped + size, linesOf(group))];
    skipped -= linesOf(group);
    return from < to ? [{ group, keys: collapsed.has(group.key) ? [] : group.keys.slice(from, to) }] : [];
  });
  const read = all ?? (await rowsWithKeys(list, new Set(onPage.flatMap((one) => one.keys))));
  const byKey = new Map(read.map((row) => [list.key(row), row]));
  const shown = onPage.map(({ group, keys }) => ({
    ...group,
    rows: keys.flatMap((key) => byKey.get(key) ?? []),
    isCollapsed: collapsed.has(group.key),
  }));
  return {
    rows: shown.flatMap((one) => one.rows),
    total: groups.reduce((sum, group) => sum + group.keys.length, 0),
    grouped: { groups: shown, lines },
  };
}

function groupsOf<Row>(list: List<Row>, rows: readonly Row[], query: ListQuery<Row>, lang: Lang): Group[] {
  const { group: by, sort } = query;
  if (!by) return [];
  const descending = sort?.id === by.id && sort.descending;
  return groupRows(rows, { by, summed: summedColumns(list, query), key: list.key, descending, lang });
}

async function ungroupedRows<Row>(
  list: List<Row>,
  query: ListQuery<Row>,
  lang: Lang,
): Promise<readonly Row[]> {
  if (typeof list.rows === 'function') return (await list.rows(null)).rows;
  return filteredRows(list, list.rows, query, lang);
}

async function orderedRows<Row>(list: List<Row>, query: ListQuery<Row>, lang: Lang): Promise<readonly Row[]> {
  const rows = await ungroupedRows(list, query, lang);
  if (!query.group || list.groups) return rows;
  const byKey = new Map(rows.map((row) => [list.key(row), row]));
  return groupsOf(list, rows, query, lang).flatMap(({ keys }) => keys.flatMap((key) => byKey.get(key) ?? []));
}

/** The keys of the filtered rows, in the order in which the pages show them. */
export async function orderedKeys<Row>(
  list: List<Row>,
  query: ListQuery<Row>,
  lang: Lang,
): Promise<readonly string[]> {
  if (isBlocked(query)) return [];
  if (list.keys) return list.keys();
  const rows = await orderedRows(list, query, lang);
  if (!list.sections || query.group) return rows.map(list.key);
  const bySection = Map.groupBy(rows, list.sections.of);
  return list.sections.all.flatMap(({ id }) => bySection.get(id) ?? []).map(list.key);
}

async function rowsWithKeys<Row>(list: List<Row>, keys: ReadonlySet<string>): Promise<Row[]> {
  return allRows(list.batches?.(keys) ?? []);
}

export async function allRows<Row>(
  batches: AsyncIterable<readonly Row[]> | Iterable<readonly Row[]>,
): Promise<Row[]> {
  const rows: Row[] = [];
  for await (const batch of batches) for (const row of batch) rows.push(row);
  return rows;
}

/** For a `RowReader` whose SQL applies only some conditions. With any other, it reads all the rows that those keep, and tests them. */
export async function readFiltered<Row>(
  { conditions, any }: ListQuery<Row>,
  slice: Slice | null,
  applies: (condition: Condition<Row>) => boolean,
  read: (conditions: readonly Condition<Row>[], slice: Slice | null) => ReturnType<RowReader<Row>>,
): ReturnType<RowReader<Row>> {
  const applied = any ? [] : conditions.filter(applies);
  if (applied.length === conditions.length) return read(applied, slice);
  const tests = conditions.filter((one) => !applied.includes(one)).map(conditionTest);
  const rows = (await read(applied, null)).rows.filter(combinedTest(tests, any));
  return { rows: slice ? rows.slice(slice.offset, slice.offset + slice.limit) : rows, total: rows.length };
}

/** A page past the end is the last one. */
async function readPage<Row>(read: RowReader<Row>, page: number, limit: number): ReturnType<RowReader<Row>> {
  const asked = await read({ offset: (page - 1) * limit, limit });
  if (page === 1 || asked.rows.length > 0) return asked;
  const first = await read({ offset: 0, limit });
  if (first.total <= limit) return first;
  return read({ offset: (Math.ceil(first.total / limit) - 1) * limit, limit });
}

/** Every row that the address's search and filters keep. A file or an action is never made from a filter that cannot be applied. */
export async function matchingRows<Row>(visit: Visit, list: List<Row>): Promise<readonly Row[]> {
  return orderedRows(list, checkedQuery(visit, list), visit.lang);
}

/** What the address selects: `selection=tout`, `selection=page`, or the keys in `ligne`. A key outside the list selects nothing. */
export async function selectedRows<Row>(visit: Visit, list: List<Row>): Promise<readonly Row[]> {
  const scope = selectionScope(visit);
  if (scope === 'tout') return matchingRows(visit, list);
  if (scope === 'page')
    return (await shownSections(visit, list, checkedQuery(visit, list))).flatMap((one) => one.rows);
  checkedQuery(visit, list);
  const keys = tickedKeys(visit);
  if (keys.size === 0) return [];
  if (!list.batches) return (await matchingRows(visit, list)).filter((row) => keys.has(list.key(row)));
  return rowsWithKeys(list, keys);
}

/** Only what `keep` makes of each selected row, so that a list with `batches` is never held whole. */
export async function mapSelectedRows<Row, Kept>(
  visit: Visit,
  list: List<Row>,
  keep: (row: Row) => Kept,
): Promise<Kept[]> {
  if (selectionScope(visit) !== 'tout' || !list.batches) return (await selectedRows(visit, list)).map(keep);
  const { batches, total } = await exportedRows(visit, list);
  const kept: Kept[] = [];
  for await (const rows of batches) {
    for (const row of rows) kept.push(keep(row));
    reportProgress(visit.ctx, 'working', kept.length, total);
  }
  reportProgress(visit.ctx, 'working');
  return kept;
}

/** The form sends one value for each box that is ticked: the widest counts. */
function selectionScope({ url }: Visit): string | undefined {
  const asked = url.searchParams.getAll('selection');
  return ['tout', 'page'].find((scope) => asked.includes(scope)) ?? asked[0];
}

/** A script may join numeric keys with `_`, to keep the address short. */
function tickedKeys({ url }: Visit): Set<string> {
  const keys = url.searchParams.getAll('ligne');
  return new Set(keys.flatMap((key) => (/^[\d_]*$/.test(key) ? key.split('_').filter(Boolean) : key)));
}

export interface KeptSelection {
  /** The address parameters that select the same rows on a later day: a page's rows change, and so may the default year. */
  readonly parameters: readonly [string, string][];
  /** A ticked row is gone, though no filter leaves it out. It was deleted, or merged into another. */
  readonly hasLostRows: boolean;
}

export function keptSelection<Row>(visit: Visit, list: List<Row>, rows: readonly Row[]): KeptSelection {
  const { kept, search, conditions } = checkedQuery(visit, list);
  const scope = selectionScope(visit);
  if (scope === 'tout') return { parameters: kept, hasLostRows: false };
  const keys = rows.map(list.key).sort();
  const ticked = keys.every((key) => /^\d+$/.test(key)) ? [keys.join('_')] : keys;
  return {
    parameters: [...kept, ['selection', 'lignes'], ...ticked.map((key): [string, string] => ['ligne', key])],
    hasLostRows: search === '' && conditions.length === 0 && tickedKeys(visit).size > rows.length,
  };
}

/** The rows of an export: the selection if the address has one, otherwise all that is filtered. */
export async function exportedRows<Row>(
  visit: Visit,
  list: List<Row>,
): Promise<{ readonly batches: Batches<Row>; readonly total: number }> {
  const scope = selectionScope(visit) ?? 'tout';
  const query = checkedQuery(visit, list);
  if (scope === 'tout' && list.batches)
    return { batches: list.batches(null), total: await batchedCount(list) };
  const rows = await (scope === 'tout' ? matchingRows(visit, list) : selectedRows(visit, list));
  if (rows.length === 0 && scope === 'lignes')
    throw new Stop('BODY_UNREADABLE', listWords.noneSelected, {
      title: listWords.noneSelectedTitle,
      back: backTo(list, query),
    });
  return { batches: inBatches(rows), total: rows.length };
}

async function batchedCount<Row>(list: List<Row>): Promise<number> {
  return (await list.keys?.())?.length ?? 0;
}

/** The request with the list's query as its own: it is in the address at first, then in the field `list` of a bulk action's form. */
export async function withSelection(visit: Visit): Promise<Visit> {
  const kept = resumedForm(visit);
  const url = new URL(visit.url);
  if (visit.request.method === 'POST') url.search = (await visit.form()).text('list');
  else if (kept?.address === visit.address) url.search = kept.form.text('list');
  url.search = url.search.replaceAll('%00', '');
  return { ...visit, url };
}

function checkedQuery<Row>(visit: Visit, list: List<Row>): ListQuery<Row> {
  const query = readQuery(list, visit.url.searchParams, visit.lang);
  const faults = filterFaults(query).filter((one) => one.blocksRows);
  if (faults.length === 0) return query;
  const why = (lang: Lang): string =>
    [...faults.map((one) => faultText(one, lang)), listWords.blockedAction[lang]].join(' ');
  throw new Stop(
    'BODY_UNREADABLE',
    { fr: why('fr'), en: why('en') },
    { title: listWords.blockedTitle, back: backTo(list, query) },
  );
}

function backTo<Row>(list: List<Row>, query: ListQuery<Row>): StopPage['back'] {
  return { path: withParameters(list.path, queryParameters(query)), label: listWords.returnToList };
}

function filteredRows<Row>(
  list: List<Row>,
  all: readonly Row[],
  { search, conditions, any, sort }: ListQuery<Row>,
  lang: Lang,
): readonly Row[] {
  let rows = all.filter(combinedTest(conditions.map(conditionTest), any));
  if (search !== '') rows = rows.filter(searchFor(list, search));
  const column = dataColumns(list).find((one) => one.id === sort?.id);
  return column && sort ? sortedRows(rows, column, sort.descending, lang) : rows;
}

/** Each word must be in some text or choice of the row, whatever its accents and case. */
function searchFor<Row>(list: List<Row>, search: string): (row: Row) => boolean {
  if (list.search) return (row) => list.search?.(row, search) === true;
  const texts = dataColumns(list).flatMap((one) =>
    one.searchable !== false && (one.type === 'text' || one.type === 'choice' || one.type === 'choices')
      ? [textOf(one)]
      : [],
  );
  const words = foldedText(search).split(' ');
  if (words[0] === '') return (row) => texts.some((text) => text(row)?.includes(search));
  return (row) => {
    const whole = foldedText(texts.map((text) => text(row) ?? '').join(' '));
    return words.every((word) => whole.includes(word) || list.alsoSearched?.(row).includes(word));
  };
}

/** Some of the filtered rows, group after group, with all the groups. */
export async function readSlice<Row>(
  list: List<Row>,
  query: ListQuery<Row>,
  lang: Lang,
  slice: Slice,
): Promise<{ readonly rows: readonly Row[]; readonly total: number; readonly groups: readonly Group[] }> {
  if (isBlocked(query)) return { rows: [], total: 0, groups: [] };
  if (typeof list.rows === 'function' && (list.groups || !query.group))
    return { ...(await list.rows(slice)), groups: (await list.groups?.()) ?? [] };
  const rows = await orderedRows(list, query, lang);
  const groups = groupsOf(list, rows, query, lang);
  return { rows: rows.slice(slice.offset, slice.offset + slice.limit), total: rows.length, groups };
}
