import { runStepsWithPauses } from '#kit/base/steps.ts';
import { isAbroad } from '#register/actors/core/country.rules.ts';
import { keptByArguments } from '#register/actors/core/last-change.queries.ts';
import { communeCounts } from '#register/actors/core/listed.queries.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import type { ActorFilters } from '#register/actors/model/filters.rules.ts';
import { actorsAbroad } from '#register/actors/places/abroad.queries.ts';
import type { Position, Shape } from '#register/actors/places/contours.rules.ts';
import type { Epci } from '#register/actors/places/epci.rules.ts';
import {
  type ActorPoint,
  type ContourSource,
  registerGround,
} from '#register/actors/places/ground.queries.ts';
import type { MapView } from '#register/actors/places/views.rules.ts';
import { passingRows } from '#register/actors/search/passing-rows.queries.ts';
import { type CityCount, countByCity } from './abroad.rules.ts';

/** A commune of the perimeter, and how many of the actors asked for are there. */
export interface MapCommune {
  readonly code: string;
  readonly name: string;
  readonly epci: Pick<Epci, 'code' | 'name'> | null;
  readonly count: number;
  /** Null where neither a file nor the gazetteer places it. */
  readonly centre: Position | null;
  readonly approximate: boolean;
  /** Placed by an imported file rather than by the gazetteer. */
  readonly imported: boolean;
  readonly shape: Shape | null;
}

export interface CommuneMap {
  readonly total: number;
  /** Actors whose commune is not known. */
  readonly unplaced: number;
  /** Every commune of the territory’s perimeter and of the EPCIs where somebody is listed, whatever the filters: by name. */
  readonly communes: readonly MapCommune[];
  readonly sources: readonly ContourSource[];
  readonly views: readonly MapView[];
  readonly actors: readonly ActorPoint[];
  /** Where those of the `unplaced` actors are that have a country. */
  readonly cities: readonly CityCount[];
}

/** The actors asked for, counted by commune, on the ground of the whole register. */
export const communeMap = keptByArguments(readMap);

async function readMap(ctx: Reader, filters: ActorFilters): Promise<CommuneMap> {
  const rows = await passingRows(ctx, filters);
  const counts = communeCounts(rows);
  const { communes, sources, views, actors } = await registerGround(ctx);
  const ids = new Set(actors.length === 0 ? [] : rows.map((row) => row.id));
  const abroad = await actorsAbroad(ctx);
  const unplaced = new Set(abroad.length === 0 ? [] : rows.flatMap((row) => (row.communeCode ? [] : row.id)));
  const places = abroad.flatMap(({ id, city, country }) =>
    country && isAbroad(country) && unplaced.has(id) ? { city, country } : [],
  );
  return {
    total: rows.length,
    unplaced: counts.get(null)?.count ?? 0,
    communes: communes.map((one) => ({ ...one, count: counts.get(one.code)?.count ?? 0 })),
    sources,
    views,
    cities: await runStepsWithPauses(countByCity(places)),
    actors: actors.filter((one) => ids.has(one.id)),
  };
}
