import type { Lang } from '#kit/base/i18n.ts';
import { ok, type Result } from '#kit/base/result.ts';
import { findTerritory, type NamedTerritory, territoriesNamed } from '#register/public.ts';

/** Something typed that is no territory, or is several: `choices` are then their codes. */
export interface TerritoryFault {
  readonly typed: string;
  readonly choices: readonly NamedTerritory[];
}

const faultsMax = 100;

/**
 * Reads where a candidature applies: codes (« 38185 », « 200040715 », « 38 ») or names, one a line or parted by commas. What is within
 * another one typed is dropped: a commune of a typed EPCI adds nothing. The first faults at once.
 */
export function readTerritories(text: string): Result<readonly NamedTerritory[], TerritoryFault> {
  const typed = [
    ...new Set(
      text
        .split('\n')
        .flatMap((line) => (isOnePlace(line) ? [line] : line.split(/[,;]+/)))
        .map((one) => one.trim()),
    ),
  ].filter((one) => one !== '');
  const read = typed.map((one) => ({ typed: one, choices: meant(one) }));
  const faults = read.filter((one) => one.choices.length !== 1).slice(0, faultsMax);
  if (faults.length > 0) return { ok: false, refusals: faults };
  const all = [...new Map(read.flatMap((one) => one.choices).map((one) => [one.code, one])).values()];
  const holders = Map.groupBy(
    all.flatMap((one) => {
      const communes = new Set(one.communes);
      return one.communes.map((code) => ({ code, communes }));
    }),
    ({ code }) => code,
  );
  const isWithinAnother = (one: NamedTerritory): boolean =>
    holders.get(one.communes[0] ?? '')?.some(({ communes }) => isWithin(one, communes)) ?? false;
  return ok(all.filter((one) => !isWithinAnother(one)));
}

/** « Name (code) », as the territory's perimeter is written: the name may hold commas. */
function isOnePlace(line: string): boolean {
  return meant(line.trim()).some(({ name, code }) => line.trim() === `${name} (${code})`);
}

function meant(typed: string): readonly NamedTerritory[] {
  const code = findTerritory(/\((\w+)\)$/.exec(typed)?.[1] ?? typed.replaceAll(' ', ''));
  if (code !== null) return [code];
  // The look-up drops « sur Loire » and the like, so it also finds longer names.
  const named = territoriesNamed(typed);
  const whole = typed.replace(/\bst(e?)\b/gi, 'saint$1');
  const exact = named.filter(({ name }) => alike.compare(name, whole) === 0);
  return exact.length === 1 ? exact : named;
}

function isWithin(one: NamedTerritory, communes: ReadonlySet<string>): boolean {
  // Two that are made of the same communes (Paris is one and a department): the first typed stays.
  return communes.size > one.communes.length && one.communes.every((code) => communes.has(code));
}

/** The communes that two sets of codes share (LBL-13); none when they do not overlap. */
export function sharedCommunes(one: readonly string[], other: readonly string[]): string[] {
  const theirs = new Set(communesOf(other));
  return communesOf(one).filter((code) => theirs.has(code));
}

export function communesOf(codes: readonly string[]): string[] {
  return [...new Set(codes.flatMap((code) => findTerritory(code)?.communes ?? []))];
}

/** Where a hub or a community abroad applies (F4.4): a city, and its country by ISO 3166-1. */
export interface PlaceAbroad {
  readonly city: string;
  readonly country: string;
}

const names = {
  fr: new Intl.DisplayNames('fr', { type: 'region', fallback: 'none' }),
  en: new Intl.DisplayNames('en', { type: 'region', fallback: 'none' }),
};
const alike = new Intl.Collator('fr', { sensitivity: 'base', ignorePunctuation: true });
/** France with its overseas, then the codes that name no country. */
const notAbroad = 'FR GP MQ GF RE YT BL MF PM NC PF WF TF CP EU EZ UN QO XA XB ZZ'.split(' ');

/** Reads « New York, États-Unis »: the country comes last, in French, in English or by its code. Null for anything else. */
export function readPlaceAbroad(text: string): PlaceAbroad | null {
  const comma = text.lastIndexOf(',');
  const [city, typed] = [text.slice(0, comma).trim(), text.slice(comma + 1).trim()];
  if (comma < 0 || city === '' || city.length > 150) return null;
  const country = countries().find((code) =>
    [code, names.fr.of(code), names.en.of(code)].some((name) => name && alike.compare(name, typed) === 0),
  );
  return country === undefined ? null : { city, country };
}

/** Codes in force only: « DD » is still named « Allemagne ». */
function countries(): string[] {
  const letters = [...'ABCDEFGHIJKLMNOPQRSTUVWXYZ'];
  return letters
    .flatMap((first) => letters.map((second) => first + second))
    .filter((code) => names.fr.of(code) && new Intl.Locale(`und-${code}`).region === code)
    .filter((code) => !notAbroad.includes(code));
}

export function placeSaid({ city, country }: PlaceAbroad, lang: Lang): string {
  return `${city}, ${names[lang].of(country) ?? country}`;
}

/** Two candidatures abroad are on the same ground (LBL-13) when they name one city, whatever the case and the accents. */
export function isSameCity(one: PlaceAbroad | null, other: PlaceAbroad | null): boolean {
  return one !== null && one.country === other?.country && alike.compare(one.city, other.city) === 0;
}
