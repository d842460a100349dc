// What a list can be filtered by, and the condition that an address puts on each.

import { decimalText } from '../base/decimal.ts';
import type { Lang, Said } from '../base/i18n.ts';
import { hundredthsText, readAmount } from '../base/money.ts';
import { parseNumber } from '../base/parse-number.ts';
import { foldedText } from '../base/text.ts';
import { lastDay } from '../dates/calendar.ts';
import { parseDate } from '../dates/parse-date.ts';
import { earliestDay } from '../dates/partial-date.ts';
import { ambiguityIn } from '../tables/ambiguity.ts';
import { type ChoiceFilter, type DataColumn, dataColumns, type List, type NumberRange } from './list.ts';

export type RangeType = 'number' | 'money' | 'date';

/** A column, or one of the list's other filters. */
export type Filter<Row> =
  | (ChoiceFilter<Row> & { readonly type: 'choice' })
  | (Extract<DataColumn<Row>, { type: 'text' | RangeType }> & { readonly label: string });

/** One end of a range, included. */
export interface Bound {
  readonly typed: string;
  /** Null when what was typed is unreadable. */
  readonly value: number | bigint | string | null;
  /** Set if it is unreadable because it reads two ways. */
  readonly ambiguity?: Said;
}

/** One chip: all that the address asks of one filter. */
export interface Condition<Row> {
  readonly filter: Filter<Row>;
  readonly oneOf: readonly string[];
  readonly noneOf: readonly string[];
  readonly contains: string;
  readonly min: Bound | null;
  readonly max: Bound | null;
  /** True keeps the empty rows, besides those that the rest keeps. False drops them. */
  readonly empty: boolean | null;
}

/** In the order of the columns. One of `list.filters` replaces the column that has its id. */
export function filtersOf<Row>(list: List<Row>): Filter<Row>[] {
  const others = new Map((list.filters ?? []).map((one) => [one.id, { ...one, type: 'choice' } as const]));
  const columns = dataColumns(list)
    .filter((column) => !column.isId)
    .map((column) => others.get(column.id) ?? columnFilter(column));
  return [...new Set([...columns, ...others.values()])].filter(
    (one) => !list.keptParameters?.includes(one.id),
  );
}

function columnFilter<Row>(column: DataColumn<Row>): Filter<Row> {
  const { id, head: label, filter = false } = column;
  const base = { type: 'choice', id, label, filter } as const;
  if (column.type === 'choices') return { ...base, choices: column.choices, values: column.value };
  if (column.type !== 'choice') return { ...column, label };
  const values = (row: Row): string[] => {
    const value = column.value(row);
    return value === null ? [] : [value];
  };
  return { ...base, choices: column.choices, choicesFromRows: column.choicesFromRows ?? false, values };
}

/** Adds to a filter whose choices come from the rows the values that the address asks for and no row has. */
export function withAskedChoices<Row>(
  list: List<Row>,
  filter: Filter<Row>,
  parameters: URLSearchParams,
): Filter<Row> {
  if (filter.type !== 'choice' || !filter.choicesFromRows) return filter;
  const asked = [filter.id, `${filter.id}-sauf`].flatMap((name) => parameters.getAll(name));
  const absent = new Set(asked.map((one) => one.trim()));
  for (const known of ['', filter.emptyValue ?? '', ...filter.choices.map((one) => one.value)])
    absent.delete(known);
  const added = [...absent].map((value) => ({
    value,
    label: list.formerName?.(filter.id, value) ?? value,
    plain: true,
    isAbsent: true,
  }));
  return added.length === 0 ? filter : { ...filter, choices: [...filter.choices, ...added] };
}

export function noCondition<Row>(filter: Filter<Row>): Condition<Row> {
  return { filter, oneOf: [], noneOf: [], contains: '', min: null, max: null, empty: null };
}

/** Null when the address asks nothing of this filter. What it cannot hold is left to `readUnapplied`. */
export function readCondition<Row>(
  filter: Filter<Row>,
  parameters: URLSearchParams,
  lang?: Lang,
): Condition<Row> | null {
  const text = (suffix: string): string =>
    (parameters.get(`${filter.id}-${suffix}`) ?? '').trim().slice(0, 100);
  const empty = text('vide') === 'oui' ? true : text('vide') === 'non' ? false : null;
  let condition: Condition<Row> = { ...noCondition(filter), empty };
  if (filter.type === 'choice') condition = readChoices(filter, parameters, condition);
  else if (filter.type === 'text') condition = { ...condition, contains: text('contient') };
  else {
    const bound = (side: 'min' | 'max'): Bound | null => {
      const typed = text(side);
      const ambiguity = lang && ambiguityIn(filter.type, typed, lang);
      if (ambiguity) return { typed, value: null, ambiguity };
      return typed === '' ? null : boundOf(filter.type, side, typed, lang);
    };
    condition = { ...condition, min: bound('min'), max: bound('max') };
  }
  return conditionParameters(condition).length > 0 ? condition : null;
}

function readChoices<Row>(
  filter: ChoiceFilter<Row>,
  parameters: URLSearchParams,
  base: Condition<Row>,
): Condition<Row> {
  const asked = (name: string): Set<string> => new Set(parameters.getAll(name).map((one) => one.trim()));
  const known = (values: ReadonlySet<string>): string[] =>
    values.size === 0 ? [] : filter.choices.map((one) => one.value).filter((one) => values.has(one));
  const [wanted, unwanted] = [asked(filter.id), asked(`${filter.id}-sauf`)];
  const namesEmpty = (values: ReadonlySet<string>): boolean =>
    filter.emptyValue !== undefined && values.has(filter.emptyValue);
  const empty = namesEmpty(wanted) ? true : namesEmpty(unwanted) ? false : base.empty;
  // A form without scripts cannot rename its tick boxes: it says that they exclude.
  if (parameters.get(`${filter.id}-operateur`) === 'sauf')
    return { ...base, noneOf: known(new Set([...wanted, ...unwanted])), empty: empty ? false : null };
  return { ...base, oneOf: known(wanted), noneOf: known(unwanted), empty };
}

function boundOf(type: RangeType, side: 'min' | 'max', typed: string, lang?: Lang): Bound {
  const value = readBound(type, side, typed, lang);
  if (value === readBound(type, side, typed)) return { typed, value };
  // Links and saved views are also opened in the other language, so they get a text that reads one way.
  return {
    typed: typeof value === 'bigint' ? hundredthsText(value) : String(value).replace(/\.\d{3}$/, '$&0'),
    value,
  };
}

function readBound(type: RangeType, side: 'min' | 'max', typed: string, lang?: Lang): Bound['value'] {
  if (type === 'money') {
    const amount = readAmount(typed, lang);
    return amount.ok ? amount.value : null;
  }
  if (type === 'date') {
    const date = parseDate(typed);
    if (!date.ok) return null;
    return side === 'min' ? earliestDay(date.value) : lastDay(date.value);
  }
  const number = parseNumber(typed, 'number', lang);
  return number.ok ? Number(decimalText(number.value)) : null;
}

export function isUnreadable<Row>({ min, max }: Condition<Row>): boolean {
  return min?.value === null || max?.value === null;
}

export function ambiguityOf<Row>({ min, max }: Condition<Row>): Said | undefined {
  return min?.ambiguity ?? max?.ambiguity;
}

export function conditionParameters<Row>(condition: Condition<Row>): [string, string][] {
  const { filter, oneOf, noneOf, contains, min, max, empty } = condition;
  const all: [string, string][] = [
    ...oneOf.map((value): [string, string] => [filter.id, value]),
    ...noneOf.map((value): [string, string] => [`${filter.id}-sauf`, value]),
    [`${filter.id}-contient`, contains],
    [`${filter.id}-min`, min?.typed ?? ''],
    [`${filter.id}-max`, max?.typed ?? ''],
    [`${filter.id}-vide`, empty === null ? '' : empty ? 'oui' : 'non'],
  ];
  return all.filter(([, value]) => value !== '');
}

/** Whether the condition is « one of these values » and nothing else. */
export function isOneOf<Row>({ oneOf, noneOf, empty }: Condition<Row>): boolean {
  return oneOf.length > 0 && noneOf.length === 0 && empty === null;
}

/** An empty row is outside every range and every « one of », and inside « none of ». */
export function conditionTest<Row>(condition: Condition<Row>): (row: Row) => boolean {
  const { filter, oneOf, noneOf, contains, min, max, empty } = condition;
  const isNarrowed = oneOf.length > 0 || contains !== '' || [min, max].some((one) => one?.value != null);
  const keepsEmpty = empty ?? !isNarrowed;
  const keepsFilled = isNarrowed || noneOf.length > 0 || empty !== true;
  const test =
    <Value>(read: (row: Row) => Value | null, keeps: (value: Value) => boolean) =>
    (row: Row): boolean => {
      const value = read(row);
      return value === null || value === '' ? keepsEmpty : keepsFilled && keeps(value);
    };
  if (filter.type === 'text') return test(filter.value, containsTest(contains));
  if (filter.type !== 'choice') {
    const isWithin = (value: number | bigint | string): boolean => {
      const own = typeof value === 'string' ? earliestDay(value) : value;
      return own >= (min?.value ?? own) && own <= (max?.value ?? own);
    };
    const range = filter.type === 'number' ? filter.range : undefined;
    // A range is kept only if all of it is within the bounds.
    return test<number | bigint | string | NumberRange>(
      (row) => filter.value(row) ?? range?.(row) ?? null,
      (value) =>
        typeof value !== 'object'
          ? isWithin(value)
          : !isNarrowed || (value.ends !== null && isWithin(value.ends.low) && isWithin(value.ends.high)),
    );
  }
  const [wanted, unwanted] = [withChildren(filter, oneOf), withChildren(filter, noneOf)];
  return test(
    (row) => {
      const values = filter.values(row);
      return values.length === 0 ? null : values;
    },
    (values) =>
      (wanted.size === 0 || values.some((one) => wanted.has(one))) &&
      !values.some((one) => unwanted.has(one)),
  );
}

function withChildren<Row>({ choices }: ChoiceFilter<Row>, values: readonly string[]): Set<string> {
  const children = choices.filter((one) => one.parent && values.includes(one.parent));
  return new Set([...values, ...children.map((one) => one.value)]);
}

function containsTest(sought: string): (text: string) => boolean {
  const folded = foldedText(sought);
  // Signs alone, such as « @ », are looked for as typed.
  return folded === '' ? (text) => text.includes(sought) : (text) => foldedText(text).includes(folded);
}

/** All the tests, or any of them. */
export function combinedTest<Row>(
  tests: readonly ((row: Row) => boolean)[],
  any: boolean,
): (row: Row) => boolean {
  if (any && tests.length > 0) return (row) => tests.some((test) => test(row));
  return (row) => tests.every((test) => test(row));
}
