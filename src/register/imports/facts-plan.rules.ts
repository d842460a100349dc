import { splitCurrency } from '#kit/base/currency.ts';
import { type DecimalMark, decimalMarkOf } from '#kit/base/decimal.ts';
import { withPauses } from '#kit/base/sequence.ts';
import { sirenIn } from '#kit/base/siren.ts';
import { saysNothing } from '#kit/base/unknown-words.ts';
import { type DateOrder, dateOrderOf, parseDate } from '#kit/dates/parse-date.ts';
import { CompactList } from '#kit/files/compact-list.ts';
import { TemporaryFile } from '#kit/files/temporary-file.ts';
import { questionName } from '#kit/imports/questions.ts';
import { nameKey } from '../actors/identity-names.rules.ts';
import type { ActorIndex, ContactOwners, KnownActor } from '../actors/name-index.rules.ts';
import {
  type Conventions,
  type FactFaultCode,
  type GivenFact,
  givenFact,
  parseFactKind,
  parseFactType,
  readFact,
} from '../company-facts/read-fact.rules.ts';
import { factsAtOnce } from '../figure-data/batches.rules.ts';
import {
  exitKinds,
  type FactContent,
  type FactType,
  isAccounts,
  measures,
} from '../figure-data/fact.rules.ts';
import type { ImportSource } from '../model/import-plan.rules.ts';
import { isNotLocal, type NotLocalCode } from '../model/import-row.rules.ts';
import { readOrigin, sourceOfRow } from '../sources/rules.ts';
import type { Gain } from './facts/gains.rules.ts';
import { anotherCompany, candidatesOffered, mayBeUnlisted } from './facts/new-companies.rules.ts';
import {
  type Decision,
  decideFacts,
  type FactsStore,
  isStored,
  type Outcome,
} from './facts/outcomes.rules.ts';
import { localSiteAnswer, type RowCompany, rowCompany, type TownContext } from './facts/row-company.rules.ts';
import {
  dateOfRow,
  type FactsTable,
  type FileColumn,
  isFactColumn,
  type RowFault,
  type TableFaultCode,
  type TableRow,
} from './facts-table.rules.ts';
import type { RowLocation } from './perimeter/side.rules.ts';
import type { DroppedDeal } from './versions/facts.rules.ts';
import { dealKeys } from './versions/facts.rules.ts';

export type RowFaultCode =
  | FactFaultCode
  | TableFaultCode
  | 'COMPANY_MISSING'
  | 'COMPANY_UNKNOWN'
  | 'COMPANY_NOT_CREATED'
  | 'COMPANY_AMBIGUOUS'
  | 'SIREN_DIFFERS'
  | 'TYPE_UNKNOWN'
  | 'SOURCE_UNREAD';

export type FactFileFault = RowFault<RowFaultCode>;

interface FileFact {
  readonly line: number;
  readonly actor: Pick<KnownActor, 'id' | 'name'>;
  readonly content: FactContent;
  readonly source: ImportSource;
}

export type PlannedFact = FileFact & Decision;

/** What a file's rows do not bring, in the order of the file. */
export class LeftOut {
  readonly errors = new CompactList<FactFileFault>();
  readonly notCompleted = new CompactList<FactFileFault>();
  readonly notLocal = new CompactList<FactFileFault>();
  /** The lines that give neither a fact nor a fault. Known only while the file is read. */
  readonly linesWithoutValue = new Set<number>();

  add(fault: FactFileFault): void {
    if (isNotLocal(fault.code)) this.notLocal.add(fault);
    else (fault.code === 'NOT_COMPLETED' ? this.notCompleted : this.errors).add(fault);
  }

  *[Symbol.iterator](): Generator<FactFileFault, void, undefined> {
    yield* this.errors;
    yield* this.notCompleted;
    yield* this.notLocal;
  }
}

/** How many facts of each type, in the order in which the types come. */
export type TypeCounts = ReadonlyMap<FactType, number>;

export interface FactsPlan {
  /** In the order of the file. */
  readonly facts: CompactList<PlannedFact>;
  /** Those of them that report something again. */
  readonly repeats: CompactList<PlannedFact>;
  readonly leftOut: LeftOut;
  readonly counts: ReadonlyMap<Outcome, number>;
  /** The facts that it stores: those that anybody will see, and the others. */
  readonly published: TypeCounts;
  readonly kept: TypeCounts;
  readonly gains: readonly Gain[];
  readonly corrected: CompactList<PlannedFact>;
  readonly dropped: readonly DroppedDeal[];
}

export interface FactsDraft {
  readonly table: FactsTable;
  readonly source: ImportSource;
  /** Makes every fact of the file confidential. */
  readonly confidential: boolean;
}

type Cell = (name: string) => string;

export interface Directory {
  readonly index: ActorIndex;
  readonly contacts?: ContactOwners;
  readonly towns?: TownContext;
  /** Set if the import creates unlisted companies: the one that it plans for a line. */
  readonly createdAt?: (line: number) => string | undefined;
  /** The lines whose company is not created, as the team chose. */
  readonly notLocal?: ReadonlyMap<number, NotLocalCode> | undefined;
}

export type FactsRegister = Directory & FactsStore;

export function staysPrivate(
  { actor, content, isKeptHidden }: PlannedFact,
  { teamOnly }: FactsRegister,
): boolean {
  return content.confidential || isKeptHidden === true || teamOnly.has(actor.id);
}

/** The form field that asks which company a row is about. */
export function companyQuestion(cell: Cell, { otherTown }: RowCompany, place?: RowLocation): string {
  const town = otherTown && place ? [place.communeCode ?? place.text] : [];
  return questionName('company', ...['company', 'siren', 'website', 'email'].map(cell), ...town);
}

function candidatesOf({ index, contacts, towns }: Directory, cell: Cell, place?: RowLocation): RowCompany {
  const [slug, name] = [cell('slug'), cell('company')];
  // Another program's identifier may stand in that column.
  const isSlug = slug !== '' && (name === '' || index.named(slug)[0]?.slug === slug);
  const clues = { siren: cell('siren'), website: cell('website'), email: cell('email') };
  if (isSlug) return index.find({ name: `/acteurs/${slug}` });
  return rowCompany((some) => index.find(some, contacts), { name, ...clues }, place, towns);
}

export interface RowIdentity {
  /** Rows with one key are about one company. */
  readonly key: string | null;
  /** The team said that it is not the listed company that it matches. */
  readonly isApart: boolean;
  /** The listed companies that the team was offered for it, if it answered that it is another. */
  readonly refused: readonly KnownActor[];
}

export function rowIdentity(
  directory: Directory,
  { columns, companies = {} }: FactsTable,
  { cells, place }: TableRow,
): RowIdentity {
  const cell: Cell = (name) => cells[columns.findIndex((one) => one.name === name)] ?? '';
  const found = Object.values(companies).includes(anotherCompany)
    ? candidatesOf(directory, cell, place)
    : null;
  const question = found ? companyQuestion(cell, found, place) : '';
  const refused =
    found && companies[question] === anotherCompany ? found.candidates.slice(0, candidatesOffered) : [];
  const isApart = refused.length > 0 && found?.otherTown !== undefined;
  return { key: sirenIn(cell('siren')) ?? (isApart ? question : null), isApart, refused };
}

function findCompany(
  register: Directory,
  { companies }: FactsTable,
  cell: Cell,
  place?: RowLocation,
): KnownActor | RowFaultCode {
  const siren = sirenIn(cell('siren'));
  if (siren === null && ['slug', 'company', 'website', 'email'].every((name) => cell(name) === ''))
    return 'COMPANY_MISSING';
  const found = candidatesOf(register, cell, place);
  const { actor, candidates } = found;
  if (actor !== null || candidates.length === 0) return actor ?? 'COMPANY_UNKNOWN';
  const slug = companies?.[companyQuestion(cell, found, place)]?.replace(localSiteAnswer, '');
  const chosen = candidates.find((one) => one.slug === slug);
  if (chosen) return chosen;
  const isAnother =
    slug === undefined && register.createdAt && mayBeUnlisted(cell('company'), cell('website'), found);
  if (slug === anotherCompany || isAnother) return 'COMPANY_UNKNOWN';
  return siren === null || candidates.some((one) => one.sirens.length === 0 || one.sirens.includes(siren))
    ? 'COMPANY_AMBIGUOUS'
    : 'SIREN_DIFFERS';
}

function companyOfRow(
  directory: Directory,
  table: FactsTable,
  cell: Cell,
  { line, place }: Pick<TableRow, 'line' | 'place'>,
): FileFact['actor'] | RowFaultCode {
  const found = findCompany(directory, table, cell, place);
  const name = cell('company');
  if (found !== 'COMPANY_UNKNOWN' || !directory.createdAt || saysNothing(name)) return found;
  const id = directory.createdAt(line);
  return id === undefined ? (directory.notLocal?.get(line) ?? 'COMPANY_NOT_CREATED') : { id, name };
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

interface ReadFact extends FileFact {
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
    const year = cells.find((text, at) => text !== '' && columns[at]?.name === 'year') ?? table.year ?? '';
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
    if (notLocal && actor === 'COMPANY_NOT_CREATED') {
      fail(notLocal);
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

function countIn<Key>(counts: Map<Key, number>, key: Key): void {
  counts.set(key, (counts.get(key) ?? 0) + 1);
}

export interface PlanOptions {
  /** How many facts are compared at once. The plan does not depend on it. */
  readonly batchSize?: number;
  /** Is told the share that is done. */
  readonly advance?: (share: number) => void;
}

/** What importing the file would do to the register as it is. Memory holds a batch of companies' facts, never the whole file's. */
export async function planFacts(
  draft: FactsDraft,
  register: FactsRegister,
  today: string,
  { batchSize = factsAtOnce, advance = () => {} }: PlanOptions = {},
): Promise<FactsPlan> {
  const file = new TemporaryFile('facts');
  try {
    const read = { facts: new CompactList<ReadFact>(file), counts: new Map<string, number>() };
    let firstYear = '9999';
    const keep = (fact: ReadFact): void => {
      if (fact.content.date < firstYear) firstYear = fact.content.date.slice(0, 4);
      const hiddenDeals = register.earlier?.hiddenDeals;
      const isRenamed =
        hiddenDeals?.size &&
        !register.counts.has(fact.actor.id) &&
        dealKeys(fact.actor.name, fact.content).some((key) => hiddenDeals.has(key));
      read.facts.add(isRenamed ? { ...fact, content: { ...fact.content, confidential: true } } : fact);
      countIn(read.counts, fact.actor.id);
    };
    const leftOut = await readFileFacts(draft, register, today, (share) => advance(share * 0.5), keep);
    const inError = new Set<string>();
    for await (const { company } of withPauses(register.earlier ? leftOut.errors : []))
      for (const name of [company, ...register.index.named(company).map((one) => one.name)])
        inError.add(nameKey(name));
    const covers = (company: string, { date }: FactContent): boolean =>
      date >= firstYear && !inError.has(nameKey(company));
    const { decisionAt, gains, dropped } = await decideFacts(
      { ...read, covers },
      register,
      batchSize,
      (share) => advance(0.5 + share * 0.4),
    );
    const facts = new CompactList<PlannedFact>();
    const repeats = new CompactList<PlannedFact>();
    const corrected = new CompactList<PlannedFact>();
    const counts = new Map<Outcome, number>();
    const [published, kept] = [new Map<FactType, number>(), new Map<FactType, number>()];
    for await (const { line, actor, source, content: given, isHiddenIfNew } of withPauses(read.facts)) {
      const { outcome, replaces, before, isKeptHidden } = decisionAt(facts.length);
      const isHidden = (isHiddenIfNew && outcome !== 'known') || before?.confidential;
      const content = isHidden ? { ...given, confidential: true } : given;
      const fact = { line, actor, source, content, outcome, replaces, ...(isKeptHidden && { isKeptHidden }) };
      facts.add(fact);
      if (outcome === 'repeat') repeats.add(fact);
      if (before) corrected.add({ ...fact, before });
      countIn(counts, outcome);
      if (isStored(outcome)) countIn(staysPrivate(fact, register) ? kept : published, content.type);
      advance(0.9 + (facts.length / read.facts.length) * 0.1);
    }
    return { facts, repeats, leftOut, counts, published, kept, gains, corrected, dropped };
  } finally {
    await file.close();
  }
}
