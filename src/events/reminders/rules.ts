import { addDays } from '#kit/dates/calendar.ts';
import { civilDayIn, formatHour } from '#kit/dates/instant.ts';
import { givesSeats, type TerritoryEvent } from '../core/rules.ts';
import { firstDayOf } from '../core/schedule.rules.ts';

const reminderHour = '09:00';

/** From the morning before the event until it starts. An event that moves to another day gets another reminder. */
export function isReminderDue(event: TerritoryEvent, now: Date): boolean {
  const day = firstDayOf(event);
  if (!event.sendsReminder || event.remindedFor === day || !givesSeats(event, now)) return false;
  return (
    `${civilDayIn(now, event.timeZone)} ${formatHour(now, 'fr', event.timeZone)}` >=
    `${addDays(day, -1)} ${reminderHour}`
  );
}
