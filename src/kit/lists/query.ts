// What an address asks of a list, and the addresses that ask it.
import { parseDecimal } from '../base/decimal.ts';
import { readAmount } from '../base/money.ts';
import { lastDay } from '../dates/calendar.ts';
import { parseDate } from '../dates/parse-date.ts';
import { earliestDay } from '../dates/partial-date.ts';
import { type ChoiceFilter, type DataColumn, dataColumns, type List, type Sort } from './list.ts';

type BoundedColumn<Row> = Extract<DataColumn<Row>, { type: 'number' | 'money' | 'date' }>;

/** One end of a range filter, included. */
export interface Bound<Row> {
  readonly parameter: string;
  readonly column: BoundedColumn<Row>;
  readonly side: 'min' | 'max';
  readonly typed: string;
  /** Null when nothing was typed, or something unreadable. */
  readonly value: number | bigint | string | null;
}

export interface ListQuery<Row> {
  readonly search: string;
  /** Every filter of the list; the value is empty where none is chosen. */
  readonly choices: readonly { readonly filter: ChoiceFilter<Row>; readonly value: string }[];
  readonly bounds: readonly Bound<Row>[];
  /** Null for the list's default order. */
  readonly sort: Sort | null;
  /** The ids of the columns that the reader chose; null for the usual ones. */
  readonly columns: readonly string[] | null;
  readonly kept: readonly [string, string][];
}

/** An unknown choice or order is ignored. */
export function readQuery<Row>(list: List<Row>, parameters: URLSearchParams): ListQuery<Row> {
  const text = (name: string): string => (parameters.get(name) ?? '').trim().slice(0, 100);
  const columns = dataColumns(list);
  const filtered = columns.filter((one) => one.filter);
  const filters = [...filtered.flatMap(choiceFilterOf), ...(list.filters ?? [])];
  const sorted = columns.find((one) => one.sortable !== false && one.id === text('tri').replace(/^-/, ''));
  return {
    search: text('q'),
    choices: filters.map((filter) => ({
      filter,
      value: filter.choices.find((one) => one.value === text(filter.id))?.value ?? '',
    })),
    bounds: filtered.flatMap((column) => {
      if (column.type === 'text' || column.type === 'choice') return [];
      return (['min', 'max'] as const).map((side) => {
        const parameter = `${column.id}-${side}`;
        const typed = text(parameter);
        return { parameter, column, side, typed, value: readBound(column.type, side, typed) };
      });
    }),
    sort: sorted ? { id: sorted.id, descending: text('tri').startsWith('-') } : null,
    columns: chosenColumns(list, parameters.getAll('colonne')),
    kept: (list.keptParameters ?? []).flatMap((name): [string, string][] => {
      const value = parameters.get(name);
      return value === null ? [] : [[name, value]];
    }),
  };
}

/** The columns that a reader may show or hide. The first one names the row, and stays. */
export function offeredColumns<Row>(list: List<Row>): DataColumn<Row>[] {
  return dataColumns(list).filter((one) => !one.isId);
}

function chosenColumns<Row>(list: List<Row>, asked: readonly string[]): string[] | null {
  const offered = offeredColumns(list);
  if (!offered.some((one) => asked.includes(one.id))) return null;
  return offered.filter((one, rank) => rank === 0 || asked.includes(one.id)).map((one) => one.id);
}

export function isShown<Row>(column: DataColumn<Row>, { columns }: ListQuery<Row>): boolean {
  return columns ? columns.includes(column.id) : !column.exportOnly && !column.isId;
}

export function columnParameters<Row>({ columns }: ListQuery<Row>): [string, string][] {
  return (columns ?? []).map((id) => ['colonne', id]);
}

function choiceFilterOf<Row>(column: DataColumn<Row>): ChoiceFilter<Row>[] {
  if (column.type !== 'choice') return [];
  const { id, head, choices } = column;
  return [{ id, label: head, choices, keeps: (row, value) => column.value(row) === value }];
}

function readBound(
  type: 'number' | 'money' | 'date',
  side: 'min' | 'max',
  typed: string,
): number | bigint | string | null {
  if (typed === '') return null;
  if (type === 'money') {
    const amount = readAmount(typed);
    return amount.ok ? amount.value : null;
  }
  if (type === 'date') {
    const date = parseDate(typed);
    if (!date.ok) return null;
    return side === 'min' ? earliestDay(date.value) : lastDay(date.value);
  }
  const number = parseDecimal(typed.replace(/^-/, ''));
  if (!number.ok) return null;
  return Number(`${typed.startsWith('-') ? '-' : ''}${number.value.digits}e${-number.value.scale}`);
}

export function isUnreadable<Row>({ typed, value }: Bound<Row>): boolean {
  return typed !== '' && value === null;
}

/** The search and the filters in use. */
export function filterParameters<Row>({ search, choices, bounds }: ListQuery<Row>): [string, string][] {
  const all: [string, string][] = [
    ['q', search],
    ...choices.map((one): [string, string] => [one.filter.id, one.value]),
    ...bounds.map((one): [string, string] => [one.parameter, one.typed]),
  ];
  return all.filter(([, value]) => value !== '');
}

export function sortParameters(sort: Sort | null): [string, string][] {
  return sort ? [['tri', `${sort.descending ? '-' : ''}${sort.id}`]] : [];
}

/** The whole query, without page numbers. */
export function queryParameters<Row>(query: ListQuery<Row>): [string, string][] {
  return [
    ...query.kept,
    ...filterParameters(query),
    ...sortParameters(query.sort),
    ...columnParameters(query),
  ];
}

export function withParameters(path: string, parameters: readonly [string, string][]): string {
  return parameters.length === 0 ? path : `${path}?${new URLSearchParams([...parameters])}`;
}
