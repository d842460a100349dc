import type { Lang } from '../base/i18n.ts';

export const defaultTimeZone = 'Europe/Paris';

// One zone for the instance: a sitting's hour is the hall's hour wherever the server is.
let zone = defaultTimeZone;

/** Sets the zone in which this process reads and writes days and hours. */
export function setTimeZone(name: string): void {
  zone = name;
}

/** Another IANA zone than the instance's, for a record that has its own. */
export type OwnZone = string | null | undefined;

/** Runs synchronous work whose days and hours are those of a record's own zone. */
export function inTimeZone<Value>(own: OwnZone, work: () => Value): Value {
  const instanceZone = zone;
  zone = own ?? zone;
  try {
    return work();
  } finally {
    zone = instanceZone;
  }
}

// Kept by zone: making one costs a hundred times what using it does, and every request asks for the day.
function formatter(
  locale: string,
  options: Intl.DateTimeFormatOptions,
): { format(at: Date, own?: OwnZone): string } {
  const kept = new Map<string, Intl.DateTimeFormat>();
  return {
    format: (at, own) => {
      const timeZone = own ?? zone;
      const made = kept.get(timeZone) ?? new Intl.DateTimeFormat(locale, { ...options, timeZone });
      kept.set(timeZone, made);
      return made.format(at);
    },
  };
}

const formatters = (options: Intl.DateTimeFormatOptions): Record<Lang, ReturnType<typeof formatter>> => ({
  fr: formatter('fr-FR', options),
  en: formatter('en-GB', options),
});
const instants = formatters({ dateStyle: 'long', timeStyle: 'short' });
const days = formatters({ dateStyle: 'long' });
const hours = formatters({ timeStyle: 'short' });
const seconds = formatters({ timeStyle: 'medium' });
const months = formatters({ month: 'short' });
const civilDays = formatter('sv-SE', { dateStyle: 'short' });

/** French says « 1er février », which `Intl` does not know. */
export function withOrdinal(date: string, lang: Lang): string {
  return lang === 'fr' ? date.replace(/^1 /, '1er ') : date;
}

/** A moment with its hour: « 23 novembre 2026 à 14:02 ». */
export function formatInstant(at: Date, lang: Lang, own?: OwnZone): string {
  return withOrdinal(instants[lang].format(at, own), lang);
}

export function formatDay(at: Date, lang: Lang, own?: OwnZone): string {
  return withOrdinal(days[lang].format(at, own), lang);
}

export function formatHour(at: Date, lang: Lang, own?: OwnZone): string {
  return hours[lang].format(at, own);
}

/** An hour to the second, for a receipt: « 19:42:07 ». */
export function preciseHour(at: Date, lang: Lang): string {
  return seconds[lang].format(at);
}

let lastDay = { zone, second: Number.NaN, day: '' };

/** The civil day in the instance's zone as YYYY-MM-DD: the unit of mandates and of clear days. */
export function civilDay(at: Date): string {
  // A request asks several times, and `Intl` is slow.
  const second = Math.floor(at.getTime() / 1000);
  if (lastDay.second !== second || lastDay.zone !== zone)
    lastDay = { zone, second, day: civilDays.format(at) };
  return lastDay.day;
}

export function civilDayIn(at: Date, own: OwnZone): string {
  return own ? civilDays.format(at, own) : civilDay(at);
}

/** The instance's IANA time zone. */
export function timeZone(): string {
  return zone;
}

const placeNames: Readonly<Record<string, string>> = {
  'America/Cayenne': 'Guyane',
  'America/Marigot': 'Saint-Martin',
  'America/Miquelon': 'Saint-Pierre-et-Miquelon',
  'America/St_Barthelemy': 'Saint-Barthélemy',
  'Indian/Reunion': 'La Réunion',
  'Pacific/Noumea': 'Nouméa',
};

/** « heure de Paris », "Paris time". */
export function timeZoneName(lang: Lang, own?: OwnZone): string {
  const name = own ?? zone;
  const place = placeNames[name] ?? name.slice(name.lastIndexOf('/') + 1).replaceAll('_', ' ');
  if (lang === 'en') return `${place} time`;
  return /^[AEIOU]/.test(place) ? `heure d’${place}` : `heure de ${place}`;
}

/** The short name of a civil day's month. The 15th is in the same month in every time zone. */
export function formatMonthOfDay(day: string, lang: Lang): string {
  return months[lang].format(new Date(`${day.slice(0, 7)}-15`));
}
