import { forEachInSteps, type Steps } from '#kit/base/steps.ts';
import type { PlaceAbroad } from '#register/actors/places/abroad.rules.ts';
import type { Position } from '#register/actors/places/contours.rules.ts';
import { placeKey } from '#register/actors/places/place-key.rules.ts';
import { pointAbroad } from '#register/actors/places/world-cities.rules.ts';

export interface CityCount extends PlaceAbroad {
  readonly count: number;
  readonly centre: Position | null;
  /** It is in the middle of its country. */
  readonly approximate: boolean;
}

/** Counts actors by city, the fullest first. « Londres » and "London" are one city. */
export function* countByCity(actors: readonly PlaceAbroad[]): Steps<CityCount[]> {
  const cities = new Map<string, CityCount>();
  const spellings = [...Map.groupBy(actors, ({ city, country }) => `${country} ${city}`).values()];
  yield* forEachInSteps(
    spellings.sort((a, b) => b.length - a.length),
    (same) => {
      const [{ city, country }] = same as [PlaceAbroad];
      const { centre = null, approximate = true } = pointAbroad(city, country) ?? {};
      const key = `${country} ${approximate ? placeKey(city ?? '') : centre}`;
      const known = cities.get(key) ?? { city, country, centre, approximate, count: 0 };
      cities.set(key, { ...known, count: known.count + same.length });
    },
  );
  return [...cities.values()].sort((a, b) => b.count - a.count);
}
