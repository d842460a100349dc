// Reads the dates and numbers of a paste as an import reads a file's: in one way for the whole of it.
import type { Lang } from '#kit/base/i18n.ts';
import type { Notation } from '#kit/fields/field.ts';
import { questionWords } from '#kit/imports/messages.ts';
import type { Ask } from '#kit/imports/questions.ts';
import { dateOrderIn, decimalMarkIn, isAmbiguousDate, isAmbiguousNumber } from '#kit/tables/notation.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import type { TypedCell } from './grid.rules.ts';
import { headcountYear } from './headcount.rules.ts';

/** How to read one cell. Null while it waits for an answer. */
export type NotationOf = (field: Field, text: string) => Notation | null;

/**
 * With `ask`, the cells were pasted from elsewhere, and what they do not settle is asked. Without it they were typed, or copied from
 * the table: the reader's language settles what a column's own cells do not.
 */
export function batchNotation(cells: readonly TypedCell[], lang: Lang, ask: Ask | null): NotationOf {
  const columns = new Map(
    [...Map.groupBy(cells, (cell) => cell.column)].map(([key, own]) => [key, own.map((cell) => cell.text)]),
  );
  const all = (): string[][] => (ask ? [...columns.values()] : []);
  const found = new Map<string, Notation>();
  const shownBy = ({ key, type }: Field): Notation => {
    const own = columns.get(key) ?? [];
    if (own.length < 2 && !ask) return { lang };
    return type === 'date'
      ? { lang, dateOrder: dateOrderIn(own, all) }
      : { lang, decimalMark: decimalMarkIn(own, all) };
  };
  return (field, text) => {
    if ((field.type !== 'date' && field.type !== 'number') || headcountYear(field.key) !== null)
      return { lang };
    const shown = found.get(field.key) ?? shownBy(field);
    found.set(field.key, shown);
    if (!ask) return shown;
    if (field.type === 'date') {
      if (!isAmbiguousDate(text) || (shown.dateOrder ?? 'mixed') !== 'mixed') return shown;
      const dateOrder = ask({ name: 'dates', ...questionWords.dateOrder(text) });
      return dateOrder === 'day-first' || dateOrder === 'month-first' ? { lang, dateOrder } : null;
    }
    if (!isAmbiguousNumber(text) || shown.decimalMark) return shown;
    const { label, options } = questionWords.decimalMark(text);
    const decimalMark = ask({
      name: 'decimals',
      label,
      options: options.filter((one) => one.value !== 'skip'),
    });
    return decimalMark === ',' || decimalMark === '.' ? { lang, decimalMark } : null;
  };
}
