// Reads the country of an address, and its city when that country is not France.

import { countryName, parseCountry } from '#kit/base/countries.ts';
import { plainText } from '#kit/base/text.ts';
import { isAbroad } from '../core/country.rules.ts';
import { type Address, type AddressPart, endingsOf } from './address.rules.ts';
import { departmentsNamed } from './areas.rules.ts';
import { majorCity } from './major-cities.rules.ts';
import { communesCalled } from './town-search.rules.ts';
import { citiesNamed, cityInState } from './world-cities.rules.ts';

export interface PlaceAbroad {
  readonly city: string | null;
  /** ISO 3166. */
  readonly country: string;
}

/** « Suisse » is also a village, and « Grenade » a town: from this size, the commune is meant. */
const communeBeforeCountry = 1_000;

/** Two letters are more often a state or a province than a country. */
function countryNamed(key: string): string | null {
  return key.length > 2 || ['fr', 'uk', 'us'].includes(key) ? parseCountry(key) : null;
}

/** The country that ends an address, and the address without it. */
export function splitCountry(address: Address): { readonly country: string | null; readonly rest: Address } {
  const { parts, postcode } = address;
  const [last, before] = [parts.at(-1), parts.slice(0, -1)];
  const none = { country: null, rest: address };
  if (last === undefined) return none;
  const name = [last.key, ...endingsOf(last)].find(countryNamed);
  const country = name === undefined ? null : countryNamed(name);
  if (name === undefined || (last.isStreet && country !== 'FR')) return none;
  const [commune] = last.key === 'france' ? [] : communesCalled(last.key);
  if (commune && (name !== last.key || commune.population >= communeBeforeCountry)) return none;
  // Singapore and Monaco are also their cities.
  if (majorCity(name)?.country === country) return { country, rest: address };
  const key = last.key.slice(0, -name.length).trim();
  // "New Jersey"
  if (key === 'new') return none;
  const kept = key === '' ? [] : [{ key, text: last.text.slice(0, key.length), isStreet: last.isStreet }];
  return { country, rest: { postcode, parts: [...before, ...kept] } };
}

/** What may be a city in each part: its words without a postcode, or what follows the street. */
function cityNames(parts: readonly AddressPart[]): string[] {
  const streetAt = parts.findLastIndex((part) => part.isStreet);
  return parts.slice(Math.max(0, streetAt)).flatMap((part) => {
    const name = part.key.replace(/(?:\b[a-z]{1,2} (?=\d{4}\b))?\S*\d\S*(?: [a-z]{2}\b)?/g, '').trim();
    if (!part.isStreet) return name;
    return part === parts.at(-1) ? [name, ...endingsOf(part).filter(majorCity)] : [];
  });
}

/** "Paris, Texas", "Laval, QC", "Berlin, DE". The state stays beside a name that its country has several times. */
export function cityWithState({ parts }: Address): PlaceAbroad | null {
  const names = parts.length > 1 ? cityNames(parts) : [];
  for (const [at, name] of names.slice(0, -1).entries()) {
    const state = names[at + 1] ?? '';
    const major = majorCity(name);
    if (major?.country === state.toUpperCase()) return { city: major.name, country: major.country };
    // "Paris, New York" is two cities.
    if (departmentsNamed(state).length > 0 || state === 'new york') continue;
    const city = cityInState(name, state);
    if (city === undefined) continue;
    const { country } = city;
    if (major?.country === country && (major.state ?? city.state) === city.state)
      return { city: major.name, country };
    const isShared = citiesNamed(name).filter((one) => one.country === country).length > 1;
    return { city: isShared && country === 'US' ? `${city.name} (${city.state})` : city.name, country };
  }
  return null;
}

/** A city that GeoNames has in this country. No other word of an address is given, since it could be the street. */
export function knownCityIn({ parts }: Address, country: string): string | null {
  for (const name of cityNames(parts)) {
    const major = majorCity(name);
    const city =
      major?.country === country ? major : citiesNamed(name).find((one) => one.country === country);
    if (city) return city.name;
  }
  return null;
}

export function majorCityOf({ parts }: Address): PlaceAbroad | null {
  const city = cityNames(parts).map(majorCity).find(Boolean);
  return city ? { city: city.name, country: city.country } : null;
}

/** The first name of the address that cities abroad have, once for each of their countries. */
export function namesakesAbroad({ parts }: Address): PlaceAbroad[] {
  const cities =
    cityNames(parts)
      .map(citiesNamed)
      .find((some) => some.length > 0) ?? [];
  const byCountry = new Map(cities.map(({ name, country }) => [country, { city: name, country }]));
  const code = parts.at(-1)?.key.toUpperCase() ?? '';
  const coded = isAbroad(code) ? byCountry.get(code) : undefined;
  return coded ? [coded] : [...byCountry.values()];
}

/** The other names by which a search finds a place abroad, as plain text. */
export function searchedNames(city: string | null, country: string): string {
  const major = majorCity(city ?? '');
  const cities = major?.country === country ? major.names : [];
  return plainText([...cities, countryName(country, 'fr'), countryName(country, 'en')].join(' '));
}

/** The country of a territory abroad, which is among the codes of its perimeter. */
export function homeCountry(perimeter: readonly string[]): string | undefined {
  return perimeter.find((code) => /^[A-Z]{2}$/.test(code));
}
