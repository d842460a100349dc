// When an event takes place: as moments, as the days and hours of its form, and as a sentence.
import type { Lang } from '#kit/base/i18n.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import { addDays, momentOf, type PlainDate } from '#kit/dates/calendar.ts';
import { civilDay, formatDay, formatHour, formatInstant, timeZoneName } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { EventValues } from './fields.rules.ts';

export type Schedule = Pick<EventValues, 'startsAt' | 'endsAt' | 'allDay'>;

export interface DaysAndHours {
  readonly day: PlainDate;
  readonly hour: string | null;
  readonly endHour: string | null;
  readonly endDay: PlainDate | null;
}

/** Where clocks go forward at midnight, that day starts at one. */
export function startOfDay(day: PlainDate): Date {
  return present(momentOf(day, '00:00') ?? momentOf(day, '01:00'), 'a day has a start');
}

export function isMidnight(at: Date): boolean {
  return at.getTime() === startOfDay(civilDay(at)).getTime();
}

/** The last day that an all-day event takes. */
export function lastDayOf({ startsAt, endsAt }: Pick<Schedule, 'startsAt' | 'endsAt'>): PlainDate {
  return civilDay(endsAt === null ? startsAt : new Date(endsAt.getTime() - 1));
}

/** An all-day event ends with its last day. */
export function endOf(schedule: Schedule): Date | null {
  return schedule.allDay ? startOfDay(addDays(lastDayOf(schedule), 1)) : schedule.endsAt;
}

export function hasStartHour({ startsAt, allDay }: Schedule): boolean {
  return !allDay || !isMidnight(startsAt);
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
): Result<Schedule, Objection<'HOUR_INVALID' | 'END_BEFORE_START' | 'START_HOUR_MISSING'>> {
  const { day, hour, endHour, endDay } = given;
  const startsAt = hour === null ? startOfDay(day) : momentOf(day, hour);
  if (startsAt === null) return refuse({ field: 'hour', code: 'HOUR_INVALID' });
  if (endHour === null) {
    if (hour !== null && endDay === null) return ok({ startsAt, endsAt: null, allDay: false });
    if ((endDay ?? day) < day) return refuse({ field: 'endDay', code: 'END_BEFORE_START' });
    return ok({ startsAt, endsAt: startOfDay(addDays(endDay ?? day, 1)), allDay: true });
  }
  if (hour === null) return refuse({ field: 'hour', code: 'START_HOUR_MISSING' });
  const endsAt = momentOf(endDay ?? addDays(day, endsNextDay(hour, endHour) ? 1 : 0), endHour);
  if (endsAt === null) return refuse({ field: 'endHour', code: 'HOUR_INVALID' });
  if (endsAt <= startsAt) return refuse({ field: 'endHour', code: 'END_BEFORE_START' });
  return ok({ startsAt, endsAt, allDay: false });
}

/** What `scheduleOf` reads back. The end date is left out where it goes without saying, so that the event can be moved by its date alone. */
export function daysAndHours(schedule: Schedule): DaysAndHours {
  const { startsAt, endsAt, allDay } = schedule;
  const [day, hour] = [civilDay(startsAt), formatHour(startsAt, 'fr')];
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
  const [endDay, endHour] = [civilDay(endsAt), formatHour(endsAt, 'fr')];
  const implied = addDays(day, endsNextDay(hour, endHour) ? 1 : 0);
  return { day, hour, endHour, endDay: endDay === implied ? null : endDay };
}

export function whenText(schedule: Schedule, lang: Lang): string {
  const { startsAt, endsAt, allDay } = schedule;
  const start = (hasStartHour(schedule) ? formatInstant : formatDay)(startsAt, lang);
  if (endsAt === null) return start;
  if (allDay) {
    const lastDay = lastDayOf(schedule);
    return lastDay === civilDay(startsAt) ? start : `${start} – ${formatPartialDate(lastDay, lang)}`;
  }
  return `${start} – ${(civilDay(startsAt) === civilDay(endsAt) ? formatHour : formatInstant)(endsAt, lang)}`;
}

/** With the time zone, if there is an hour. */
export function whenAndZone(schedule: Schedule, lang: Lang): string {
  const note = hasStartHour(schedule) ? timeZoneName(lang) : { fr: 'toute la journée', en: 'all day' }[lang];
  return `${whenText(schedule, lang)} (${note})`;
}
