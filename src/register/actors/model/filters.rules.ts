import { z } from 'zod';
import {
  type FigureFilter,
  type FigureFilters,
  figureFilters,
  figureLimits,
} from './figure-filters.rules.ts';
import type { OwnFilter } from './own-filters.rules.ts';

/** The ways to narrow the list, in the order of the page. */
export const facets = ['kind', 'layer', 'domain', 'commune', 'inclusion'] as const;
export type Facet = (typeof facets)[number];

/** What is asked of the list: a search, and for each facet the values accepted (none: all of them). */
export type ActorFilters = { readonly q: string; readonly own?: readonly OwnFilter[] } & {
  readonly [F in Facet]: readonly string[];
} & FigureFilters;

export const everyActor: ActorFilters = {
  q: '',
  kind: [],
  layer: [],
  domain: [],
  commune: [],
  inclusion: [],
};

export const sorts = [
  'relevance',
  'name',
  'raised',
  'headcount',
  'domain',
  'commune',
  'oldest',
  'linked',
] as const;
/** The key of an own filter. An order by one that the territory does not show is the order of names. */
export type FieldSort = 'ownKind' | 'stage' | 'member' | `col_${number}`;
/** `leading` is the order of a page whose address names none. */
export type ActorSort = (typeof sorts)[number] | FieldSort | 'leading';

export function isFieldSort(text: string): text is FieldSort {
  return /^(?:ownKind|stage|member|col_\d{1,6})$/.test(text);
}

/** A list as its address describes it. */
export interface ActorRequest {
  readonly filters: ActorFilters;
  readonly sort: ActorSort;
  readonly page: number;
}

/** An address leaves out the default orders, so that they follow its search. */
export function isNamedSort(sort: ActorSort | undefined): sort is ActorSort {
  return sort !== undefined && sort !== 'leading' && sort !== 'relevance';
}

/** The address's parameters for the filters that are neither the search nor a facet. */
export function otherFilters(filters: ActorFilters): OwnFilter[] {
  return [
    ...figureLimits(filters).map(([name, limit]): OwnFilter => [name, String(limit)]),
    ...(filters.own ?? []),
  ];
}

/** How many filters are on, the search counted as one. */
export function countFilters(filters: ActorFilters): number {
  const values = facets.reduce((sum, facet) => sum + filters[facet].length, 0);
  return (filters.q === '' ? 0 : 1) + values + otherFilters(filters).length;
}

/** The same filters without one value, or without the whole search. */
export function withoutFilter(filters: ActorFilters, name: Facet | 'q', value?: string): ActorFilters {
  if (name === 'q') return { ...filters, q: '' };
  return { ...filters, [name]: value === undefined ? [] : filters[name].filter((one) => one !== value) };
}

export function withoutLimit(filters: ActorFilters, name: FigureFilter): ActorFilters {
  const { [name]: _, ...others } = filters;
  return others;
}

/** One value asked of one facet. */
export interface FacetAsked {
  readonly facet: Facet;
  readonly value: string;
}

/** The same filters without any of these values. */
export function withoutValues(filters: ActorFilters, left: readonly FacetAsked[]): ActorFilters {
  return left.reduce((now, { facet, value }) => withoutFilter(now, facet, value), filters);
}

/** Every filter as a parameter of an address, or a hidden field of a form. */
export function filterParameters(filters: ActorFilters): [string, string][] {
  const parameters: [string, string][] = filters.q === '' ? [] : [['q', filters.q]];
  for (const facet of facets) for (const value of filters[facet]) parameters.push([facet, value]);
  for (const [name, value] of otherFilters(filters)) parameters.push([name, value]);
  return parameters;
}

/** The address of a list: only what differs from the plain list is written, so that one list has one address. */
export function addressOf(path: string, request: Partial<ActorRequest>): string {
  const { filters = everyActor, page = 1 } = request;
  const query = new URLSearchParams(filterParameters(filters));
  if (isNamedSort(request.sort)) query.set('sort', request.sort);
  if (page > 1) query.set('page', String(page));
  const text = query.toString();
  return text === '' ? path : `${path}?${text}`;
}

const values = z.array(z.string());
const byFacet = Object.fromEntries(facets.map((one) => [one, values])) as Record<Facet, typeof values>;

const limits = Object.fromEntries(figureFilters.map((one) => [one, z.int().min(0).optional()]));

/** What was asked of a list, as its file repeats it. */
export const filtersShape = z.object({
  q: z.string(),
  ...byFacet,
  ...limits,
  own: z.array(z.array(z.string())).optional(),
});
