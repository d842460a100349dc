// The filtered rows of a list in groups, with their counts and sums.
import { inLang, type Lang } from '../base/i18n.ts';
import { formatAmount } from '../base/money.ts';
import { formatNumber } from '../base/numbers.ts';
import { foldedText } from '../base/text.ts';
import type { Filter } from './filters.ts';
import { type DataColumn, type Group, type GroupSum, type List, valueSeparator } from './list.ts';
import { listWords } from './messages.ts';
import { isShown, type ListQuery, offeredColumns } from './query.ts';
import { colourOf, rangeOrder } from './values.ts';

export type SummedColumn<Row> = Extract<DataColumn<Row>, { type: 'number' | 'money' }>;

/** The key of the group of rows that have no value. */
const unknownKey = '-';

/** A team names its own columns, and cannot declare that one holds years or identifiers. */
const labelHeading =
  /^(annee|year|millesime|exercice|promotion|code|n|no|num|numero|number(?! of)|id|identifiant|identifier|rang|rank|siren|siret|cp|postcode|zip|tel|telephone|phone)\b|\b(year|id|code|number)$/;

export function isQuantityHeading(head: string): boolean {
  return !labelHeading.test(foldedText(head));
}

/** The shown columns whose values add up. */
export function summedColumns<Row>(list: List<Row>, query: ListQuery<Row>): SummedColumn<Row>[] {
  return offeredColumns(list).flatMap((column): SummedColumn<Row>[] => {
    if (!isShown(column, query)) return [];
    if (column.type === 'money') return [column];
    return column.type === 'number' && (column.summed ?? isQuantityHeading(column.head)) ? [column] : [];
  });
}

interface Grouping<Row> {
  readonly by: Filter<Row>;
  readonly summed: readonly SummedColumn<Row>[];
  readonly key: (row: Row) => string;
  readonly descending: boolean;
  readonly lang: Lang;
}

/** Each row is in one group: a row with several choices is with those that have the same ones. The unknown come last. */
export function groupRows<Row>(rows: readonly Row[], grouping: Grouping<Row>): Group[] {
  const { by, key, lang } = grouping;
  const choices = new Map((by.type === 'choice' ? by.choices : []).map((one, rank) => [one.value, rank]));
  const rankOf = (value: string): number => choices.get(value) ?? choices.size;
  const read = groupValues(by);
  const found = new Map<string, { values: readonly string[]; rows: Row[] }>();
  for (const row of rows) {
    const held = read(row);
    const values = held.length > 1 ? held.toSorted((a, b) => rankOf(a) - rankOf(b)) : held;
    const id = values.length === 0 ? unknownKey : `.${values.join('|')}`;
    const group = found.get(id) ?? { values, rows: [] };
    if (group.rows.push(row) === 1) found.set(id, group);
  }
  const numberOrder = (text = ''): number => {
    const row = found.get(`.${text}`)?.rows[0];
    const range = by.type === 'number' && row !== undefined ? by.range?.(row) : null;
    return range ? (rangeOrder(range) ?? Infinity) : Number(text);
  };
  const collator = new Intl.Collator(lang, { numeric: true });
  const compare = (a: readonly string[], b: readonly string[]): number => {
    if (by.type === 'number') return numberOrder(a[0]) - numberOrder(b[0]) || 0;
    const [first = '', second = ''] = [a[0], b[0]];
    return rankOf(first) - rankOf(second) || a.length - b.length || collator.compare(a.join(), b.join());
  };
  const summed = grouping.summed.filter((column) => column.id !== by.id && !holdsYears(column, rows));
  const labelOf = (value: string): string =>
    (by.type === 'choice' && by.choices[rankOf(value)]?.label) || value;
  return [...found]
    .sort(([, { values: a }], [, { values: b }]) => {
      if (a.length === 0 || b.length === 0) return b.length - a.length;
      return grouping.descending ? compare(b, a) : compare(a, b);
    })
    .map(([id, { values, rows: own }]) => ({
      key: id,
      label: values.map(labelOf).join(valueSeparator) || listWords.unknownGroup[lang],
      colour: by.type === 'choice' && values.length === 1 ? colourOf(by, rankOf(values[0] ?? '')) : null,
      keys: own.map(key),
      sums: summed.map((column) => sumOf(column, own, lang)),
    }));
}

function groupValues<Row>(by: Filter<Row>): (row: Row) => readonly string[] {
  if (by.type === 'choice') return by.values;
  return (row) => {
    const value = String(by.value(row) ?? (by.type === 'number' ? by.range?.(row)?.text : null) ?? '');
    return value === '' ? [] : [by.type === 'date' ? value.slice(0, 4) : value];
  };
}

/** Several values, and all of them could be years. */
function holdsYears<Row>(column: SummedColumn<Row>, rows: readonly Row[]): boolean {
  if (column.type === 'money' || column.summed) return false;
  let known = 0;
  for (const row of rows) {
    const value = column.value(row);
    if (value === null) continue;
    if (!Number.isInteger(value) || value < 1900 || value > 2100) return false;
    known += 1;
  }
  return known > 1;
}

function sumOf<Row>(column: SummedColumn<Row>, rows: readonly Row[], lang: Lang): GroupSum {
  let [known, number, cents] = [0, 0, 0n];
  for (const row of rows) {
    const value = column.value(row);
    if (value === null) continue;
    known += 1;
    if (typeof value === 'bigint') cents += value;
    else number += value;
  }
  if (known === 0) return { column: column.id, known, text: '', coverage: null };
  const text =
    column.type === 'money' ? formatAmount(cents, lang) : formatNumber(Number(number.toPrecision(15)), lang);
  const coverage = inLang(listWords, lang).covers(formatNumber(known, lang), formatNumber(rows.length, lang));
  return { column: column.id, known, text, coverage: known < rows.length ? coverage : null };
}
