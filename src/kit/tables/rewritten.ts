// A spreadsheet that opens a CSV file takes some texts for numbers, dates or hours, and saves them in its own way.
import { parseBoolean } from '../base/boolean.ts';

/** What a text may be worth as a number: a comma or a point may mark decimals or thousands, and 50% is also 0.5. */
function numbersIn(text: string): number[] {
  const bare = text.replace(/[\s€$£%]/g, '').replace(/^\((.*)\)$/, '-$1');
  if (!/^[-+]?[\d.,]*\d[.,]?(?:e[-+]?\d+)?$/i.test(bare)) return [];
  const readings = [bare.replaceAll(',', ''), bare.replaceAll('.', '').replace(',', '.')];
  const isGrouped = [/,(?!\d{3}(?!\d))/, /\.(?!\d{3}(?!\d))/].map((other) => !other.test(bare));
  return readings.filter((_, at) => isGrouped[at]).map((one) => Number(one) / (text.includes('%') ? 100 : 1));
}

/** A spreadsheet keeps 15 digits, and fewer when it saves a power of ten. */
function isSameNumber(original: string, cell: string): boolean {
  const decimals = /^-?\d(?:[.,](\d+))?e/i.exec(cell);
  const tolerance = Math.max(5e-15, decimals ? 0.5 * 10 ** -(decimals[1]?.length ?? 0) : 0);
  return numbersIn(original).some((one) =>
    numbersIn(cell).some((other) => Math.abs(one - other) <= Math.abs(one) * tolerance),
  );
}

function secondsIn(text: string): number | null {
  const [, hours, minutes, seconds = 0, half] = /^(\d+):(\d\d?)(?::(\d\d))?(?: ?([ap])m)?$/i.exec(text) ?? [];
  if (hours === undefined) return null;
  const hour = half ? (Number(hours) % 12) + (/p/i.test(half) ? 12 : 0) : Number(hours);
  return hour * 3600 + Number(minutes) * 60 + Number(seconds);
}

/** The numbers of a date, with its year in two digits. */
function datePartsIn(text: string): number[] {
  const isDate = /^\d{1,4}([/.-])\d{1,4}(?:\1\d{1,4})?$/.test(text) && !/^\d+\.\d+$/.test(text);
  return isDate ? text.split(/\D/).map((part) => Number(part) % 100) : [];
}

/** The same numbers in any order, with the current year or the first of the month added to a date that lacked it. */
function isSameDate(original: string, cell: string): boolean {
  const [given, saved] = [datePartsIn(original), datePartsIn(cell)];
  if (given.length === 0 || saved.length !== 3) return false;
  return given.every((part) => saved.includes(part) && saved.splice(saved.indexOf(part), 1).length > 0);
}

/** Whether `cell` is what a spreadsheet makes of the text `original` when nobody edits it: 007 as 7, 3/4 as a date. */
export function isRewritten(original: string, cell: string): boolean {
  const isFlag = (text: string): boolean => /^(?:true|false|vrai|faux)$/i.test(text);
  if (isFlag(original)) return isFlag(cell) && parseBoolean(original) === parseBoolean(cell);
  const seconds = secondsIn(original);
  if (seconds !== null) return seconds === secondsIn(cell);
  return isSameNumber(original, cell) || isSameDate(original, cell);
}
