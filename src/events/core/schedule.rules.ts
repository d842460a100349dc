// When an event takes place: as moments, as the days and hours of its form, and as a sentence.
import type { Lang } from '#kit/base/i18n.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import { addDays, momentOf, type PlainDate } from '#kit/dates/calendar.ts';
import {
  civilDayIn,
  formatDay,
  formatHour,
  formatInstant,
  type OwnZone,
  timeZoneName,
} from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { EventValues } from './fields.rules.ts';

export type Schedule = Pick<EventValues, 'startsAt' | 'endsAt' | 'allDay'> &
  Partial<Pick<EventValues, 'timeZone'>>;

export interface DaysAndHours {
  readonly day: PlainDate;
  readonly hour: string | null;
  readonly endHour: string | null;
  readonly endDay: PlainDate | null;
}

/** Where clocks go forward at midnight, that day starts at one. */
export function startOfDay(day: PlainDate, timeZone: OwnZone): Date {
  return present(momentOf(day, '00:00', timeZone) ?? momentOf(day, '01:00', timeZone), 'a day has a start');
}

export function isMidnight(at: Date, timeZone: OwnZone): boolean {
  return at.getTime() === startOfDay(civilDayIn(at, timeZone), timeZone).getTime();
}

export function firstDayOf({ startsAt, timeZone }: Pick<Schedule, 'startsAt' | 'timeZone'>): PlainDate {
  return civilDayIn(startsAt, timeZone);
}

/** The last day that an all-day event takes. */
export function lastDayOf({ startsAt, endsAt, timeZone }: Omit<Schedule, 'allDay'>): PlainDate {
  return civilDayIn(endsAt === null ? startsAt : new Date(endsAt.getTime() - 1), timeZone);
}

/** An all-day event ends with its last day. */
export function endOf(schedule: Schedule): Date | null {
  return schedule.allDay ? startOfDay(addDays(lastDayOf(schedule), 1), schedule.timeZone) : schedule.endsAt;
}

export function hasStartHour({ startsAt, allDay, timeZone }: Schedule): boolean {
  return !allDay || !isMidnight(startsAt, timeZone);
}

/**
 * Whether an end before the start, given without a date, is on the next day: it is by 06:00, or within twelve hours. From 14:00 to
 * 12:00 is more likely a mistake than 22 hours.
 */
function endsNextDay(hour: string, endHour: string): boolean {
  const minutes = (time: string): number => Number(time.slice(0, 2)) * 60 + Number(time.slice(3));
  return endHour < hour && (endHour <= '06:00' || minutes(hour) - minutes(endHour) >= 12 * 60);
}

export function scheduleOf(
  given: DaysAndHours,
  timeZone?: OwnZone,
): Result<Schedule, Objection<'HOUR_INVALID' | 'END_BEFORE_START' | 'START_HOUR_MISSING'>> {
  const { day, hour, endHour, endDay } = given;
  const startsAt = hour === null ? startOfDay(day, timeZone) : momentOf(day, hour, timeZone);
  if (startsAt === null) return refuse({ field: 'hour', code: 'HOUR_INVALID' });
  if (endHour === null) {
    if (hour !== null && endDay === null) return ok({ startsAt, endsAt: null, allDay: false });
    if ((endDay ?? day) < day) return refuse({ field: 'endDay', code: 'END_BEFORE_START' });
    return ok({ startsAt, endsAt: startOfDay(addDays(endDay ?? day, 1), timeZone), allDay: true });
  }
  if (hour === null) return refuse({ field: 'hour', code: 'START_HOUR_MISSING' });
  const endsAt = momentOf(endDay ?? addDays(day, endsNextDay(hour, endHour) ? 1 : 0), endHour, timeZone);
  if (endsAt === null) return refuse({ field: 'endHour', code: 'HOUR_INVALID' });
  if (endsAt <= startsAt) return refuse({ field: 'endHour', code: 'END_BEFORE_START' });
  return ok({ startsAt, endsAt, allDay: false });
}

/** What `scheduleOf` reads back. The end date is left out where it goes without saying, so that the event can be moved by its date alone. */
export function daysAndHours(schedule: Schedule): DaysAndHours {
  const { startsAt, endsAt, allDay, timeZone } = schedule;
  const [day, hour] = [civilDayIn(startsAt, timeZone), formatHour(startsAt, 'fr', timeZone)];
  if (allDay) {
    const [lastDay, isTimed] = [lastDayOf(schedule), hasStartHour(schedule)];
    return {
      day,
      hour: isTimed ? hour : null,
      endHour: null,
      endDay: isTimed || lastDay > day ? lastDay : null,
    };
  }
  if (endsAt === null) return { day, hour, endHour: null, endDay: null };
  const [endDay, endHour] = [civilDayIn(endsAt, timeZone), formatHour(endsAt, 'fr', timeZone)];
  const implied = addDays(day, endsNextDay(hour, endHour) ? 1 : 0);
  return { day, hour, endHour, endDay: endDay === implied ? null : endDay };
}

function localText(schedule: Schedule, lang: Lang): string {
  const { startsAt, endsAt, allDay, timeZone } = schedule;
  const start = (hasStartHour(schedule) ? formatInstant : formatDay)(startsAt, lang, timeZone);
  if (endsAt === null) return start;
  if (allDay) {
    const lastDay = lastDayOf(schedule);
    return lastDay === civilDayIn(startsAt, timeZone)
      ? start
      : `${start} – ${formatPartialDate(lastDay, lang)}`;
  }
  return `${start} – ${(civilDayIn(startsAt, timeZone) === civilDayIn(endsAt, timeZone) ? formatHour : formatInstant)(endsAt, lang, timeZone)}`;
}

/** An hour in another zone than the site's always names it. */
export function whenText(schedule: Schedule, lang: Lang): string {
  return (schedule.timeZone && hasStartHour(schedule) ? whenAndZone : localText)(schedule, lang);
}

/** With the time zone, if there is an hour. */
export function whenAndZone(schedule: Schedule, lang: Lang): string {
  const note = hasStartHour(schedule)
    ? timeZoneName(lang, schedule.timeZone)
    : { fr: 'toute la journée', en: 'all day' }[lang];
  return `${localText(schedule, lang)} (${note})`;
}
