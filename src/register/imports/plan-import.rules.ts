import { isSummaryRow, trailingNoteCount } from '#kit/tables/layout.ts';
import type { SheetRow } from '#kit/tables/sheet.ts';
import { nameForm } from '#sirene/public.ts';
import { nameAlerts } from '../actors/name-alerts.rules.ts';
import {
  ActorIndex,
  type ContactOwners,
  type KnownActor,
  nameKey,
  type Recognised,
} from '../actors/name-index.rules.ts';
import { type Choices, deniedValues, differenceOf, type Standing } from '../actors/values.rules.ts';
import type { Kind } from '../core/vocabulary.rules.ts';
import { type ActorField, type FieldValue, isDenial, sourceKey } from '../model/actor-fields.rules.ts';
import type { PlannedFigure } from '../model/figure.rules.ts';
import { headingKey, type MappedColumn } from '../model/import-fields.rules.ts';
import type {
  Difference,
  ImportSource,
  Outcome,
  PlannedLink,
  StandingLink,
} from '../model/import-plan.rules.ts';
import { isAcceptable, isAlert, isFault, type RowRemark } from '../model/import-row.rules.ts';
import { type GivenSite, type StandingSite, siteStands } from '../model/site.rules.ts';
import { type CitedSource, sourceOfRow } from '../sources/rules.ts';
import { type GivenValue, type ReadRow, readRow } from './read-row.rules.ts';
import { type FoundLink, findLinks, planLinks } from './resolve-links.rules.ts';
import { rowVisibility } from './visibility/rules.ts';

/** A header that comes again further down, as printed lists have on each page. */
export function isHeaderAgain(
  row: { readonly cells: readonly string[] },
  columns: readonly Pick<MappedColumn, 'index' | 'heading'>[],
): boolean {
  const read = columns.filter((column) => column.heading !== '');
  return (
    read.length > 0 &&
    read.every((column) => headingKey(row.cells[column.index] ?? '') === headingKey(column.heading))
  );
}

/** How many names a list gives to each SIREN: one that has several speaks of several institutions. */
export function namesBySiren(
  rows: readonly { readonly siren: string | null; readonly name: string }[],
): ReadonlyMap<string, number> {
  const names = new Map<string, Set<string>>();
  for (const { siren, name } of rows) {
    if (siren === null || name === '') continue;
    names.set(siren, (names.get(siren) ?? new Set()).add(nameKey(name)));
  }
  return new Map([...names].map(([siren, set]) => [siren, set.size]));
}

/** From how many unrelated names one address is doubtful: a cell dragged down repeats it over whoever stands below. */
const unrelatedMin = 3;
const linesKept = 10;

/**
 * The lines whose address stands on at least three rows whose names share no word and whose SIREN, where known, are not the same;
 * with the lines of the others. A house of companies does that too: it is said, and nothing is refused for it.
 */
export function sharedAddresses(rows: readonly ReadRow[]): ReadonlyMap<number, readonly number[]> {
  const byAddress = Map.groupBy(
    rows.filter((row) => /\d/.test(row.address) && row.address.length >= 10),
    (row) => headingKey(row.address),
  );
  const shared = new Map<number, readonly number[]>();
  for (const same of byAddress.values()) {
    if (same.length < unrelatedMin || unrelated(same).length < unrelatedMin) continue;
    const lines = same.map((row) => row.line);
    for (const line of lines) shared.set(line, lines.filter((other) => other !== line).slice(0, linesKept));
  }
  return shared;
}

/** Rows of which no two are one company or of one family of names. */
function unrelated(rows: readonly ReadRow[]): ReadRow[] {
  const kept: { row: ReadRow; words: Set<string> }[] = [];
  for (const row of rows) {
    const words = new Set(nameForm(row.name)?.words ?? []);
    const related = kept.some(
      (one) =>
        (row.siren !== null && one.row.siren === row.siren) || [...words].some((word) => one.words.has(word)),
    );
    if (!related) kept.push({ row, words });
    if (kept.length >= unrelatedMin) break;
  }
  return kept.map((one) => one.row);
}

/** What would become of one row: nothing of it is written yet. */
export interface PlannedRow {
  readonly line: number;
  readonly cells: readonly string[];
  readonly outcome: Outcome;
  readonly remarks: readonly RowRemark[];
  /** The actor of the register, or `line:<n>` for the one that this line creates; null where there is none. */
  readonly actor: string | null;
  readonly changes: readonly Difference[];
  readonly links: readonly PlannedLink[];
  /** The establishment that the row brings; null where it gives none, or one that stands. */
  readonly site: GivenSite | null;
  /** The source that the row cites, and its mark; null where they are those of the list. */
  readonly source: ImportSource | null;
  /** What its columns of figures bring; absent where none does. */
  readonly figures?: readonly PlannedFigure[];
}

/** How the list is read, and as what its values count. */
export interface ImportTerms {
  readonly columns: readonly MappedColumn[];
  readonly defaultKind: Kind | null;
  /** Why those of the list are within the perimeter, where a row says nothing of it. */
  readonly defaultInclusion: string | null;
  readonly source: CitedSource & Pick<ImportSource, 'mark' | 'readOn'>;
  /** The fields of the territory’s own as they are kept, by the key of each name. */
  readonly ownDomains: ReadonlyMap<string, string>;
  /** The codes of the territory's own kinds, and of the kinds chosen for the list's words, by the key of each name. */
  readonly ownKinds?: ReadonlyMap<string, string>;
  /** Lines set aside that the team decided to import even so. */
  readonly accepted: ReadonlySet<number>;
  /** The slug of the listed actor that a line is about, where its cells do not say it. */
  readonly sameAs?: ReadonlyMap<number, string>;
  readonly contacts?: ContactOwners;
  /** The codes of the territory's places. */
  readonly perimeter?: readonly string[];
}

/** A row with who it is about, before what it changes is known. */
export interface MatchedRow {
  readonly row: ReadRow;
  readonly remarks: readonly RowRemark[];
  readonly outcome: 'goes on' | 'unchanged' | 'refused' | 'alert';
  readonly actor: string | null;
  readonly creates: 'new' | 'again' | 'no';
  /** Links whose other end was found. */
  readonly links: readonly FoundLink[];
}
type Met = Omit<MatchedRow, 'links'>;

/** Reads every row after the header, and finds in the register, or further up in the list, who each is about. */
export function matchRows(
  rows: readonly SheetRow[],
  terms: ImportTerms,
  known: readonly KnownActor[],
  standingOf: (siren: string) => 'natural_person' | 'legal_person' | null,
): MatchedRow[] {
  const read = rows.map((row) =>
    readRow(row, terms.columns, terms.ownDomains, terms.ownKinds, terms.perimeter),
  );
  const shared = sharedAddresses(read);
  const namesOfSiren = namesBySiren(read);
  const index = new ActorIndex(known);
  const firstNote = rows.length - trailingNoteCount(rows);
  const met = read.map((row, rank): Met => {
    if (isHeaderAgain(row, terms.columns))
      return {
        row,
        remarks: [{ code: 'HEADER_REPEATED' }],
        outcome: 'unchanged',
        actor: null,
        creates: 'no',
      };
    const lines = shared.get(row.line);
    // Without a kind, such a row is refused further on.
    const hasKind = terms.defaultKind !== null || row.values.some((one) => one.field === 'kind');
    const isNote = hasKind && row.siren === null && (rank >= firstNote || isSummaryRow(row.cells));
    const remarks: RowRemark[] = [
      ...(isNote ? [{ code: 'NOT_AN_ACTOR' as const }] : []),
      ...row.remarks,
      ...nameAlerts(row.name, row.siren === null ? null : standingOf(row.siren)),
      ...(lines === undefined ? [] : [{ code: 'ADDRESS_SHARED' as const, field: 'address' as const, lines }]),
    ];
    const stopped = remarks.some(isFault) ? 'refused' : isHeld(row, remarks, terms) ? 'alert' : null;
    if (stopped !== null) return { row, remarks, outcome: stopped, actor: null, creates: 'no' };
    const found = index.recognise(
      { ...row, slug: terms.sameAs?.get(row.line) ?? row.slug },
      namesOfSiren.get(row.siren ?? '') ?? 0,
      terms.contacts,
    );
    return settle(row, [...remarks, ...found.remarks], found, index, terms);
  });
  return withLinks(withTeamOnly(met, terms.columns), index);
}

/** Notes the new organisations that stay out of the directory. Of several rows about one, any is enough. */
function withTeamOnly(met: readonly Met[], columns: readonly MappedColumn[]): Met[] {
  const visibilityOf = rowVisibility(columns);
  const hidden = new Set(met.filter(({ row }) => visibilityOf(row.cells) === 'team').map((one) => one.actor));
  return met.map((one) =>
    one.creates !== 'no' && hidden.has(one.actor)
      ? { ...one, remarks: [...one.remarks, { code: 'TEAM_ONLY' }] }
      : one,
  );
}

/** Who a link goes to may stand further down the list: links are looked for once every row was met. */
function withLinks(met: readonly Met[], index: ActorIndex): MatchedRow[] {
  const back = new Set(met.flatMap(({ actor, creates }) => (creates === 'again' && actor ? [actor] : [])));
  return met.map((one): MatchedRow => {
    if (one.outcome !== 'goes on' || one.actor === null) return { ...one, links: [] };
    const { links, remarks } = findLinks(one.row.links, one.actor, index, back);
    return { ...one, remarks: [...one.remarks, ...remarks], links };
  });
}

function settle(
  row: ReadRow,
  remarks: readonly RowRemark[],
  found: Recognised,
  index: ActorIndex,
  terms: ImportTerms,
): Met {
  if (found.as === 'refused') {
    const among = found.among?.filter(({ id, state }) => state === 'listed' && !id.startsWith('line:')) ?? [];
    const choice = {
      candidates: among.map(({ slug }) => slug).slice(0, 20),
      actors: among.map(({ name }) => name).slice(0, 20),
    };
    const said = remarks.map((one) =>
      one.code === 'ACTOR_AMBIGUOUS' && among.length > 0 ? { ...one, ...choice } : one,
    );
    return { row, remarks: said, outcome: 'refused', actor: null, creates: 'no' };
  }
  if (found.as === 'known' && (found.actor.state === 'left' || found.actor.state === 'archived')) {
    const left: RowRemark = {
      code: found.actor.state === 'left' ? 'LEFT_ON_REQUEST' : 'ARCHIVED',
      field: 'name',
    };
    return { row, remarks: [...remarks, left], outcome: 'alert', actor: null, creates: 'no' };
  }
  if (found.as === 'known') {
    index.learn(found.actor, row);
    const twice = /^line:(\d+)$/.exec(found.actor.id)?.[1];
    const said: RowRemark[] = twice === undefined ? [] : [{ code: 'SAME_AS_LINE', lines: [Number(twice)] }];
    const creates = found.actor.state === 'withdrawn' ? 'again' : 'no';
    return { row, remarks: [...remarks, ...said], outcome: 'goes on', actor: found.actor.id, creates };
  }
  if (terms.defaultKind === null && !row.values.some((one) => one.field === 'kind')) {
    const missing: RowRemark = { code: 'KIND_MISSING', field: 'kind' };
    return { row, remarks: [...remarks, missing], outcome: 'refused', actor: null, creates: 'no' };
  }
  const id = `line:${row.line}`;
  const names = [
    row.name,
    ...row.values.filter((one) => one.field === 'other_names').map((one) => String(one.content)),
  ];
  const sirens = row.siren === null ? [] : [row.siren];
  // Its address is given when it is written; nothing is looked for by this one.
  index.add({
    id,
    slug: id,
    state: 'listed',
    name: row.name,
    names,
    sirens,
    websites: row.website === null ? [] : [row.website],
    aliases: [],
    communeCode: row.communeCode,
  });
  return { row, remarks, outcome: 'goes on', actor: id, creates: 'new' };
}

/** What each matched row would change, field by field, in the order of the list: a second line finds what the first brought. */
export function planRows(
  matched: readonly MatchedRow[],
  terms: ImportTerms,
  standingOf: (actor: string) => Standing | undefined,
  linksOf: (actor: string) => readonly StandingLink[] = () => [],
  sitesOf: (actor: string) => readonly StandingSite[] = () => [],
): PlannedRow[] {
  const now = new Map<
    string,
    { values: FieldValue[]; choices: Choices; links: StandingLink[]; sites: StandingSite[] }
  >();
  const ranks = { next: Number.MAX_SAFE_INTEGER - matched.length * 1000 };
  return matched.map(({ row, remarks, outcome, actor, creates, links: found }): PlannedRow => {
    const { cited, mark } = row.origin;
    const source = cited === null && mark === null ? null : sourceOfRow(terms.source, row.origin);
    const base = { line: row.line, cells: row.cells, remarks, actor, source };
    if (outcome !== 'goes on' || actor === null)
      return {
        ...base,
        outcome: outcome === 'goes on' ? 'unchanged' : outcome,
        changes: [],
        links: [],
        site: null,
      };
    const before = standingOf(actor);
    const standing = now.get(actor) ?? {
      values: [...(before?.values ?? [])],
      choices: before?.choices ?? new Map<ActorField, string>(),
      links: [...linksOf(actor)],
      sites: [...sitesOf(actor)],
    };
    now.set(actor, standing);
    const origin = { ...originOf(source ?? terms.source), line: row.line };
    const changes = changesOf(valuesOf(row, creates, terms), standing, origin, ranks);
    const links = planLinks(found, standing.links);
    const site = row.site === null || siteStands(row.site, standing.sites) ? null : row.site;
    if (site !== null) standing.sites.push({ siret: site.siret, communeCode: site.commune?.code ?? null });
    const adds = changes.length + links.length > 0 || site !== null;
    const fate = creates !== 'no' ? 'created' : adds ? 'updated' : 'unchanged';
    return { ...base, outcome: fate, changes, links, site };
  });
}

/** What the values of a row change among those that stand, which learn them. */
function changesOf(
  given: readonly GivenValue[],
  standing: { readonly values: FieldValue[]; readonly choices: Choices },
  { line, ...origin }: ReturnType<typeof originOf> & { readonly line: number },
  ranks: { next: number },
): Difference[] {
  return given.flatMap((one) => {
    const rank = ranks.next;
    ranks.next += 1;
    const value = { ...one, id: `line:${line}:${rank}`, sourceId: '', rank, ...origin };
    const change = differenceOf(standing.values, standing.choices, value);
    if (change === null) return [];
    const held = change.kind === 'added' ? heldContents(standing.values, one.field) : [];
    standing.values.push(value);
    return [held.length > 0 ? { ...change, held } : change];
  });
}

/** What a field of several values shows before the import. */
function heldContents(values: readonly FieldValue[], field: ActorField): FieldValue['content'][] {
  const stored = values.filter((one) => one.field === field && !one.id.startsWith('line:'));
  if (stored.length === 0) return [];
  const denied = deniedValues(stored);
  return stored.filter((one) => !denied.has(one) && !isDenial(one.content)).map((one) => one.content);
}

/** What a source lends to each value of a row. */
function originOf(source: ImportTerms['source']) {
  return { sourceKey: sourceKey(source), mark: source.mark, readOn: source.readOn };
}

/**
 * What is said of the whole list, where a row says nothing of it: its kind is a value of those it creates and of nobody else; why its
 * actors are within the perimeter is said of them all.
 */
function valuesOf(row: ReadRow, creates: MatchedRow['creates'], terms: ImportTerms): readonly GivenValue[] {
  const says = (field: ActorField) => row.values.some((one) => one.field === field);
  const kind = creates === 'no' || says('kind') ? null : terms.defaultKind;
  const inclusion = says('inclusion') ? null : terms.defaultInclusion;
  const added: GivenValue[] = [];
  if (kind !== null) added.push({ field: 'kind', content: kind });
  if (inclusion !== null) added.push({ field: 'inclusion', content: inclusion });
  return [...row.values, ...added];
}

function isHeld(row: ReadRow, remarks: readonly RowRemark[], terms: ImportTerms): boolean {
  if (!remarks.some(isAlert)) return false;
  return !(terms.accepted.has(row.line) && isAcceptable(remarks));
}
