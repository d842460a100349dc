import { stringify } from 'csv-stringify/sync';

// One more apostrophe before those that stand there already, so that taking one off gives the cell back.
const guarded = /^'*[=+\-@\t\r]/;

/** A cell that no spreadsheet runs as a formula. */
export function disarmed(cell: string): string {
  // Letters come after all of these characters, and most cells start with one.
  return cell.charCodeAt(0) < 0x41 && guarded.test(cell) ? `'${cell}` : cell;
}

/** The cell that was guarded, as it was. */
export function unguarded(cell: string): string {
  return /^'+[=+\-@\t\r]/.test(cell) ? cell.slice(1) : cell;
}

/**
 * A table as CSV (RFC 4180, UTF-8, comma). Null is an empty cell, never 0.
 * A cell that a spreadsheet would run as a formula is given a leading apostrophe (OWASP, CSV injection);
 * `raw` leaves cells untouched, for standards whose validators read them byte for byte.
 */
export function toCsv(
  head: readonly string[],
  rows: readonly (readonly (string | number | null)[])[],
  options: { raw?: boolean } = {},
): string {
  return written([head.slice(), ...rows.map((row) => row.map((cell) => safe(cell, options.raw)))]);
}

/** One line of such a table, for a file written as it comes. The library writes the same, far more slowly. */
export function csvLine(cells: readonly (string | number | null)[], raw = false): string {
  return `${cells.map((cell) => writtenCell(cell, raw)).join(',')}\r\n`;
}

/** The same for many lines. A cell that is the same as the one above it, such as a source, is checked only once. */
export function csvLines<Row>(
  rows: readonly Row[],
  cellsOf: (row: Row) => readonly (string | number | null)[],
  raw: boolean,
): string {
  const above: (string | number | null)[] = [];
  const texts: string[] = [];
  let lines = '';
  for (const row of rows) {
    const cells = cellsOf(row);
    for (let at = 0; at < cells.length; at += 1) {
      const cell = cells[at] ?? null;
      if (cell !== above[at]) {
        above[at] = cell;
        texts[at] = (at === 0 ? '' : ',') + writtenCell(cell, raw);
      }
      lines += texts[at];
    }
    lines += '\r\n';
  }
  return lines;
}

const special = /[",\r\n]/;

function writtenCell(cell: string | number | null, raw: boolean): string {
  if (cell === null) return '';
  const text = safe(cell, raw);
  return special.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

function safe(cell: string | number | null, raw = false): string {
  if (cell === null) return '';
  if (typeof cell === 'number') return String(cell);
  return raw ? cell : disarmed(cell);
}

function written(rows: readonly (readonly string[])[]): string {
  return stringify(rows as string[][], {
    record_delimiter: '\r\n',
    // A line feed alone ends a line too for most readers.
    quoted_match: /[\r\n]/,
  });
}

/** The byte-order mark lets spreadsheets read accents in UTF-8. */
export function spreadsheetText(csv: string): string {
  return `\ufeff${csv}`;
}
