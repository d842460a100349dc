// What a block says, for alternative texts, mail and the formats that cannot draw it.
import type { Lang } from '../base/i18n.ts';
import { formatPartialDate } from '../dates/partial-date.ts';
import type { Block, BlockOf, Cell, Item, Period, Profile } from './block.ts';
import { dotsText } from './dots.ts';
import { valueText } from './value.ts';

export interface TextTable {
  /** Empty where the columns need no heading. */
  readonly head: readonly string[];
  readonly rows: readonly { readonly cells: readonly string[]; readonly isTotal: boolean }[];
  /** For each column, whether it holds values, which are set to the right. */
  readonly isNumeric: readonly boolean[];
}

export const joined = (...parts: readonly (string | null | undefined)[]): string =>
  parts.filter(Boolean).join(' · ');

/** « 900 k€ », « 4 → 12 ». */
export function itemText({ from, value }: Item, lang: Lang): string {
  return from ? `${valueText(from, lang)} → ${valueText(value, lang)}` : valueText(value, lang);
}

/** An amount in a table is not rounded, so that its column adds up. */
export function cellText(cell: Cell, lang: Lang): string {
  return typeof cell === 'string' ? cell : cell === null ? '–' : valueText(cell, lang, 'full');
}

/** « 16 sur 67 ». An unknown count, or one that was stored without its unit, has its own words. */
export function dotsLegend({ items: [count, total] }: BlockOf<'chart'>, lang: Lang): string {
  if (count?.value.unit && count.value.amount !== null && total?.value.amount)
    return dotsText({ count: count.value.amount, total: total.value.amount }, lang);
  return joined(...[count, total].map((one) => one && `${itemText(one, lang)} ${one.label}`.trim()));
}

export function periodText({ start, end }: Period, lang: Lang): string {
  return [...new Set([start, end])].map((date) => formatPartialDate(date, lang)).join(' – ');
}

export function profileFacts({ facts = [] }: Profile, lang: Lang): { label: string; text: string }[] {
  return facts.map(({ label, value }) => ({
    label,
    text: typeof value === 'string' ? value : valueText(value, lang),
  }));
}

/** A line may end after « au moins », but not within a number. */
export const breakBesideNumber = /\n|(?<=\p{L}) /u;

export function labelled(label: string, text: string, lang: Lang): string {
  return [label, text].filter(Boolean).join(lang === 'fr' ? '\u00a0: ' : ': ');
}

/** Any block as a table of texts, without its title, caption, caveat and note. */
export function blockTable(block: Block, lang: Lang): TextTable {
  const table = (rows: readonly string[][], isNumeric: readonly boolean[]): TextTable => ({
    head: [],
    rows: rows.map((cells) => ({ cells, isTotal: false })),
    isNumeric,
  });
  switch (block.kind) {
    case 'table': {
      const count = Math.max(block.head.length, ...block.rows.map((row) => row.cells.length));
      const columns = Array.from({ length: count }, (_, at) => at);
      return {
        head: block.head.some(Boolean) ? columns.map((at) => block.head[at] ?? '') : [],
        rows: block.rows.map(({ cells, isTotal = false }) => ({
          cells: columns.map((at) => (cells[at] === undefined ? '' : cellText(cells[at], lang))),
          isTotal,
        })),
        isNumeric: columns.map((at) => block.rows.some(({ cells }) => cells[at] instanceof Object)),
      };
    }
    case 'timeline':
      return table(
        block.items.map((one) => [
          one.label,
          periodText(one, lang),
          one.value ? valueText(one.value, lang) : '',
        ]),
        [false, false, true],
      );
    case 'profiles':
      return table(
        block.items.map((one) => [
          one.name,
          joined(
            one.badge,
            one.detail,
            one.text,
            ...profileFacts(one, lang).map((fact) => labelled(fact.label, fact.text, lang)),
          ),
        ]),
        [false, false],
      );
    default:
      return table(
        [...block.items, ...((block.kind === 'picture' && block.values) || [])].map((one) => [
          joined(one.label, one.note),
          itemText(one, lang),
        ]),
        [false, true],
      );
  }
}

/** One line for each row of `blockTable`, after a picture's description. */
export function blockLines(block: Block, lang: Lang): string[] {
  if (block.kind === 'chart' && block.shape === 'dots') return [dotsLegend(block, lang)];
  const { head, rows } = blockTable(block, lang);
  const lines = rows.map(({ cells: [first = '', ...others] }) =>
    labelled(first, joined(...others.map((text, at) => text && [head[at + 1], text].join(' ').trim())), lang),
  );
  return [...(block.kind === 'picture' ? [block.alt, block.credit ?? ''] : []), ...lines].filter(Boolean);
}
