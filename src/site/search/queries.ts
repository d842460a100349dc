import { offered } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import {
  type Entry,
  type LargePageKind,
  type PublicPages,
  type ResultKind,
  resultKinds,
  type SearchReader,
} from '#kit/context/public-pages.ts';
import { civilDay } from '#kit/dates/instant.ts';
import {
  type Actor,
  actorEntry,
  actorsPerPage,
  countActors,
  everyActor,
  isClosedOn,
  searchDirectory,
} from '#register/public.ts';
import { hostedTerritories, isRoot, sitePath, siteState } from '../core/site.queries.ts';
import { entriesOf, kindsOf, largeKindsOf } from './entries.queries.ts';
import { fixedPages, listedPages } from './fixed-pages.queries.ts';
import { currentFirst, matchEntries, searchedPage } from './rules.ts';
import { readQuestion } from './topics.rules.ts';

export const resultsPerPage = actorsPerPage;

export interface Results {
  readonly kind: ResultKind;
  readonly total: number;
  /** Those of the page asked for, or of the last one. */
  readonly entries: readonly Entry[];
  /** After the last page; not in the total. */
  readonly partial: readonly Entry[];
  /** No actor holds the words as typed: these have a close name. */
  readonly near: boolean;
}

/** The results of each kind. */
export async function searchSite(
  declared: readonly PublicPages[],
  reader: SearchReader,
  query: string,
  page: number,
): Promise<Results[]> {
  const all: Results[] = [];
  for (const kind of resultKinds) {
    if (kind === 'acteurs') {
      all.push(await searchActors(reader.ctx, query, page));
      continue;
    }
    const search = ownSearch(declared, kind);
    if (search) {
      all.push({ kind, near: false, ...(await searchLargeKind(search, reader, query, page)) });
      continue;
    }
    const { full: matches, partial } = matchEntries(await entriesFoundAs(kind, declared, reader), query);
    const from = (Math.min(page, Math.ceil(matches.length / resultsPerPage)) - 1) * resultsPerPage;
    all.push({
      kind,
      total: matches.length,
      entries: matches.slice(from, from + resultsPerPage),
      partial: from + resultsPerPage < matches.length ? [] : partial,
      near: false,
    });
  }
  return all;
}

type OwnSearch = NonNullable<LargePageKind['search']>;

function ownSearch(declared: readonly PublicPages[], kind: ResultKind | undefined): OwnSearch | undefined {
  return kind && largeKindsOf(declared).find((one) => one.foundAs === kind)?.search;
}

async function searchLargeKind(
  search: OwnSearch,
  reader: SearchReader,
  query: string,
  page: number,
): Promise<Pick<Results, 'total' | 'entries' | 'partial'>> {
  const asked = { query, offset: 0, limit: resultsPerPage };
  const first = await search(reader, asked);
  const pages = Math.ceil(first.total / resultsPerPage);
  const offset = (Math.min(page, pages) - 1) * resultsPerPage;
  const found = offset > 0 ? await search(reader, { ...asked, offset }) : first;
  return {
    ...found,
    partial: page < pages ? [] : (await search(reader, { ...asked, isPartial: true })).entries,
  };
}

async function entriesFoundAs(
  kind: ResultKind,
  declared: readonly PublicPages[],
  reader: SearchReader,
): Promise<Entry[]> {
  const kinds = kindsOf(declared).filter((one) => one.foundAs === kind);
  return offered(reader.ctx, [
    ...(kind === 'pages' ? await fixedPages(declared, reader.ctx) : []),
    ...(await Promise.all(kinds.map((one) => entriesOf(one, reader)))).flat(),
  ]);
}

const recordsShown = 3;

/**
 * The pages that answer a question, with some of the first one's records.
 * `hasMatches`: other results hold every word, so a page that leaves some of them unexplained is no answer.
 */
export async function answerQuestion(
  declared: readonly PublicPages[],
  reader: SearchReader,
  query: string,
  hasMatches: boolean,
): Promise<Entry[]> {
  const { ctx } = reader;
  const { answers, names } = readQuestion(
    offered(ctx, listedPages(declared, await siteState(ctx), ctx.territory)),
    query,
  );
  const [first] = answers;
  if (!first) return [];
  const { lists, under } = first.topic;
  const search = ownSearch(declared, lists);
  const some = async (query: string): Promise<Entry[] | undefined> =>
    (await search?.(reader, { query, offset: 0, limit: recordsShown }))?.entries;
  const ofKind = (await some('')) ?? (lists ? await entriesFoundAs(lists, declared, reader) : []);
  const listed = ofKind.filter(({ path }) => path.startsWith(under ?? ''));
  const rest = first.rest.join(' ');
  const named = rest === '' ? [] : ((await some(rest)) ?? matchEntries(listed, rest).full);
  const matching = under ? currentFirst(named) : named;
  const records = matching.length === 0 && names.length === 0 && !under ? currentFirst(listed) : matching;
  const pages = answers.flatMap(({ page, topic }): Entry[] => {
    if (names.length === 0) return [page];
    if (topic.isSearchable) return [searchedPage(page, names.join(' '))];
    return hasMatches && records.length === 0 ? [] : [page];
  });
  const shown = records.slice(0, recordsShown);
  return matching.length > 0 ? [...shown, ...pages] : [...pages.slice(0, 1), ...shown, ...pages.slice(1)];
}

async function searchActors(ctx: Ctx, q: string, page: number): Promise<Results> {
  if (!ctx.territory) return { kind: 'acteurs', total: 0, entries: [], partial: [], near: false };
  const { list, partial } = await searchDirectory(ctx, {
    filters: { ...everyActor, q },
    sort: 'relevance',
    page,
  });
  const today = civilDay(ctx.now());
  const entryOf = (one: Actor): Entry => ({
    ...actorEntry(one),
    flag: isClosedOn(one.activeUntil, today) ? 'closed' : null,
  });
  return {
    kind: 'acteurs',
    total: list.counts.total,
    entries: list.actors.map(entryOf),
    partial: partial?.actors.map(entryOf) ?? [],
    near: list.counts.match === 'near',
  };
}

export interface TerritoryResults {
  readonly name: string;
  readonly searchPath: string;
  readonly total: number;
}

/** On the site at `/`, the other territories whose register has results. */
export async function searchOtherTerritories(ctx: Ctx, q: string): Promise<TerritoryResults[]> {
  const state = await siteState(ctx);
  if (!isRoot(state, ctx.territory)) return [];
  const found: TerritoryResults[] = [];
  for (const territory of hostedTerritories(state).filter((one) => one.id !== ctx.territory?.id)) {
    const { total, match } = await countActors({ ...ctx, territory }, { ...everyActor, q });
    if (total > 0 && match === 'exact')
      found.push({ name: territory.name, searchPath: sitePath(state, territory, '/recherche'), total });
  }
  return found;
}
