import { parseCountry } from '#kit/base/countries.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { cleanCell } from '#kit/fields/cells.ts';
import type { Objection } from '#kit/http/objection.ts';
import { readPlace } from '#register/actors/actors/read-place.rules.ts';
import { isAbroad } from '#register/actors/core/country.rules.ts';
import type { PlaceAbroad } from '#register/actors/places/abroad.rules.ts';

type AbroadRefusal = Objection<'COUNTRY_UNKNOWN' | 'CITY_TOO_LONG'>;

/** The city and the country of a territory; null for one in France. A large city needs no country. */
export function readTerritoryAbroad(typed: {
  readonly city: string;
  readonly country: string;
}): Result<PlaceAbroad | null, AbroadRefusal> {
  const city = cleanCell(typed.city).text.replaceAll('\n', ' ') || null;
  if (city && city.length > 100) return refuse({ field: 'city', code: 'CITY_TOO_LONG' });
  const unknown = { field: 'country', code: 'COUNTRY_UNKNOWN' } as const;
  if (typed.country === '') {
    const known = city === null ? null : readPlace({ commune: city }).abroad;
    return city === null || known ? ok(known) : refuse(unknown);
  }
  const country = parseCountry(typed.country);
  return country !== null && isAbroad(country) ? ok({ city, country }) : refuse(unknown);
}

export const abroadWords = {
  city: { fr: 'Ville (hors de France)', en: 'City (outside France)' },
  country: { fr: 'Pays (hors de France)', en: 'Country (outside France)' },
  countryHint: {
    fr: 'Toutes les organisations de ce pays comptent dans le territoire, quelle que soit leur ville.',
    en: 'Every organisation in this country counts as in the territory, whatever its city.',
  },
  wholeCountry: {
    fr: (country: string) =>
      `Tout le pays compte dans le territoire\u00a0: ${country}, quelle que soit la ville.`,
    en: (country: string) => `The whole country counts as in the territory: ${country}, whatever the city.`,
  },
} as const;

export const abroadRefusals = {
  COUNTRY_UNKNOWN: {
    fr: 'Saisissez un pays étranger par son nom ou son code : Canada, CA. En France, laissez la ville et le pays vides.',
    en: 'Enter a country other than France by its name or code: Canada, CA. In France, leave the city and country blank.',
  },
  CITY_TOO_LONG: { fr: 'Saisissez 100 caractères au plus.', en: 'Enter 100 characters or fewer.' },
} as const;
