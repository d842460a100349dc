// Which companies a territory looks for, and how to ask API Recherche d'entreprises for them.

import type { NamedTerritory } from '#register/actors/places/territory-codes.rules.ts';
import { communesByDistrict, foldDistrict } from '#sirene/public.ts';
import {
  type ActivityCriteria,
  codesIn,
  hasWantedActivity,
  type Nomenclature,
  nomenclatureOf,
  nomenclatures,
  techActivities,
} from './activities.rules.ts';

/** INSEE's headcount bands, grouped. */
export const sizeBands = {
  none: ['NN', '00'],
  micro: ['01', '02', '03'],
  small: ['11', '12'],
  medium: ['21', '22', '31'],
  large: ['32', '41', '42', '51', '52', '53'],
} as const;
export type Size = keyof typeof sizeBands;
export const sizes = Object.keys(sizeBands) as Size[];

export function sizeOfBand(band: string): Size {
  return sizes.find((size) => sizeBands[size].some((one) => one === band)) ?? 'none';
}

export interface Criteria extends ActivityCriteria {
  readonly sizes: readonly Size[];
  /** The earliest year of creation. */
  readonly since: number | null;
}

export const defaultCriteria: Criteria = {
  activities: Object.keys(techActivities),
  wider: { '26.51Y': true, '26.60Y': true, '60.20H': true },
  sizes: ['micro', 'small', 'medium'],
  since: null,
};

/** `codes` are the company's codes of activity, and `date` is that of its creation. */
export function meetsCriteria(
  codes: readonly string[],
  { size, date }: { readonly size: Size; readonly date: string | null },
  criteria: Criteria,
): boolean {
  const isRecent = (date ?? '') >= String(criteria.since ?? '');
  return isRecent && criteria.sizes.includes(size) && hasWantedActivity(codes, criteria);
}

/** The filters of one search, each with its values. */
export type Search = Readonly<Record<string, readonly string[]>>;

const placeFilters = { epci: 'epci', department: 'departement', commune: 'code_commune' } as const;

/**
 * One search for each kind of place, because the service combines different filters with "and"; and for each nomenclature, because
 * it rejects a search that has one code of a nomenclature that it does not use.
 */
export function searchesOf(perimeter: readonly NamedTerritory[], criteria: Criteria): Search[] {
  return nomenclatures
    .map((nomenclature) => codesIn(nomenclature, criteria))
    .filter((codes) => codes.length > 0)
    .flatMap((codes) =>
      [...Map.groupBy(perimeter, (place) => place.kind)].map(([kind, places]) => ({
        activite_principale: codes,
        tranche_effectif_salarie: criteria.sizes.flatMap((size) => sizeBands[size]),
        [placeFilters[kind]]: places.flatMap(({ code }) => [code, ...districtsOf(code)]),
      })),
    );
}

export function nomenclatureOfSearch(search: Search): Nomenclature {
  return nomenclatureOf(search['activite_principale']?.[0] ?? '');
}

/** In Paris, Lyon and Marseille an address carries its district's code. */
function districtsOf(commune: string): string[] {
  return [...communesByDistrict.keys()].filter((district) => foldDistrict(district) === commune);
}

/** Two searches that together find the same companies; null when every filter has one value. */
export function splitSearch(search: Search): Search[] | null {
  const [filter, values] = Object.entries(search).find(([, all]) => all.length > 1) ?? [];
  if (!filter || !values) return null;
  const half = Math.ceil(values.length / 2);
  return [values.slice(0, half), values.slice(half)].map((some) => ({ ...search, [filter]: some }));
}
