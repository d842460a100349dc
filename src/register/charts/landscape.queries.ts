import type { ActorName } from '../core/actor.rules.ts';
import { keptByArguments } from '../core/last-change.queries.ts';
import { countIn } from '../core/listed.queries.ts';
import type { Reader } from '../core/territory.queries.ts';
import { unknownValue } from '../core/vocabulary.rules.ts';
import type { ActorFilters } from '../model/filters.rules.ts';
import { isAmongSectors } from '../model/subdomain.rules.ts';
import { passingRows } from '../search/passing-rows.queries.ts';

/** One crossing of the landscape: how many actors, and the first names in order. */
export interface LandscapeCell {
  readonly layer: string;
  readonly domain: string;
  readonly count: number;
  readonly names: readonly ActorName[];
}

export interface LandscapeCells {
  readonly total: number;
  readonly cells: readonly LandscapeCell[];
  /** Actors of a layer, of a domain: an actor of several domains is in each, and once in these. */
  readonly layers: ReadonlyMap<string, number>;
  readonly domains: ReadonlyMap<string, number>;
}

/** As many names as one crossing writes. */
export const namesPerCell = 8;

/** The actors asked for, by layer and domain. An own sector has its row, and counts in its domain's too. */
export const landscapeCells = keptByArguments(readCells);

async function readCells(ctx: Reader, filters: ActorFilters): Promise<LandscapeCells> {
  const rows = await passingRows(ctx, filters);
  const [layers, domains] = [new Map<string, number>(), new Map<string, number>()];
  const cells = new Map<string, Map<string, CountedCell>>();
  for (const row of rows) {
    const layer = row.layer ?? unknownValue;
    const ofLayer = cells.get(layer) ?? new Map<string, CountedCell>();
    cells.set(layer, ofLayer);
    countIn(layers, layer);
    const sectors = [...row.domains, ...row.subdomains].filter((one) => isAmongSectors(one, filters.domain));
    for (const domain of sectors.length > 0 ? sectors : [unknownValue]) {
      const cell = ofLayer.get(domain) ?? { layer, domain, count: 0, names: [] };
      ofLayer.set(domain, cell);
      countIn(domains, domain);
      cell.count += 1;
      if (cell.count <= namesPerCell) cell.names.push({ slug: row.slug, name: row.name });
    }
  }
  return {
    total: rows.length,
    cells: [...cells.values()].flatMap((one) => [...one.values()]),
    layers,
    domains,
  };
}

type CountedCell = LandscapeCell & { count: number; names: ActorName[] };
