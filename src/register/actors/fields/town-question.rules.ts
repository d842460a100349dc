// In a territory abroad, a public form asks one question for the town, which fills either the commune or the city and the country.
import type { Lang } from '#kit/base/i18n.ts';
import type { CellValue } from '#kit/fields/field.ts';
import { abroadKeys, placeText } from '../core/country.rules.ts';
import type { Field } from './field.rules.ts';

type Values = Readonly<Record<string, CellValue>>;

/** The city and the country, for a territory abroad. */
export function abroadFields(all: readonly Field[]): Field[] {
  return all.some((one) => one.cityAbroad) ? all.filter(({ key }) => abroadKeys.includes(key)) : [];
}

const townLabel = { fr: 'Ville', en: 'City' } as const;

/** Without those that the town's question fills. */
export function askedFields(fields: readonly Field[]): Field[] {
  const filled = abroadFields(fields);
  return fields
    .filter((one) => !filled.includes(one))
    .map((one) => (one.cityAbroad ? { ...one, label: townLabel } : one));
}

/** What the town's question shows for an organisation that has no commune. */
export function cityText(values: Values, lang: Lang): string {
  const [city, country] = abroadKeys.map((key) => values[key]?.toString());
  return placeText({ city, country }, lang) ?? '';
}

/** Null if this is no town, or not one abroad. */
export function cityValues({ cityAbroad }: Field, text: string): Values | null {
  const place = cityAbroad?.(text);
  return place ? { commune: null, ...place } : null;
}
