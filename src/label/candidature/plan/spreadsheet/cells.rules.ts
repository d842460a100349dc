// Reads the amounts, dates and words of a table's cells, and asks about those that it cannot read.
import { hasFixedRate, statedUnit } from '#kit/base/currency.ts';
import type { DecimalMark } from '#kit/base/decimal.ts';
import { readAmount } from '#kit/base/money.ts';
import { numberIn } from '#kit/base/parse-number.ts';
import { plainWords, tidyValue } from '#kit/base/text.ts';
import { saysNothing } from '#kit/base/unknown-words.ts';
import { dateOrderOf, parseDate, parseDayNumber, withCentury } from '#kit/dates/parse-date.ts';
import { signedCentsOf } from '#kit/imports/amounts.ts';
import { columnUnit, statesUnit, withOwnUnit } from '#kit/imports/units.ts';
import { filledCount } from '#kit/tables/layout.ts';
import {
  type DayOrder,
  dateOrderIn,
  decimalMarkIn,
  isAmbiguousDate,
  isAmbiguousNumber,
  withDecimalMark,
} from '#kit/tables/notation.ts';
import type { SheetRow } from '#kit/tables/sheet.ts';
import { type Asker, FileRefusal, type Place } from './doubts.rules.ts';
import { looksLikeNumber } from './headings.rules.ts';
import type { Table } from './tables.rules.ts';

/** Cents. `blank` is an empty cell or a dash, and `unknown` says so in words. */
export type CellAmount = number | 'blank' | 'unknown';

/** Its cell may also hold a text that is not an amount. */
export type AmountReader = (row: SheetRow, index: number) => CellAmount | 'unread';

interface Unit {
  readonly power: number;
  readonly currency: string;
}

/** A longer text is prose, which gives no unit. */
const titleMax = 80;
/** From this amount, bare numbers are taken for euros. */
const plainEuros = 20_000;

export function saysUnknown(text: string): boolean {
  return (
    saysNothing(text) ||
    /^a (definir|chiffrer|determiner)$|^to be (specified|confirmed)$/.test(plainWords(text))
  );
}

function unitsOf(
  table: Table,
  top: readonly SheetRow[],
  indexes: number[],
  ask: Asker,
): Map<number, Unit> | null {
  const { sheet, header, rows } = table;
  const isShort = ({ cells }: SheetRow): boolean => cells.join('').length <= titleMax;
  const notes = rows
    .filter((row) => isShort(row) && filledCount(row.cells) === 1)
    .flatMap(({ cells }) => cells);
  const head = {
    name: sheet,
    rowCount: rows.length,
    head: [...[...top, ...table.titles].filter(isShort), header, ...rows.slice(0, 10)],
    footnotes: notes,
  };
  const shared = header.cells.map(statedUnit).filter(statesUnit);
  const units = new Map<number, Unit>();
  for (const index of indexes) {
    const own = columnUnit(head, header.line, index, true);
    const stated =
      statesUnit(own) || new Set(shared.map(({ power }) => power)).size > 1 ? own : (shared[0] ?? own);
    const { currency = 'EUR' } = stated;
    if (currency !== null && !hasFixedRate(currency)) throw new FileRefusal('NOT_EUROS');
    if (statesUnit(stated) && stated.power !== null && currency !== null)
      units.set(index, { power: stated.power ?? 0, currency });
  }
  const others = indexes.filter((index) => !units.has(index));
  const bare = rows.flatMap((row) =>
    others.flatMap((index) => (row.units?.[index] ? [] : (row.cells[index] ?? ''))),
  );
  const numbers = bare.filter(
    (cell) => looksLikeNumber(cell) && /[1-9]/.test(cell) && !/[€\p{L}]/u.test(cell),
  );
  const isEuros = numbers.some((cell) => numberIn(cell, 'number', 'fr', 9) >= plainEuros);
  const texts = [[header, ...rows.slice(0, 1)].flatMap(({ cells }) => cells.find(Boolean) ?? []).join(', ')];
  const doubt = {
    kind: 'unit',
    place: { sheet, line: header.line },
    texts,
    options: ['0', '3', '6'],
  } as const;
  const power =
    numbers.length === 0 ? '0' : ask({ ...doubt, suggested: isEuros ? '0' : undefined }, numbers[0]);
  if (power === undefined) return null;
  for (const index of others) units.set(index, { power: Number(power), currency: 'EUR' });
  return units;
}

/** Null while the unit or the decimal mark is asked. `top` are the titles at the top of the sheet. */
export function amountReader(
  table: Table,
  top: readonly SheetRow[],
  indexes: number[],
  ask: Asker,
): AmountReader | null {
  const units = unitsOf(table, top, indexes, ask);
  const typed = table.rows.flatMap((row) =>
    indexes.flatMap((index) => (row.decimals?.includes(index) ? [] : (row.cells[index] ?? ''))),
  );
  const ambiguous = typed.find(isAmbiguousNumber);
  const mark =
    ambiguous === undefined
      ? ','
      : (decimalMarkIn(typed, () => []) ??
        askMark(ambiguous, { sheet: table.sheet, line: table.header.line }, ask));
  if (!units || !mark) return null;
  return (row, index) => {
    const cell = tidyValue(row.cells[index] ?? '');
    if (/^[-–—]? ?€?$/.test(cell)) return 'blank';
    if (saysUnknown(cell.replace('€', ''))) return 'unknown';
    const unit = units.get(index) ?? { power: 0, currency: 'EUR' };
    const format = row.units?.[index];
    // A formula's result may be finer than a cent.
    const decimals = 2 + Math.max(0, (format?.power ?? unit.power) - (format?.scale ?? 0));
    const number = row.decimals?.includes(index)
      ? Number(cell).toFixed(decimals)
      : withDecimalMark(cell, mark);
    const cents = signedCentsOf(withOwnUnit(number, unit, format, ''), unit);
    return cents === false || cents < 0n ? 'unread' : Number(cents);
  };
}

function askMark(cell: string, place: Place, ask: Asker): DecimalMark | undefined {
  const answer = ask({ kind: 'mark', place, texts: [cell], options: ['thousands', 'decimals'] });
  return answer && cell.includes('.') === (answer === 'decimals') ? '.' : answer ? ',' : undefined;
}

/** What `read` finds in the cell, or else in the text that is typed in its place. Null if it is not known. */
function readOrAsk<Value>(
  kind: 'amount' | 'date' | 'number',
  read: (text: string) => Value | null,
  { text, place, label }: NamedCell,
  ask: Asker,
): Value | null {
  const accepts = (answer: string): boolean => saysUnknown(answer) || read(answer) !== null;
  const answer = ask({ kind, place, texts: [label, text], accepts });
  return answer === undefined ? null : read(answer);
}

export interface NamedCell {
  readonly text: string;
  readonly place: Place;
  /** The title of its row. */
  readonly label: string;
}

export function retypedAmount(cell: NamedCell, ask: Asker): CellAmount {
  const read = (text: string): number | null => {
    const cents = readAmount(text);
    return cents.ok && cents.value !== null ? Number(cents.value) : null;
  };
  return readOrAsk('amount', read, cell, ask) ?? 'unknown';
}

export function readNumber(cell: NamedCell, isDecimal: boolean, ask: Asker): number | null {
  const read = (text: string): number | null => {
    const number = numberIn(text, 'number', isDecimal ? '.' : null, 15);
    return Number.isNaN(number) ? null : number;
  };
  return saysUnknown(cell.text) ? null : (read(cell.text) ?? readOrAsk('number', read, cell, ask));
}

/** `dates` are all those of its table. */
export function readDate(cell: NamedCell, dates: readonly string[], ask: Asker): string | null {
  if (saysUnknown(cell.text)) return null;
  const text = withCentury(cell.text);
  const options = ['day-first', 'month-first'];
  const found = isAmbiguousDate(text) ? dateOrderIn(dates, () => []) : (dateOrderOf([text]) ?? 'day-first');
  const order = found && found !== 'mixed' ? found : ask({ kind: 'order', options }, text);
  if (order === undefined) return null;
  const read = (typed: string): string | null => {
    const date = parseDate(typed, order as DayOrder);
    return date.ok ? date.value : parseDayNumber(typed);
  };
  return read(text) ?? readOrAsk('date', read, cell, ask);
}

const yesOrNo = { yes: /^(oui|yes|x|vrai|true)$/, no: /^(non|no|faux|false)$/ } as const;

const vocabularies = {
  state: {
    planned: /^(prevue?|envisagee?|a (demander|solliciter)|planned)$/,
    asked: /^(demandee?|sollicitee?|deposee?|asked|requested)$/,
    toVote: /^(a voter|to be voted)$/,
    promised: /^(promise?|promised|pledged)$/,
    voted: /^(votee?|voted)$/,
    paid: /^(versee?|payee?|paid)$/,
    // The workbook names the states that come from evidence in this way.
    none: /\b(piece dans totem|evidence in totem)$/,
  },
  kind: { cash: /^(non|no|numeraire|en numeraire|cash)$/, in_kind: /^(oui|yes|x|nature|en nature|in kind)$/ },
  funderKind: {
    council: /^(collectivite qui vote|voting council)$/,
    public: /^(autre |other )?publi(c|que)$/,
    private: /^(privee?|private)$/,
    own: /^((recettes|ressources|fonds) propres|autofinancement|own income)$/,
  },
  isRunningCosts: yesOrNo,
  mayBeNamed: yesOrNo,
} as const;

type Vocabularies = typeof vocabularies;

/** Undefined if the cell says nothing, or while it is asked. */
export function readWord<Name extends keyof Vocabularies>(
  name: Name,
  { text, heading }: { text: string; heading: string },
  ask: Asker,
): Exclude<keyof Vocabularies[Name], 'none'> | undefined {
  if (saysUnknown(text)) return undefined;
  const patterns = Object.entries<RegExp>(vocabularies[name]);
  const options = [...new Set([...patterns.map(([code]) => code), 'none'])];
  const word =
    patterns.find(([, pattern]) => pattern.test(plainWords(text)))?.[0] ??
    ask({ kind: 'word', texts: [heading, text], options });
  return word === 'none' ? undefined : (word as Exclude<keyof Vocabularies[Name], 'none'> | undefined);
}
