// The figures that a territory without Totem sends: one row for each year.

import { isFictitiousName } from '#champions/public.ts';
import { parseDecimal } from '#kit/base/decimal.ts';
import { saysNothing } from '#kit/base/unknown-words.ts';
import type { ImportCell, ImportRow } from '#kit/imports/cells.ts';
import type { ImportFile } from '#kit/imports/spec.ts';
import type { ProposedTerritory } from '#label/public.ts';
import { departmentNames } from '#sirene/public.ts';
import { type Member, nameKey } from '../model/member.rules.ts';
import { limits, type Measure, measures, oneLine, type Total } from '../model/summary.rules.ts';
import { isSamePlace, placeAfter, type TerritoryPlace } from './place.rules.ts';

/** A territory with all its figures, once the file is applied. */
export interface Declared extends TerritoryPlace {
  /** Null for a new one. */
  readonly id: string | null;
  readonly territory?: ProposedTerritory | undefined;
  readonly name: string;
  readonly totals: readonly Total[];
}

export type RowFault =
  | { readonly code: 'noName' | 'badYear' | 'repeated' | 'twoValues' | 'hasSite' | 'fictitious' | 'noFigure' }
  | { readonly code: 'badCell'; readonly field: Measure | 'department'; readonly text: string };

export interface PlannedRow {
  readonly line: number;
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
  readonly members: readonly Member[];
  readonly thisYear: number;
  readonly isExample: boolean;
  /** The name under which a territory's figures are kept, where the file calls it otherwise. */
  readonly keptName?: ((name: string) => string) | undefined;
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
  const stored = new Map(members.map((one) => [one.id, one.content?.totals]));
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

/** A row replaces its year's figures in the file's columns, so a blank cell takes a wrong figure away. */
export function planFigures(
  file: Pick<ImportFile, 'rows' | 'has'>,
  setting: Setting,
): { items: Declared[]; rows: PlannedRow[] } {
  const nameOf = (row: ImportRow): string => {
    const name = oneLine(row.cell('territory'), 300);
    return name && (setting.keptName?.(name) ?? name);
  };
  const keyOf = (row: ImportRow): string => `${nameKey(nameOf(row))} ${row.cell('year')}`;
  const twins = Map.groupBy(file.rows, keyOf);
  const members = new Map(setting.members.map((one) => [nameKey(one.name), one]));
  const items = new Map<string, Declared>();
  const figures = new Map<string, number>();
  const rows = file.rows.map((row): PlannedRow => {
    const [name, cells] = [nameOf(row), figureCells(row)];
    const skipped = (outcome: RowFault): PlannedRow => ({
      line: row.line,
      name,
      outcome,
      totals: [],
      erased: [],
      erasedSources: [],
    });
    const member = members.get(nameKey(name));
    const fault = rowFault(name, cells, member, setting);
    if (fault) return skipped(fault);
    if (twins.get(keyOf(row))?.length !== 1) return skipped({ code: 'repeated' });
    const [given, departments] = [totalsIn(row, cells, figures), departmentsIn(row.cell('department'))];
    if (!Array.isArray(given)) return skipped(given);
    if (!departments) return skipped({ code: 'badCell', field: 'department', text: row.cell('department') });
    const before = items.get(nameKey(name)) ?? {
      id: member?.id ?? null,
      name,
      departments: member?.content?.departments ?? [],
      abroad: member?.content?.abroad,
      totals: member?.content?.totals ?? [],
    };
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
      totals: [...before.totals.filter((one) => !replaced.includes(one)), ...totals].sort(
        (a, b) => (a.year ?? 0) - (b.year ?? 0),
      ),
    };
    const isSame = fingerprint(replaced) === fingerprint(totals) && isSamePlace(before, after);
    if (!isSame) items.set(nameKey(name), after);
    return {
      line: row.line,
      name,
      totals,
      ...lossesOf(replaced, totals),
      abroad: place.abroad,
      unread,
      outcome: isSame ? 'unchanged' : replaced.length > 0 ? 'updated' : 'added',
    };
  });
  return { items: [...items.values()], rows };
}
