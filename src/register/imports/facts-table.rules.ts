import { splitCurrency } from '#kit/base/currency.ts';
import { plainWords, tidyValue } from '#kit/base/text.ts';
import { parseDate } from '#kit/dates/parse-date.ts';
import { unguarded } from '#kit/formats/csv.ts';
import { type ChosenRow, cellWriter, rowFilter, splitNames } from '#kit/imports/rows.ts';
import { type Choices, type ColumnChoice, fieldOf } from '#kit/imports/target.ts';
import { chosenValue } from '#kit/imports/values.ts';
import { isSummaryRow, trailingNoteCount } from '#kit/tables/layout.ts';
import { notCalculated } from '#kit/tables/sheet.ts';
import { type FactKind, type FactType, factKinds, factTypes, isYearly } from '../figure-data/fact.rules.ts';
import { yearsOfHeading } from './column-values.rules.ts';
import {
  type ColumnName,
  factsTarget,
  groupOfHeading,
  isFactType,
  readTypeOrKind,
} from './facts-target.rules.ts';
import { isHeaderAgain } from './plan-import.rules.ts';

export interface FileColumn {
  readonly title: string;
  /** A fact type for a column that holds its values, such as « CA 2024 (k€) ». */
  readonly name: ColumnName | FactType;
  readonly year: string | null;
  /** Of ten. */
  readonly power: number | null;
  readonly currency: string | null;
}

export function isFactColumn(column: FileColumn): column is FileColumn & { readonly name: FactType } {
  return isFactType(column.name);
}

export type TableFaultCode =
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

/** A file as it is read with the team's choices, and as a draft keeps it. A line of the file may give several rows. */
export interface FactsTable {
  readonly columns: readonly FileColumn[];
  readonly rows: readonly {
    readonly line: number;
    readonly cells: readonly string[];
    readonly separate?: boolean;
  }[];
  /** The profile that the team chose for a doubtful company, by `companyQuestion`. */
  readonly companies?: Readonly<Record<string, string>>;
  /** The lines of totals and notes. */
  readonly setAside: readonly number[];
  readonly otherSheets: readonly string[];
  readonly faults?: readonly RowFault[];
  /** The round types that are left empty. */
  readonly emptiedKinds?: readonly string[];
  /** The types that are stored under another name, such as « Pré-seed » as a seed round. */
  readonly renamedKinds?: readonly (readonly [text: string, code: FactKind | FactType])[];
  /** The type of the rows, when no column gives it. */
  readonly type?: FactType;
  /** New accounts are confidential, unless their row says that they are not. */
  readonly hidesAccounts?: boolean;
  readonly dateOrder?: ColumnChoice['dateOrder'];
}

/** A column of the table, and where its cells come from. */
interface Origin extends FileColumn {
  readonly from: ColumnChoice;
  /** Its place in a cell that lists several years, as in Dealroom's "EMPLOYEES (2021,2022,2023)". */
  readonly part: number | null;
  readonly group: string | null;
}

function originsOf(from: ColumnChoice): Origin[] {
  const { heading: title, field, power = 0, currency = null } = from;
  if (field === null || field === 'unit' || field === 'status') return [];
  const years = isFactType(field) || field === 'value' ? yearsOfHeading(from.year ?? title) : [];
  // Euros by default give way to a column of currencies.
  const stated = currency === 'EUR' && splitCurrency(title).currency === null ? null : currency;
  const group = isFactType(field) || field === 'year' ? groupOfHeading(title) : null;
  return (years.length === 0 ? [null] : years).map((year, part) => ({
    title,
    name: field as FileColumn['name'],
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

/** INSEE gives size classes as codes, where 12 means 20 to 49 people. Only some of them look unlike a count. */
function holdsSizeCodes(cells: readonly string[]): boolean {
  const filled = cells.filter(Boolean);
  return (
    filled.some((cell) => /^(?:0\d|NN)$/.test(cell)) && filled.every((cell) => /^(?:\d\d?|\D+)$/.test(cell))
  );
}

/** Tells the cells of a column of size codes that would be read as a headcount. */
function sizeCodeFinder(
  { columns, answers }: Choices,
  rows: readonly ChosenRow[],
): (column: ColumnChoice, row: ChosenRow) => boolean {
  const typeAt = columns.find((one) => one.field === 'type');
  const countsPeople = ({ field, index }: ColumnChoice, { cells }: ChosenRow): boolean => {
    if (field !== 'value') return field === 'headcount' && Boolean(cells[index]);
    const type = cells[typeAt?.index ?? -1] ?? '';
    return (
      (typeAt ? (chosenValue(typeAt, type) ?? readTypeOrKind(type)) : answers['factType']) === 'headcount'
    );
  };
  const coded = columns.filter((one) =>
    holdsSizeCodes(rows.filter((row) => countsPeople(one, row)).map((row) => row.cells[one.index] ?? '')),
  );
  return (column, row) => coded.includes(column) && countsPeople(column, row);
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

/** Reads the rows of a file of facts with the team's choices. */
export function factsTable(
  choices: Choices,
  all: readonly ChosenRow[],
  otherSheets: readonly string[] = [],
): FactsTable {
  const origins = choices.columns.flatMap(originsOf);
  const named = origins.find((one) => one.name === 'company') ?? origins.find((one) => one.name === 'siren');
  const faults: RowFault[] = [];
  const fail = ({ line, cells }: ChosenRow, code: TableFaultCode, column?: ColumnChoice): void => {
    const text = code === 'NOT_CALCULATED' ? '' : (cells[column?.index ?? -1] ?? '').slice(0, 80);
    const company = cells[named?.from.index ?? -1] ?? '';
    faults.push({ line, company, column: column?.heading ?? '', text, code });
  };
  const firstNote = all.length - trailingNoteCount(all);
  const notes = new Set(
    all.filter(
      (row, rank) => rank >= firstNote || isHeaderAgain(row, choices.columns) || isSummaryRow(row.cells),
    ),
  );
  const kept = all
    .filter((row) => !notes.has(row))
    .filter(rowFilter(choices.columns))
    .map(cellWriter(factsTarget, choices));
  const isSizeCode = sizeCodeFinder(choices, kept);
  const emptiedKinds = new Set<string>();
  const readKinds = new Set<string>();
  const quarters = new Map<string, string>();
  const status = choices.columns.find((one) => one.field === 'status');
  const rows = kept.flatMap((row) => {
    if (status && !isCompleted(status, row)) {
      fail(row, 'NOT_COMPLETED', status);
      return [];
    }
    const unread = [...new Set(origins.map((one) => one.from))].filter(
      (one) => row.cells[one.index] === notCalculated || isSizeCode(one, row),
    );
    const parts = spread(
      origins,
      row.cells.map((cell, index) => (unread.some((one) => one.index === index) ? '' : cell)),
    );
    if (row.ragged || row.hidden || parts === null) {
      fail(row, row.ragged ? 'CELLS_BEYOND' : row.hidden ? 'ROW_HIDDEN' : 'LISTS_DIFFER');
      return [];
    }
    for (const column of unread)
      fail(row, isSizeCode(column, row) ? 'HEADCOUNT_CODES' : 'NOT_CALCULATED', column);
    // Without its amount, a deal would be published as undisclosed.
    if (unread.some(({ field }) => !isFactType(field))) return [];
    return parts.flatMap((part) => {
      const cells = origins.map((origin, at) => cellText(origin, part[at] ?? ''));
      for (const [at, { name, from }] of origins.entries()) {
        if (name !== 'type' && name !== 'kind') continue;
        const cell = cells[at] ?? '';
        const chosen = chosenValue(from, cell);
        if (chosen === '') {
          fail(row, 'VALUE_LEFT_OUT', from);
          return [];
        }
        if (chosen === 'round') emptiedKinds.add(cell);
        if (chosen === undefined) readKinds.add(cell);
        cells[at] = chosen ?? readTypeOrKind(cell) ?? cell;
      }
      // Two deals of one year are not the same if their quarters differ.
      const written = plainWords(part[origins.findIndex((one) => one.name === 'date')] ?? '');
      const first = quarter.test(written) ? (quarters.get(cells.join()) ?? written) : written;
      if (quarter.test(written)) quarters.set(cells.join(), first);
      return [{ line: row.line, cells, separate: first !== written || undefined }];
    });
  });
  const type = choices.answers['factType'] ?? null;
  return {
    columns: origins.map(({ from: _from, part: _part, group: _group, ...column }) => column),
    rows,
    companies: Object.fromEntries(
      Object.entries(choices.answers).filter(([name]) => name.startsWith('company-')),
    ),
    setAside: [...notes].map((row) => row.line),
    otherSheets,
    faults,
    emptiedKinds: [...emptiedKinds],
    renamedKinds: [...readKinds].flatMap(renaming),
    type: isFactType(type) ? type : undefined,
    ...(choices.answers['accounts'] === 'confidential' && { hidesAccounts: true }),
    dateOrder: choices.columns.find((one) => one.field === 'date')?.dateOrder,
  };
}

/** The date of a row's fact, from its columns of date, month and year. Accounts take the year first, the others the date. */
export function dateOfRow(type: FactType, cell: (name: ColumnName) => string): string {
  const [date, month, year] = [cell('date'), cell('month'), cell('year')];
  if (isYearly(type) || /^[qt][1-4]$/i.test(date)) return year || date;
  const start = date || year;
  if (month === '' || !/^\d{4}$/.test(start)) return start || month;
  return /\d{4}/.test(month) ? month : `${month}/${start}`;
}

export type FactsChoiceFault =
  | { readonly code: 'NO_DATE_COLUMN' }
  | { readonly code: 'FIGURE_TWICE'; readonly column: number };

/** What keeps these columns from being read as facts. */
export function factsColumnFaults({ columns }: Choices): FactsChoiceFault[] {
  const origins = columns.flatMap(originsOf);
  const has = (...names: readonly string[]): boolean => origins.some((one) => names.includes(one.name));
  const faults: FactsChoiceFault[] = [];
  if (!has('date', 'year', 'month') && origins.every((one) => one.year === null && !('year' in one.from)))
    faults.push({ code: 'NO_DATE_COLUMN' });
  const same = Map.groupBy(
    origins.filter(isFactColumn) as Origin[],
    (one) => `${one.name} ${one.year} ${one.group}`,
  );
  for (const [, second] of same.values())
    if (second) faults.push({ code: 'FIGURE_TWICE', column: second.from.index });
  return faults;
}
