import type { Said } from '#kit/base/i18n.ts';
import { movedSectorCodes } from '../actors/subdomains.queries.ts';
import { listedRows } from '../core/listed.queries.ts';
import type { Reader } from '../core/territory.queries.ts';
import { smeOrUnknownLabel, unknownSizeKind } from '../core/unknown-size.rules.ts';
import {
  type ActorFilters,
  type ActorRequest,
  countFilters,
  type Facet,
  type FacetAsked,
  facets,
  withoutValues,
} from '../model/filters.rules.ts';
import type { OwnFacet } from '../model/own-filters.rules.ts';
import { isOwnSector } from '../model/subdomain.rules.ts';
import { centresFor } from '../places/centres.queries.ts';
import { withinLimits } from './figure-filters.queries.ts';
import { needsIndex } from './index/needs.queries.ts';
import { searchIndex } from './index/queries.ts';
import { type Selection, selectActors } from './index/select-actors.rules.ts';
import { ownFacets, withOwnFilters } from './own-filters.queries.ts';
import { type FilterNotice, ignoredNotices, readFilters } from './read-filters.rules.ts';
import { type Counted, wholeCounts } from './whole-counts.queries.ts';

/** An address or a saved view may name a sector that was merged or refiled since. */
async function withCurrentSectors(ctx: Reader, filters: ActorFilters): Promise<ActorFilters> {
  if (!filters.domain.some(isOwnSector)) return filters;
  const moved = await movedSectorCodes(ctx);
  return { ...filters, domain: [...new Set(filters.domain.map((code) => moved.get(code) ?? code))] };
}

/** `readFilters`, for a page that shows its filters. */
export async function readCurrentFilters(
  ctx: Reader,
  params: URLSearchParams,
): Promise<ReturnType<typeof readFilters>> {
  const asked = readFilters(params, 'leading');
  return {
    ...asked,
    request: { ...asked.request, filters: await withCurrentSectors(ctx, asked.request.filters) },
  };
}

/**
 * Who answers the filters, and every count: the one door of the list, the files and each picture, so that the same filters show the
 * same actors everywhere. To be read at once: another visitor’s reading may change the index afterwards.
 */
export async function matchedActors(
  ctx: Reader,
  filters: ActorFilters,
  amongRanks?: readonly number[],
): Promise<Selection> {
  const passing = await withOwnFilters(ctx, filters.own, await withinLimits(ctx, filters));
  const only = amongRanks ? new Set(amongRanks.filter((rank) => passing?.has(rank) ?? true)) : passing;
  const current = await withCurrentSectors(ctx, filters);
  const needs = filters.q === '' ? null : await needsIndex(ctx);
  const centres = await centresFor(ctx, filters.commune);
  const { index, ownFields } = await searchIndex(ctx);
  return selectActors(index, current, ownFields, only, needs, centres);
}

/** One value of a facet, and how many actors it would show with the search and the other facets as they are. */
export interface FacetValue {
  readonly value: string;
  /** What the register calls a commune or a field of the territory’s own; the others are named by the vocabulary. */
  readonly label: Said | null;
  readonly count: number;
}

export interface ActorCounts {
  readonly total: number;
  /** `near`: no actor holds the words as typed, so those whose names come close are shown, and the page says it. */
  readonly match: 'exact' | 'near';
  readonly facets: { readonly [F in Facet]: readonly FacetValue[] };
  /** How many would remain without one facet: what an empty list can propose. */
  readonly without: Readonly<Record<Facet, number>>;
  /** What was asked for and does not exist (a commune where nobody is listed, a field that was withdrawn): ignored. */
  readonly ignored: readonly FacetAsked[];
  /** The territory's own kinds and public columns. */
  readonly own: readonly OwnFacet[];
}

/** Every count of a list, each facet under all the others, but for the territory's own facets, which go through every actor. */
export async function countActors(ctx: Reader, filters: ActorFilters): Promise<Omit<ActorCounts, 'own'>> {
  return readCounts(await matchedActors(ctx, filters), filters, []);
}

/** It searches too, so call it before `matchedActors`, whose result holds only until the next search. */
export function countOwnFacets(ctx: Reader, { own = [], ...others }: ActorFilters): Promise<OwnFacet[]> {
  return ownFacets(ctx, own, async () => {
    if (countFilters(others) === 0) return (await listedRows(ctx)).map((row) => row.rank);
    const { total, ranks } = await matchedActors(ctx, others);
    return ranks('name', new Map(), 0, total);
  });
}

/** The counts of a selection as the pages show them. */
export function readCounts(
  { counts, match, ignored, nameOf, townsOf }: Counted,
  filters: ActorFilters,
  own: readonly OwnFacet[],
): ActorCounts {
  const heard = withoutValues(filters, ignored);
  const hasUnknownSizes = own.some(({ choices }) =>
    choices.some(({ code }) => code === unknownSizeKind.code),
  );
  const values = (facet: Facet): FacetValue[] => {
    const found = counts.facets[facet];
    // Who was filed under a field of the territory’s own keeps it; it is offered while it stands.
    const shown = [...found.keys()].filter(
      (value) => facet !== 'domain' || !isOwnSector(value) || nameOf(facet, value) !== null,
    );
    // Values that would show somebody, and those that are chosen even so: a chosen value must stay in reach to be taken off.
    return [...new Set([...shown, ...heard[facet]])].map((value) => ({
      value,
      label:
        hasUnknownSizes && facet === 'kind' && value === unknownSizeKind.parent
          ? smeOrUnknownLabel
          : nameOf(facet, value),
      count:
        found.get(value) ??
        (facet === 'commune' ? townsOf(value) : []).reduce((sum, town) => sum + (found.get(town) ?? 0), 0),
    }));
  };
  return {
    total: counts.total,
    match,
    facets: Object.fromEntries(
      facets.map((facet) => [facet, values(facet)]),
    ) as unknown as ActorCounts['facets'],
    without: counts.without,
    ignored,
    own,
  };
}

/** What an address asks of the actors, once the database has said which communes and fields exist. */
export interface Looking {
  readonly request: ActorRequest;
  readonly counts: ActorCounts;
  readonly notices: readonly FilterNotice[];
}

/** Reads the filters of an address, the same for the list and for every picture. A page also finds filters `inWords`. */
export async function readLooking(
  ctx: Reader,
  params: URLSearchParams,
  inWords?: (ctx: Reader, asked: ActorFilters) => Promise<ActorFilters | null>,
): Promise<Looking> {
  const asked = await readCurrentFilters(ctx, params);
  const filters = (await inWords?.(ctx, asked.request.filters)) ?? asked.request.filters;
  const isWhole = countFilters(filters) === 0;
  const [own, whole] = await Promise.all([countOwnFacets(ctx, filters), isWhole && wholeCounts(ctx)]);
  const counts = readCounts(whole || (await matchedActors(ctx, filters)), filters, own);
  return {
    request: { ...asked.request, filters: withoutValues(filters, counts.ignored), page: 1 },
    counts,
    notices: [...asked.notices, ...ignoredNotices(counts.ignored)],
  };
}
