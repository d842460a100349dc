// The cities outside France, from GeoNames, as `#register/actors/places/world-cities.rules.ts` reads them.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { isAbroad } from '#register/actors/core/country.rules.ts';
import type { Position } from '#register/actors/places/contours.rules.ts';
import type { City } from '#register/actors/places/gazetteer.rules.ts';
import { rounded } from '#register/actors/places/geometry.rules.ts';
import { placeKey } from '#register/actors/places/place-key.rules.ts';
import { cityKey, prefixLength } from '#register/actors/places/world-cities.rules.ts';

interface AbroadTables {
  readonly citiesAbroad: Map<string, string>;
  readonly countryCentres: Map<string, Position>;
  readonly statesAbroad: Map<string, string[]>;
}

export function abroadTables(): AbroadTables {
  const cities = readRows<City>('cities.json').filter((one) => isAbroad(one.country));
  const lines = new Map<string, string[]>();
  for (const { name, country, admin1, lng, lat } of cities) {
    const key = cityKey(name);
    lines
      .getOrInsert(key.slice(0, prefixLength), [])
      .push([`\n${key}`, name, country, admin1, lng, lat].join('\t'));
  }
  const byCountry = [...Map.groupBy(cities, (one) => one.country)];
  return {
    citiesAbroad: new Map([...lines].map(([prefix, some]) => [prefix, some.join('')])),
    countryCentres: new Map(byCountry.map(([country, inside]) => [country, centreOf(inside)])),
    statesAbroad: statesByKey(),
  };
}

function centreOf(cities: readonly City[]): Position {
  const median = (axis: 'lng' | 'lat'): number =>
    Float64Array.from(cities, (one) => Number(one[axis])).sort()[cities.length >> 1] ?? 0;
  return rounded([median('lng'), median('lat')]);
}

function readRows<Row>(file: string): Row[] {
  return JSON.parse(readFileSync(createRequire(import.meta.url).resolve(file), 'utf8')) as Row[];
}

/** GeoNames numbers these, while addresses use letters. It has the letters of American states and Swiss cantons. */
const stateAbbreviations: Readonly<Record<string, string>> = {
  'CA.01': 'AB',
  'CA.02': 'BC',
  'CA.03': 'MB',
  'CA.04': 'NB',
  'CA.07': 'NS',
  'CA.08': 'ON',
  'CA.10': 'QC',
  'AU.02': 'NSW',
  'AU.04': 'QLD',
  'AU.07': 'VIC',
};

function statesByKey(): Map<string, string[]> {
  const rows = readRows<{ code: string; name: string }>('cities.json/admin1.json');
  const byKey = new Map<string, string[]>();
  for (const { code, name } of rows.filter((row) => isAbroad(row.code.slice(0, 2)))) {
    const letters = stateAbbreviations[code] ?? /^(?:US|CH)\.(..)$/.exec(code)?.[1];
    for (const one of letters ? [name, letters] : [name]) byKey.getOrInsert(placeKey(one), []).push(code);
  }
  return byKey;
}
