import { splitCurrency } from '#kit/base/currency.ts';
import { decimalMarkOf } from '#kit/base/decimal.ts';
import { parseSiren, parseSiret } from '#kit/base/siren.ts';
import { dateOrderOf } from '#kit/dates/parse-date.ts';
import { questionName } from '#kit/imports/questions.ts';
import type { ActorIndex, ContactOwners, FoundActor, KnownActor } from '../actors/name-index.rules.ts';
import {
  type Conventions,
  type FactFaultCode,
  factAsGiven,
  type GivenFact,
  givenFact,
  parseFactKind,
  parseFactType,
  readFact,
  saysNothing,
} from '../company-facts/read-fact.rules.ts';
import {
  allReports,
  type Company,
  exitKinds,
  type FactContent,
  type FactReport,
  type FactType,
  isAccounts,
  isYearTotal,
} from '../figure-data/fact.rules.ts';
import { SameThingIndex } from '../figure-data/same-thing.rules.ts';
import { yearKey } from '../model/figure.rules.ts';
import type { ImportSource } from '../model/import-plan.rules.ts';
import { readOrigin, sourceOfRow } from '../sources/rules.ts';
import type { RemovedFact } from './changes/removed.rules.ts';
import {
  dateOfRow,
  type FactsTable,
  type FileColumn,
  isFactColumn,
  type RowFault,
  type TableFaultCode,
} from './facts-table.rules.ts';

export type RowFaultCode =
  | FactFaultCode
  | TableFaultCode
  | 'COMPANY_MISSING'
  | 'COMPANY_UNKNOWN'
  | 'COMPANY_AMBIGUOUS'
  | 'SIREN_DIFFERS'
  | 'TYPE_UNKNOWN'
  | 'SOURCE_UNREAD';

/**
 * `repeat`: another report of something already there, stored and counted once. `known`: identical to a stored fact, and skipped.
 * `hidden`: identical to a public fact, which it makes confidential. `removed`: identical to a fact that the team corrected or withdrew,
 * and skipped. `withheld`: it would publish a figure that the company answered in confidence, and is skipped.
 */
export type Outcome = 'new' | 'repeat' | 'known' | 'hidden' | 'removed' | 'withheld';

export interface PlannedFact {
  readonly line: number;
  readonly actor: KnownActor;
  readonly content: FactContent;
  readonly source: ImportSource;
  readonly outcome: Outcome;
  /** The public facts that a `hidden` one replaces. */
  readonly replaces: readonly string[];
}

export interface FactsPlan {
  readonly facts: readonly PlannedFact[];
  readonly faults: readonly RowFault<RowFaultCode>[];
}

export interface FactsDraft {
  readonly table: FactsTable;
  readonly source: ImportSource;
  /** Makes every fact of the file confidential. */
  readonly confidential: boolean;
}

type Cell = (name: string) => string;

export interface FactsRegister {
  readonly index: ActorIndex;
  readonly contacts?: ContactOwners;
  readonly companies: readonly Company[];
  readonly removed?: readonly RemovedFact[];
  /** The `yearKey` of the figures that companies answered in confidence. */
  readonly confidential?: ReadonlySet<string>;
}

/** The form field that asks which company a row is about. */
export function companyQuestion(cell: Cell): string {
  return questionName('company', ...['company', 'siren', 'website', 'email'].map(cell));
}

function candidatesOf({ index, contacts }: FactsRegister, cell: Cell): FoundActor {
  const [slug, name] = [cell('slug'), cell('company')];
  // Another program's identifier may stand in that column.
  const isSlug = slug !== '' && (name === '' || index.named(slug)[0]?.slug === slug);
  const clues = { siren: cell('siren'), website: cell('website'), email: cell('email') };
  return index.find(isSlug ? { name: `/acteurs/${slug}` } : { name, ...clues }, contacts);
}

function findCompany(
  register: FactsRegister,
  { companies }: FactsTable,
  cell: Cell,
): KnownActor | RowFaultCode {
  const siren = parseSiren(cell('siren')) ?? parseSiret(cell('siren'))?.slice(0, 9) ?? null;
  if (siren === null && ['slug', 'company', 'website', 'email'].every((name) => cell(name) === ''))
    return 'COMPANY_MISSING';
  const { actor, candidates } = candidatesOf(register, cell);
  if (actor !== null || candidates.length === 0) return actor ?? 'COMPANY_UNKNOWN';
  const slug = companies?.[companyQuestion(cell)];
  const chosen = candidates.find((one) => one.slug === slug);
  if (chosen) return chosen;
  return siren === null || candidates.some((one) => one.sirens.length === 0 || one.sirens.includes(siren))
    ? 'COMPANY_AMBIGUOUS'
    : 'SIREN_DIFFERS';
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

function entriesOf(
  columns: readonly FileColumn[],
  cells: readonly string[],
  cell: Cell,
  type: FactType | 'none',
): Entry[] {
  const row = givenFact(cell);
  const entry = (of: FactType, at: number, more: Partial<GivenFact>): Entry => {
    const column = columns[at];
    const value = cells[at] ?? '';
    const ofRow = column?.name === 'value' || !column?.currency ? row.currency : '';
    // A cell that names its own currency is not in the heading's.
    const currency = ofRow || (splitCurrency(value).currency ?? column?.currency ?? '');
    return {
      type: of,
      at,
      given: { ...row, ...more, value, currency, date: column?.year ?? dateOfRow(of, cell) },
    };
  };
  const kind = parseFactType(row.kind) === null ? row.kind || (parseFactKind(cell('type')) ?? '') : '';
  const valueAt = columns.findIndex((one) => one.name === 'value');
  const general = type === 'none' ? [] : [entry(type, valueAt, { kind })];
  // Beside a general fact, the investors, kind and note of the row are that fact's.
  const more =
    type === 'none' ? { euros: '' } : { euros: '', kind: '', yearTotal: '', parties: '', note: '' };
  const own = columns.flatMap((column, at) =>
    isFactColumn(column) && !saysNothing(cells[at] ?? '') ? [entry(column.name, at, more)] : [],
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

function identity(fact: FactContent): string {
  return JSON.stringify([fact.type, { ...factAsGiven(fact), confidential: '', note: '' }]);
}

/** The ids of the stored facts that have one identity. Both lists are empty when only the file or a figure has it. */
interface Copies {
  readonly publicIds: string[];
  readonly confidentialIds: string[];
  /** A public figure has it; storing it as a confidential fact hides that figure. */
  inPublicFigure?: boolean;
}

/** One company's stored facts, and those of the file that were planned so far. */
class HeldFacts {
  readonly #copies = new Map<string, Copies>();
  readonly #things = new SameThingIndex<FactContent>();
  readonly #removed: ReadonlyMap<string, readonly RemovedFact[]>;

  constructor(stored: readonly FactReport[], removed: readonly RemovedFact[]) {
    this.#removed = Map.groupBy(removed, identity);
    for (const fact of stored) {
      const copies = this.#add(fact, identity(fact));
      if (!fact.fromFigures) (fact.confidential ? copies.confidentialIds : copies.publicIds).push(fact.id);
      else if (!fact.confidential) copies.inPublicFigure = true;
    }
  }

  #add(fact: FactContent, key: string): Copies {
    const copies = this.#copies.get(key) ?? { publicIds: [], confidentialIds: [] };
    this.#copies.set(key, copies);
    this.#things.add(fact);
    return copies;
  }

  /** Decides on the file's next fact, and holds it. */
  plan(content: FactContent, isWithheld: boolean): Pick<PlannedFact, 'outcome' | 'replaces'> {
    const key = identity(content);
    const copies = this.#copies.get(key);
    if (copies && content.confidential && (copies.publicIds.length > 0 || copies.inPublicFigure)) {
      copies.inPublicFigure = false;
      return { outcome: 'hidden', replaces: copies.publicIds.splice(0) };
    }
    if (copies && (!content.separate || copies.publicIds.length + copies.confidentialIds.length > 0))
      return { outcome: 'known', replaces: [] };
    if (isWithheld) return { outcome: 'withheld', replaces: [] };
    const outcome = this.#things.find(content) ? 'repeat' : 'new';
    // A file may bring a fact that was typed and taken back, and may enter a withdrawn public fact as confidential.
    const isRepeated = (one: RemovedFact): boolean =>
      (one.wasImported || outcome === 'repeat') && (one.confidential || !content.confidential);
    if (this.#removed.get(key)?.some(isRepeated)) return { outcome: 'removed', replaces: [] };
    this.#add(content, key);
    return { outcome, replaces: [] };
  }
}

/** Only a draft of an earlier release still has dates and numbers that `cellWriter` did not settle. */
function conventionsOf({ columns, rows, dateOrder }: FactsTable): (at: number) => Conventions {
  const column = (at: number): string[] => rows.map((row) => row.cells[at] ?? '');
  const dates = columns.flatMap((one, at) => (one.name === 'date' || one.name === 'year' ? column(at) : []));
  const order = dateOrder ?? dateOrderOf(dates) ?? 'day-first';
  const all = columns.map(({ power }, at) => ({ power: power ?? 0, mark: decimalMarkOf(column(at)), order }));
  return (at) => all[at] ?? { power: 0, mark: null, order };
}

function linked(index: ActorIndex, content: FactContent): FactContent {
  const parties = content.parties.map((party) => {
    const [actor, other] = index.named(party.name);
    return actor?.state === 'listed' && !other ? { name: actor.name, slug: actor.slug } : party;
  });
  return { ...content, parties };
}

interface ReadFact extends Omit<PlannedFact, 'outcome' | 'replaces'> {
  /** Its row does not say whether it is confidential. */
  readonly isUnmarked: boolean;
}

/** What importing the file would do to the register as it is. */
export function planFacts(
  { table, source: list, confidential }: FactsDraft,
  register: FactsRegister,
  today: string,
): FactsPlan {
  const { index } = register;
  const { columns } = table;
  const conventions = conventionsOf(table);
  const places = new Map<string, number>(columns.map((one, at) => [one.name, at]));
  const read: ReadFact[] = [];
  const faults: RowFault<RowFaultCode>[] = [...(table.faults ?? [])];
  for (const { line, cells, separate } of table.rows) {
    const year = cells.find((text, at) => text !== '' && columns[at]?.name === 'year') ?? '';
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
    const actor = findCompany(register, table, cell);
    const type = typeOfRow(cell, table);
    const source = sourceOfCells(list, cell);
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
        read.push({
          line,
          actor,
          source,
          content: linked(index, fact.value),
          isUnmarked: given.confidential === '',
        });
    }
  }
  return { facts: withOutcomes(read, table, register), faults: faults.sort((a, b) => a.line - b.line) };
}

function withOutcomes(read: readonly ReadFact[], table: FactsTable, register: FactsRegister): PlannedFact[] {
  const named = new Set(read.map((one) => one.actor.id));
  const stored = new Map(
    register.companies.filter((one) => named.has(one.id)).map((one) => [one.id, one.facts]),
  );
  const removed = Map.groupBy(register.removed ?? [], (one) => one.actor);
  const held = new Map<string, HeldFacts>();
  // Confidential rows first: a public copy of one, anywhere in the file, is then skipped.
  const ordered = read.toSorted((a, b) => Number(b.content.confidential) - Number(a.content.confidential));
  const facts = ordered.map(({ isUnmarked, ...one }): PlannedFact => {
    const own =
      held.get(one.actor.id) ??
      new HeldFacts(allReports(stored.get(one.actor.id)), removed.get(one.actor.id) ?? []);
    held.set(one.actor.id, own);
    const { content } = one;
    const subject = yearKey(one.actor.id, isYearTotal(content) ? 'raised' : content.type, content.date);
    const isWithheld = !content.confidential && Boolean(register.confidential?.has(subject));
    // It is compared as the file gives it, so that the default hides nothing that is already public.
    const planned = { ...one, ...own.plan(content, isWithheld) };
    const isHidden =
      table.hidesAccounts && isUnmarked && isAccounts(content.type) && planned.outcome !== 'known';
    return isHidden ? { ...planned, content: { ...content, confidential: true } } : planned;
  });
  return facts.sort((a, b) => a.line - b.line);
}
