import { withoutInvisibleMarks } from '../base/text.ts';
import { parseDate, parseDayNumber } from '../dates/parse-date.ts';
import type { PartialDate } from '../dates/partial-date.ts';

const controls = /[^\P{Cc}\t\n]/gu;
/** Most cells are Latin words with single spaces between them, which `cleanCell` leaves as they are. */
const mayNeedCleaning = /[^ -~À-ÿ]|^[ ']| $| {2}|_x000D_/;

export interface CleanCell {
  readonly text: string;
  /** Marks that nobody sees were taken off. */
  readonly marks: 'none' | 'removed';
}

/**
 * The text of a cell as it can be kept: without what nobody sees, spaces folded, without the apostrophe that our own exports
 * put before what a spreadsheet would run. HTML and formulas are text, and stay.
 */
export function cleanCell(cell: string): CleanCell {
  if (!mayNeedCleaning.test(cell)) return { text: isBlank(cell) ? '' : cell, marks: 'none' };
  const bare = withoutInvisibleMarks(cell.normalize('NFC')).replace(controls, '');
  const text = bare
    // What some programs leave of a workbook's carriage return.
    .replaceAll('_x000D_', '')
    .replace(/[ \t\u00a0\u2000-\u200a\u202f\u3000]+/g, ' ')
    .replace(/ ?\n ?/g, '\n')
    .trim()
    .replace(/^'(?=[=+\-@])/, '');
  return {
    text: isBlank(text) ? '' : text,
    marks: bare.length < cell.normalize('NFC').length ? 'removed' : 'none',
  };
}

/** Whether this text is read as blank without being empty: « N/A », « ? », a formula's error. */
export function isPlaceholder(text: string): boolean {
  return cleanCell(text).text === '' && withoutInvisibleMarks(text).trim() !== '';
}

/** What people and programs type in a cell that holds nothing. */
function isBlank(text: string): boolean {
  return /^(?:[-–—.?/\\_*]+|n\/?[acrd]|null|none|néant|#?(?:n\/a|nom\?|name\?|valeur!|value!|ref!|null!|div\/0!|nombre!|num!)|\[?nd\]?|\[non-diffusible\]|non (?:connue?|renseignée?s?|communiquée?s?)|inconnue?|unknown|à compléter|tbd|vide)$/i.test(
    text,
  );
}

export interface ReadDate {
  /** Null when the text is no date that is sure: a year of two digits, a day that does not exist. */
  readonly date: PartialDate | null;
  /** A day counted from 1900, as spreadsheets keep them. */
  readonly from: 'text' | 'number';
}

/** A date as people write it, at the precision it has; day before month, as in French. */
export function readDate(cell: string): ReadDate {
  const read = parseDate(cell);
  return read.ok ? { date: read.value, from: 'text' } : { date: parseDayNumber(cell), from: 'number' };
}

/** What programs write for a missing date: the first or the last day that they can count. */
export function isPlaceholderDate(cell: string): boolean {
  if (!/000[01]|1753|1899|190[04]|1970|[29]999/.test(cell)) return false;
  const read = parseDate(cell);
  return /^(?:0000-00-00|00\/0[01]\/(?:0000|1900)|(?:0001|1753|190[04]|1970)-01-01|01\/01\/(?:0001|1753)|1899-12-3[01]|[29]999-12-31|31\/12\/[29]999)/.test(
    read.ok ? read.value : cell,
  );
}
