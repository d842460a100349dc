// The figures that a territory without Totem sends: one row for each year.

import { parseDecimal } from '#kit/base/decimal.ts';
import { saysNothing } from '#kit/base/unknown-words.ts';
import { isFictitiousName } from '#kit/formats/fictitious.ts';
import type { ImportCell, ImportRow } from '#kit/imports/cells.ts';
import type { ImportFile } from '#kit/imports/spec.ts';
import type { ProposedTerritory } from '#label/public.ts';
import { departmentNames } from '#sirene/public.ts';
import { type Member, nameKey } from '../model/member.rules.ts';
import { limits, type Measure, measures, oneLine, type Total } from '../model/summary.rules.ts';
import { isSamePlace, placeAfter, type TerritoryPlace } from './place.rules.ts';

/** The spreadsheet that takes a row, or the site that makes it needless. */
export interface Destination {
  readonly key: string;
  readonly name: string;
  /** Undefined for a new spreadsheet. */
  readonly member: Member | undefined;
  readonly territory?: ProposedTerritory | undefined;
  readonly isPart?: boolean | undefined;
  /** Another source of its territory may have the same name. */
  readonly sharesName?: boolean | undefined;
}

export type DestinationOf = (name: string, years: readonly number[]) => Destination;

/** A spreadsheet with all its figures, once the file is applied. */
export interface Declared extends TerritoryPlace, Pick<Destination, 'isPart' | 'sharesName'> {
  /** Null for a new one. */
  readonly id: string | null;
  /** Its territory, as each of its rows names it. */
  readonly territories: readonly ProposedTerritory[];
  readonly name: string;
  readonly totals: readonly Total[];
}

export type RowFault =
  | { readonly code: 'noName' | 'badYear' | 'repeated' | 'twoValues' | 'hasSite' | 'fictitious' | 'noFigure' }
  | { readonly code: 'badCell'; readonly field: Measure | 'department'; readonly text: string };

export interface PlannedRow {
  readonly line: number;
  readonly territory?: ProposedTerritory | undefined;
  readonly name: string;
  readonly outcome: 'added' | 'updated' | 'unchanged' | RowFault;
  readonly totals: readonly Total[];
  /** The stored figures that its blank cells remove. */
  readonly erased: readonly Total[];
  /** The stored figures to which it gives another value. */
  readonly changed?: readonly Total[];
  /** The stored sources that its figures lose, when it names none. */
  readonly erasedSources: readonly string[];
  readonly abroad?: TerritoryPlace['abroad'];
  /** The city or country that was not understood. */
  readonly unread?: string | undefined;
}

interface Setting {
  readonly thisYear: number;
  readonly isExample: boolean;
  readonly destinationOf: DestinationOf;
}

/** Null for a blank or an unknown, false for what cannot be read. */
function valueIn(cell: ImportCell, measure: Measure): number | null | false {
  if (measure === 'raised') {
    const cents = cell.amount();
    return cents === null || cents === false ? cents : cents >= 0n && cents <= limits.cents && Number(cents);
  }
  if (saysNothing(cell.text)) return null;
  const read = parseDecimal(cell.text);
  if (!read.ok) return false;
  const value = Number(`${read.value.digits}e${(cell.column.power ?? 0) - read.value.scale}`);
  return (
    !/[-−]/.test(cell.text) &&
    value <= limits.people &&
    (measure === 'jobs' || Number.isInteger(value)) &&
    value
  );
}

/** By code or by name. False when one of them is neither. */
function departmentsIn(text: string): string[] | false {
  if (saysNothing(text)) return [];
  const known = [...departmentNames()];
  const parts = text.split(/[;,|]/).flatMap((part) => part.trim() || []);
  const codes = parts.flatMap((part) => {
    const code = part.toUpperCase().padStart(2, '0');
    return known.find((one) => one[0] === code || nameKey(one[1]) === nameKey(part))?.[0] ?? [];
  });
  return codes.length === parts.length && [...new Set(codes)];
}

interface FigureCell {
  readonly measure: Measure;
  /** Its heading's, else its row's; 0 if it cannot be read. */
  readonly year: number;
  readonly cell: ImportCell;
}

/** A cell that says "not known" is left out, and so is a blank about another year than its row's: neither erases a figure. */
function figureCells(row: ImportRow): FigureCell[] {
  const ofRow = row.cell('year');
  return measures.flatMap((measure) =>
    row.all(measure).flatMap((cell) => {
      const year = cell.column.year ?? ofRow;
      const isSilent = cell.text === '' ? ofRow !== '' && year !== ofRow : saysNothing(cell.text);
      return isSilent ? [] : { measure, cell, year: /^\d{4}$/.test(year) ? Number(year) : 0 };
    }),
  );
}

/** `given` has the figures of the rows above, by territory, measure and year, and gets this row's. */
function totalsIn(
  row: ImportRow,
  cells: readonly FigureCell[],
  given: Map<string, number>,
): Total[] | RowFault {
  const source = oneLine(row.cell('source'), 300);
  const totals: Total[] = [];
  for (const { measure, year, cell } of cells) {
    const value = valueIn(cell, measure);
    if (value === false) return { code: 'badCell', field: measure, text: cell.text };
    if (value === null) continue;
    const key = `${nameKey(row.cell('territory'))} ${measure} ${year}`;
    if ((given.get(key) ?? value) !== value) return { code: 'twoValues' };
    given.set(key, value);
    if (totals.some((one) => isSameFigure(one, { measure, year }))) continue;
    totals.push({
      measure,
      definition: 'declared',
      year,
      value,
      known: null,
      of: null,
      figureYears: { first: year, last: year },
      date: null,
      path: null,
      ...(source && { source }),
    });
  }
  return totals;
}

function isSameFigure(a: Total, b: Pick<Total, 'measure' | 'year'>): boolean {
  return a.measure === b.measure && a.year === b.year;
}

function fingerprint(totals: readonly Total[]): string {
  return JSON.stringify(
    totals.map(({ year, measure, value, source }) => `${year} ${measure} ${value} ${source}`).sort(),
  );
}

function lossesOf(
  replaced: readonly Total[],
  totals: readonly Total[],
): Pick<PlannedRow, 'erased' | 'erasedSources' | 'changed'> {
  const next = (old: Total): Total | undefined => totals.find((one) => isSameFigure(one, old));
  const unsourced = replaced.filter((one) => next(one) && !next(one)?.source);
  return {
    changed: replaced.filter((one) => (next(one)?.value ?? one.value) !== one.value),
    erased: replaced.filter((one) => !next(one)),
    erasedSources: [...new Set(unsourced.flatMap((one) => one.source ?? []))],
  };
}

function rowFault(
  name: string,
  cells: readonly FigureCell[],
  member: Member | undefined,
  setting: Setting,
): RowFault | null {
  if (name === '') return { code: 'noName' };
  if (cells.some(({ year }) => year < 1990 || year > setting.thisYear)) return { code: 'badYear' };
  if (member && member.kind !== 'spreadsheet') return { code: 'hasSite' };
  return !setting.isExample && isFictitiousName(name) ? { code: 'fictitious' } : null;
}

/** What the funds raised of each year gain, once these territories replace the stored ones. */
export function raisedGains(
  members: readonly Member[],
  items: readonly Declared[],
): [year: number, cents: bigint][] {
  const stored = new Map(
    members.flatMap((one) => one.sheets ?? []).map((one) => [one.id, one.content?.totals]),
  );
  const gains = new Map<number, bigint>();
  const count = (totals: readonly Total[], sign: bigint): void => {
    for (const { measure, year, value } of totals)
      if (measure === 'raised' && year !== null)
        gains.set(year, (gains.get(year) ?? 0n) + sign * BigInt(value));
  };
  for (const { id, totals } of items) {
    count(stored.get(id ?? '') ?? [], -1n);
    count(totals, 1n);
  }
  return [...gains].filter(([, cents]) => cents !== 0n).sort(([a], [b]) => b - a);
}

interface PlacedRow {
  readonly row: ImportRow;
  readonly name: string;
  readonly cells: readonly FigureCell[];
  readonly destination: Destination;
  /** The same for two rows of one spreadsheet and one year. */
  readonly twinKey: string;
}

function placedRow(row: ImportRow, { destinationOf }: Setting): PlacedRow {
  const [name, cells] = [oneLine(row.cell('territory'), 300), figureCells(row)];
  const filled = cells.filter(({ cell }) => cell.text !== '').map((one) => one.year);
  const destination =
    name === ''
      ? { key: '', name, member: undefined }
      : destinationOf(name, filled.length > 0 ? filled : cells.map((one) => one.year));
  return {
    row,
    name,
    cells,
    destination,
    twinKey: `${destination.key} ${row.cell('year') || nameKey(name)}`,
  };
}

/** With a column for each year, a territory's names have a row each: a blank does not erase what another gives. */
function withoutFilledBlanks(rows: readonly PlacedRow[]): PlacedRow[] {
  const keyOf = ({ destination }: PlacedRow, { measure, year }: FigureCell): string =>
    `${destination.key} ${measure} ${year}`;
  const filled = new Set(
    rows.flatMap((row) => row.cells.filter(({ cell }) => cell.text !== '').map((one) => keyOf(row, one))),
  );
  return rows.map((row) => ({
    ...row,
    cells: row.cells.filter((one) => one.cell.text !== '' || !filled.has(keyOf(row, one))),
  }));
}

function storedFigures({ member, name, isPart, sharesName }: Destination): Declared {
  const { departments = [], abroad, totals = [] } = member?.content ?? {};
  return {
    id: member?.id ?? null,
    name,
    territories: [],
    isPart: isPart ?? member?.content?.isPart,
    sharesName,
    departments,
    abroad,
    totals,
  };
}

/** A row replaces its year's figures in the file's columns, so a blank cell takes a wrong figure away. */
export function planFigures(
  file: Pick<ImportFile, 'rows' | 'has'>,
  setting: Setting,
): { items: Declared[]; rows: PlannedRow[] } {
  const placed = withoutFilledBlanks(file.rows.map((row) => placedRow(row, setting)));
  const twins = Map.groupBy(placed, (one) => one.twinKey);
  const items = new Map<string, Declared>();
  const figures = new Map<string, number>();
  const rows = placed.map(({ row, name, cells, destination, twinKey }): PlannedRow => {
    const skipped = (outcome: RowFault): PlannedRow => ({
      line: row.line,
      name,
      outcome,
      totals: [],
      erased: [],
      erasedSources: [],
    });
    const { key, member, territory } = destination;
    const fault = rowFault(name, cells, member, setting);
    if (fault) return skipped(fault);
    if (twins.get(twinKey)?.length !== 1) return skipped({ code: 'repeated' });
    const [given, departments] = [totalsIn(row, cells, figures), departmentsIn(row.cell('department'))];
    if (!Array.isArray(given)) return skipped(given);
    if (!departments) return skipped({ code: 'badCell', field: 'department', text: row.cell('department') });
    const before = items.get(key) ?? storedFigures(destination);
    const replaced = before.totals.filter((one) => cells.some((cell) => isSameFigure(one, cell)));
    // Without a Source column, a figure that does not change keeps its source.
    const totals = given.map((total) => {
      const same = replaced.find((one) => isSameFigure(one, total) && one.value === total.value);
      return same && !file.has('source') ? same : total;
    });
    if (totals.length === 0 && replaced.length === 0) return skipped({ code: 'noFigure' });
    const { unread, ...place } = placeAfter(before, row, departments);
    const after: Declared = {
      ...before,
      ...place,
      territories: [...new Set(before.territories.concat(territory ?? []))],
      totals: [...before.totals.filter((one) => !replaced.includes(one)), ...totals].sort(
        (a, b) => (a.year ?? 0) - (b.year ?? 0),
      ),
    };
    const isSame = fingerprint(replaced) === fingerprint(totals) && isSamePlace(before, after);
    if (!isSame) items.set(key, after);
    return {
      line: row.line,
      name,
      territory,
      totals,
      ...lossesOf(replaced, totals),
      abroad: place.abroad,
      unread,
      outcome: isSame ? 'unchanged' : replaced.length > 0 ? 'updated' : 'added',
    };
  });
  return { items: [...items.values()], rows };
}
