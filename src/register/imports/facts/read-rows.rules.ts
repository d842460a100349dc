// Reads the facts that each row of a file gives.

import { splitCurrency } from '#kit/base/currency.ts';
import { type DecimalMark, decimalMarkOf } from '#kit/base/decimal.ts';
import { withPauses } from '#kit/base/sequence.ts';
import { saysNothing } from '#kit/base/unknown-words.ts';
import { type DateOrder, dateOrderOf, parseDate } from '#kit/dates/parse-date.ts';
import type { KnownActor } from '#register/actors/actors/known-actor.rules.ts';
import type { ActorIndex } from '#register/actors/actors/name-index.rules.ts';
import {
  type Conventions,
  type GivenFact,
  givenFact,
  parseFactKind,
  parseFactType,
  readFact,
} from '#register/actors/company-facts/read-fact.rules.ts';
import {
  exitKinds,
  type FactContent,
  type FactType,
  isAccounts,
  measures,
} from '#register/actors/figures/data/fact.rules.ts';
import type { ImportSource } from '#register/actors/model/import-plan.rules.ts';
import { readOrigin, sourceOfRow } from '#register/actors/sources/rules.ts';
import {
  dateOfRow,
  type FactsTable,
  type FileColumn,
  isFactColumn,
  type TableRow,
} from '../facts-table.rules.ts';
import { type Cell, companyOfRow, type Directory } from './find-company.rules.ts';
import { type FactFileFault, LeftOut, type RowFaultCode } from './left-out.rules.ts';
import { yearAtLine } from './month-order.rules.ts';

export interface FileFact {
  readonly line: number;
  readonly actor: Pick<KnownActor, 'id' | 'name'>;
  readonly content: FactContent;
  readonly source: ImportSource;
}

export interface FactsDraft {
  readonly table: FactsTable;
  readonly source: ImportSource;
  /** Makes every fact of the file confidential. */
  readonly confidential: boolean;
}

/** The type of the fact that a row describes in its general columns; `none` when only columns such as « CA 2024 » hold facts. */
function typeOfRow(cell: Cell, { columns, type: chosen }: FactsTable): FactType | 'none' | null {
  const [type, kind] = [cell('type'), cell('kind')];
  const named = parseFactType(type) ?? (type === '' ? parseFactType(kind) : null);
  if (named !== null) return named === 'round' ? (parseFactType(kind) ?? named) : named;
  const stage = parseFactKind(type || kind);
  if (stage !== null) return stage in exitKinds ? 'exit' : 'round';
  if (type !== '') return null;
  const has = (name: string): boolean => columns.some((one) => one.name === name);
  if (columns.some(isFactColumn) && `${cell('value')}${kind}` === '') return 'none';
  if (has('type')) return null;
  if (has('kind')) return 'round';
  return chosen ?? (has('value') ? 'round' : 'office');
}

interface Entry {
  readonly type: FactType;
  readonly given: GivenFact;
  /** The column of the value. */
  readonly at: number;
}

const zero = /^\p{Sc}? ?0(?:[.,]0+)? ?[km]?\p{Sc}?$/iu;

/** A heading's year comes first. A deal keeps its row's day or month within that year. */
function dateUnder(year: string | null, type: FactType, cell: Cell): string {
  if (year === null) return dateOfRow(type, cell);
  const date = dateOfRow(type, (name) => (name === 'year' ? year : cell(name)));
  return measures[type] === 'deal' && date.includes(year) && parseDate(date).ok ? date : year;
}

function entriesOf(
  columns: readonly FileColumn[],
  cells: readonly string[],
  cell: Cell,
  type: FactType | 'none',
): Entry[] {
  const row = givenFact(cell);
  const entry = (of: FactType, at: number, more: Partial<GivenFact>): Entry => {
    const column = columns[at];
    // Trackers write 0 for a deal whose amount they do not know.
    const isZero = column?.name === 'value' && measures[of] === 'deal' && zero.test(cells[at] ?? '');
    const value = isZero ? '' : (cells[at] ?? '');
    const ofRow = column?.name === 'value' || !column?.currency ? row.currency : '';
    // A cell that names its own currency is not in the heading's.
    const currency = ofRow || (splitCurrency(value).currency ?? column?.currency ?? '');
    return {
      type: of,
      at,
      given: { ...row, ...more, value, currency, date: dateUnder(column?.year ?? null, of, cell) },
    };
  };
  const kind = parseFactType(row.kind) === null ? row.kind || (parseFactKind(cell('type')) ?? '') : '';
  const valueAt = columns.findIndex((one) => one.name === 'value');
  const general = type === 'none' ? [] : [entry(type, valueAt, { kind })];
  // Beside a general fact, the investors, kind and note of the row are that fact's.
  const more =
    type === 'none' ? { euros: '' } : { euros: '', kind: '', yearTotal: '', parties: '', note: '' };
  const total = { ...more, kind: '', yearTotal: 'yes', parties: '' };
  const own = columns.flatMap((column, at) =>
    isFactColumn(column) && !saysNothing(cells[at] ?? '')
      ? [entry(column.name, at, column.isYearTotal ? total : more)]
      : [],
  );
  return [...general, ...own];
}

function sourceOfCells(list: ImportSource, cell: Cell): ImportSource | null {
  const title = cell('source_title');
  const isLink = /^https?:\/\//i.test(title) && cell('source_url') === '';
  const url = isLink ? title : cell('source_url');
  const cells: Readonly<Record<string, string>> = {
    source_url: url,
    source_title: isLink ? '' : title,
    source_publisher: cell('source_publisher') || (url === '' ? title : ''),
  };
  const remarks: Parameters<typeof readOrigin>[1] = [];
  const origin = readOrigin((field) => cells[field] ?? cell(field), remarks);
  return remarks.length > 0 ? null : sourceOfRow(list, origin);
}

/** Only a draft of an earlier release still has dates and numbers that `cellWriter` did not settle. */
async function conventionsOf({ columns, rows, dateOrder }: FactsTable): Promise<(at: number) => Conventions> {
  const orders = new Set<DateOrder | null>();
  const marks = columns.map(() => new Set<DecimalMark | null>());
  for await (const { cells } of withPauses(rows))
    for (const [at, column] of columns.entries()) {
      const cell = cells[at] ?? '';
      if (cell === '') continue;
      if (column.name === 'value' || isFactColumn(column)) marks[at]?.add(decimalMarkOf([cell]));
      else if (!dateOrder && (column.name === 'date' || column.name === 'year'))
        orders.add(dateOrderOf([cell]));
    }
  const known = <Value>(found: Iterable<Value | null>): Value[] => [...found].filter((one) => one !== null);
  const [first = 'day-first', second] = known(orders);
  const order = dateOrder ?? (second ? 'mixed' : first);
  const all = columns.map(({ power }, at): Conventions => {
    const [mark = null, other] = known(marks[at] ?? []);
    return { power: power ?? 0, mark: other ? null : mark, order };
  });
  return (at) => all[at] ?? { power: 0, mark: null, order };
}

function linked(index: ActorIndex, content: FactContent): FactContent {
  const parties = content.parties.map((party) => {
    const [actor, other] = index.named(party.name);
    return actor?.state === 'listed' && !other ? { name: actor.name, slug: actor.slug } : party;
  });
  return { ...content, parties };
}

export interface ReadFact extends FileFact {
  /** It is of the accounts that the team keeps confidential, and its row does not say otherwise. */
  readonly isHiddenIfNew: boolean;
}

type RowReader = (row: TableRow) => { readonly facts: ReadFact[]; readonly faults: FactFileFault[] };

async function rowReader(
  { table, source: list, confidential }: FactsDraft,
  directory: Directory,
  today: string,
): Promise<RowReader> {
  const { columns } = table;
  const conventions = await conventionsOf(table);
  const places = new Map<string, number>(columns.map((one, at) => [one.name, at]));
  const citesSources = columns.some(({ name }) => name.startsWith('source_'));
  const ofFile = sourceOfCells(list, () => '');
  return ({ line, cells, separate, notLocal, place }) => {
    const facts: ReadFact[] = [];
    const faults: FactFileFault[] = [];
    const year =
      cells.find((text, at) => text !== '' && columns[at]?.name === 'year') ??
      yearAtLine(table.year, table.restarts, line);
    const cell: Cell = (name) => (name === 'year' ? year : (cells[places.get(name) ?? -1] ?? ''));
    const company = cell('company') || cell('slug') || cell('siren') || cell('website') || cell('email');
    const fail = (code: RowFaultCode, at = -1): void => {
      faults.push({
        line,
        company,
        code,
        column: columns[at]?.title ?? '',
        text: cells[at]?.slice(0, 80) ?? '',
      });
    };
    const actor = companyOfRow(directory, table, cell, { line, place });
    const onlyCause = actor === 'COMPANY_NOT_CREATED' ? notLocal : actor === 'NOT_A_NAME' && actor;
    if (onlyCause) {
      fail(onlyCause);
      return { facts, faults };
    }
    const type = typeOfRow(cell, table);
    const source = citesSources ? sourceOfCells(list, cell) : ofFile;
    if (typeof actor === 'string') fail(actor);
    if (type === null) fail('TYPE_UNKNOWN', places.get('type'));
    if (source === null) fail('SOURCE_UNREAD', places.get('source_url'));
    for (const { type: of, given, at } of entriesOf(columns, cells, cell, type ?? 'none')) {
      const fact = readFact(
        of,
        {
          ...given,
          kind: given.kind || (of === 'exit' && table.listsAcquisitions ? 'acquisition' : ''),
          confidential: confidential ? 'yes' : given.confidential,
          separate: separate ? 'yes' : given.separate,
        },
        today,
        conventions(at),
      );
      if (!fact.ok)
        for (const { field, code } of fact.refusals)
          fail(
            code,
            field === 'value' ? at : (places.get(field) ?? places.get(field === 'date' ? 'year' : '')),
          );
      else if (typeof actor !== 'string' && source !== null)
        facts.push({
          line,
          actor: { id: actor.id, name: actor.name },
          source,
          content: linked(directory.index, fact.value),
          isHiddenIfNew: Boolean(table.hidesAccounts) && given.confidential === '' && isAccounts(of),
        });
    }
    // A row that brings no fact creates no company, and its own fault says why.
    const causes = faults.filter(({ code }) => code !== 'COMPANY_NOT_CREATED');
    return { facts, faults: causes.length > 0 ? causes : faults };
  };
}

/** Gives each readable fact to `keep`, and answers the rest. `advance` is told the share that is done. */
export async function readFileFacts(
  draft: FactsDraft,
  directory: Directory,
  today: string,
  advance: (share: number) => void,
  keep: (fact: ReadFact) => void = () => {},
): Promise<LeftOut> {
  const { rows } = draft.table;
  const read = await rowReader(draft, directory, today);
  const leftOut = new LeftOut();
  const tableFaults = draft.table.faults[Symbol.iterator]();
  let next = tableFaults.next();
  // A line whose cells hold lists comes as several rows, one after the other.
  let lastReportedLine = 0;
  const addTableFaults = (lastLine: number): void => {
    for (; !next.done && next.value.line <= lastLine; next = tableFaults.next()) {
      leftOut.add(next.value);
      lastReportedLine = next.value.line;
    }
  };
  let done = 0;
  for await (const row of withPauses(rows)) {
    const { facts, faults } = read(row);
    addTableFaults(row.line);
    for (const fault of faults) leftOut.add(fault);
    for (const fact of facts) keep(fact);
    if (facts.length + faults.length > 0) lastReportedLine = row.line;
    if (lastReportedLine === row.line) leftOut.linesWithoutValue.delete(row.line);
    else leftOut.linesWithoutValue.add(row.line);
    done += 1;
    advance(done / rows.length);
  }
  addTableFaults(Number.POSITIVE_INFINITY);
  return leftOut;
}
