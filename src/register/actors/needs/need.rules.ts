// What a company is looking for: see docs/reference/register-actors.md#needs.
import { countryName } from '#kit/base/countries.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { addDays, addMonths } from '#kit/dates/calendar.ts';

export const needKinds = ['investors', 'customers', 'hiring', 'partners'] as const;
export type NeedKind = (typeof needKinds)[number];

/** For forms and the team's table. */
export const needNames: Readonly<Record<NeedKind, Said>> = {
  investors: { fr: 'Investisseurs', en: 'Investors' },
  customers: { fr: 'Clients', en: 'Customers' },
  hiring: { fr: 'Personnes à recruter', en: 'People to hire' },
  partners: { fr: 'Partenaires', en: 'Partners' },
};

/** What a visitor reads about the company. */
export const needLabels: Readonly<Record<NeedKind, Said>> = {
  investors: { fr: 'Lève des fonds', en: 'Raising funds' },
  customers: { fr: 'Cherche des clients', en: 'Seeking customers' },
  hiring: { fr: 'Recrute', en: 'Hiring' },
  partners: { fr: 'Cherche des partenaires', en: 'Seeking partners' },
};

export const needFilterLabels = {
  need: { fr: 'Besoins', en: 'Needs' },
  country: { fr: 'Pays des partenaires recherchés', en: 'Seeking partners in' },
} as const satisfies Record<string, Said>;

export interface Need {
  readonly kind: NeedKind;
  readonly isPublic: boolean;
  /** Its last day. */
  readonly endsOn: string;
  readonly note: string | null;
  /** ISO codes, in order. Only partners have some. */
  readonly countries: readonly string[];
}

export interface StoredNeed extends Need {
  /** The day on which it was last entered, changed or extended. */
  readonly changedOn: string;
}

export const noteLengthMax = 200;
export const needMonthsMax = 24;
/** How long a need lasts unless another date is entered, and what an extension adds. */
const usualMonths = 6;
const noticeDays = 14;

export function hasLapsed({ endsOn }: Pick<Need, 'endsOn'>, day: string): boolean {
  return endsOn < day;
}

export function usualEnd(from: string): string {
  return addMonths(from, usualMonths);
}

/** On `day`, companies are asked about the needs that end by this date. */
export function noticeLimit(day: string): string {
  return addDays(day, noticeDays);
}

export function extendedEnd(need: Need, day: string): string {
  return usualEnd(hasLapsed(need, day) ? day : need.endsOn);
}

export function inKindOrder<One extends Pick<Need, 'kind'>>(needs: readonly One[]): One[] {
  return needs.toSorted((a, b) => needKinds.indexOf(a.kind) - needKinds.indexOf(b.kind));
}

export function countriesText(countries: readonly string[], lang: Lang): string {
  return countries
    .map((code) => countryName(code, lang))
    .sort((a, b) => a.localeCompare(b, lang))
    .join(', ');
}

/** "Seeking partners (Germany, Japan)". */
export function needText({ kind, countries }: Need, lang: Lang, names = needLabels): string {
  return names[kind][lang] + (countries.length > 0 ? ` (${countriesText(countries, lang)})` : '');
}
