import { countryName } from '#kit/base/countries.ts';
import type { Lang } from '#kit/base/i18n.ts';

/** Each overseas territory has a country code of its own, but its towns are communes. */
export const overseasDepartments: Readonly<Record<string, string>> = {
  ...{ GP: '971', MQ: '972', GF: '973', RE: '974', PM: '975', YT: '976' },
  ...{ BL: '977', MF: '978', TF: '984', WF: '986', PF: '987', NC: '988' },
};

export function isAbroad(country: string): boolean {
  return country !== 'FR' && !Object.hasOwn(overseasDepartments, country);
}

/** The fields of an actor that has no commune because it is abroad. */
export const abroadKeys: readonly string[] = ['city', 'country'];

interface Located {
  readonly commune?: string | null;
  readonly city?: string | null;
  readonly country?: string | null;
}

/** « Grenoble », or « Berlin, Allemagne ». */
export function placeText({ commune, city, country }: Located, lang: Lang): string | null {
  return commune ?? ([city, country && countryName(country, lang)].filter(Boolean).join(', ') || null);
}
