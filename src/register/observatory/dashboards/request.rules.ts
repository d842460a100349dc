import type { Said } from '#kit/base/i18n.ts';
import { isCompanyKind } from '#register/actors/figures/data/fact.rules.ts';
import type { ActorFilters } from '#register/actors/model/filters.rules.ts';
import { isLocalOnly, localOnly } from '#register/actors/model/local-filter.rules.ts';
import type { Extra } from '#register/actors/model/pictures.rules.ts';
import { type TownCentres, townsIn } from '#register/actors/places/search-areas.rules.ts';
import { foldDistrict } from '#sirene/public.ts';

/** What a dashboard looks at: everything, the territory, a group of communes, all those groups, or one commune. */
export type PerimeterKind = 'register' | 'territory' | 'epcis' | 'epci' | 'commune';

export interface AskedPerimeter {
  readonly kind: PerimeterKind;
  /** The SIREN of an EPCI, the INSEE code of a commune; empty for the others. */
  readonly key: string;
}

/** A perimeter as it is held: how it is called, and the filters that it means. */
export interface Perimeter {
  readonly kind: PerimeterKind;
  /** As the address writes it; empty for the whole register. */
  readonly token: string;
  readonly name: Said;
  readonly filters: ActorFilters;
  /** Organisations listed in it today. */
  readonly count: number;
}

export const territoryToken = 'territoire';
/** The whole directory, where an address without a perimeter would mean the territory. */
export const directoryToken = 'annuaire';

/** In `/acteurs/tableau/<code>`. */
export const companiesCode = 'entreprises-du-territoire';
export const countedCompaniesPath = `/acteurs/tableau/${companiesCode}`;

/** The page that lists who is in one of the territory's totals. */
export function territoryTotalPath(
  { code, year }: { code: string; year: number },
  isLatest: boolean,
): string {
  return `/acteurs/tableau/${code}?perimetre=${territoryToken}&annee=${year}${isLatest ? '&derniers=oui' : ''}`;
}

/** The dashboard opens on the territory, unless its filters ask for towns or for other organisations than companies. */
export function usualToken({ commune, kind }: ActorFilters): string {
  return commune.length === 0 && kind.every(isCompanyKind) ? territoryToken : '';
}

const shapes: Readonly<Record<'epci' | 'commune', RegExp>> = {
  epci: /^epci-(\d{9})$/,
  commune: /^commune-(\d{5}|2[AB]\d{3})$/,
};

/** Reads what an address asks; null for what has no meaning. */
export function readPerimeter(text: string): AskedPerimeter | null {
  if (text === '' || text === directoryToken) return { kind: 'register', key: '' };
  if (text === territoryToken) return { kind: 'territory', key: '' };
  if (text === 'epcis') return { kind: 'epcis', key: '' };
  for (const kind of ['epci', 'commune'] as const) {
    const key = shapes[kind].exec(text)?.[1];
    if (key !== undefined) return { kind, key: kind === 'commune' ? foldDistrict(key) : key };
  }
  return null;
}

export function perimeterToken({ kind, key }: AskedPerimeter): string {
  if (kind === 'register') return '';
  if (kind === 'territory') return territoryToken;
  if (kind === 'epcis') return 'epcis';
  return `${kind}-${key}`;
}

/**
 * The filters of an address within a perimeter: its communes narrow those asked; null when none is left, because a list without a
 * commune is every commune.
 */
export function within(
  filters: ActorFilters,
  perimeter: Perimeter,
  centres: TownCentres,
): ActorFilters | null {
  if (perimeter.kind === 'territory') return localOnly(filters);
  const { commune } = perimeter.filters;
  if (commune.length === 0) return filters;
  const kept =
    filters.commune.length === 0
      ? commune
      : filters.commune.flatMap((value) => townsIn(value, commune, centres));
  if (kept.length === 0) return null;
  return { ...(isLocalOnly(perimeter.filters) ? localOnly(filters) : filters), commune: kept };
}

/** The year that an address asks for; null when it asks for none. */
export function readYear(text: string): number | null | 'invalid' {
  if (text === '') return null;
  return /^[12]\d{3}$/.test(text) ? Number(text) : 'invalid';
}

/** What only the dashboard keeps in its addresses: its perimeter, and its year when it was asked for. */
export function dashboardExtra(token: string, year: number | null): Extra {
  return [
    ...(token === '' ? [] : [['perimetre', token] as const]),
    ...(year === null ? [] : [['annee', String(year)] as const]),
  ];
}

/** The same, read from an address that is kept: what has no meaning is left out. */
export function readDashboardExtra(params: URLSearchParams): Extra {
  const year = readYear(params.get('annee') ?? '');
  const token = params.get('perimetre') ?? '';
  const known = /^(?:annuaire|territoire|epcis|epci-\d{9}|commune-(?:\d{5}|2[AB]\d{3}))$/.test(token);
  return dashboardExtra(known ? token : '', typeof year === 'number' ? year : null);
}
