import { numberIn } from '#kit/base/parse-number.ts';
import { foldDistrict } from '#sirene/public.ts';
import { domains, kinds, layers, nameOf, unknownValue } from '../core/vocabulary.rules.ts';
import { type FigureFilters, figureFilters } from '../model/figure-filters.rules.ts';
import {
  type ActorFilters,
  type ActorRequest,
  type ActorSort,
  type Facet,
  type FacetAsked,
  facets,
  isFieldSort,
  sorts,
} from '../model/filters.rules.ts';
import { inclusionReasons } from '../model/inclusion.rules.ts';
import { readOwnFilters } from '../model/own-filters.rules.ts';
import { isOwnSector } from '../model/subdomain.rules.ts';
import { areaName } from '../places/search-areas.rules.ts';

/** Something in the address that was not understood, and was left out rather than guessed. */
export interface FilterNotice {
  readonly code: 'VALUE_UNKNOWN' | 'SORT_UNKNOWN' | 'PAGE_INVALID' | 'QUERY_CUT' | 'LIMIT_INVALID';
  readonly facet: Facet | null;
  /** What was typed, cut to a readable length. */
  readonly value: string;
}

export const queryLengthMax = 100;
// A group of communes may hold a hundred and more, each a value.
const valuesMax = 200;
const shownLengthMax = 40;
const pageMax = 100_000;

/**
 * Reads a list's address. It comes from anywhere, so nothing is trusted: unknown values are ignored and told,
 * control characters (PostgreSQL refuses NUL) are spaces, lengths are capped. `usual` is the order without a search or a `sort`.
 */
export function readFilters(
  params: URLSearchParams,
  usual: 'name' | 'leading' = 'name',
): { request: ActorRequest; notices: FilterNotice[] } {
  const notices: FilterNotice[] = [];
  const typed = (params.get('q') ?? '').replace(/[\p{Cc}\p{Cf}\p{Cs}\s]+/gu, ' ').trim();
  if (typed.length > queryLengthMax) notices.push(notice('QUERY_CUT', null, typed));
  const lists = Object.fromEntries(facets.map((facet) => [facet, valuesOf(params, facet, notices)]));
  const own = readOwnFilters(params);
  const filters = {
    ...lists,
    ...(own.length > 0 && { own }),
    ...limitsOf(params, notices),
    q: typed.slice(0, queryLengthMax).trim(),
  } as ActorFilters;
  return {
    request: {
      filters,
      sort: sortOf(params, notices) ?? (filters.q === '' ? usual : 'relevance'),
      page: pageOf(params, notices),
    },
    notices,
  };
}

function valuesOf(params: URLSearchParams, facet: Facet, notices: FilterNotice[]): readonly string[] {
  const typed = params.getAll(facet).map((value) => (facet === 'commune' ? foldDistrict(value) : value));
  const given = [...new Set(typed)].filter((value) => value !== '').slice(0, valuesMax);
  return given.filter((value) => {
    const known = isValueOf(facet, value);
    if (!known) notices.push(notice('VALUE_UNKNOWN', facet, value));
    return known;
  });
}

function limitsOf(params: URLSearchParams, notices: FilterNotice[]): FigureFilters {
  const limits = figureFilters.flatMap((name) => {
    const text = params.get(name) ?? '';
    // A limit is whole, so "1,200" has thousands in either language.
    const limit = numberIn(text, name === 'raisedMin' ? 'money' : 'count', /[a-z]/i.test(text) ? null : 'en');
    if (limit >= 0 && limit < 1e15) return [[name, limit]];
    if (text.trim() !== '') notices.push(notice('LIMIT_INVALID', null, text));
    return [];
  });
  return Object.fromEntries(limits);
}

function isValueOf(facet: Facet, value: string): boolean {
  if (facet === 'kind') return nameOf(kinds, value) !== null;
  if (value === unknownValue) return true;
  if (facet === 'layer') return nameOf(layers, value) !== null;
  if (facet === 'inclusion') return nameOf(inclusionReasons, value) !== null;
  // Which fields the territory added, and which communes are listed, only the database knows: here the shape of their codes, INSEE’s
  // with those of Corsica.
  if (facet === 'domain') return nameOf(domains, value) !== null || isOwnSector(value);
  return /^(\d{5}|2[AB]\d{3})$/.test(value) || areaName(value) !== null;
}

function sortOf(params: URLSearchParams, notices: FilterNotice[]): ActorSort | undefined {
  const text = params.get('sort') ?? '';
  const sort = isFieldSort(text) ? text : sorts.find((one) => one === text);
  if (text !== '' && sort === undefined) notices.push(notice('SORT_UNKNOWN', null, text));
  return sort === 'relevance' ? undefined : sort;
}

function pageOf(params: URLSearchParams, notices: FilterNotice[]): number {
  const text = params.get('page') ?? '';
  if (text === '') return 1;
  const page = /^\d{1,6}$/.test(text) ? Number(text) : 0;
  if (page >= 1 && page <= pageMax) return page;
  notices.push(notice('PAGE_INVALID', null, text));
  return 1;
}

/** A value that was left out, told in a length that a page can show. */
function notice(code: FilterNotice['code'], facet: Facet | null, value: string): FilterNotice {
  const shown = value.length > shownLengthMax ? `${value.slice(0, shownLengthMax)}…` : value;
  return { code, facet, value: shown };
}

/** Values that only the database could tell not to exist. */
export function ignoredNotices(ignored: readonly FacetAsked[]): FilterNotice[] {
  return ignored.map(({ facet, value }) => notice('VALUE_UNKNOWN', facet, value));
}
