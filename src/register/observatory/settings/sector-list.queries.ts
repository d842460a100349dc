import type { Said } from '#kit/base/i18n.ts';
import {
  type MovedSector,
  ownSectors,
  type Subdomain,
  sectorLabel,
} from '#register/actors/actors/subdomains.queries.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { domains } from '#register/actors/core/vocabulary.rules.ts';
import { everyActor } from '#register/actors/model/filters.rules.ts';
import { headingKey } from '#register/actors/model/import-fields.rules.ts';
import { sectorKey } from '#register/actors/model/sector-labels.rules.ts';
import { countActors } from '#register/actors/search/filters.queries.ts';
import { type SectorMove, suggestedMoves } from './sector-moves.rules.ts';
import { restorableSectors } from './terms.queries.ts';

export interface SectorRow extends Subdomain {
  /** Of the organisations in the directory. */
  readonly count: number;
  readonly suggestion: SectorMove | undefined;
}

export interface SectorList {
  /** `afficher` is a parent, `suggestions` or `rares`. */
  readonly filter: { readonly q: string; readonly afficher: string };
  readonly all: readonly SectorRow[];
  /** Those that the filter keeps, the largest first. */
  readonly rows: readonly SectorRow[];
  readonly restorable: readonly MovedSector[];
  /** Of every sector, shipped or own, by code. */
  readonly names: ReadonlyMap<string, Said>;
}

function isShown({ domain, count, suggestion }: SectorRow, shown: string): boolean {
  if (shown === 'suggestions') return suggestion !== undefined;
  return shown === 'rares' ? count <= 1 : shown === '' || domain === shown;
}

export async function readSectorList(ctx: Reader, parameters: URLSearchParams): Promise<SectorList> {
  const sectors = await ownSectors(ctx);
  const { facets } = await countActors(ctx, everyActor);
  const counts = new Map(facets.domain.map(({ value, count }) => [value, count]));
  const moves = suggestedMoves(sectors.standing);
  const all = sectors.standing.map((one) => ({
    ...one,
    count: counts.get(one.code) ?? 0,
    suggestion: moves.get(one.code),
  }));
  const q = (parameters.get('q') ?? '').slice(0, 100);
  const afficher = parameters.get('afficher') ?? '';
  const matches = (name: string): boolean =>
    [headingKey, sectorKey].some((keyOf) => keyOf(name).includes(keyOf(q)));
  const rows = all
    .filter((one) => isShown(one, afficher))
    .filter((one) => matches(one.nameFr) || matches(one.nameEn))
    .sort((a, b) => b.count - a.count);
  const names = new Map<string, Said>([
    ...Object.entries(domains),
    ...all.map((one) => [one.code, sectorLabel(one)] as const),
  ]);
  return { filter: { q, afficher }, all, rows, restorable: restorableSectors(sectors), names };
}
