import { timeZone } from './instant.ts';
import { earliestDay, type PartialDate } from './partial-date.ts';

/** A calendar day written YYYY-MM-DD, without hour or time zone: the unit in which the law counts clear days. */
export type PlainDate = string;

/** A day that its month lacks becomes the month's last. */
function parse(date: PartialDate): Temporal.PlainDate {
  const [year = 0, month = 1, day = 1] = earliestDay(date).split('-').map(Number);
  return Temporal.PlainDate.from({ year, month, day });
}

/** True for a day that exists in the Gregorian calendar: 2022-02-29 and the year 0000 do not. */
export function isPlainDate(text: string): boolean {
  return (
    /^(?!0000)\d{4}-(0[1-9]|1[0-2])-(?!00)\d{2}$/.test(text) && parse(text).day === Number(text.slice(8))
  );
}

/** The last day that a date can mean: « 2014 » → 2014-12-31, « 2015-02 » → 2015-02-28. */
export function lastDay(date: PartialDate): PlainDate {
  if (date.length === 10) return date;
  return date.length === 4 ? `${date}-12-31` : parse(date).with({ day: 31 }).toString();
}

/** The day so many days later, or earlier when negative. */
export function addDays(day: PartialDate, days: number): PlainDate {
  return parse(day).add({ days }).toString();
}

/** The same day so many months later, or the last day of that month. */
export function addMonths(day: PartialDate, months: number): PlainDate {
  return parse(day).add({ months }).toString();
}

/** Whole days from one day to another; negative when the second comes first. */
export function daysBetween(from: PlainDate, to: PlainDate): number {
  return parse(from).until(parse(to)).days;
}

/**
 * The moment of a civil day and hour in the instance's zone: `2026-12-03` and `18:30`. Null when either is unreadable or does not exist
 * (31 February; 02:30 on the night when clocks go forward). Of the two 02:30 of autumn, the first.
 */
export function momentOf(date: string, time: string, ownZone?: string | null): Date | null {
  if (!isPlainDate(date) || date < '1000' || !/^([01]\d|2[0-3]):[0-5]\d$/.test(time)) return null;
  const { year, month, day } = parse(date);
  const [hour, minute] = time.split(':').map(Number);
  const at = Temporal.ZonedDateTime.from({ year, month, day, hour, minute, timeZone: ownZone ?? timeZone() });
  return at.day === day && at.hour === hour && at.minute === minute ? new Date(at.epochMilliseconds) : null;
}
