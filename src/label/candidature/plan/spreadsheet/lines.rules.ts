// The rows of one list as costs, funding lines and targets.
import { tidyValue } from '#kit/base/text.ts';

import type { SheetRow } from '#kit/tables/sheet.ts';
import type { PlanAmount } from '../../../model/plan.rules.ts';
import {
  type AmountReader,
  type CellAmount,
  type NamedCell,
  readDate,
  readNumber,
  retypedAmount,
} from './cells.rules.ts';
import { isAmountRole, type List } from './columns.rules.ts';
import type { LeftOut, Place, Reader } from './doubts.rules.ts';
import {
  derivedRow,
  isPriorityTitle,
  type Side,
  saysInKind,
  sideOf,
  totalName,
  yearsIn,
} from './headings.rules.ts';
import { payersIn } from './payers.rules.ts';
import type { Table } from './tables.rules.ts';
import { findTotals, type SummedRow } from './totals.rules.ts';

/** A line of the file. It has only the fields for which the file has a column. */
export interface FileLine {
  readonly side: Side;
  readonly title: string;
  readonly place: Place;
  readonly amount?: PlanAmount;
  /** The years for which the file has a column. Null if its amount is the whole of the line's. */
  readonly years: readonly string[] | null;
  readonly cells: Readonly<Record<string, { readonly text: string; readonly heading: string }>>;
  readonly dates: Readonly<Record<string, string | null>>;
  readonly numbers: Readonly<Record<string, number | null>>;
}

export interface ListReading extends Reader {
  readonly table: Table;
  readonly list: List;
  readonly readAmount: AmountReader;
  /** The person said that costs and income are mixed. */
  readonly isMixed: boolean;
}

interface Row extends SummedRow {
  readonly source: SheetRow;
  readonly cells: FileLine['cells'];
  /** The side of the title just above it. */
  readonly opens: Side | undefined;
}

function sum(amounts: readonly (CellAmount | 'unread' | null)[]): number {
  return amounts.reduce<number>((total, cents) => total + (typeof cents === 'number' ? cents : 0), 0);
}

/** Why a row is not a line, if that shows without its amounts. */
function whyNoLine(
  source: SheetRow,
  label: string,
  place: Place,
  reading: ListReading,
): LeftOut['reason'] | undefined {
  const { list, table, ask, readAmount } = reading;
  const isBare = (row: SheetRow): boolean =>
    list.columns.every(({ role, index }) => role === 'title' || !row.cells[index]);
  const amounts = list.columns.filter(({ role, index }) => isAmountRole(role) && source.cells[index]);
  const texts = amounts.map(({ index }) => source.cells[index] ?? '');

  if (label === '' && !texts.some((text) => /\d/.test(text))) return 'title';
  if (derivedRow(label)) return derivedRow(label);
  if (isBare(source)) {
    if (totalName(label) === 'sure' || sideOf(label) || isPriorityTitle(label) || saysInKind(label))
      return 'title';
    if (table.rows.every(isBare)) return undefined;
    return ask({ kind: 'bare', options: ['areLines', 'areTitles'] }, label) === 'areLines'
      ? undefined
      : 'title';
  }
  const checked = list.columns.filter(({ role }) => isAmountRole(role) || role === 'start' || role === 'end');
  const isWord = (index: number): boolean =>
    !/^#|\d/.test(source.cells[index] ?? '') && readAmount(source, index) === 'unread';
  if (checked.length < 2 || !checked.every(({ index }) => isWord(index))) return undefined;
  return ask({ kind: 'wordy', place, texts: [label], options: ['isTitle', 'isLine'] }) === 'isLine'
    ? undefined
    : 'title';
}

function rowsOf(reading: ListReading): Row[] {
  const { table, list, leftOut, readAmount } = reading;
  const amounts = list.columns.filter(({ role }) => isAmountRole(role));
  const rows: Row[] = [];
  let section = {
    rank: 0,
    priority: '',
    isInKind: [table.sheet, ...table.titles.slice(-3).map(({ cells }) => cells.join(' '))].some(saysInKind),
  };
  let opens: Side | undefined;
  for (const source of table.rows) {
    const cells = Object.fromEntries(
      list.columns.map(({ role, heading, index }) => [role, { heading, text: source.cells[index] ?? '' }]),
    );
    const label = tidyValue(cells['title']?.text ?? '');
    const place = { sheet: table.sheet, line: source.line };
    if (Object.values(cells).every(({ text }) => text === '')) continue;
    if (
      list.isShared &&
      amounts.every(({ index }) => !source.cells[index]) &&
      hasOtherAmount(source, reading)
    )
      continue;
    const isLine = Boolean(cells['id']?.text);
    const reason = isLine ? undefined : whyNoLine(source, label, place, reading);
    if (reason) leftOut.push({ place, text: label || source.cells.filter(Boolean).join(', '), reason });
    if (reason === 'title' || (!isLine && isPriorityTitle(label))) {
      const priority = isPriorityTitle(label) ? label : sideOf(label) ? '' : section.priority;
      const isInKind = saysInKind(label) || (section.isInKind && !sideOf(label));
      section = { rank: section.rank + (reason ? 1 : 0), priority, isInKind };
      opens = sideOf(label) ?? opens;
    }
    if (reason) continue;
    if (section.priority && section.priority !== label)
      cells['priority'] ??= { heading: '', text: section.priority };
    if (section.isInKind) cells['kind'] ??= { heading: '', text: 'en nature' };
    const read = amounts.map(({ index }) => readAmount(source, index));
    const cents = read.map((amount) => (typeof amount === 'number' ? amount : null));
    const total =
      cents[amounts.findIndex(({ role }) => role === 'total')] ??
      (cents.some((one) => one !== null) ? sum(cents) : null);
    const isInKind = saysInKind(cells['kind']?.text || label);
    rows.push({
      label,
      place,
      cents: [...cents, total],
      section: section.rank,
      isLine,
      isInKind,
      source,
      cells,
      opens,
    });
    opens = undefined;
  }
  return rows;
}

function hasOtherAmount({ cells }: SheetRow, { table }: ListReading): boolean {
  return table.header.cells.some((heading, index) => sideOf(heading) && cells[index]);
}

function cellOf({ source, label, place }: Row, column: number): NamedCell {
  return { text: source.cells[column] ?? '', place: { ...place, column }, label };
}

function amountIn(row: Row, column: number, { readAmount, ask }: ListReading): CellAmount {
  const amount = readAmount(row.source, column);
  return amount === 'unread' ? retypedAmount(cellOf(row, column), ask) : amount;
}

/** A blank year counts for nothing only if the dates or the total show it, or if the team says so. */
function amountOf(row: Row, dates: FileLine['dates'], reading: ListReading): PlanAmount | undefined {
  const { list, ask } = reading;
  const columns = list.columns.filter(({ role }) => isAmountRole(role));
  if (columns.length === 0) return undefined;
  const totalColumn = columns.find(({ role }) => role === 'total');
  const parts = columns
    .filter((column) => column !== totalColumn)
    .map(({ role, index }) => ({ role, cents: amountIn(row, index, reading) }));
  const [rowYear] = yearsIn(row.cells['year']?.text ?? '');
  // The total of a row that has years is a formula, which may have been saved without its result.
  const total =
    totalColumn &&
    (parts.length > 0 && row.cells['total']?.text.startsWith('#')
      ? 'blank'
      : amountIn(row, totalColumn.index, reading));
  if (rowYear && parts.length === 0)
    return typeof total === 'number'
      ? { totalCents: total, byYear: { [rowYear]: total } }
      : { totalCents: null, byYear: {} };
  const byYear = Object.fromEntries(
    parts.flatMap(({ role, cents }) =>
      /^\d/.test(role) && typeof cents === 'number' ? [[role, cents]] : [],
    ),
  );
  const known = sum(parts.map(({ cents }) => cents));
  const isUnknown = parts.some(({ cents }) => cents === 'unknown');
  const hasFigure = parts.some(({ cents }) => typeof cents === 'number');
  if (typeof total === 'number' && Math.abs(total - known) >= Math.max(1, parts.length)) {
    if (total > known && (isUnknown || !hasFigure)) return { totalCents: total, byYear };
    const options = ['years', total > known ? 'restWithoutYear' : 'totalOnly'];
    const answer = ask({
      kind: 'rowTotal',
      place: row.place,
      texts: [row.label],
      cents: [total, known],
      options,
    });
    if (answer !== 'years') return { totalCents: total, byYear: total > known ? byYear : {} };
  }
  if (isUnknown || total === 'unknown' || (!hasFigure && (parts.length > 0 || total !== 0)))
    return { totalCents: null, byYear };
  const isInDates = (year: string): boolean =>
    year >= (dates['start'] ?? '0').slice(0, 4) && year <= (dates['end'] ?? '9');
  const isSettled = typeof total === 'number' || row.cells['withoutYear'] !== undefined;
  const hasBlank = !isSettled && parts.some(({ role, cents }) => cents === 'blank' && isInDates(role));
  const isWhole =
    !hasBlank || ask({ kind: 'blank', options: ['nothing', 'notKnown'] }, row.label) === 'nothing';
  return { totalCents: isWhole ? known : null, byYear };
}

function lineOf(row: Row, side: Side, reading: ListReading): FileLine {
  const { list, table, ask } = reading;
  const withRoles = (...roles: string[]): List['columns'] =>
    list.columns.filter(({ role }) => roles.includes(role));
  const dateColumns = withRoles(...(side === 'income' ? ['statedDay'] : ['start', 'end']));
  const allDates = table.rows.flatMap(({ cells }) => dateColumns.map(({ index }) => cells[index] ?? ''));
  const dates = Object.fromEntries(
    dateColumns.map(({ role, index }) => [role, readDate(cellOf(row, index), allDates, ask)]),
  );
  const numbers = Object.fromEntries(
    withRoles('startValue', 'value').map(({ role, index }) => [
      role,
      readNumber(cellOf(row, index), Boolean(row.source.decimals?.includes(index)), ask),
    ]),
  );
  const years = [
    ...Object.keys(row.cells).filter((role) => /^\d/.test(role)),
    ...yearsIn(row.cells['year']?.text ?? ''),
  ];
  const amount = amountOf(row, dates, reading);
  const isWhole = years.length === 0 || row.cells['withoutYear'] !== undefined;
  return {
    side,
    title: row.label,
    place: row.place,
    amount,
    years: isWhole ? null : years,
    cells: row.cells,
    dates,
    numbers,
  };
}

function funderLine(row: Row, title: string, totalCents: number | null): FileLine {
  const amount = { totalCents, byYear: {} };
  const cells = { action: { heading: '', text: row.label } };
  return { side: 'income', title, place: row.place, amount, years: null, cells, dates: {}, numbers: {} };
}

/** The funders in a cell that has no column of amounts beside it. A percentage is of the total, so it gives no years. */
function payerLines(
  row: Row,
  line: FileLine,
  column: number,
  { list, ask, leftOut }: ListReading,
): FileLine[] {
  const { text, place } = cellOf(row, column);
  const payers = payersIn(text);
  const cost = line.amount?.totalCents ?? null;
  const percents = payers.flatMap(({ percent }) => percent ?? []);
  const isDivided = cost !== null && Math.round(100 * sum(percents)) <= 10_000;
  if (percents.length > 0 && !isDivided) leftOut.push({ place, text, reason: 'share' });
  const isSole =
    payers.length === 1 &&
    !list.columns.some(
      ({ role, index }) => role.startsWith('funder') && index !== column && row.source.cells[index],
    );
  return payers.map(({ name, cents, percent }) => {
    if (percent !== undefined)
      return funderLine(row, name, isDivided ? Math.round((cost * percent) / 100) : null);
    const funder = funderLine(row, name, cents ?? null);
    if (cents !== undefined || !isSole || cost === null || /[%€]|\d{3}/.test(name.replace(/\b20\d\d\b/, '')))
      return funder;
    const answer = ask({ kind: 'soleFunder', options: ['wholeCost', 'notKnown'] }, name);
    return answer === 'wholeCost' ? { ...funder, amount: line.amount, years: line.years } : funder;
  });
}

/** The funders that an action's row names: in a cell, as « Financeur 1 » and its amount, or by a column's heading. */
function fundersOf(row: Row, line: FileLine, reading: ListReading): FileLine[] {
  const { columns } = reading.list;
  return columns.flatMap(({ role, index, heading }, rank): FileLine[] => {
    if (role === 'funder' && columns[rank + 1]?.role !== 'funderAmount')
      return payerLines(row, line, index, reading);
    if (role !== 'funderAmount') return [];
    const named = columns[rank - 1]?.role === 'funder' ? columns[rank - 1] : undefined;
    const title = tidyValue(named ? (row.source.cells[named.index] ?? '') : heading);
    const cents = amountIn(row, index, reading);
    if ((cents === 'blank' || cents === 0) && !(named && title)) return [];
    return [funderLine(row, title, typeof cents === 'number' ? cents : null)];
  });
}

function askSide(rows: readonly Row[], { ask, leftOut }: Reader): Side | undefined {
  const doubt = {
    kind: 'side',
    place: rows[0]?.place,
    texts: [rows[0]?.label ?? ''],
    options: ['cost', 'income', 'skipped'],
  } as const;
  const [answer] = rows.map(({ label }) => ask(doubt, rows.length > 1 ? label : undefined));
  if (answer === 'skipped')
    leftOut.push(...rows.map(({ place, label }) => ({ place, text: label, reason: 'table' }) as const));
  return answer === 'cost' || answer === 'income' ? answer : undefined;
}

export function linesOf(reading: ListReading): FileLine[] {
  const { list, ask, leftOut, isMixed } = reading;
  const rows = rowsOf(reading);
  const totals = findTotals(rows, ask);
  const sides = new Map<SummedRow, Side | undefined>();
  let current = list.side;
  for (const row of rows) {
    current = (!list.isShared && row.opens) || current;
    const closed = totals.get(row);
    const named = closed && !list.isShared ? sideOf(row.label) : undefined;
    if (closed) leftOut.push({ place: row.place, text: row.label, reason: 'total' });
    else sides.set(row, sideOf(row.cells['side']?.text ?? '') ?? current);
    if (!closed || !named) continue;
    for (const line of closed) sides.set(line, sides.get(line) ?? named);
    current = closed.length > 0 ? undefined : named;
  }
  const lines = rows.filter((row) => !totals.has(row));
  const unplaced = Map.groupBy(
    lines.filter((row) => !sides.get(row)),
    (row) => (isMixed ? row : row.section),
  );
  for (const group of unplaced.values()) {
    const side = askSide(group, reading);
    for (const row of group) sides.set(row, side);
  }
  return lines.flatMap((row) => {
    const side = sides.get(row);
    // The use of a contribution in kind repeats it among the costs.
    if (side === 'cost' && row.isInKind && row.cells['kind'])
      leftOut.push({ place: row.place, text: row.label, reason: 'inKind' });
    else if (side) {
      const line = lineOf(row, side, reading);
      return [line, ...fundersOf(row, line, reading)];
    }
    return [];
  });
}
