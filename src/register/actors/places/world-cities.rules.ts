// The cities outside France, from GeoNames.
import { PreparedMap } from '#kit/base/prepared-places.ts';
import type { Position } from './contours.rules.ts';
import type { CommunePoint } from './gazetteer.rules.ts';
import { kilometresBetween, rounded } from './geometry.rules.ts';
import { majorCity } from './major-cities.rules.ts';
import { placeKey } from './place-key.rules.ts';

export interface WorldCity {
  readonly name: string;
  readonly country: string;
  /** GeoNames' code of the state or province. */
  readonly state: string;
  readonly centre: Position;
}

export const prefixLength = 3;

/** One line for each city, by the first letters of its key. As objects, 160,000 cities would take much more memory. */
const cityLines = new PreparedMap<string>('citiesAbroad');
const countryCentres = new PreparedMap<Position>('countryCentres');
/** GeoNames' codes of the states and provinces that have a name or an abbreviation. */
const statesAbroad = new PreparedMap<string[]>('statesAbroad');

/** "Seongnam-si" is Seongnam, and "Duesseldorf" Düsseldorf. */
export function cityKey(name: string): string {
  return placeKey(name)
    .replace(/ si$/, '')
    .replace(/([aou])e(?=[a-z])/g, '$1');
}

/** Every city abroad that has this name. */
export function citiesNamed(name: string): WorldCity[] {
  const key = cityKey(name);
  if (key.length < prefixLength) return [];
  const lines = cityLines.get(key.slice(0, prefixLength)) ?? '';
  const [, ...found] = lines.split(`\n${key}\t`);
  if (found.length === 0 && key.endsWith(' city')) return citiesNamed(key.slice(0, -' city'.length));
  return found.map((line) => {
    const [spelling = '', country = '', state = '', lng, lat] = line.split(/[\t\n]/, 5);
    return { name: spelling, country, state, centre: rounded([Number(lng), Number(lat)]) };
  });
}

/** The city of "Paris, Texas" or "Laval, QC", if that state has one of this name. */
export function cityInState(name: string, state: string): WorldCity | undefined {
  const codes = statesAbroad.get(placeKey(state));
  return codes && citiesNamed(name).find((one) => codes.includes(`${one.country}.${one.state}`));
}

/** Namesakes this close are one city, listed twice. */
const sameCityKilometres = 30;

function cityIn(text: string, country: string): WorldCity | undefined {
  const [name = '', state = ''] = text.split(/\s*[,()]\s*/);
  const inState = cityInState(name, state);
  if (inState?.country === country) return inState;
  const major = majorCity(name)?.country === country ? majorCity(name) : undefined;
  const [first, ...others] = (major?.names ?? [name])
    .flatMap(citiesNamed)
    .filter((one) => one.country === country && one.state === (major?.state ?? one.state));
  if (first === undefined || major) return first;
  return others.every((one) => kilometresBetween(one.centre, first.centre) < sameCityKilometres)
    ? first
    : undefined;
}

/** Where a city abroad is. One that is unknown, or has namesakes in its country, is put in the middle of that country's cities. */
export function pointAbroad(city: string | null, country: string): CommunePoint | null {
  const found = city === null ? undefined : cityIn(city, country);
  const centre = found?.centre ?? countryCentres.get(country);
  return centre ? { centre, approximate: found === undefined } : null;
}
