import { statedUnit } from '../base/currency.ts';
import { memoize } from '../base/memoize.ts';
import { bareAddress, holdsSeveralAddresses } from '../base/pasted-address.ts';
import { recentResults } from '../base/recent-results.ts';
import { plainWords, tidyValue } from '../base/text.ts';
import { findHeader, knownCount } from '../tables/layout.ts';
import type { SheetHead } from '../tables/read-sheets.ts';
import type { SheetRow } from '../tables/sheet.ts';
import { mostly, samplesOf } from './column-values.ts';
import { guessFields, reducedField } from './guess.ts';
import { isImplausible } from './plausible-units.ts';
import {
  type Choices,
  type ColumnChoice,
  fieldOf,
  headingField,
  type ImportTarget,
  noHeader,
} from './target.ts';
import { columnUnit, isUnit, statesUnit, unitRow } from './units.ts';

/** Every cell of a sheet's first rows is tried as a heading, several times for one page. */
const triedHeadings = memoize((_target: ImportTarget) => recentResults<string>(2_000));

/** Columns of one field and different years count as different headings. */
function knownBy(target: ImportTarget): (heading: string) => string | null {
  const known = (heading: string): string => {
    const field = headingField(target, heading) ?? reducedField(target, heading);
    return field ? field + heading.replace(/\D/g, '') : '';
  };
  return (heading) => triedHeadings(target)(heading, () => known(heading)) || null;
}

/** The sheet asked for, else one that is visible, has known headings and is the longest. */
export function sheetOf(
  target: ImportTarget,
  sheets: readonly SheetHead[],
  name?: string | null,
): SheetHead | undefined {
  const isKnown = ({ cells }: SheetRow): boolean => knownCount(cells, knownBy(target)) > 1;
  const rank = ({ hidden, rowCount, head }: SheetHead): number =>
    rowCount === 0 ? 0 : (hidden ? 1 : 3) + (head.some(isKnown) ? 1 : 0);
  return (
    sheets.find((one) => one.name === name) ??
    sheets.toSorted((a, b) => rank(b) - rank(a) || b.rowCount - a.rowCount)[0]
  );
}

/** The header's line: the one asked for, else the likeliest. A row with an address, a SIREN, a phone or a website in it is data. */
export function headerOf(target: ImportTarget, { head }: SheetHead, asked?: number): number {
  if (asked === noHeader || head.some((row) => row.line === asked)) return asked ?? noHeader;
  const { line = 1, cells = [] } = findHeader(head, knownBy(target)) ?? {};
  const below = head.filter((row) => row.line > line);
  const isData = cells.some(
    (cell, index) =>
      (['email', 'siren', 'phone'] as const).some((kind) => mostly(kind, [cell])) ||
      (mostly('website', [cell]) && mostly('website', samplesOf(below, index))),
  );
  const known = knownCount(cells, knownBy(target));
  if (cells.some((cell) => isAddressCell(cell, known))) return noHeader;
  const others = below.filter((row) => !isPrintedAgain(cells, row));
  // « Start-up » is a known heading, but not above other cells that say it too.
  const unrepeated = cells.filter((cell, index) => !samplesOf(others, index).includes(cell));
  const isUnknown = knownCount(unrepeated, knownBy(target)) === 0;
  return (isData && known < 2) || (isUnknown && isLikeRows(cells, others)) ? noHeader : line;
}

/** A printed list repeats its whole header, with another page number at most. */
function isPrintedAgain(header: readonly string[], { cells }: SheetRow): boolean {
  const [one, other] = [header, cells].map((row) => row.join('').replace(/\d/g, ''));
  return cells[0] === header[0] && one === other;
}

/** A heading may quote an address as an example, but it is never one. `known` counts the row's known headings. */
function isAddressCell(cell: string, known: number): boolean {
  if (!/\S@\S/.test(cell)) return false;
  return known === 0 || mostly('email', [bareAddress(cell)]) || holdsSeveralAddresses(cell);
}

/** Whether a row has a year, a date or a number above others, or a word that comes again in its column. */
function isLikeRows(cells: readonly string[], others: readonly SheetRow[]): boolean {
  return cells.some((cell, index) => {
    const column = samplesOf(others, index);
    const isDated = (['year', 'date'] as const).some((kind) => mostly(kind, [cell]) && mostly(kind, column));
    const isNumber = mostly('number', [cell]) && !mostly('year', [cell]) && mostly('number', column);
    return isDated || isNumber || (mostly('name', [cell]) && column.includes(cell));
  });
}

/** In a workbook, a column without a heading counts too. In a text file, cells beyond the header are a fault of their row. */
export function headingsOf({ head, separator }: SheetHead, line: number): string[] {
  const header = head.find((row) => row.line === line)?.cells ?? [];
  const filled = head.filter((row) => row.line >= line).map(({ cells }) => cells.findLastIndex(Boolean) + 1);
  const length = Math.min(Math.max(0, ...filled), separator && line !== noHeader ? header.length : Infinity);
  return Array.from({ length }, (_, index) => tidyValue(header[index] ?? ''));
}

/** The first rows of data. */
export function sampleRows({ head }: SheetHead, headerLine: number): SheetRow[] {
  const units = unitRow(head, headerLine);
  return head.filter((row) => row.line > headerLine && row !== units);
}

/** Whether a column mostly says yes or no, as « Adhérent » may: it then names nobody. */
export function holdsYesOrNo(rows: readonly SheetRow[], index: number): boolean {
  const cells = samplesOf(rows, index);
  const answers = cells.filter((cell) =>
    /^(?:oui|non|yes|no|vrai|faux|true|false|[onyx01])$/i.test(cell.trim()),
  );
  return answers.length * 2 > cells.length;
}

/** How columns are recognised from one year's file to the next: by heading without its year, numbered where it repeats. */
function memoryKeys(columns: readonly { readonly heading: string }[]): string[] {
  const seen = new Map<string, number>();
  return columns.map(({ heading }) => {
    const key = plainWords(heading).replace(/(?:19|20)\d\d(?: \d\d\b)?/g, '#');
    seen.set(key, (seen.get(key) ?? 0) + 1);
    return `${key} ${seen.get(key)}`;
  });
}

/** The share of headings that two files have in common, from 0 to 1. */
export function likeness(headings: readonly string[], earlier: Choices): number {
  const keys = new Set(memoryKeys(earlier.columns));
  if (earlier.headerLine === noHeader) return 0;
  const shared = memoryKeys(headings.map((heading) => ({ heading }))).filter((key) => keys.has(key));
  return shared.length / Math.max(1, keys.size, headings.length);
}

/** A column with the unit that the file states for it. Where it states none: plain euros, or the unit given last time. */
export function withUnit(
  target: ImportTarget,
  sheet: SheetHead,
  headerLine: number,
  chosen: ColumnChoice,
  earlier?: ColumnChoice,
): ColumnChoice {
  const { implausiblePower: _, ...column } = chosen;
  const field = fieldOf(target, column);
  if (field?.type !== 'amount' && field?.type !== 'number') return column;
  const { type, mayBeSmall = false, isLarge = false, isAmountIn = () => true } = field;
  const stated = columnUnit(sheet, headerLine, column.index, type === 'amount');
  const rows = sampleRows(sheet, headerLine).filter(isAmountIn);
  const cells = samplesOf(rows, column.index)
    .flatMap((cell) => cell.split(';'))
    .filter((cell) => /[1-9]/.test(cell));
  const hasOwnUnit = rows.some((row) => row.units?.[column.index]?.power || row.cells.some(isMultiple));
  const doubtOf = (power?: number | null): Pick<ColumnChoice, 'implausiblePower'> =>
    type === 'amount' && typeof power === 'number' && !hasOwnUnit && isImplausible(field, cells, power)
      ? { implausiblePower: power }
      : {};
  const isUnclear = stated.power === null || stated.currency === null;
  if (earlier?.unitGiven && (isUnclear || stated.power === undefined))
    return {
      ...column,
      power: earlier.power,
      currency: stated.currency ?? earlier.currency,
      unitGiven: true,
      // Plain euros were confirmed last time. A multiple may not suit this file.
      ...doubtOf(earlier.power || null),
    };
  const { power = 0, currency = 'EUR' } = stated;
  if (type === 'number') return { ...column, power };
  // Amounts that are all under 1,000 are seldom plain euros.
  const small = cells.filter((cell) => /^\d{1,3}(?:[.,]\d\d?)?$|^0[.,]\d+$/.test(cell)).length;
  const isSmall = isLarge ? small * 2 > cells.length : small > 0 && small === cells.length;
  const isDoubtful =
    isSmall &&
    !mayBeSmall &&
    !hasOwnUnit &&
    stated.power === undefined &&
    !statesUnit(statedUnit(column.heading));
  return isDoubtful
    ? { ...column, power: null, currency }
    : { ...column, power, currency, ...doubtOf(power) };
}

function isMultiple(cell: string): boolean {
  return isUnit(cell) && /^(?:en |in )?[km]|milli|thousand/i.test(cell);
}

/** A column of records is read through the columns of its keys, so it is hidden from the guess. */
function suggestedFields(target: ImportTarget, sheet: SheetHead, headerLine: number): (string | null)[] {
  const visible = (cells: readonly string[]): string[] =>
    cells.map((cell, index) => (sheet.unpacked?.records.includes(index) ? '' : cell));
  const rows = sampleRows(sheet, headerLine).map((row) => ({ ...row, cells: visible(row.cells) }));
  return guessFields(target, visible(headingsOf(sheet, headerLine)), rows);
}

/** The columns as their headings and values suggest them, or as they were chosen for an `earlier` file. */
export function proposeColumns(
  target: ImportTarget,
  sheet: SheetHead,
  headerLine: number,
  earlier?: Choices,
): ColumnChoice[] {
  const headings = headingsOf(sheet, headerLine);
  const suggested = suggestedFields(target, sheet, headerLine);
  const isSameList = earlier !== undefined && likeness(headings, earlier) === 1;
  const before = new Map(memoryKeys(earlier?.columns ?? []).map((key, at) => [key, earlier?.columns[at]]));
  const keys = memoryKeys(headings.map((heading) => ({ heading })));
  const columns = headings.map((heading, index) => {
    const last = before.get(keys[index] ?? '');
    // In another list, a heading that was simply accepted is judged again: « Nom » may name a person there.
    const isKept =
      last !== undefined &&
      (isSameList || last.field !== headingField(target, heading)) &&
      !((fieldOf(target, last)?.creates || fieldOf(target, last)?.fallbackFor) && suggested[index]) &&
      (last.field === null || fieldOf(target, last) !== undefined);
    const column = { index, heading, field: isKept ? last.field : (suggested[index] ?? null) };
    const remembered = isSameList ? { ...column, keep: last?.keep } : column;
    return withUnit(target, sheet, headerLine, remembered, isSameList ? last : undefined);
  });
  // A field that was chosen for one column last time is not suggested for another too.
  return columns.map((column) => {
    const { index, heading, keep, field } = column;
    const chosen = columns.find((one) => one.field === field && suggested[one.index] !== field) ?? column;
    return chosen === column || fieldOf(target, column)?.repeats
      ? column
      : { index, heading, keep, field: null };
  });
}

/** The filled columns that are not imported. */
export function unreadColumns(sheet: SheetHead, { columns, headerLine }: Choices): ColumnChoice[] {
  const rows = sampleRows(sheet, headerLine);
  const isShort = sheet.rowCount === sheet.head.length;
  return columns.filter(
    (one) =>
      one.field === null && ((!isShort && one.heading !== '') || samplesOf(rows, one.index).length > 0),
  );
}
