import { ok, refuse } from '#kit/base/result.ts';
import { momentOf } from '#kit/dates/calendar.ts';
import { civilDay, formatHour, timeZoneName } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { Visit } from '#kit/http/visit.ts';
import { siteWords as w } from './messages.ts';

/** A moment to come, in the site's time zone. Null is now. */
export function publishAtField({ ctx, lang }: Visit): FormField<Date | null> {
  return ask
    .group({
      day: ask.day(w.publishDay, { hint: w.publishDayHint }).named('publishDay'),
      hour: ask.hour(w.publishHour, { hint: w.inZone[lang](timeZoneName(lang)) }).named('publishHour'),
    })
    .resolve<Date>(
      ({ day, hour }) => {
        const at = momentOf(day, hour);
        if (at === null) return refuse({ field: 'hour', code: 'TIME_SKIPPED' });
        return at > ctx.now() ? ok(at) : refuse({ field: 'day', code: 'TIME_PASSED' });
      },
      (at) => ({ day: civilDay(at), hour: formatHour(at, 'en') }),
    )
    .optional();
}

/** For `schedule.island.ts`: the two labels of the form's button. */
export function scheduleData({ lang }: Visit): Record<string, string> {
  return { 'publish-now': w.publish[lang], 'publish-later': w.schedule[lang] };
}
