import { parseCountry } from '#kit/base/countries.ts';
import { readPlace, typedCityAbroad, typedCommune } from '#register/actors/actors/read-place.rules.ts';
import type { ShownFacts } from '#register/actors/actors/values.rules.ts';
import { isAbroad } from '#register/actors/core/country.rules.ts';
import { homeCountry } from '#register/actors/places/abroad.rules.ts';

type PlaceTexts = Partial<Record<'commune' | 'city' | 'country', readonly string[]>>;

/** A city abroad that was typed as the town goes to the fields made for it. Nothing moves for a form that lacks them. */
export function movedAbroad(
  texts: PlaceTexts,
  postcode: string,
  shown: ShownFacts,
  perimeter: readonly string[],
): PlaceTexts {
  const [commune = '', city = '', country = ''] = [texts.commune, texts.city, texts.country].map((one) =>
    one?.[0]?.trim(),
  );
  const [held] = shown.get('commune') ?? [];
  const isNew = commune !== '' && (typeof held !== 'object' || held.name !== commune);
  if (texts.country === undefined || !isNew || city !== '') return {};
  const code = parseCountry(country);
  if (country !== '' && (code === null || !isAbroad(code))) return {};
  const isNewCountry = code !== null && code !== shown.get('country')?.[0];
  if (!isNewCountry && !homeCountry(perimeter) && typedCommune(commune, postcode, perimeter)) return {};
  const isAtHome = country === '' && homeCountry(perimeter) !== undefined;
  const abroad = isAtHome
    ? typedCityAbroad(commune, postcode, perimeter)
    : readPlace({ commune, postcode, country }, { perimeter }).abroad;
  return abroad?.city ? { commune: [], city: [abroad.city], country: [abroad.country] } : {};
}
