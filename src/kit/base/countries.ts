import { type Lang, languages, type Said } from './i18n.ts';
import { plainWords } from './text.ts';

const names: Said<Intl.DisplayNames> = {
  fr: new Intl.DisplayNames('fr', { type: 'region', fallback: 'none' }),
  en: new Intl.DisplayNames('en', { type: 'region', fallback: 'none' }),
};

export function countryName(code: string, lang: Lang): string {
  return names[lang].of(code) ?? code;
}

const notCountries = new Set(['EU', 'EZ', 'QO', 'UN', 'XA', 'XB', 'ZZ']);
const aliases = {
  usa: 'US',
  uk: 'GB',
  angleterre: 'GB',
  england: 'GB',
  'hong kong': 'HK',
  uae: 'AE',
  coree: 'KR',
  fra: 'FR',
  'france metropolitaine': 'FR',
  'ile de la reunion': 'RE',
  'united states of america': 'US',
  'etats unis d amerique': 'US',
  'great britain': 'GB',
  'grande bretagne': 'GB',
  scotland: 'GB',
  ecosse: 'GB',
  wales: 'GB',
  korea: 'KR',
  'republic of korea': 'KR',
  deutschland: 'DE',
  espana: 'ES',
  italia: 'IT',
  schweiz: 'CH',
  belgie: 'BE',
  nederland: 'NL',
  'the netherlands': 'NL',
  holland: 'NL',
  'czech republic': 'CZ',
  'republique tcheque': 'CZ',
  turkey: 'TR',
  'ivory coast': 'CI',
  'ile maurice': 'MU',
  'viet nam': 'VN',
};

let byName: Map<string, string> | undefined;

function listCountries(): Map<string, string> {
  const letters = [...'ABCDEFGHIJKLMNOPQRSTUVWXYZ'];
  const all = new Map(Object.entries(aliases));
  for (const code of letters.flatMap((first) => letters.map((second) => first + second))) {
    // A former code, such as DD, has the name of its successor.
    const isCurrent = new Intl.Locale(`und-${code}`).region === code;
    if (!isCurrent || notCountries.has(code) || names.en.of(code) === undefined) continue;
    for (const name of [code, ...languages.map((lang) => countryName(code, lang))])
      all.set(plainWords(name), code);
  }
  return all;
}

/** The ISO 3166 code of a country given by its code or its French or English name. */
export function parseCountry(text: string): string | null {
  byName ??= listCountries();
  return byName.get(plainWords(text)) ?? null;
}

export function countryCodes(): string[] {
  byName ??= listCountries();
  return [...new Set(byName.values())];
}
