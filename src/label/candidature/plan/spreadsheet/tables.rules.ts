// Finds the tables of a sheet: each has a header, the titles above it and its rows.
import { isId } from '#kit/base/ids.ts';
import { saysNothing } from '#kit/base/unknown-words.ts';
import { filledCount } from '#kit/tables/layout.ts';
import type { SheetRow } from '#kit/tables/sheet.ts';
import { headingRole, looksLikeNumber, sideOf, totalName, yearRank, yearsIn } from './headings.rules.ts';

export interface FileSheet {
  readonly name: string;
  readonly isHidden: boolean;
  readonly rows: readonly SheetRow[];
}

export interface Table {
  readonly sheet: string;
  readonly titles: readonly SheetRow[];
  /** It has no cells where the first row is data. */
  readonly header: SheetRow;
  readonly rows: SheetRow[];
}

function isYear(role: string | undefined): boolean {
  return /^\d/.test(role ?? '');
}

function isAlone({ cells }: SheetRow): boolean {
  return filledCount(cells) === 1 && !cells.some(looksLikeNumber);
}

function followsGap(row: SheetRow, above: SheetRow | undefined): boolean {
  return above !== undefined && row.line > above.line + above.cells.join('').split('\n').length;
}

/** Headings that Totem does not know are told by the numbers below them. */
function standsAboveNumbers({ cells }: SheetRow, next: SheetRow | undefined): boolean {
  const isWord = (cell: string): boolean =>
    !saysNothing(cell) && (!/\d/.test(cell) || yearsIn(cell).length > 0);
  return cells.some((cell, index) => isWord(cell) && looksLikeNumber(next?.cells[index] ?? ''));
}

function isHeader(row: SheetRow, next: SheetRow | undefined, current: Table | undefined): boolean {
  const filled = row.cells.filter(Boolean);
  const roles = filled.map(
    (cell) => headingRole(cell) ?? (yearRank(cell) === undefined ? undefined : 'total'),
  );
  if (filled.some((cell, index) => isId(cell) || (looksLikeNumber(cell) && !isYear(roles[index]))))
    return false;
  const known = roles.filter(Boolean).length;
  if (!current && filled.length === 1) return roles[0] === 'title';
  // What was taken for a header of one cell may have been a title.
  const isBelowTitles =
    !current || (filled.length > 1 && isAlone(current.header) && current.rows.every(isAlone));
  if (isBelowTitles && filled.length > 1)
    return known > 1 || roles.includes('title') || standsAboveNumbers(row, next);
  if (!current) return false;
  const years = current.header.cells.filter((cell) => isYear(headingRole(cell)));
  if (years.length > 0 && years.every((year) => filled.includes(year))) return true;
  if (known > 1 && known * 2 > filled.length && roles[0] && totalName(filled[0] ?? '') !== 'maybe')
    return roles[0] !== 'total' || !filled.some(looksLikeNumber);
  const isApart = followsGap(row, current.rows.at(-1));
  return isApart && !filled.some(looksLikeNumber) && filled.length > 1 && standsAboveNumbers(row, next);
}

/** Takes from the end of a table the rows that are the next one's titles. */
function takeTitles(table: Table): SheetRow[] {
  const { rows, header } = table;

  if (rows.length === 0 || (isAlone(header) && rows.length <= 2 && rows.every(isAlone)))
    return [...table.titles, header, ...rows.splice(0)];
  const from = rows.findLastIndex((row) => !isAlone(row)) + 1;
  const first = rows.findIndex(
    (row, index) => index >= from && (followsGap(row, rows[index - 1]) || sideOf(row.cells.join(''))),
  );
  return first < 0 ? [] : rows.splice(first);
}

/** A table with one row for each year is turned, so that its columns become rows. */
function withYearsAsColumns(table: Table): Table {
  const { header, rows } = table;
  const first = rows[0]?.cells.findIndex(Boolean) ?? 0;
  const labels = rows.map(({ cells }) => cells[first] ?? '');
  const isYearLabel = (label: string): boolean => isYear(headingRole(label)) || yearRank(label) !== undefined;
  const isTurned =
    isYearLabel(labels[0] ?? '') &&
    labels.every((label) => isYearLabel(label) || totalName(label)) &&
    header.cells.slice(first + 1).every((cell) => headingRole(cell) !== 'title' || sideOf(cell)) &&
    rows.every(({ cells }) => cells.slice(first + 1).every((cell) => /\d/.test(cell) || saysNothing(cell)));
  if (!isTurned) return table;
  const turned = header.cells.map(
    (heading, column): SheetRow => ({
      line: header.line,
      cells: [heading, ...rows.map(({ cells }) => cells[column] ?? '')],
      decimals: rows.flatMap(({ decimals }, index) => (decimals?.includes(column) ? index + 1 : [])),
      units: Object.fromEntries(
        rows.flatMap(({ units }, index) => (units?.[column] ? [[index + 1, units[column]]] : [])),
      ),
    }),
  );
  return { ...table, header: { line: header.line, cells: ['', ...labels] }, rows: turned.slice(first + 1) };
}

export function tablesOf({ name, rows }: FileSheet): Table[] {
  const tables: Table[] = [];
  for (const [index, row] of rows.entries()) {
    const current = tables.at(-1);
    if (isHeader(row, rows[index + 1], current)) {
      const titles = current ? takeTitles(current) : rows.slice(0, index);
      tables.push({ sheet: name, titles, header: row, rows: [] });
    } else current?.rows.push(row);
  }
  const found = tables.filter((table) => table.rows.length > 0);
  if (found.length > 0) return found.map(withYearsAsColumns);
  const first = rows.findIndex(({ cells }) => filledCount(cells) > 1 && cells.some(looksLikeNumber));
  if (first < 0) return [];
  const header = { line: rows[first]?.line ?? 1, cells: [] };
  return [{ sheet: name, titles: rows.slice(0, first), header, rows: rows.slice(first) }];
}
