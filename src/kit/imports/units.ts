import { type StatedUnit, splitCurrency, statedUnit } from '../base/currency.ts';
import { filledCount } from '../tables/layout.ts';
import type { SheetHead } from '../tables/read-sheets.ts';
import type { CellUnit, SheetRow } from '../tables/sheet.ts';
import { samplesOf } from './column-values.ts';
import { noHeader } from './target.ts';

export const unitPowers = [0, 3, 6, 9] as const;

export function statesUnit({ power, currency }: StatedUnit): boolean {
  return power !== undefined || currency !== undefined;
}

const unitWords =
  /\b(?:en|in|de?|of|x|ht|ttc|[kmb]|mn|mm|mio|mds?|bn|milli\w+|thousands?|billions?|centaines|1? ?000s?)\b|[^\p{L}\p{N}]/giu;

/** True for a cell that is nothing but a unit: « k€ », « (en milliers d’euros) », "USD". */
export function isUnit(cell: string): boolean {
  if (cell.length > 40 || !/[\p{L}\p{Sc}]/u.test(cell)) return false;
  return statesUnit(statedUnit(cell)) && splitCurrency(cell).rest.replace(unitWords, '') === '';
}

/** The row just below the header, if it gives units and no data. A unit stands above numbers: « Maud » above names is none. */
export function unitRow(head: readonly SheetRow[], headerLine: number): SheetRow | undefined {
  const [row, ...below] = head.filter((one) => one.line > headerLine);
  if (row === undefined || headerLine === noHeader) return undefined;
  const isAboveNumbers = (index: number): boolean => {
    const cells = samplesOf(below, index);
    return cells.filter((cell) => /^\P{L}*\d/u.test(cell)).length * 2 > cells.length;
  };
  const units = row.cells.map((cell, index) => isUnit(cell) && isAboveNumbers(index));
  const [first = ''] = row.cells;
  const isLabel = first === '' || units[0] || /^\(?(?:unit[ée]?s?|devises?|currency)\b/i.test(first);
  const hasNoData = row.cells.every((cell) => isUnit(cell) || !/[\d@]/.test(cell));
  return isLabel && units.includes(true) && hasNoData ? row : undefined;
}

/** The titles above the header, the sheet's name and the notes below the table. */
export function textsAround({ name, head, footnotes = [] }: SheetHead, headerLine: number): string[] {
  const isWide = filledCount(head.find((row) => row.line === headerLine)?.cells ?? []) > 1;
  const titles = head.flatMap((row) => (row.line < headerLine ? row.cells : []));
  return [...titles, name, ...(isWide ? footnotes.filter((note) => note.includes(' ')) : [])].filter(Boolean);
}

const amountInText =
  /[€$£] ?[1-9][\d.,]* ?\w*|(?<![x\d] ?|[ei]n )[1-9][\d\s.,]*(?:k|m|mds?|milli\w+|billions?)?(?: d['’e])? ?(?:[€$£]|\b(?:eur\w*|dollars?|usd|chf))/gi;

/** A title may also quote an amount, as in « 2,5 Md€ levés », or a number, as in « Top 1000 »: neither is a unit. */
function unitsOfTitle(title: string): StatedUnit[] {
  const bare = title.replace(/\b(?:19|20)\d\d\b/g, '#').replace(amountInText, ' ');
  return bare.split(/[,;] | et | and |\n/).map((part) => {
    const unit = statedUnit(part.trim());
    // A sheet named « M » may hold members as well as millions: ask.
    if (unit.power && /^[a-z]{1,2}$/i.test(part.trim())) return { power: null };
    const isAnnounced =
      /(?:\b[ei]n |[([:] ?)(?:milli|thousand|billion|centaine|x ?1 ?000|'?000|[km]\b)/i.test(part);
    return unit.currency !== undefined || isAnnounced || isUnit(part) ? unit : {};
  });
}

/** What the texts agree on; null when they disagree. */
function agreed<T>(values: readonly (T | null | undefined)[]): T | null | undefined {
  const stated = [...new Set(values)].filter((one) => one !== undefined);
  return stated.length > 1 ? null : stated[0];
}

/** The unit that a file states for a column: in its heading, else in the cell below or above, else in a title or a note. */
export function columnUnit(
  sheet: SheetHead,
  headerLine: number,
  index: number,
  isAmount: boolean,
): StatedUnit {
  const heading = sheet.head.find((row) => row.line === headerLine)?.cells[index] ?? '';
  const above = sheet.head.findLast((row) => row.line < headerLine)?.cells[index] ?? '';
  const below = unitRow(sheet.head, headerLine)?.cells[index] ?? '';
  const near = [heading, below, isUnit(above) ? above : ''].map(statedUnit).find(statesUnit);
  if (!isAmount) return { power: near?.power };
  const far = textsAround(sheet, headerLine).flatMap(unitsOfTitle);
  const currency = near?.currency === undefined ? agreed(far.map((one) => one.currency)) : near.currency;
  return { power: near ? near.power : agreed(far.map((one) => one.power)), currency };
}

const multiples: Readonly<Record<number, string>> = { 0: '', 3: 'k', 6: 'M', 9: 'Md' };

/**
 * An amount with the unit that its format or its row gives, where that is not the column's: « 850 k€ ». A unit that is not
 * understood is written as it is, so that the amount is reported as unreadable.
 */
export function withOwnUnit(
  cell: string,
  column: { readonly power: number; readonly currency: string },
  format: CellUnit | undefined,
  rowUnit: string,
): string {
  if (
    (!format && rowUnit === '') ||
    !/\d/.test(cell) ||
    /[\p{L}\p{Sc}]/u.test(cell.replace(/^[€$£]|[€$£]$/, ''))
  ) {
    const { currency } = statedUnit(rowUnit);
    // « 2,5 M » beside « USD ».
    return currency && /\d ?(?:k|m|mds?)$/i.test(cell) ? `${cell} ${currency}` : cell;
  }
  const stated = statedUnit(rowUnit);
  if (stated.power === null || stated.currency === null) return `${cell} ${rowUnit}`;
  const written = splitCurrency(cell);
  if (written.currency !== null && stated.power === undefined) return cell;
  const power = Math.max(0, (format?.power ?? stated.power ?? column.power) - (format?.scale ?? 0));
  const currency = stated.currency ?? written.currency ?? format?.currency ?? column.currency;
  if (power === column.power && currency === column.currency && written.currency === null) return cell;
  // A column of currencies may still apply to it.
  if (power > 0 && !(stated.currency ?? written.currency ?? format?.currency))
    return `${cell} ${multiples[power]}`;
  return `${written.rest} ${multiples[power]}${currency === 'EUR' ? '€' : ` ${currency}`}`.replace('  ', ' ');
}
