// See docs/reference/register-search.md#followed-searches.

import type { Lang } from '#kit/base/i18n.ts';
import type { Scope } from '#kit/context/scope.ts';
import type { Actor } from '#register/actors/core/actor.rules.ts';
import type { CompanyFact } from '#register/actors/figures/data/fact.rules.ts';
import { type ActorFilters, filterParameters } from '#register/actors/model/filters.rules.ts';
import type { OwnFacet } from '#register/actors/model/own-filters.rules.ts';
import type { Need } from '#register/actors/needs/need.rules.ts';
import { readFilters } from '#register/actors/search/read-filters.rules.ts';

export const feedPath = '/acteurs.atom';
/** The public form. A personal link adds its secret to it. */
export const followPath = '/territoire/suivre-une-recherche';

export const followLimits = {
  /** In 24 hours, for one mailbox. */
  requestsPerAddress: 3,
  /** In 24 hours, for a territory. */
  unconfirmedRequests: 1000,
  /** Confirmed, in a territory. */
  searchesPerAddress: 10,
  feedEntries: 50,
  mailEntries: 30,
} as const;

export interface FollowedSearch {
  readonly id: string;
  readonly territory: Scope & { readonly name: string };
  readonly email: string;
  readonly lang: Lang;
  /** From `searchText`. */
  readonly search: string;
  /** What is new up to this moment has been looked for. Null until the address is confirmed. */
  readonly checkedAt: Date | null;
  readonly expiresAt: Date;
}

/** The filters as a query string, the same in whatever order they were given. */
export function searchText(filters: ActorFilters): string {
  return String(new URLSearchParams(filterParameters(filters).sort()));
}

export function filtersOf(search: string): ActorFilters {
  return readFilters(new URLSearchParams(search)).request.filters;
}

/** Without the filters on own columns that the directory ignores. */
export function appliedFilters(filters: ActorFilters, own: readonly OwnFacet[]): ActorFilters {
  return { ...filters, own: own.flatMap((facet) => facet.applied) };
}

/** A search for a need is told of that need alone. */
export function isNeedAsked({ own = [] }: ActorFilters, need: Need): boolean {
  const asked = (key: string): string[] => own.flatMap(([name, value]) => (name === key ? value : []));
  const [kinds, countries] = [asked('need'), asked('country')];
  if (kinds.length + countries.length === 0) return true;
  const isInCountry = need.countries.some((code) => countries.includes(code));
  return isInCountry || (kinds.includes(need.kind) && (countries.length === 0 || need.kind !== 'partners'));
}

/** An organisation that came into the public directory, a need that one made public later, or a recent funding round. */
export interface NewsItem {
  readonly at: Date;
  readonly actor: Actor;
  /** Both are null for a new organisation. */
  readonly need: Need | null;
  readonly round: { readonly firstId: string; readonly fact: CompanyFact } | null;
  /** All of the organisation's public needs. */
  readonly needs: readonly Need[];
}

export interface News {
  /** The latest first. */
  readonly items: readonly NewsItem[];
  /** With those beyond the limit. */
  readonly total: number;
}
