import { mapWithPauses, type Sequence, withFewerRepeats, withPauses } from '../base/sequence.ts';
import { plainWords, tidyValue } from '../base/text.ts';
import { TextCounts } from '../base/text-counts.ts';
import { CompactList } from '../files/compact-list.ts';
import { notCalculated } from '../tables/sheet.ts';
import type { StoredRows } from '../tables/stored-rows.ts';
import { splitNames, withoutPageLinks } from './rows.ts';
import {
  type Choices,
  type ColumnChoice,
  fieldOf,
  type ImportTarget,
  type Suggestion,
  type Vocabulary,
} from './target.ts';

/** A value of the file that its field does not know. */
export interface UnknownValue {
  readonly column: number;
  readonly key: string;
  readonly text: string;
  readonly count: number;
  /** One of its suggester's `otherFields` has it too. */
  readonly isRepeated?: boolean;
  readonly suggestion?: Suggestion;
  /** For a value with a suggestion: whether the page shows its menu. */
  readonly isAsked?: boolean;
}

/** More than this in a column, and it holds free text: the rarest values are left out and reported on their rows. */
export const valuesMax = 150;
/** The same where values need no menu. */
const suggestedMax = 2_000;

/** The same whatever the case and the accents. Signs such as « ✓ » and « ? » stay apart; a blank is empty. */
export function valueKey(text: string): string {
  return plainWords(text) || text;
}

function partsOf(cell: string, separators?: RegExp): string[] {
  return (separators ? cell.split(separators) : [cell]).map(tidyValue).filter(Boolean);
}

/** The unknown values of each column, most frequent first. */
export async function unknownValues(
  target: ImportTarget,
  { columns }: Choices,
  rows: StoredRows,
  isAnswered: (value: Pick<UnknownValue, 'column' | 'key'>) => boolean = () => false,
): Promise<UnknownValue[]> {
  const byColumn = await mapWithPauses(columns, async (column) => {
    const vocabulary = fieldOf(target, column)?.vocabulary;
    if (vocabulary === undefined) return [];
    const cells = rows
      .column(column.index)
      .map(withoutPageLinks)
      .filter((cell) => cell !== notCalculated && cell !== column.heading);
    const found = await unknownIn(cells, vocabulary, (key) => isAnswered({ column: column.index, key }));
    const others = columns.filter(({ field }) => vocabulary.suggester?.otherFields?.includes(field ?? ''));
    const repeated = await keysAmong(found, others, rows);
    return found.map((value) => ({
      column: column.index,
      ...value,
      ...(repeated.has(value.key) && { isRepeated: true }),
    }));
  });
  return byColumn.flat();
}

/** The keys of the values that these columns hold, alone or as the part of an address. */
async function keysAmong(
  values: readonly CountedValue[],
  columns: readonly ColumnChoice[],
  rows: StoredRows,
): Promise<Set<string>> {
  const [keys, found] = [new Set(values.map(({ key }) => key)), new Set<string>()];
  for (const { index } of keys.size > 0 ? columns : [])
    for await (const cell of withPauses(withFewerRepeats(rows.filled(index))))
      for (const key of cell.split(/[,(\n]|\d{5}/).map(plainWords)) if (keys.has(key)) found.add(key);
  return found;
}

/** A column of free text may have millions of different values, so they are counted without being held in memory. */
interface Parts {
  /** In the order in which they first come. */
  readonly distinct: CompactList<string>;
  readonly counts: TextCounts;
  /** In how many different parts each piece is, by its plain words. */
  readonly uses: TextCounts;
  readonly blankCount: number;
}

async function partsIn(
  cells: Sequence<string>,
  { separators, weakSeparators, read }: Vocabulary,
): Promise<Parts> {
  const parts = {
    distinct: new CompactList<string>(),
    counts: new TextCounts(),
    uses: new TextCounts(),
    blankCount: 0,
  };
  for await (const cell of withPauses(cells)) {
    if (read && tidyValue(cell) === '') parts.blankCount += 1;
    // Airtable quotes a choice that holds a comma.
    for (const part of weakSeparators && cell.includes('"') ? splitNames(cell) : partsOf(cell, separators)) {
      if (parts.counts.add(part) > 0) continue;
      parts.distinct.add(part);
      for (const piece of partsOf(part, weakSeparators)) parts.uses.add(plainWords(piece));
    }
  }
  return parts;
}

type CountedValue = Omit<UnknownValue, 'column'>;

async function unknownIn(
  cells: Sequence<string>,
  vocabulary: Vocabulary,
  isAnswered: (key: string) => boolean,
): Promise<CountedValue[]> {
  const { distinct, counts, uses, blankCount } = await partsIn(cells, vocabulary);
  // A piece is a value by itself if it is known, is alone in some cell, or is found in three different lists.
  const standsAlone = (piece: string): boolean =>
    counts.get(piece) > 0 || vocabulary.knows(piece) || uses.get(plainWords(piece)) > 2;
  const { suggester } = vocabulary;
  const isList = (part: string, pieces: readonly string[]): boolean =>
    pieces.some(standsAlone) ||
    (suggester !== undefined && pieces.every(suggester.standsAlone) && !isAnswered(plainWords(part)));
  const found = new CompactList<readonly [key: string, text: string]>();
  const totals = new TextCounts();
  for await (const part of withPauses(distinct)) {
    const [own, count] = [partsOf(part, vocabulary.weakSeparators), counts.get(part)];
    for (const text of !vocabulary.knows(part) && isList(part, own) ? own : [part]) {
      if (text.length > 100) continue;
      const key = vocabulary.read ? valueKey(text) : plainWords(text);
      if (key !== '' && !vocabulary.knows(text) && totals.add(key, count) === 0) found.add([key, text]);
    }
  }
  if (blankCount > 0 && !vocabulary.knows('')) {
    totals.add('', blankCount);
    found.add(['', '']);
  }
  let first: CountedValue[] = [];
  for await (const batch of withPauses(found.batches(1_000)))
    first = [...first, ...batch.map(([key, text]) => ({ key, text, count: totals.get(key) }))]
      .sort((a, b) => b.count - a.count)
      .slice(0, suggester ? suggestedMax : valuesMax);
  return first;
}

/** The option chosen for a value; undefined for a value that was not asked about. */
export function chosenValue({ values }: Pick<ColumnChoice, 'values'>, text: string): string | undefined {
  const key = valueKey(text);
  return values && Object.hasOwn(values, key) ? values[key]?.option : undefined;
}

/** Gives each unknown value an option: the one `sent`, else the one chosen for an `earlier` file, else the suggested one if there may be one. */
export function withValues(
  target: ImportTarget,
  choices: Choices,
  unknown: readonly UnknownValue[],
  earlier: readonly Choices[],
  sent: (value: UnknownValue) => string | undefined = () => undefined,
): Choices {
  const columns = choices.columns.map((column) => {
    const vocabulary = fieldOf(target, column)?.vocabulary;
    if (vocabulary === undefined || vocabulary.suggester) return column;
    // « Oui » under « Remboursé » is not « Oui » under « Payé ».
    const isSame = (one: ColumnChoice): boolean =>
      one.field === column.field &&
      (!vocabulary.read || plainWords(one.heading) === plainWords(column.heading));
    const before = earlier.flatMap((one) => one.columns).filter(isSame);
    const isOffered = (option?: string): boolean =>
      option === '' || vocabulary.options.some((one) => one.value === option);
    const optionOf = (value: UnknownValue): string | undefined =>
      [sent(value), ...before.map((one) => chosenValue(one, value.text))].find(isOffered) ??
      (vocabulary.read ? undefined : (vocabulary.propose?.(value.text) ?? ''));
    const own = unknown.filter((value) => value.column === column.index);
    return {
      ...column,
      values: Object.fromEntries(
        own.flatMap((value) => {
          const option = optionOf(value);
          return option === undefined ? [] : [[value.key, { text: value.text, option }]];
        }),
      ),
    };
  });
  return { ...choices, columns };
}
