import { plainWords, tidyValue } from '../base/text.ts';
import { notCalculated, type SheetRow } from '../tables/sheet.ts';
import { splitNames, withoutPageLinks } from './rows.ts';
import { type Choices, type ColumnChoice, fieldOf, type ImportTarget } from './target.ts';

/** A value of the file that its field does not know. */
export interface UnknownValue {
  readonly column: number;
  readonly key: string;
  readonly text: string;
  readonly count: number;
}

/** More than this in a column, and it holds free text: the rarest values are left out and reported on their rows. */
const valuesMax = 150;

/** The same whatever the case and the accents. Signs such as « ✓ » and « ? » stay apart; a blank is empty. */
export function valueKey(text: string): string {
  return plainWords(text) || text;
}

function partsOf(cell: string, separators?: RegExp): string[] {
  return (separators ? cell.split(separators) : [cell]).map(tidyValue).filter(Boolean);
}

/** The unknown values of each column, most frequent first. */
export function unknownValues(
  target: ImportTarget,
  { columns }: Choices,
  rows: readonly SheetRow[],
): UnknownValue[] {
  return columns.flatMap((column) => {
    const vocabulary = fieldOf(target, column)?.vocabulary;
    if (vocabulary === undefined) return [];
    const cells = rows
      .map((row) => withoutPageLinks(row.cells[column.index] ?? ''))
      .filter((cell) => cell !== notCalculated && cell !== column.heading);
    const parts = Map.groupBy(
      // Airtable quotes a choice that holds a comma.
      cells.flatMap((cell) =>
        vocabulary.weakSeparators && cell.includes('"')
          ? splitNames(cell)
          : partsOf(cell, vocabulary.separators),
      ),
      (part) => part,
    );
    const pieces = new Map([...parts.keys()].map((part) => [part, partsOf(part, vocabulary.weakSeparators)]));
    const uses = Map.groupBy([...pieces.values()].flat(), plainWords);
    // A piece is a value by itself if it is known, is alone in some cell, or is found in three different lists.
    const standsAlone = (piece: string): boolean =>
      vocabulary.knows(piece) || parts.has(piece) || (uses.get(plainWords(piece))?.length ?? 0) > 2;
    const found = new Map<string, UnknownValue>();
    for (const [part, same] of parts) {
      const own = pieces.get(part) ?? [];
      for (const text of !vocabulary.knows(part) && own.some(standsAlone) ? own : [part]) {
        const key = vocabulary.read ? valueKey(text) : plainWords(text);
        if (key === '' || text.length > 100 || vocabulary.knows(text)) continue;
        const before = found.get(key) ?? { column: column.index, key, text, count: 0 };
        found.set(key, { ...before, count: before.count + same.length });
      }
    }
    const blanks =
      vocabulary.read && !vocabulary.knows('') ? cells.filter((cell) => tidyValue(cell) === '') : [];
    if (blanks.length > 0) found.set('', { column: column.index, key: '', text: '', count: blanks.length });
    return [...found.values()].sort((a, b) => b.count - a.count).slice(0, valuesMax);
  });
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
    if (vocabulary === undefined) return column;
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
