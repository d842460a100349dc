// What a visitor's search adds to `listActors`: filters read in the words, and partial matches. Files and the API have neither.

import { memoize } from '#kit/base/memoize.ts';
import { recentResults } from '#kit/base/recent-results.ts';
import { facetNames } from '../actors/subdomains.queries.ts';
import type { Reader } from '../core/territory.queries.ts';
import { domains, nameOf } from '../core/vocabulary.rules.ts';
import { type ActorFilters, type ActorRequest, everyActor } from '../model/filters.rules.ts';
import { deepTech, tagKey } from '../model/tags.rules.ts';
import { undecidedAreas } from '../places/search-areas.rules.ts';
import {
  type FilterNames,
  type NamedFilter,
  needFilterNames,
  readFilterWords,
  sectorFilterNames,
  stageFilterNames,
  tagFilterNames,
} from './filter-words.rules.ts';
import { matchedActors } from './filters.queries.ts';
import { searchIndex } from './index/queries.ts';
import { selectActors } from './index/select-actors.rules.ts';
import { type ActorCards, type ActorList, cardsOf, listActors } from './list.queries.ts';
import { placeFilterNames } from './place-words.rules.ts';
import { publicTags } from './value-rows.queries.ts';

/** Few writes change the towns, and there may be thousands. */
const recentTowns = recentResults<FilterNames>(8);

/** The towns and sectors in which somebody is listed. */
const facetNamesOf = memoize(({ index, ownFields }: Awaited<ReturnType<typeof searchIndex>>) => {
  const { commune, domain } = selectActors(index, everyActor, ownFields).counts.facets;
  const towns = [...commune.keys()].flatMap((code) => {
    const name = index.cells.townOf(code);
    return name ? [[code, name] as const] : [];
  });
  const sectors = [...domain.keys()].flatMap((code) => {
    const name = ownFields.get(code) ?? nameOf(domains, code);
    return name ? { code, name } : [];
  });
  return {
    commune: recentTowns(towns.join(), () => placeFilterNames(towns)),
    domain: sectorFilterNames(sectors),
  };
});

/** A filter that the address already sets is not offered. */
async function offeredFilters(ctx: Reader, { own = [], ...filters }: ActorFilters): Promise<FilterNames[]> {
  const names = facetNamesOf(await searchIndex(ctx));
  const isFree = (key: string): boolean => own.every(([name]) => name !== key);
  return [
    ...(isFree('need') ? [needFilterNames] : []),
    ...(isFree('stage') ? [stageFilterNames] : []),
    ...(isFree(tagKey) && (await publicTags(ctx)).names.has(deepTech.code) ? [tagFilterNames] : []),
    ...(filters.domain.length === 0 ? [names.domain] : []),
    ...(filters.commune.length === 0 ? [names.commune] : []),
  ];
}

function withFilter(filters: ActorFilters, { name, value }: NamedFilter): ActorFilters {
  return name === 'commune' || name === 'domain'
    ? { ...filters, [name]: [...new Set([...filters[name], value])] }
    : { ...filters, own: [...(filters.own ?? []), [name, value]] };
}

/** Null when the words name no filter, are somebody's name, or find somebody only as words. */
export async function filtersInWords(ctx: Reader, asked: ActorFilters): Promise<ActorFilters | null> {
  const read = asked.q === '' ? null : readFilterWords(asked.q, await offeredFilters(ctx, asked));
  if (!read) return null;
  const { isName, total, match } = await matchedActors(ctx, asked);
  if (isName()) return null;
  const filters = read.filters.reduce(withFilter, { ...asked, q: read.q });
  const filtered = await matchedActors(ctx, filters);
  const isWorse = filtered.total === 0 || (filtered.match === 'near' && match === 'exact');
  return total > 0 && isWorse ? null : filters;
}

/** What the words find outside the filters read in them is a partial match, after those inside. */
async function partialRanks(ctx: Reader, asked: ActorFilters, read: ActorFilters | null): Promise<number[]> {
  const selection = await matchedActors(ctx, read ?? asked);
  const inside = selection.partialRanks();
  if (!read) return inside;
  const shown = new Set([...selection.ranks('name', new Map(), 0, selection.total), ...inside]);
  const commune = undecidedAreas(read.commune);
  const undecided = commune.length > 0 ? await matchedActors(ctx, { ...read, commune }) : null;
  for (const rank of undecided?.ranks('name', new Map(), 0, undecided.total) ?? []) shown.add(rank);
  return [...inside, ...(await matchedActors(ctx, asked)).partialRanks(shown)];
}

export interface DirectorySearch {
  /** With the filters that the words named in their place. */
  readonly request: ActorRequest;
  readonly list: ActorList;
  /** On the last page only. */
  readonly partial: ActorCards | null;
  /** Those that may be within a distance of the filters, with the filters that list them all. On the last page only. */
  readonly undecided: (ActorList & { readonly filters: ActorFilters }) | null;
}

export async function searchDirectory(
  ctx: Reader,
  asked: ActorRequest,
  champions?: readonly string[],
): Promise<DirectorySearch> {
  const read = await filtersInWords(ctx, asked.filters);
  const sort = read?.q === '' && asked.sort === 'relevance' ? 'leading' : asked.sort;
  const request = { ...asked, sort, filters: read ?? asked.filters };
  const list = await listActors(ctx, request, champions);
  const isEnd = asked.filters.q !== '' && list.page === list.pages;
  const ranks = isEnd ? await partialRanks(ctx, asked.filters, read) : [];
  const filters = { ...request.filters, commune: undecidedAreas(request.filters.commune) };
  const isAsked = filters.commune.length > 0 && list.page === list.pages;
  const undecided = isAsked ? await listActors(ctx, { ...request, filters, page: 1 }, champions) : null;
  return {
    request,
    list,
    undecided: undecided?.counts.total ? { ...undecided, filters } : null,
    partial: ranks.length === 0 ? null : await cardsOf(ctx, ranks, await facetNames(ctx)),
  };
}
