// What the values of a column look like, whatever its heading says.
import { parseBoolean } from '../base/boolean.ts';
import { isCurrency } from '../base/currency.ts';
import { firstDistinct, type Sequence } from '../base/sequence.ts';
import { parseSiren } from '../base/siren.ts';
import { parseDate } from '../dates/parse-date.ts';
import type { SheetRow } from '../tables/sheet.ts';

function isDate(cell: string): boolean {
  if (/^\d{1,2}[/.-]\d{1,2}[/.-](?:\d\d|\d{4})(?![\d/.-])/.test(cell)) return true;
  return /\d/.test(cell) && !/^[\d.]+$/.test(cell) && parseDate(cell).ok;
}

function isYesOrNo(cell: string): boolean {
  return /^x$/i.test(cell) || parseBoolean(cell) !== null;
}

function isEmail(cell: string): boolean {
  return /^[^\s@]+@[^\s@]+\.[^\s@]{2,}$/.test(cell);
}

function isWebsite(cell: string): boolean {
  // Without a scheme, capitals may be a brand's, as in « Orvalys.ai ».
  return /^(?:[a-z\d-]+\.)+[a-z]{2,}(?:[/?#]\S*)?$/.test(cell) || /^(?:https?:\/\/|www\.)\S+$/i.test(cell);
}

function isNumber(cell: string): boolean {
  return /^[-−+(]?[€$£]? ?\d[\d\s.,'’]*(?:[km]?[€$£]|%|eur\w*)?\)?$/i.test(cell);
}

const tests = {
  email: isEmail,
  website: isWebsite,
  siren: (cell: string): boolean => /^[\d\s.]{9,}$/.test(cell) && parseSiren(cell) !== null,
  phone: (cell: string): boolean => /^(?:\+|0)\d[\d\s.()-]{7,17}$/.test(cell),
  date: isDate,
  time: (cell: string): boolean => /^\d{1,2} ?[:h] ?\d\d(?::\d\d)?(?: ?[ap]m)?$/i.test(cell),
  year: (cell: string): boolean => /^(?:19|20)\d\d(?:\.0)?$/.test(cell),
  number: isNumber,
  currency: (cell: string): boolean =>
    /^\p{Sc}$/u.test(cell) || (/^[A-Z]{3}$/.test(cell) && isCurrency(cell)),
  'yes-no': isYesOrNo,
  /** Of a person or an organisation. */
  name: (cell: string): boolean =>
    /\p{L}/u.test(cell) &&
    cell.length <= 100 &&
    !/^(?:https?:|www\.|rec[A-Za-z\d]{14}$)/.test(cell) &&
    ![isYesOrNo, isEmail, isDate, isNumber].some((test) => test(cell)),
} as const;

export type ValueKind = keyof typeof tests;

/** The cells of a column that are not blank. */
export function samplesOf(rows: readonly SheetRow[], index: number): string[] {
  return rows.map((row) => row.cells[index] ?? '').filter(Boolean);
}

/** `mostly` looks at this many cells, from the first. */
export const testedMax = 200;

/** Whether more than half of these cells are of this kind. False without a cell. */
export function mostly(kind: ValueKind, cells: Sequence<string>): boolean {
  const tested = cells.slice(0, testedMax);
  return tested.filter((cell) => cell.length <= 300 && tests[kind](cell)).length * 2 > tested.length;
}

/** Whether a column holds a few short words, as a status or a kind does. In a short file, any short words may be. */
export function holdsFewWords(cells: Sequence<string>): boolean {
  const distinct = firstDistinct(
    cells.map((cell) => cell.toLowerCase()),
    16,
  );
  const first = cells.slice(0, testedMax);
  const isRepeated = first.length <= 12 || distinct.length * 2 <= first.length;
  return (
    distinct.length > 0 &&
    distinct.length <= 15 &&
    isRepeated &&
    distinct.every((cell) => cell.length <= 50 && cell.split(' ').length <= 6) &&
    !(['email', 'website', 'phone', 'date', 'time', 'number'] as const).some((kind) => mostly(kind, first))
  );
}

/** Whether a few names come back in this column, for organisations that column `nameAt` tells apart. */
export function repeatsFewNames(rows: readonly SheetRow[], index: number, nameAt: number): boolean {
  const filled = rows.filter(({ cells }) => cells[index]);
  const count = (at: number): number => new Set(filled.map(({ cells }) => cells[at]?.toLowerCase())).size;
  return count(nameAt) > 2 && count(index) <= 12 && count(index) * 3 <= count(nameAt) * 2;
}

/** The first day of a period such as « 2023-03-01/2023-12-31 ». Any other text is unchanged. */
export function periodStart(text: string): string {
  return /^(\d{4}-\d\d-\d\d) ?[/_] ?\d{4}-\d\d-\d\d$/.exec(text)?.[1] ?? text;
}
