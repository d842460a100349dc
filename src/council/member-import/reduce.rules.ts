// What travels in the form of a file that has birth dates, or several assemblies.

import { ok, type Result, refuse } from '#kit/base/result.ts';
import { plainWords } from '#kit/base/text.ts';
import { parseDate } from '#kit/dates/parse-date.ts';
import { csvLine } from '#kit/formats/csv.ts';
import { mostly, samplesOf } from '#kit/imports/column-values.ts';
import { findHeader, type HeadingReader, knownCount } from '#kit/tables/layout.ts';
import { headRows, openSheets } from '#kit/tables/read-sheets.ts';
import { type Sheet, SheetFault, type SheetRow } from '#kit/tables/sheet.ts';
import type { TextFormat } from '#kit/tables/text-format.ts';
import { namesakeHeading } from './columns.rules.ts';
import { type AssemblyFault, isRneHeader, RneRows } from './import-rne.rules.ts';

/** More than the largest assembly has members and substitutes. */
export const rowsMax = 1000;

export interface Reading extends TextFormat {
  /** The field that a heading names. */
  readonly known: HeadingReader;
  /** A commune's INSEE code, a grouping's SIREN, or a name; empty if the file has one assembly. */
  readonly assembly: string;
  readonly today: string;
}

interface Table {
  readonly sheet: Sheet;
  readonly header: SheetRow;
  readonly births: readonly number[];
}

const birthHeading =
  /naissance|\bnaiss\b|\bnee?(?: e)? (?:le|en)\b|\bddn\b|\bdob\b|birth|\bborn\b|anniversaire/;
const adultAge = 18;

/** By their heading, or because their dates are those of adults and the heading names nothing else. */
function birthColumns(header: SheetRow, rows: readonly SheetRow[], { known, today }: Reading): number[] {
  const latest = Number(today.slice(0, 4)) - adultAge;
  const isOld = (cell: string): boolean => Number(/\b\d{4}\b/.exec(cell)?.[0] ?? 0) <= latest;
  const width = Math.max(header.cells.length, ...rows.map((row) => row.cells.length));
  return Array.from({ length: width }, (_, index) => index).filter((index) => {
    const heading = header.cells[index] ?? '';
    const cells = samplesOf(rows, index);
    if (heading === namesakeHeading || known(heading) !== null) return false;
    if (birthHeading.test(plainWords(heading))) return cells.length === 0 || /\d/.test(cells.join(''));
    if (/debut|fin\b|mandat|fonction/.test(plainWords(heading))) return false;
    return mostly('date', cells) && cells.filter(isOld).length * 2 > cells.length;
  });
}

async function tablesOf(bytes: Uint8Array, reading: Reading): Promise<Table[]> {
  const tables: Table[] = [];
  for (const sheet of await openSheets(bytes, reading, Number.POSITIVE_INFINITY)) {
    const head: SheetRow[] = [];
    for await (const row of sheet.rows()) if (head.push(row) === headRows) break;
    const found = findHeader(head, reading.known);
    if (found === undefined) continue;
    const isData = found.cells.some((cell) => mostly('date', [cell]));
    const header = isData ? { line: 0, cells: [] } : found;
    const rows = head.filter((row) => row.line > header.line);
    tables.push({ sheet, header, births: birthColumns(header, rows, reading) });
  }
  const rank = ({ sheet, header }: Table): number =>
    (sheet.hidden ? -100 : 0) + knownCount(header.cells, reading.known);
  return tables.sort((a, b) => rank(b) - rank(a));
}

/** The Répertoire writes the day first. Some editions write 18/05/20, and no current term began in the last century. */
function rneDay(cell: string): string {
  if (!/^\d\d?\/\d\d?\/\d+$/.test(cell)) return cell;
  const read = parseDate(cell.replace(/\/(\d\d)$/, '/20$1'));
  return read.ok ? read.value : cell;
}

/** Rewrites a row without its birth date: rows that have the same one get the same mark, which tells nothing else. */
function withMarks({ header, births }: Table): (row: SheetRow) => string[] {
  const marks = new Map<string, string>();
  const [first] = births;
  return ({ line, cells, links, hidden }) => {
    if (line < header.line) return [...cells];
    if (line === header.line) return cells.map((cell, index) => (index === first ? namesakeHeading : cell));
    const born = births.map((index) => cells[index] ?? '').join('');
    if (born !== '' && !marks.has(born)) marks.set(born, `P${marks.size + 1}`);
    const kept = cells.map((cell, index) => {
      if (births.includes(index)) return index === first ? (marks.get(born) ?? '') : '';
      return /^mailto:([^?]+)/i.exec(links?.[index] ?? '')?.[1] ?? cell;
    });
    // A text file cannot hide a row. The last cell makes it one whose function is asked about.
    return hidden ? [...header.cells.map((_, index) => kept[index] ?? ''), 'Ligne masquée'] : kept;
  };
}

/** A CSV file in which each row keeps its line. */
export function textOf(rows: readonly Pick<SheetRow, 'line' | 'cells'>[]): string {
  const lines: string[] = [];
  for (const { line, cells } of rows) {
    while (lines.length < Math.min(line - 1, rowsMax * 5)) lines.push('\r\n');
    lines.push(csvLine(cells, true));
  }
  return lines.join('');
}

/** The file itself, or one table of it without birth dates or other assemblies. Throws a `SheetFault`. */
export async function reduceList(
  bytes: Uint8Array,
  reading: Reading,
): Promise<Result<Uint8Array, AssemblyFault>> {
  const tables = await tablesOf(bytes, reading);
  const [table] = tables;
  const isRne = table !== undefined && isRneHeader(table.header.cells);
  if (table === undefined || (!isRne && tables.every((one) => one.births.length === 0))) return ok(bytes);
  const { sheet, header } = table;
  const rne = isRne ? new RneRows(header.cells, reading.assembly) : null;
  const kept: SheetRow[] = [];
  for await (const row of sheet.rows()) {
    if (row.line > header.line && rne?.keeps(row) === false) continue;
    if (kept.length <= rowsMax + headRows) kept.push(row);
    else if (rne === null) throw new SheetFault('SHEET_TOO_MANY_ROWS', { sheet: sheet.name, line: row.line });
  }
  const chosen = rne?.chosen();
  if (chosen?.ok === false) return refuse(...chosen.refusals);
  const marked = withMarks(table);
  const hasHidden = kept.some((row) => row.hidden && row.line > header.line);
  const rows = kept.map((row, rank) => {
    const cells = [...marked(row), ...(hasHidden && row.line === header.line ? ['Statut'] : [])];
    return rne ? { line: rank + 1, cells: cells.map(rneDay) } : { line: row.line, cells };
  });
  return ok(Buffer.from(textOf(rows)));
}
