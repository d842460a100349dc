// What an address asks of a list, and the addresses that ask it.

import type { Lang } from '../base/i18n.ts';
import { isId } from '../base/ids.ts';
import {
  type Condition,
  conditionParameters,
  type Filter,
  filtersOf,
  readCondition,
  withAskedChoices,
} from './filters.ts';
import { type DataColumn, dataColumns, type List, type Sort } from './list.ts';
import { readUnapplied, type UnappliedFilter, withMissingColumnsMarked } from './unapplied.ts';

export interface ListQuery<Row> {
  readonly search: string;
  /** The chips. */
  readonly conditions: readonly Condition<Row>[];
  /** The filters that cannot be applied. They stay in every address until the reader removes them. */
  readonly unapplied: readonly UnappliedFilter[];
  /** A row that meets any condition is kept. Only with two conditions or more. */
  readonly any: boolean;
  /** Null for the list's default order. */
  readonly sort: Sort | null;
  readonly group: Filter<Row> | null;
  /** The keys of the groups whose rows are hidden. They are still counted, selected and exported. */
  readonly collapsed: readonly string[];
  /** The ids of the columns that the reader chose; null for the usual ones. */
  readonly columns: readonly string[] | null;
  readonly kept: readonly [string, string][];
  /** The id of the saved view that the reader started from. */
  readonly view: string | null;
}

/** What clearing the filters changes in a query. */
export const noFilters = { search: '', conditions: [], unapplied: [], any: false } as const;

function withCurrentChoices<Row>(
  filters: readonly Filter<Row>[],
  parameters: readonly [string, string][],
): URLSearchParams {
  const current = new URLSearchParams();
  const byId = new Map(filters.map((filter) => [filter.id, filter]));
  for (const [name, value] of parameters) {
    const filter = byId.get(name.replace(/-sauf$/, ''));
    const choices = filter?.type === 'choice' ? filter.choices : [];
    current.append(name, choices.find((one) => one.formerCodes?.includes(value))?.value ?? value);
  }
  return current;
}

/** An unknown order or group is ignored. */
export function readQuery<Row>(list: List<Row>, address: URLSearchParams, lang?: Lang): ListQuery<Row> {
  const undated = Object.entries(list.datedIds ?? {}).map(([id, dated]) => [dated, id]);
  const declared = filtersOf(list);
  const parameters = withCurrentChoices(declared, withIdsReplaced([...address], Object.fromEntries(undated)));
  const text = (name: string): string => (parameters.get(name) ?? '').trim().slice(0, 100);
  const filters = declared.map((filter) => withAskedChoices(list, filter, parameters));
  const conditions = filters.flatMap((filter) => readCondition(filter, parameters, lang) ?? []);
  const unapplied = readUnapplied(list, filters, parameters);
  const sorted = dataColumns(list).find(
    (one) => one.sortable !== false && one.id === text('tri').replace(/^-/, ''),
  );
  // A list may have a column named `groupe`, whose values share the parameter.
  const group = filters.find((one) => canGroup(one) && parameters.getAll('groupe').includes(one.id)) ?? null;
  return {
    search: text('q'),
    conditions,
    unapplied,
    any: conditions.length + unapplied.length > 1 && text('filtres') === 'ou',
    sort: sorted ? { id: sorted.id, descending: text('tri').startsWith('-') } : null,
    group,
    collapsed: group ? [...new Set(parameters.getAll('replie'))] : [],
    columns: chosenColumns(list, parameters.getAll('colonne')),
    view: isId(text('onglet')) ? text('onglet') : null,
    kept: (list.keptParameters ?? []).flatMap((name): [string, string][] => {
      const value = parameters.get(name) || (list.keptValues?.[name]?.implied ?? parameters.get(name));
      return value === null || unapplied.some(({ id }) => id === name) ? [] : [[name, value]];
    }),
  };
}

/** The same parameters about other columns, in the filters, the order, the groups and the choice of columns. */
export function withIdsReplaced(
  parameters: readonly [string, string][],
  replacements: Readonly<Record<string, string>>,
): [string, string][] {
  const ids = new Map(Object.entries(replacements));
  const replaced = (text: string): string => text.replace(/\w+/, (id) => ids.get(id) ?? id);
  return parameters.map(([name, value]) =>
    ['tri', 'groupe', 'colonne'].includes(name) ? [name, replaced(value)] : [replaced(name), value],
  );
}

/** The query as it is stored, so that it means the same in later years. */
export function storedText<Row>(list: List<Row>, query: ListQuery<Row>): string {
  return String(new URLSearchParams(withIdsReplaced(queryParameters(query), list.datedIds ?? {})));
}

/** The address parameters of a stored query. */
export function storedParameters<Row>(list: List<Row>, text: string): URLSearchParams {
  return withMissingColumnsMarked(list, filtersOf(list), new URLSearchParams(text));
}

/** Dates are grouped by year. */
export function canGroup<Row>(filter: Filter<Row>): boolean {
  if (filter.type === 'choice') return filter.groupable !== false;
  return filter.type !== 'money';
}

export function inPageOrder<Column extends object | false>(columns: readonly Column[]): Column[] {
  const isLast = (one: object | false): number => Number(one && 'isLast' in one && one.isLast === true);
  return columns.toSorted((a, b) => isLast(a) - isLast(b));
}

/** The columns that a reader may show or hide. The first one names the row, and stays. */
export function offeredColumns<Row>(list: List<Row>): DataColumn<Row>[] {
  return inPageOrder(dataColumns(list).filter((one) => !one.isId));
}

function chosenColumns<Row>(list: List<Row>, asked: readonly string[]): string[] | null {
  const offered = offeredColumns(list);
  if (!offered.some((one) => asked.includes(one.id))) return null;
  return offered.filter((one, rank) => rank === 0 || asked.includes(one.id)).map((one) => one.id);
}

export function isShown<Row>(column: DataColumn<Row>, { columns }: ListQuery<Row>): boolean {
  return columns ? columns.includes(column.id) : !column.exportOnly && !column.isId;
}

/** The search and the filters in use. */
export function filterParameters<Row>(query: ListQuery<Row>): [string, string][] {
  const { search, conditions, unapplied, any } = query;
  const all: [string, string][] = [
    ['q', search],
    ...conditions.flatMap(conditionParameters),
    ...unapplied.flatMap((one) => one.parameters),
    ['filtres', any ? 'ou' : ''],
  ];
  return all.filter(([, value]) => value !== '');
}

/** The whole query, without page numbers. */
export function queryParameters<Row>(query: ListQuery<Row>): [string, string][] {
  const { kept, sort, group, collapsed, columns, view } = query;
  const each = (name: string, values: readonly string[]): [string, string][] =>
    values.map((value) => [name, value]);
  return [
    ...kept,
    ...filterParameters(query),
    ...each('tri', sort ? [`${sort.descending ? '-' : ''}${sort.id}`] : []),
    ...each('groupe', group ? [group.id] : []),
    ...each('replie', group ? collapsed : []),
    ...each('colonne', columns ?? []),
    ...each('onglet', view ? [view] : []),
  ];
}

export function withParameters(path: string, parameters: readonly [string, string][]): string {
  return parameters.length === 0 ? path : `${path}?${new URLSearchParams([...parameters])}`;
}
