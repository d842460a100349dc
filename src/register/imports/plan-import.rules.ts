import { setImmediate } from 'node:timers/promises';
import { type LazySequence, lazy, withPauses } from '#kit/base/sequence.ts';
import { plainWords } from '#kit/base/text.ts';
import { CompactList } from '#kit/files/compact-list.ts';
import type { TemporaryFile } from '#kit/files/temporary-file.ts';
import { isSummaryRow } from '#kit/tables/layout.ts';
import type { ContactOwners, KnownActor, Recognised } from '#register/actors/actors/known-actor.rules.ts';
import { nameAlerts } from '#register/actors/actors/name-alerts.rules.ts';
import { ActorIndex } from '#register/actors/actors/name-index.rules.ts';
import { isNotName } from '#register/actors/actors/not-names.rules.ts';
import {
  deniedValues,
  differenceOf,
  type Standing,
  shownContent,
  shownValue,
} from '#register/actors/actors/values.rules.ts';
import type { Counting } from '#register/actors/core/counting.rules.ts';
import type { Kind } from '#register/actors/core/vocabulary.rules.ts';
import { companyKinds } from '#register/actors/figures/data/fact.rules.ts';
import {
  type ActorField,
  type FieldValue,
  isDenial,
  sourceKey,
} from '#register/actors/model/actor-fields.rules.ts';
import type { PlannedFigure } from '#register/actors/model/figure.rules.ts';
import { headingKey, type MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import type {
  Difference,
  ImportSource,
  Outcome,
  PlannedLink,
  StandingLink,
} from '#register/actors/model/import-plan.rules.ts';
import { isAcceptable, isAlert, isFault, type RowRemark } from '#register/actors/model/import-row.rules.ts';
import { type GivenSite, type StandingSite, siteStands } from '#register/actors/model/site.rules.ts';
import { type CitedSource, sourceOfRow } from '#register/actors/sources/rules.ts';
import type { GivenTo } from './batches/given.rules.ts';
import { inRowBatches } from './batches/limits.rules.ts';
import { addressRemarks, type ListRow, type RowList } from './batches/row-list.rules.ts';
import { withBetterKept } from './identity/better-values.rules.ts';
import { countryOf, identityRemarks, soughtOfRow, withTrustedTown } from './identity/remarks.rules.ts';
import { defaultKindOf } from './kinds/default-kind.rules.ts';
import { LinkTargets } from './links/targets.rules.ts';
import { leftOutAs } from './perimeter/side.rules.ts';
import type { GivenLink, GivenValue, ReadRow } from './read-row.rules.ts';
import { type FoundLink, findLinks, planLinks } from './resolve-links.rules.ts';
import { correctedValues } from './versions/values.rules.ts';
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
  /** The lines whose match the team refused, each with the remark that says so. */
  readonly apart?: ReadonlyMap<number, RowRemark>;
  /** The lines that may be an organisation which was archived or left, each with the remark that sets it aside. */
  readonly doubtful?: ReadonlyMap<number, RowRemark>;
  /** The codes of the territory's places. */
  readonly perimeter?: readonly string[];
  /** The team's choices of how an actor counts, by id, if the rows are checked. */
  readonly countings?: ReadonlyMap<string, Counting> | undefined;
  /** The ids of the listed organisations that are no companies, if the file's links may be found by their acronyms. */
  readonly nonCompanies?: ReadonlySet<string> | undefined;
}

/** Who a row is about. */
interface Met {
  readonly remarks: readonly RowRemark[];
  readonly outcome: 'goes on' | 'unchanged' | 'refused' | 'alert';
  readonly actor: string | null;
  readonly creates: 'new' | 'again' | 'no';
}

interface LinkedMet extends Met {
  /** Links whose other end was found. */
  readonly links: readonly FoundLink[];
}

/** A row with who it is about, before what it changes is known. */
export interface MatchedRow extends LinkedMet {
  readonly row: ListRow;
}

/** The actors of the register that these rows are about. */
export function storedIds(rows: readonly { readonly actor: string | null }[]): string[] {
  return [
    ...new Set(rows.flatMap(({ actor }) => (actor === null || actor.startsWith('line:') ? [] : actor))),
  ];
}

/** The first and the last line about one actor. */
export interface ActorLines {
  readonly first: number;
  readonly last: number;
}

export interface Directory {
  /** Everybody that the register knows. */
  readonly actors: ActorIndex;
  /** Whose contacts have these rows' addresses. */
  contactsOf(rows: readonly ReadRow[]): Promise<ContactOwners>;
}

export interface Matches {
  readonly rows: LazySequence<MatchedRow>;
  /** The first line about each actor of the register that the list names. */
  readonly present: ReadonlyMap<string, number>;
  /** The actors that several rows are about, new ones included. */
  readonly repeated: ReadonlyMap<string, ActorLines>;
  readonly newCount: number;
}

/** Finds in the register, or further up in the list, who each row is about. */
export async function matchRows(
  list: RowList,
  terms: ImportTerms,
  directory: Directory,
  file?: TemporaryFile,
): Promise<Matches> {
  const index = new ActorIndex([], directory.actors);
  const visibilityOf = rowVisibility(terms.columns);
  const met = new CompactList<readonly [Met, readonly GivenLink[]]>(file);
  const [present, repeated] = [new Map<string, number>(), new Map<string, ActorLines>()];
  const [hidden, back, leftOut] = [new Set<string>(), new Set<string>(), new Set<string>()];
  const above = new Map([...(terms.sameAs?.values() ?? [])].map((slug) => [slug, slug]));
  let newCount = 0;
  for (const batch of inRowBatches(list.rows, (row) => row.exportEdits?.cells ?? row.cells)) {
    const contacts = await directory.contactsOf(batch);
    for await (const row of withPauses(batch)) {
      const found = matchRow(row, {
        list,
        terms,
        index,
        contacts,
        above,
        isLast: met.length >= list.firstNote,
      });
      // Only the first row about a withdrawn actor brings it back.
      const one: Met = back.has(found.actor ?? '') ? { ...found, creates: 'no' } : found;
      met.add([one, row.links]);
      const { actor, creates } = one;
      if (actor === null) continue;
      const first = actor.startsWith('line:') ? Number(actor.slice(5)) : (present.get(actor) ?? row.line);
      if (first !== row.line) repeated.set(actor, { first, last: row.line });
      else if (creates === 'new') newCount += 1;
      else present.set(actor, first);
      if (creates === 'again') back.add(actor);
      if (!isElsewhere(row, terms)) leftOut.delete(actor);
      else if (creates === 'new') leftOut.add(actor);
      // Of several rows about one new organisation, any is enough to keep it out of the directory.
      if (visibilityOf(row.cells) === 'team') hidden.add(actor);
    }
    await setImmediate();
  }
  const linked = await withLinks(met, { ...terms, index, hidden, back, leftOut }, file);
  return { rows: withRows(linked, list.rows), present, repeated, newCount };
}

/** Whether a row's place leaves it out, unless another row is about the same organisation. */
function isElsewhere({ side }: ReadRow, { columns, perimeter = [] }: ImportTerms): boolean {
  const chosen = columns.find((one) => one.localRows)?.localRows;
  return chosen !== undefined && perimeter.length > 0 && leftOutAs(side, chosen) !== null;
}

interface Matching {
  readonly list: RowList;
  readonly terms: ImportTerms;
  readonly index: ActorIndex;
  readonly contacts: ContactOwners;
  /** For each slug of `sameAs`, who it turned out to be: a line that was new may be matched this time. */
  readonly above: Map<string, string>;
  /** The row is one of the free notes that end the list. */
  readonly isLast: boolean;
}

/** With its closing date, a closed organisation is imported, and counts in the years before. */
function hasClosed({ cells, values }: ReadRow, { columns }: ImportTerms): boolean {
  const isSaid = columns.some(({ index, closedValues }) =>
    closedValues?.includes(plainWords(cells[index] ?? '')),
  );
  return isSaid && !values.some(({ field }) => field === 'active_until');
}

function withListedClosure(remarks: readonly RowRemark[], found: Recognised): readonly RowRemark[] {
  if (found.as !== 'known' || found.actor.state !== 'listed' || found.actor.id.startsWith('line:'))
    return remarks;
  return remarks.map((one) =>
    one.code === 'HAS_CLOSED' ? { code: 'LISTED_HAS_CLOSED', slug: found.actor.slug } : one,
  );
}

function alertsOfName({ name, slug, siren, legalStanding, values }: ListRow): RowRemark[] {
  const alerts = nameAlerts(name, legalStanding, values);
  const isChecked = alerts.length === 0 && slug === '' && siren === null;
  return isChecked && isNotName(name) ? [{ code: 'NOT_A_NAME', field: 'name', text: name }] : alerts;
}

/** Undefined if nothing gives this row's kind. */
export function isCompanyRow(row: ReadRow, terms: ImportTerms): boolean | undefined {
  const kind = valuesOf(row, 'new', terms).find(({ field }) => field === 'kind');
  return kind ? companyKinds.some((one) => one === kind.content) : undefined;
}

function matchRow(row: ListRow, { list, terms, index, contacts, above, isLast }: Matching): Met {
  if (isHeaderAgain(row, terms.columns))
    return { remarks: [{ code: 'HEADER_REPEATED' }], outcome: 'unchanged', actor: null, creates: 'no' };
  // Without a kind, such a row is refused further on.
  const hasKind = terms.defaultKind !== null || row.values.some((one) => one.field === 'kind');
  const isNote = hasKind && row.siren === null && (isLast || isSummaryRow(row.cells));
  const doubt = terms.doubtful?.get(row.line);
  const remarks: RowRemark[] = [
    ...(doubt ? [doubt] : []),
    ...(isNote ? [{ code: 'NOT_AN_ACTOR' as const }] : []),
    ...(hasClosed(row, terms) ? [{ code: 'HAS_CLOSED' as const }] : []),
    ...row.remarks,
    ...alertsOfName(row),
    ...addressRemarks(row, list),
  ];
  const stopped = remarks.some(isFault) ? 'refused' : isHeld(row, remarks, terms) ? 'alert' : null;
  const recognise = (slug: string): Recognised => {
    const sought = soughtOfRow(withTrustedTown(row, terms.columns), slug);
    return index.recognise({ ...sought, isCompany: isCompanyRow(row, terms) }, list, contacts);
  };
  if (stopped === 'alert' && hasClosed(row, terms))
    return {
      remarks: withListedClosure(remarks, recognise(row.slug)),
      outcome: stopped,
      actor: null,
      creates: 'no',
    };
  if (stopped !== null) return { remarks, outcome: stopped, actor: null, creates: 'no' };
  const apart = terms.apart?.get(row.line);
  const slug = above.get(terms.sameAs?.get(row.line) ?? '') ?? row.slug;
  const found: Recognised = apart ? { as: 'new', remarks: [apart] } : recognise(slug);
  if (found.as === 'known' && above.has(`line:${row.line}`)) above.set(`line:${row.line}`, found.actor.slug);
  return settle(row, [...remarks, ...found.remarks, ...identityRemarks(found)], found, index, terms);
}

interface WholeList extends Pick<ImportTerms, 'nonCompanies' | 'columns'> {
  readonly index: ActorIndex;
  /** The actors that a row keeps out of the directory. */
  readonly hidden: ReadonlySet<string>;
  /** The withdrawn actors that the list brings back. */
  readonly back: ReadonlySet<string>;
  /** The new actors that will be left out for their place. Their links create nobody. */
  readonly leftOut: ReadonlySet<string>;
}

/** Who a link goes to, and who is team-only, may stand further down the list: both are settled once every row was met. */
async function withLinks(
  met: Iterable<readonly [Met, readonly GivenLink[]]>,
  { index, hidden, back, leftOut, nonCompanies }: WholeList,
  file?: TemporaryFile,
): Promise<CompactList<LinkedMet>> {
  const linked = new CompactList<LinkedMet>(file);
  const targets = new LinkTargets(index, nonCompanies ?? new Set(), back, leftOut);
  for (const which of nonCompanies ? (['identifiers', 'with acronym', 'all'] as const) : [])
    for await (const [{ actor }, given] of withPauses(met))
      for (const link of actor === null || leftOut.has(actor) ? [] : given) targets.add(link, which);
  for await (const [{ remarks, outcome, actor, creates }, given] of withPauses(met)) {
    const found =
      actor === null || leftOut.has(actor)
        ? { links: [], remarks: [] }
        : findLinks(given, actor, index, back, targets);
    const teamOnly: RowRemark[] = creates !== 'no' && hidden.has(actor ?? '') ? [{ code: 'TEAM_ONLY' }] : [];
    const all = [...remarks, ...teamOnly, ...found.remarks];
    linked.add({ remarks: all, outcome, actor, creates, links: found.links });
  }
  return linked;
}

function withRows(linked: Iterable<LinkedMet>, rows: Iterable<ListRow>): LazySequence<MatchedRow> {
  return lazy(function* () {
    const read = rows[Symbol.iterator]();
    for (const { remarks, outcome, actor, creates, links } of linked)
      yield { row: read.next().value, remarks, outcome, actor, creates, links };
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
    return { remarks: said, outcome: 'refused', actor: null, creates: 'no' };
  }
  if (found.as === 'known' && (found.actor.state === 'left' || found.actor.state === 'archived')) {
    const left: RowRemark = {
      code: found.actor.state === 'left' ? 'LEFT_ON_REQUEST' : 'ARCHIVED',
      field: 'name',
      slug: found.actor.slug,
    };
    return { remarks: [...remarks, left], outcome: 'alert', actor: null, creates: 'no' };
  }
  if (found.as === 'known') {
    index.learn(found.actor, row);
    const twice = /^line:(\d+)$/.exec(found.actor.id)?.[1];
    const said: RowRemark[] = twice === undefined ? [] : [{ code: 'SAME_AS_LINE', lines: [Number(twice)] }];
    const creates = found.actor.state === 'withdrawn' ? 'again' : 'no';
    return { remarks: [...remarks, ...said], outcome: 'goes on', actor: found.actor.id, creates };
  }
  if (terms.defaultKind === null && !row.values.some((one) => one.field === 'kind')) {
    const missing: RowRemark = { code: 'KIND_MISSING', field: 'kind' };
    return { remarks: [...remarks, missing], outcome: 'refused', actor: null, creates: 'no' };
  }
  const id = `line:${row.line}`;
  const names = [
    row.name,
    ...row.values.filter((one) => one.field === 'other_names').map((one) => String(one.content)),
  ];
  const sirens = row.siren === null ? [] : [row.siren];
  // Its address is given when it is written; nothing is looked for by this one.
  const added: KnownActor = {
    id,
    slug: id,
    state: 'listed',
    name: row.name,
    names,
    sirens,
    websites: row.website === null ? [] : [row.website],
    aliases: [],
    communeCode: row.communeCode,
    country: countryOf(row),
    ...(isCompanyRow(row, terms) === false && { isNotCompany: true }),
  };
  // The rows below keep the match that the preview showed, so none may find a row that was kept apart.
  index.addCopies([
    terms.apart?.has(row.line) ? { ...added, name: '', names: [], sirens: [], websites: [] } : added,
  ]);
  return { remarks, outcome: 'goes on', actor: id, creates: 'new' };
}

/** What the register holds of the actors of some rows. */
export interface StoredOfActors {
  readonly values: ReadonlyMap<string, Standing>;
  readonly links: ReadonlyMap<string, readonly StandingLink[]>;
  readonly sites: ReadonlyMap<string, readonly StandingSite[]>;
  /** The ids of the values that the list's earlier versions gave. */
  readonly earlier?: ReadonlySet<string>;
  isLastRow?(actor: string, line: number): boolean;
}

/** What each matched row would change, field by field, in the order of the list: a second line finds what the first brought. */
export function planRows(
  matched: readonly MatchedRow[],
  terms: ImportTerms,
  stored: StoredOfActors,
  givenTo: GivenTo,
): PlannedRow[] {
  const listOrigin = originOf(terms.source);
  const { earlier = new Set<string>() } = stored;
  return matched.map(({ row, remarks, outcome, actor, creates, links: found }): PlannedRow => {
    const { line, cells } = row;
    const { cited, mark } = row.origin;
    const source = cited === null && mark === null ? null : sourceOfRow(terms.source, row.origin);
    if (outcome !== 'goes on' || actor === null) {
      const fate = outcome === 'goes on' ? 'unchanged' : outcome;
      return { line, cells, remarks, actor, source, outcome: fate, changes: [], links: [], site: null };
    }
    const given = givenTo(actor);
    const origin = source === null ? listOrigin : originOf(source);
    const standing = stored.values.get(actor) ?? nothingStored;
    // « Entreprise » adds nothing to a company that is known already.
    const keepsKind = row.isSizeUnknown && creates === 'no' && isKnownCompany(standing, given.values);
    const said = valuesOf(row, creates, terms).filter(({ field }) => !(keepsKind && field === 'kind'));
    const values = withBetterKept(said, standing, origin.sourceKey, given.values);
    const isLast = stored.isLastRow?.(actor, line) ?? true;
    if (creates !== 'new')
      for (const [index, cell] of cells.entries()) if (cell.trim()) given.stated.filled.add(index);
    const { changes, remarks: corrected } = correctedValues(
      standing,
      { values, columns: terms.columns, earlier, stated: given.stated, isLast },
      (some, among) => changesOf(some, among, given.values, origin),
    );
    const links = planLinks(found, [...(stored.links.get(actor) ?? []), ...given.links]);
    for (const { type, toId, fromDate } of links) given.links.push({ type, toId, fromDate });
    const sites = [...(stored.sites.get(actor) ?? []), ...given.sites];
    const site = row.site === null || siteStands(row.site, sites) ? null : row.site;
    if (site !== null) given.sites.push({ siret: site.siret, communeCode: site.commune?.code ?? null });
    const adds = changes.length + links.length + corrected.length > 0 || site !== null;
    const fate = creates !== 'no' ? 'created' : adds ? 'updated' : 'unchanged';
    return {
      line,
      cells,
      remarks: [...remarks, ...corrected],
      actor,
      source,
      outcome: fate,
      changes,
      links,
      site,
    };
  });
}

function isKnownCompany({ values, choices }: Standing, above: readonly FieldValue[]): boolean {
  const kinds = [...values, ...above].filter(({ field }) => field === 'kind');
  const shown = shownContent(shownValue(kinds, choices.get('kind') ?? null));
  return companyKinds.some((kind) => kind === shown);
}

const nothingStored: Standing = { values: [], choices: new Map() };

/** Above that of any stored value. */
const firstRank = 2 ** 52;

/** What the values of a row change among those that are stored and those of the rows above, to which they are added. */
function changesOf(
  values: readonly GivenValue[],
  stored: Standing,
  above: FieldValue[],
  { sourceKey: key, mark, readOn }: ReturnType<typeof originOf>,
): Difference[] {
  const standing = [...stored.values, ...above];
  const changes: Difference[] = [];
  for (const { field, content } of values) {
    const [id, rank] = [`new:${above.length}`, firstRank + above.length];
    const value = { id, field, content, sourceId: '', sourceKey: key, mark, readOn, rank };
    const change = differenceOf(standing, stored.choices, value);
    if (change === null) continue;
    const held = change.kind === 'added' ? heldContents(stored.values, field) : [];
    standing.push(value);
    above.push(value);
    changes.push(held.length > 0 ? { ...change, held } : change);
  }
  return changes;
}

/** What a field of several values shows before the import. */
function heldContents(values: readonly FieldValue[], field: ActorField): FieldValue['content'][] {
  const stored = values.filter((one) => one.field === field);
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
  const kind =
    creates === 'no' || says('kind') ? null : defaultKindOf(row.cells, terms.columns, terms.defaultKind);
  const inclusion = says('inclusion') ? null : terms.defaultInclusion;
  const added: GivenValue[] = [];
  if (kind !== null) added.push({ field: 'kind', content: kind });
  if (inclusion !== null) added.push({ field: 'inclusion', content: inclusion });
  return [...row.values, ...added];
}

function isHeld(row: ListRow, remarks: readonly RowRemark[], terms: ImportTerms): boolean {
  if (!remarks.some(isAlert)) return false;
  return !((row.exportEdits || terms.accepted.has(row.line)) && isAcceptable(remarks));
}
