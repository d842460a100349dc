import { writeCsv } from 'hucre/csv';

export type CsvCells = readonly (string | number | null)[];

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
  rows: readonly CsvCells[],
  options: { raw?: boolean } = {},
): string {
  return csvLine(head, true) + csvLines(rows, options.raw);
}

/** One line of such a table, for a file written as it comes. */
export function csvLine(cells: CsvCells, raw = false): string {
  return csvLines([cells], raw);
}

export function csvLines(rows: readonly CsvCells[], raw = false): string {
  // The library's `escapeFormulae` cannot be undone: it writes `=1` and `'=1` alike.
  const safe = (cell: CsvCells[number]) => (raw || typeof cell !== 'string' ? cell : disarmed(cell));
  return rows.length === 0 ? '' : `${writeCsv(rows.map((row) => row.map(safe)))}\r\n`;
}

/** The byte-order mark lets spreadsheets read accents in UTF-8. */
export function spreadsheetText(csv: string): string {
  return `\ufeff${csv}`;
}
