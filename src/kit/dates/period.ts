import type { Lang } from '../base/i18n.ts';
import { lastDay, type PlainDate } from './calendar.ts';
import { earliestDay, formatPartialDate, type PartialDate } from './partial-date.ts';

/** Both days are included. */
export interface Period {
  readonly from: PlainDate;
  readonly to: PlainDate;
}

export function wholeYear(year: number): Period {
  return { from: `${year}-01-01`, to: `${year}-12-31` };
}

/** Whether every day that the date can mean is in the period. */
export function isWithin(date: PartialDate, { from, to }: Period): boolean {
  return from <= earliestDay(date) && lastDay(date) <= to;
}

/** Whether the date is too vague to tell, as 2026 is for its first half. */
export function isPartlyWithin(date: PartialDate, period: Period): boolean {
  return earliestDay(date) <= period.to && period.from <= lastDay(date) && !isWithin(date, period);
}

/** « du 1er janvier au 30 juin 2026 » */
export function formatPeriod({ from, to }: Period, lang: Lang): string {
  const start = formatPartialDate(from, lang).replace(` ${to.slice(0, 4)}`, '');
  const end = formatPartialDate(to, lang);
  return lang === 'fr' ? `du ${start} au ${end}` : `from ${start} to ${end}`;
}
