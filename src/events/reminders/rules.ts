import { addDays } from '#kit/dates/calendar.ts';
import { civilDay, formatHour } from '#kit/dates/instant.ts';
import { givesSeats, type TerritoryEvent } from '../core/rules.ts';

const reminderHour = '09:00';

/** From the morning before the event until it starts. An event that moves to another day gets another reminder. */
export function isReminderDue(event: TerritoryEvent, now: Date): boolean {
  const day = civilDay(event.startsAt);
  if (!event.sendsReminder || event.remindedFor === day || !givesSeats(event, now)) return false;
  return `${civilDay(now)} ${formatHour(now, 'fr')}` >= `${addDays(day, -1)} ${reminderHour}`;
}
