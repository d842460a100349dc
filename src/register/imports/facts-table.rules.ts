import { splitCurrency } from '#kit/base/currency.ts';
import { recentResults } from '#kit/base/recent-results.ts';
import { type Sequence, withPauses } from '#kit/base/sequence.ts';
import { plainWords, tidyValue } from '#kit/base/text.ts';
import { TextCounts } from '#kit/base/text-counts.ts';
import { lacksYear, parseDate } from '#kit/dates/parse-date.ts';
import { isPlaceholderDate } from '#kit/fields/cells.ts';
import { CompactList } from '#kit/files/compact-list.ts';
import { unguarded } from '#kit/formats/csv.ts';
import { yearsOfHeading } from '#kit/imports/periods.ts';
import { type ChosenRow, cellWriter, rowFilter, splitNames } from '#kit/imports/rows.ts';
import { type Choices, type ColumnChoice, fieldOf } from '#kit/imports/target.ts';
import { chosenValue } from '#kit/imports/values.ts';
import { isSummaryRow, trailingNoteCount } from '#kit/tables/layout.ts';
import { notCalculated } from '#kit/tables/sheet.ts';
import {
  type FactKind,
  type FactType,
  factKinds,
  factTypes,
  isYearly,
} from '#register/actors/figures/data/fact.rules.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import type { NotLocalCode } from '#register/actors/model/import-row.rules.ts';
import { namesBuyers } from './facts/acquisitions.rules.ts';
import { type MonthRestarts, monthRestarts, monthsRestartField } from './facts/month-order.rules.ts';
import { isProfileField } from './facts/profile-fields.rules.ts';
import { withoutSmallAmount } from './facts/small-rounds.rules.ts';
import {
  type ColumnName,
  factsTarget,
  groupOfHeading,
  holdsFacts,
  isFactType,
  readTypeOrKind,
  yearRaisedField,
} from './facts-target.rules.ts';
import type { RowLocation } from './perimeter/side.rules.ts';
import { isHeaderAgain } from './plan-import.rules.ts';
import { earlierVersions } from './versions/replaced.rules.ts';

export interface FileColumn {
  readonly title: string;
  /** A fact type for a column that holds its values, such as « CA 2024 (k€) ». */
  readonly name: ColumnName | FactType;
  readonly year: string | null;
  /** Of ten. */
  readonly power: number | null;
  readonly currency: string | null;
  /** For rounds: each cell is all that was raised in the year. */
  readonly isYearTotal?: boolean;
}

export function isFactColumn(column: FileColumn): column is FileColumn & { readonly name: FactType } {
  return isFactType(column.name);
}

export type TableFaultCode =
  | NotLocalCode
  | 'CELLS_BEYOND'
  | 'ROW_HIDDEN'
  | 'NOT_CALCULATED'
  | 'HEADCOUNT_CODES'
  | 'LISTS_DIFFER'
  | 'NOT_COMPLETED'
  | 'VALUE_LEFT_OUT';

export interface RowFault<Code = TableFaultCode> {
  readonly line: number;
  readonly company: string;
  /** The heading and the content of the cell at fault. */
  readonly column: string;
  readonly text: string;
  readonly code: Code;
}

export interface TableRow {
  readonly line: number;
  readonly cells: readonly string[];
  readonly separate?: boolean;
  readonly place?: RowLocation | undefined;
  /** By its own place, it would be left out: its faults are then not worth correcting. */
  readonly notLocal?: NotLocalCode | undefined;
  /** Its cells for the layout's `profileColumns`. */
  readonly profile?: readonly string[];
}

/** What a draft keeps of a file besides its rows and their faults. */
export interface FactsLayout {
  readonly columns: readonly FileColumn[];
  /** The profile that the team chose for a doubtful company, by `companyQuestion`. */
  readonly companies?: Readonly<Record<string, string>>;
  /** Set if unlisted companies are created: how the rows are read as a list of organisations. */
  readonly profileColumns?: readonly MappedColumn[];
  /** The ids of this list's earlier versions, the last first. */
  readonly replaces?: readonly string[] | undefined;
  /** The lines of totals and notes. */
  readonly setAside: readonly number[];
  readonly otherSheets: readonly string[];
  /** The round types that are left empty. */
  readonly emptiedKinds?: readonly string[];
  /** The types that are stored under another name, such as « Pré-seed » as a seed round. */
  readonly renamedKinds?: readonly (readonly [text: string, code: FactKind | FactType])[];
  /** The type of the rows, when no column gives it. */
  readonly type?: FactType;
  /** A column names the buyers, so an exit without a kind is an acquisition. */
  readonly listsAcquisitions?: boolean;
  /** New accounts are confidential, unless their row says that they are not. */
  readonly hidesAccounts?: boolean;
  /** The year of the dates that have none. */
  readonly year?: string | undefined;
  /** Set if that year is only the first rows'. */
  readonly restarts?: MonthRestarts | undefined;
  readonly dateOrder?: ColumnChoice['dateOrder'];
}

/** A file as it is read with the team's choices. A line of the file may give several rows. Both lists are in the order of the file. */
export interface FactsTable extends FactsLayout {
  readonly rows: Sequence<TableRow>;
  readonly faults: Sequence<RowFault>;
}

/** The question on the year of a file that gives only months. */
export const monthsYearField = 'monthsYear';

/** The preview names no more lines or types than this. */
export const namedMax = 50;

/** A column of the table, and where its cells come from. */
interface Origin extends FileColumn {
  readonly from: ColumnChoice;
  /** Its place in a cell that lists several years, as in Dealroom's "EMPLOYEES (2021,2022,2023)". */
  readonly part: number | null;
  readonly group: string | null;
}

function originsOf(from: ColumnChoice): Origin[] {
  const { heading: title, field, power = 0, currency = null } = from;
  if (field === null || field === 'unit' || field === 'status' || isProfileField(field)) return [];
  const years = holdsFacts(field) || field === 'value' ? yearsOfHeading(from.year ?? title) : [];
  // Euros by default give way to a column of currencies.
  const stated = currency === 'EUR' && splitCurrency(title).currency === null ? null : currency;
  const group = holdsFacts(field) || field === 'year' ? groupOfHeading(title) : null;
  return (years.length === 0 ? [null] : years).map((year, part) => ({
    title,
    name: field === yearRaisedField ? 'round' : (field as FileColumn['name']),
    ...(field === yearRaisedField && { isYearTotal: true }),
    year,
    power,
    currency: stated,
    from,
    part: years.length > 1 ? part : null,
    group,
  }));
}

/** Dealroom lists a company's rounds in each of these cells, separated by semicolons. */
function listsRounds({ title }: Origin): boolean {
  return /^each round/i.test(title);
}

/** The rows of one line: one for each numbered year or listed round. Null when its lists have different lengths. */
function spread(origins: readonly Origin[], line: readonly string[]): string[][] | null {
  const cells = origins.map(({ from, part }) => {
    const cell = line[from.index] ?? '';
    return part === null ? cell : (cell.split(';')[part] ?? '');
  });
  const lengthOf = ({ from }: Origin): number => (line[from.index] ?? '').split(';').length;
  const isFilled = ({ from }: Origin): boolean => Boolean(line[from.index]);
  const partCount = (one: Origin): number => origins.filter((other) => other.from === one.from).length;
  if (origins.some((one) => one.part !== null && isFilled(one) && lengthOf(one) !== partCount(one)))
    return null;
  const [count = 0, ...others] = new Set(
    origins.filter((one) => listsRounds(one) && isFilled(one)).map(lengthOf),
  );
  if (others.length > 0) return null;
  const only = (keeps: (origin: Origin) => boolean): string[] =>
    origins.map((one, at) => (keeps(one) ? (cells[at] ?? '') : ''));
  if (count > 0) {
    const shared = only((one) => !isFactColumn(one));
    const rounds = Array.from({ length: count }, (_, nth) =>
      origins.map((one, at) =>
        listsRounds(one) ? (cells[at]?.split(';')[nth] ?? '').replaceAll('++', ';') : (shared[at] ?? ''),
      ),
    );
    return origins.some(isFactColumn) ? [only((one) => !listsRounds(one)), ...rounds] : rounds;
  }
  const groups = new Set(
    origins.flatMap((one) => (one.name === 'year' && one.group !== null ? [one.group] : [])),
  );
  return groups.size === 0
    ? [cells]
    : [...groups].map((group) => only((one) => (one.group ?? group) === group));
}

const quarter =
  /^(?:[qtsh] ?[1-4]|[1-4] ?(?:er|e|eme|st|nd|rd|th)? ?(?:[qts]|trimestre|semestre|quarter)) ?(\d{4})$|^(\d{4}) ?[qtsh][1-4]$/;

/** A quarter gives its year, and a financial year the year in which it ends. */
function plainDate(text: string): string {
  if (isPlaceholderDate(text)) return '';
  const [, after, before] = quarter.exec(plainWords(text)) ?? [];
  const isYears =
    /^(?:fy|exercice)? ?(?:\d{4} ?[/–-] ?\d{2,4}|\d{4})$|^fy ?\d\d$/i.test(text) && !parseDate(text).ok;
  const [year, other] = isYears ? yearsOfHeading(text) : [];
  return after ?? before ?? (other === undefined ? year : undefined) ?? text;
}

function cellText({ name }: Origin, cell: string): string {
  if (name === 'parties')
    return splitNames(cell)
      .map((one) => `${tidyValue(one)} ;`)
      .join(' ');
  const text = unguarded(tidyValue(cell));
  return name === 'date' || name === 'year' ? plainDate(text) : text;
}

type CellTest = (column: ColumnChoice, row: ChosenRow) => boolean;

/**
 * Tells the cells of a column of size codes that would be read as a headcount. INSEE gives size classes as codes, where 12 means 20
 * to 49 people. Only some of them look unlike a count.
 */
async function sizeCodeFinder(
  { columns, answers }: Choices,
  rows: Iterable<ChosenRow | null>,
): Promise<CellTest> {
  const typeAt = columns.find((one) => one.field === 'type');
  const recent = recentResults<boolean>(100);
  const countsPeople: CellTest = ({ field, index }, { cells }) => {
    if (field !== 'value') return field === 'headcount' && Boolean(cells[index]);
    if (!typeAt) return answers['factType'] === 'headcount';
    const type = cells[typeAt.index] ?? '';
    return recent(type, () => (chosenValue(typeAt, type) ?? readTypeOrKind(type)) === 'headcount');
  };
  const hasTypes = typeAt !== undefined || answers['factType'] === 'headcount';
  const possible = new Set(
    columns.filter(({ field }) => field === 'headcount' || (field === 'value' && hasTypes)),
  );
  const withCode = new Set<ColumnChoice>();
  for await (const row of withPauses(rows)) {
    if (possible.size === 0) break;
    if (row === null) continue;
    for (const column of possible) {
      const cell = row.cells[column.index] ?? '';
      if (cell === '' || !countsPeople(column, row)) continue;
      if (/^(?:0\d|NN)$/.test(cell)) withCode.add(column);
      if (!/^(?:\d\d?|\D+)$/.test(cell)) possible.delete(column);
    }
  }
  return (column, row) => possible.has(column) && withCode.has(column) && countsPeople(column, row);
}

/** The type or the kind that a cell is read as, unless the cell is simply its name. */
function renaming(cell: string): NonNullable<FactsTable['renamedKinds']> {
  const code = readTypeOrKind(cell) as FactKind | FactType | null;
  if (code === null) return [];
  const { fr, en } = isFactType(code) ? factTypes[code] : factKinds[code];
  return [code, fr, en].map(plainWords).includes(plainWords(cell)) ? [] : [[cell, code]];
}

function isCompleted(status: ColumnChoice, { cells }: ChosenRow): boolean {
  const said = tidyValue(cells[status.index] ?? '');
  return (fieldOf(factsTarget, status)?.vocabulary?.read?.(said) ?? chosenValue(status, said)) === 'done';
}

/** `trailingNoteCount` looks no higher than this many rows. */
const tailLength = 7;

/** The lines of totals, notes and repeated headers. */
async function noteLines({ columns }: Choices, rows: Iterable<ChosenRow>): Promise<Set<number>> {
  const lines = new Set<number>();
  const tail: ChosenRow[] = [];
  for await (const row of withPauses(rows)) {
    if (isHeaderAgain(row, columns) || isSummaryRow(row.cells)) lines.add(row.line);
    if (tail.push(row) > tailLength) tail.shift();
  }
  for (const { line } of tail.slice(tail.length - trailingNoteCount(tail))) lines.add(line);
  return lines;
}

/** Turns the lines of a file into rows and faults, one line after the other. */
class TableBuilder {
  readonly rows = new CompactList<TableRow>();
  readonly faults = new CompactList<RowFault>();
  readonly emptiedKinds = new Set<string>();
  readonly renamedKinds: NonNullable<FactsLayout['renamedKinds']>[number][] = [];
  readonly #origins: readonly Origin[];
  readonly #readColumns: readonly ColumnChoice[];
  readonly #status: ColumnChoice | undefined;
  readonly #nameAt: number;
  readonly #dateAt: number;
  readonly #isSizeCode: CellTest;
  readonly #readKinds = new TextCounts();
  /** The rows that are dated by a quarter, and each of them with the first quarter that it had. */
  readonly #quarterRows = new TextCounts();
  readonly #firstQuarters = new TextCounts();

  constructor({ columns }: Choices, origins: readonly Origin[], isSizeCode: CellTest) {
    const named =
      origins.find((one) => one.name === 'company') ?? origins.find((one) => one.name === 'siren');
    this.#origins = origins;
    this.#readColumns = [...new Set(origins.map((one) => one.from))];
    this.#status = columns.find((one) => one.field === 'status');
    this.#nameAt = named?.from.index ?? -1;
    this.#dateAt = origins.findIndex((one) => one.name === 'date');
    this.#isSizeCode = isSizeCode;
  }

  add(row: ChosenRow): void {
    if (this.#status && !isCompleted(this.#status, row)) {
      this.#fail(row, 'NOT_COMPLETED', this.#status);
      return;
    }
    const unread = this.#readColumns.filter(
      (one) => row.cells[one.index] === notCalculated || this.#isSizeCode(one, row),
    );
    const parts = spread(
      this.#origins,
      row.cells.map((cell, index) => (unread.some((one) => one.index === index) ? '' : cell)),
    );
    if (row.ragged || row.hidden || parts === null) {
      this.#fail(row, row.ragged ? 'CELLS_BEYOND' : row.hidden ? 'ROW_HIDDEN' : 'LISTS_DIFFER');
      return;
    }
    for (const column of unread)
      this.#fail(row, this.#isSizeCode(column, row) ? 'HEADCOUNT_CODES' : 'NOT_CALCULATED', column);
    // Without its amount, a deal would be published as undisclosed.
    if (unread.some(({ field }) => !holdsFacts(field))) return;
    for (const part of parts) this.#addPart(row, part);
  }

  #addPart(row: ChosenRow, part: readonly string[]): void {
    const cells = this.#origins.map((origin, at) => cellText(origin, part[at] ?? ''));
    for (const [at, { name, from }] of this.#origins.entries()) {
      if (name !== 'type' && name !== 'kind') continue;
      const cell = cells[at] ?? '';
      const chosen = chosenValue(from, cell);
      if (chosen === '') {
        this.#fail(row, 'VALUE_LEFT_OUT', from);
        return;
      }
      if (chosen === 'round' && this.emptiedKinds.size < namedMax) this.emptiedKinds.add(cell);
      if (chosen === undefined && this.renamedKinds.length < namedMax && this.#readKinds.add(cell) === 0)
        this.renamedKinds.push(...renaming(cell));
      cells[at] = chosen ?? readTypeOrKind(cell) ?? cell;
    }
    const separate = this.#hasOtherQuarter(cells, plainWords(part[this.#dateAt] ?? ''));
    this.rows.add({ line: row.line, cells, ...(separate && { separate }) });
  }

  /** Two deals of one year are not the same if their quarters differ. */
  #hasOtherQuarter(cells: readonly string[], date: string): boolean {
    if (!quarter.test(date)) return false;
    const key = cells.join();
    if (this.#quarterRows.add(key) === 0) this.#firstQuarters.add(`${date}\n${key}`);
    return this.#firstQuarters.get(`${date}\n${key}`) === 0;
  }

  #fail({ line, cells }: ChosenRow, code: TableFaultCode, column?: ColumnChoice): void {
    const text = code === 'NOT_CALCULATED' ? '' : (cells[column?.index ?? -1] ?? '').slice(0, 80);
    this.faults.add({ line, company: cells[this.#nameAt] ?? '', column: column?.heading ?? '', text, code });
  }
}

/** Reads the rows of a file of facts with the team's choices. `advance` is told the share that is done. */
export async function factsTable(
  choices: Choices,
  all: Sequence<ChosenRow>,
  otherSheets: readonly string[] = [],
  advance: (share: number) => void = () => {},
): Promise<FactsTable> {
  const origins = choices.columns.flatMap(originsOf);
  const notes = await noteLines(choices, all);
  const [isKept, write] = [rowFilter(choices.columns), cellWriter(factsTarget, choices)];
  const total = all.length;
  // Null for a row that is left out, so that a long run of them has its pauses too.
  const written = all.map((row) =>
    notes.has(row.line) || !isKept(row) ? null : withoutSmallAmount(choices, write(row)),
  );
  const builder = new TableBuilder(choices, origins, await sizeCodeFinder(choices, written));
  let done = 0;
  for await (const row of withPauses(written)) {
    if (row !== null) builder.add(row);
    done += 1;
    advance(done / total);
  }
  const type = choices.answers['factType'] ?? null;
  return {
    columns: origins.map(({ from: _from, part: _part, group: _group, ...column }) => column),
    rows: builder.rows,
    companies: Object.fromEntries(
      Object.entries(choices.answers).filter(([name]) => name.startsWith('company-')),
    ),
    setAside: [...notes].sort((a, b) => a - b).slice(0, namedMax),
    replaces: earlierVersions(choices.answers),
    otherSheets,
    faults: builder.faults,
    emptiedKinds: [...builder.emptiedKinds],
    renamedKinds: builder.renamedKinds,
    type: isFactType(type) ? type : undefined,
    ...(choices.answers['accounts'] === 'confidential' && { hidesAccounts: true }),
    listsAcquisitions: namesBuyers(choices.columns),
    year: choices.answers[monthsYearField],
    restarts: choices.answers[monthsRestartField] === 'yes' ? await monthRestarts(choices, all) : undefined,
    dateOrder: choices.columns.find((one) => one.field === 'date')?.dateOrder,
  };
}

/** The date of a row's fact, from its columns of date, month and year. Accounts take the year first, the others the date. */
export function dateOfRow(type: FactType, cell: (name: ColumnName) => string): string {
  const [date, month, year] = [cell('date'), cell('month'), cell('year')];
  if (isYearly(type) || /^[qt][1-4]$/i.test(date)) return year || date;
  if (year !== '' && lacksYear(date)) return `${date} ${year}`;
  const start = date || year;
  if (month === '' || !/^\d{4}$/.test(start)) return start || month;
  return /\d{4}/.test(month) ? month : `${month}/${start}`;
}

export type FactsChoiceFault =
  { readonly code: 'NO_DATE_COLUMN' } | { readonly code: 'FIGURE_TWICE'; readonly column: number };

/** What keeps these columns from being read as facts. */
export function factsColumnFaults({ columns, answers }: Choices): FactsChoiceFault[] {
  const origins = columns.flatMap(originsOf);
  const has = (...names: readonly string[]): boolean => origins.some((one) => names.includes(one.name));
  const faults: FactsChoiceFault[] = [];
  if (
    !has('date', 'year', 'month') &&
    !answers[monthsYearField] &&
    origins.every((one) => one.year === null && !('year' in one.from))
  )
    faults.push({ code: 'NO_DATE_COLUMN' });
  const same = Map.groupBy(
    origins.filter(isFactColumn) as Origin[],
    (one) => `${one.name} ${one.year} ${one.group}`,
  );
  for (const [, second] of same.values())
    if (second) faults.push({ code: 'FIGURE_TWICE', column: second.from.index });
  return faults;
}
