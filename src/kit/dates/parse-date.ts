import type { Lang } from '../base/i18n.ts';
import { ok, type Result, refuse } from '../base/result.ts';
import { tidyValue, withoutMarks } from '../base/text.ts';
import { isPartialDate, type PartialDate } from './partial-date.ts';

/** How 03/04/2012 is read. In a `mixed` column, only the dates that can be read one way are. */
export type DateOrder = 'day-first' | 'month-first' | 'mixed';
export type DateRefusal = 'DATE_UNREAD' | 'DATE_AMBIGUOUS' | 'DATE_SHORT_YEAR';

const months = [
  ['janvier', 'january', 'janv', 'jan'],
  ['fevrier', 'february', 'fevr', 'fev', 'feb'],
  ['mars', 'march', 'mar'],
  ['avril', 'april', 'avr', 'apr'],
  ['mai', 'may'],
  ['juin', 'june', 'jun'],
  ['juillet', 'july', 'juil', 'juill', 'jul'],
  ['aout', 'august', 'aug'],
  ['septembre', 'september', 'sept', 'sep'],
  ['octobre', 'october', 'oct'],
  ['novembre', 'november', 'nov'],
  ['decembre', 'december', 'dec'],
];

const time = /(?:t|,? (?:a |at )?)\d{1,2}(?::\d{2}|h).*$/;
const weekday = /^(?:le )?(?:(?:(?:lun|mar|mercre|jeu|vendre|same)di|dimanche|[a-z]{3,6}day),? )?/;
const numeric = /^(\d{1,2})[/. -](\d{1,2})[/. -](\d{4}|\d{2})(?: \D.*)?$/;

function simplified(text: string): string {
  const plain = withoutMarks(tidyValue(text), 'NFKD').toLowerCase();
  return plain.replace(weekday, '').replace(time, '').replace(/\.0$/, '');
}

/** A date as people and spreadsheets write it, at the precision it has. A time is ignored; a century is never guessed. */
export function parseDate(text: string, order: DateOrder = 'day-first'): Result<PartialDate, DateRefusal> {
  const said = simplified(text);
  const yearFirst =
    /^(\d{4})(?:[/.-](\d{1,2})(?:[/.-](\d{1,2}))?)?$/.exec(said) ?? /^(\d{4})(\d{2})(\d{2})$/.exec(said);
  if (yearFirst) return dateOf(yearFirst[1], yearFirst[2], yearFirst[3]);
  const [, first = '', second = '', year] = numeric.exec(said) ?? [];
  if (year !== undefined) {
    if (order === 'mixed' && year.length === 4 && dependsOnOrder(said)) return refuse('DATE_AMBIGUOUS');
    const monthFirst = order === 'month-first' || (order === 'mixed' && Number(second) > 12);
    return monthFirst ? dateOf(year, first, second) : dateOf(year, second, first);
  }
  const month = /^(\d{1,2})[/.-](\d{4})$/.exec(said);
  if (month) return dateOf(month[2], month[1]);
  const named =
    /^(?:(?<day>\d{1,2})(?:er|st|nd|rd|th)?[ /.-]*)?(?<month>[a-z]+)[ ,/.-]*(?<year>\d{4}|\d{2})$/.exec(
      said,
    ) ?? /^(?<month>[a-z]+)\.? (?<day>\d{1,2})(?:st|nd|rd|th)?,? (?<year>\d{4})$/.exec(said);
  const parts = named?.groups ?? {};
  const rank = months.findIndex((names) => names.includes(parts['month'] ?? ''));
  return rank < 0 ? refuse('DATE_UNREAD') : dateOf(parts['year'], String(rank + 1), parts['day']);
}

/** A typed date as YYYY-MM-DD, YYYY-MM or YYYY; null if it cannot be read. */
export function standardDate(text: string, lang?: Lang): string | null {
  // In French 03/04/2026 is 3 April. An English reader may mean 4 March, so it is not guessed.
  const date = parseDate(text, lang === 'fr' && dependsOnOrder(text) ? 'day-first' : 'mixed');
  return date.ok ? date.value : null;
}

function dateOf(year = '', month?: string, day?: string): Result<PartialDate, DateRefusal> {
  if (year.length === 2) return refuse('DATE_SHORT_YEAR');
  const date = [year, month, day].flatMap((part) => part?.padStart(2, '0') ?? []).join('-');
  return isPartialDate(date) && year >= '1000' ? ok(date) : refuse('DATE_UNREAD');
}

/** For the date of a recent event: « 21.06.24 » and « mars-24 » with their century. "March 12" may be a day, and stays. */
export function withCentury(text: string): string {
  return text.replace(
    /^(\d\d?[/.-]\d\d?[/.-]|\d\d?(?:er)?[ /.-]\p{L}{3,9}\.?[ /-]|\p{L}{3,9}\.?(?:[/-]| ?['’]))(\d\d)(?=$|\s)/u,
    (_, start: string, year: string) => `${start.replace(/ ?['’]/, ' ')}${year < '70' ? 20 : 19}${year}`,
  );
}

/** True for a date that lacks only its year: « mars », "Oct.", « 12 juin ». */
export function lacksYear(text: string): boolean {
  return /^[^\d]*(?:\d\d?)?[^\d]*$/.test(text) && /\p{L}{3}/u.test(text) && parseDate(`${text} 2000`).ok;
}

/** True for 03/04/2012; false for 23/11/2009, 04/04/2012 and 2012-03-04. */
export function dependsOnOrder(text: string): boolean {
  const [, first = '0', second = '0'] = numeric.exec(simplified(text)) ?? [];
  return Number(first) !== Number(second) && Number(first) <= 12 && Number(second) <= 12;
}

/** The order of a column, from its days above 12. Null when no cell tells. */
export function dateOrderOf(cells: Iterable<string>): DateOrder | null {
  let [dayFirst, monthFirst] = [false, false];
  for (const cell of cells) {
    const [, first = 0, second = 0] = numeric.exec(simplified(cell))?.map(Number) ?? [];
    dayFirst ||= first > 12 && first <= 31 && second <= 12;
    monthFirst ||= second > 12 && second <= 31 && first <= 12;
  }
  if (dayFirst) return monthFirst ? 'mixed' : 'day-first';
  return monthFirst ? 'month-first' : null;
}

/** A date that a spreadsheet saved as a number of days since 30 December 1899, between 1941 and 2064. */
export function parseDayNumber(text: string): PartialDate | null {
  const days = Number(/^(\d{5})(?:[.,]0+)?$/.exec(text.trim())?.[1]);
  if (!(days >= 15_000 && days <= 60_000)) return null;
  return new Date(Date.UTC(1899, 11, 30) + days * 86_400_000).toISOString().slice(0, 10);
}
