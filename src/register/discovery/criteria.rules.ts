// Which companies a territory looks for, and how to ask API Recherche d'entreprises for them.
import type { Said } from '#kit/base/i18n.ts';
import { communesByDistrict, foldDistrict } from '#sirene/public.ts';
import type { NamedTerritory } from '../places/territory-codes.rules.ts';

/** The NAF rév. 2 codes offered, all ticked at first. */
export const techActivities: Readonly<Record<string, Said>> = {
  '26.11Z': { fr: 'Composants électroniques', en: 'Electronic components' },
  '26.51B': { fr: 'Instruments scientifiques et techniques', en: 'Scientific and technical instruments' },
  '26.60Z': { fr: 'Équipements électromédicaux', en: 'Electromedical equipment' },
  '58.21Z': { fr: 'Jeux vidéo', en: 'Video games' },
  '58.29A': { fr: 'Logiciels système et de réseau', en: 'System and network software' },
  '58.29B': { fr: 'Outils de développement', en: 'Development tools' },
  '58.29C': { fr: 'Logiciels applicatifs', en: 'Application software' },
  '62.01Z': { fr: 'Programmation informatique', en: 'Computer programming' },
  '63.11Z': { fr: 'Traitement de données et hébergement', en: 'Data processing and hosting' },
  '63.12Z': { fr: 'Portails internet', en: 'Web portals' },
  '72.11Z': { fr: 'Recherche en biotechnologie', en: 'Biotechnology research' },
  '72.19Z': {
    fr: 'Recherche en sciences physiques et naturelles',
    en: 'Physical and natural science research',
  },
};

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

export interface Criteria {
  readonly activities: readonly string[];
  readonly sizes: readonly Size[];
  /** The earliest year of creation. */
  readonly since: number | null;
}

export const defaultCriteria: Criteria = {
  activities: Object.keys(techActivities),
  sizes: ['micro', 'small', 'medium'],
  since: null,
};

/** « 6201z » is « 62.01Z »; null for what is not a code. */
export function readActivity(text: string): string | null {
  const match = /^(\d{2})\.?(\d{2}[A-Z])$/.exec(text.toUpperCase());
  return match && `${match[1]}.${match[2]}`;
}

/** The filters of one search, each with its values. */
export type Search = Readonly<Record<string, readonly string[]>>;

const placeFilters = { epci: 'epci', department: 'departement', commune: 'code_commune' } as const;

/** One search for each kind of place, because the service combines different filters with "and". */
export function searchesOf(perimeter: readonly NamedTerritory[], criteria: Criteria): Search[] {
  return [...Map.groupBy(perimeter, (place) => place.kind)].map(([kind, places]) => ({
    activite_principale: criteria.activities,
    tranche_effectif_salarie: criteria.sizes.flatMap((size) => sizeBands[size]),
    [placeFilters[kind]]: places.flatMap(({ code }) => [code, ...districtsOf(code)]),
  }));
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
