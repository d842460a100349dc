// What each column of a table holds, and the lists that stand side by side in it.
import { numberIn } from '#kit/base/parse-number.ts';
import { saysNothing } from '#kit/base/unknown-words.ts';
import { filledCount } from '#kit/tables/layout.ts';
import { FileRefusal, type Reader } from './doubts.rules.ts';
import {
  fields,
  headingRole,
  isCodeHeading,
  isObjectiveHeading,
  isPayerHeading,
  looksLikeNumber,
  type Side,
  sideOf,
  sideOfHeading,
  yearRank,
  yearsIn,
} from './headings.rules.ts';
import type { Table } from './tables.rules.ts';

const columnsMax = 60;
const fullDates = /\d{4}-\d\d-\d\d|\d\d?\/\d\d?\/\d{4}/g;

export interface Column {
  readonly index: number;
  readonly heading: string;
  /** A field, a year, `total`, `funder`, `funderAmount` or `ignored`. */
  readonly role: string;
}

/** One list: a column of titles, and the columns that describe them. */
export interface List {
  readonly columns: readonly Column[];
  readonly side: Side | undefined;
  /** Its rows are shared with a list of the other side, which has other amounts. */
  readonly isShared: boolean;
}

interface Content {
  readonly index: number;
  readonly heading: string;
  readonly cells: readonly string[];
  readonly isNumeric: boolean;
}

export function isAmountRole(role: string): boolean {
  return /^(\d{4}|total|withoutYear)$/.test(role);
}

function contentsOf({ header, rows }: Table): Content[] {
  const width = Math.max(header.cells.length, ...rows.map(({ cells }) => cells.length));
  const contents = Array.from({ length: width }, (_, index): Content => {
    const cells = rows.map((row) => row.cells[index] ?? '').filter((cell) => !saysNothing(cell));
    const isNumeric = cells.filter(looksLikeNumber).length * 2 >= Math.max(1, cells.length);
    return { index, heading: header.cells[index] ?? '', cells, isNumeric };
  }).filter(({ heading, cells }) => heading !== '' || cells.length > 0);
  if (contents.length > columnsMax) throw new FileRefusal('TOO_LARGE');
  return contents;
}

function addsUpYears({ rows }: Table, index: number, earlier: readonly Column[]): boolean {
  const years = earlier.filter(({ role }) => /^\d/.test(role));
  const size = (cell = ''): number => numberIn(cell, 'money', 'fr', 9) || 0;
  const gap = (cells: readonly string[]): number =>
    years.reduce((rest, year) => rest - size(cells[year.index]), size(cells[index]));
  return years.length > 1 && rows.every(({ cells }) => Math.abs(gap(cells)) < 0.01);
}

/** Undefined where it must be asked. `earlier` are the columns of the list that is being read. */
function guessRole(
  table: Table,
  contents: Content[],
  content: Content,
  earlier: Column[],
): string | undefined {
  const { index, heading, cells, isNumeric } = content;
  const has = (role: string): boolean => earlier.some((column) => column.role === role);
  const known = headingRole(heading);
  const later = contents.filter((other) => other.index > index);
  const last = earlier.at(-1);
  if (known === 'funder') return known;
  if (last?.role === 'funder' && isAmountRole(known ?? '') && sideOf(heading) !== 'cost')
    return known === 'total' && headingRole(last.heading) === 'funder' ? 'funderAmount' : undefined;
  const isLabel =
    known === 'title' ? !(isNumeric && sideOf(heading)) : !known && !isNumeric && cells.length > 0;
  if (isLabel) {
    const full = table.rows.filter((row) => filledCount(row.cells) > 1);
    const isList = full.filter((row) => row.cells[index]).length * 2 >= full.length;
    const startsList = earlier.some(({ role }) => isAmountRole(role)) && later[0]?.isNumeric;
    const isNamedLater = later.some(
      (other) => headingRole(other.heading) === 'title' && !sideOf(other.heading),
    );
    if (!has('title')) return known ?? (isList && !isNamedLater ? 'title' : 'ignored');
    if (startsList && (known || heading === '')) return 'title';
    if (isObjectiveHeading(heading)) return undefined;
    if (isPayerHeading(heading) && cells.length > 0)
      return sideOfHeading(earlier[0]?.heading ?? '') === 'cost' ? 'funder' : undefined;
    return known && cells.length > 0 && sideOfHeading(heading) ? undefined : 'ignored';
  }
  if (known === 'target' && !has('title') && !later.some((other) => headingRole(other.heading) === 'title'))
    return 'title';
  if (known === 'side' && !cells.some(sideOf)) return 'ignored';
  if (known === 'kind' && !has('title') && later[0]?.isNumeric) return 'title';
  if (known && known !== 'title') return !has(known) ? known : isAmountRole(known) ? undefined : 'ignored';
  if (cells.length === 0 || isCodeHeading(heading) || cells.some((cell) => cell.endsWith('%')))
    return 'ignored';
  if (!has('title') && !known) return 'ignored';
  const isAlone = heading === '' && !contents.some((other) => other !== content && other.isNumeric);
  return sideOf(heading) || isAlone || addsUpYears(table, index, earlier) ? 'total' : undefined;
}

/** Null while a question is open. */
function chooseColumns(table: Table, { ask, leftOut }: Reader): Column[] | null {
  const { sheet, header } = table;
  const contents = contentsOf(table);
  const titleYears = yearsIn(
    [sheet, ...table.titles.flatMap(({ cells }) => cells)].join(' ').replace(fullDates, ''),
  );
  const hasYears = contents.some(({ heading }) => /^(\d|year$)/.test(headingRole(heading) ?? ''));
  const columns: Column[] = [];
  let isOpen = false;
  for (const content of contents) {
    const { index, heading } = content;
    const place = { sheet, line: header.line, column: index };
    const start = Math.max(
      0,
      columns.findLastIndex(({ role }) => role === 'title'),
    );
    let suggested = guessRole(table, contents, content, columns.slice(start));
    const rank = yearRank(heading);
    if (rank !== undefined && columns.length > 0) {
      const first = ask({ kind: 'firstYear', accepts: (answer) => /^20\d\d$/.test(answer) });
      if (first === undefined) return null;
      suggested = String(Number(first) + rank);
    }
    const years = [...yearsIn(`${suggested} ${heading}`), ...titleYears];
    // Under « Budget 2027 », an amount may be that year's.
    if (suggested === 'total' && !hasYears && titleYears.length === 1 && years.length === 1)
      suggested = undefined;
    const options = [...new Set(['ignored', 'total', ...years, 'funderAmount', 'funder', ...fields])];
    const role = ask(
      { kind: 'column', place, texts: [heading], options, suggested, isFolded: true },
      content.cells[0],
    );
    if (role === 'ignored' && content.cells.length > 0)
      leftOut.push({ place, text: heading || (content.cells[0] ?? ''), reason: 'column' });
    isOpen ||= role === undefined;
    columns.push({ index, heading, role: role ?? 'ignored' });
  }
  return isOpen ? null : columns.filter(({ role }) => role !== 'ignored');
}

/** An amount belongs to the nearest column of titles on its left. Null while a question is open. */
export function listsOf(table: Table, reader: Reader): List[] | null {
  const columns = chooseColumns(table, reader);
  if (!columns) return null;
  const groups: Column[][] = [[]];
  for (const column of columns) {
    if (column.role === 'title' && groups.at(-1)?.some(({ role }) => role === 'title')) groups.push([]);
    groups.at(-1)?.push(column);
  }
  return groups.flatMap((group, rank): List[] => {
    const title = group.find(({ role }) => role === 'title');
    if (!title) return [];
    const amounts = group.filter(({ role }) => isAmountRole(role));
    const sides = [...new Set(amounts.flatMap(({ heading }) => sideOf(heading) ?? []))];
    for (const { index, heading } of sides.length > 1 ? amounts : []) {
      const place = { sheet: table.sheet, line: table.header.line, column: index };
      if (!sideOf(heading)) reader.leftOut.push({ place, text: heading, reason: 'column' });
    }
    if (sides.length > 1)
      return sides.map((side) => ({
        columns: group.filter((column) => !amounts.includes(column) || sideOf(column.heading) === side),
        side,
        isShared: true,
      }));
    const from = rank === 0 ? 0 : (groups[rank - 1]?.at(-1)?.index ?? 0) + 1;
    const above = table.titles.flatMap(({ cells }) => cells.slice(from, title.index + 1));
    const around = [table.sheet, ...above].map(sideOf).findLast(Boolean);
    return [{ columns: group, side: sideOfHeading(title.heading) ?? sides[0] ?? around, isShared: false }];
  });
}
