// A column's values as text, and their order.

import { type ChoiceColour, colourByRank } from '../base/colours.ts';
import type { Lang } from '../base/i18n.ts';
import { formatAmount } from '../base/money.ts';
import { formatNumber } from '../base/numbers.ts';
import { formatPartialDate } from '../dates/partial-date.ts';
import { type DataColumn, type ListChoice, type NumberRange, valueSeparator } from './list.ts';
import { textsInOrder } from './text-order.ts';

/** Beyond so many choices, colours would repeat too often to tell any apart. */
const colouredMax = 40;

/** The colour of the choice at this place: its own, or one by rank. */
export function colourOf({ choices }: { choices: readonly ListChoice[] }, rank: number): ChoiceColour | null {
  const choice = choices[rank];
  if (!choice || choice.plain) return null;
  return choice.colour ?? (choices.length > colouredMax ? null : colourByRank(rank));
}

/** A text, or the labels of its choices. */
export function textOf<Row>(
  column: Extract<DataColumn<Row>, { type: 'text' | 'choice' | 'choices' }>,
): (row: Row) => string | null {
  if (column.type === 'text') return column.value;
  const labels = new Map(column.choices.map((one) => [one.value, one.label]));
  const label = (value: string): string => labels.get(value) ?? value;
  if (column.type === 'choices') return (row) => column.value(row).map(label).join(valueSeparator) || null;
  return (row) => {
    const value = column.value(row);
    return value === null ? null : label(value);
  };
}

/** A value as a page or a mail writes it. Null is unknown. */
export function writtenValue<Row>(column: DataColumn<Row>, lang: Lang): (row: Row) => string | null {
  const known =
    <Value>(value: (row: Row) => Value | null, format: (value: Value, lang: Lang) => string) =>
    (row: Row): string | null => {
      const own = value(row);
      return own === null ? null : format(own, lang);
    };
  switch (column.type) {
    case 'number':
      return (row) => known(column.value, formatNumber)(row) ?? column.range?.(row)?.text ?? null;
    case 'money':
      return known(column.value, formatAmount);
    case 'date':
      return known(column.value, formatPartialDate);
    default:
      return textOf(column);
  }
}

/** Unknown values come last in either order. A single choice sorts by its rank, several by their labels. */
export function sortedRows<Row>(
  rows: readonly Row[],
  column: DataColumn<Row>,
  descending: boolean,
  lang: Lang,
): Row[] {
  const keyOf = sortKey(column);
  if (column.type === 'text' || column.type === 'choices') {
    const byText = Map.groupBy(rows, (row) => keyOf(row) as string | null);
    const unknown = byText.get(null) ?? [];
    byText.delete(null);
    const texts = textsInOrder(byText as Map<string, Row[]>, lang, column.id);
    const sorted: Row[] = [];
    for (const text of descending ? texts.toReversed() : texts)
      for (const row of byText.get(text) ?? []) sorted.push(row);
    return sorted.concat(unknown);
  }
  const keyed = rows.map((row) => ({ row, key: keyOf(row) }));
  keyed.sort(({ key: a }, { key: b }) => {
    if (a === b) return 0;
    if (a === null || b === null) return a === null ? 1 : -1;
    const order = Number(a > b) - Number(a < b);
    return descending ? -order : order;
  });
  return keyed.map((one) => one.row);
}

/** A range comes just after its low end, and before a wider one that starts there too. */
export function rangeOrder(range: NumberRange | null | undefined): number | null {
  return range?.ends ? range.ends.low + 0.75 - 0.5 / (1 + range.ends.high) : null;
}

function sortKey<Row>(column: DataColumn<Row>): (row: Row) => string | number | bigint | null {
  if (column.type === 'choices') return textOf(column);
  if (column.type === 'number' && column.range)
    return (row) => column.value(row) ?? rangeOrder(column.range?.(row));
  if (column.type !== 'choice') return column.value;
  const ranks = new Map(column.choices.map((one, rank) => [one.value, rank]));
  return (row) => ranks.get(column.value(row) ?? '') ?? null;
}
