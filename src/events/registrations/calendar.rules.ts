// An event's calendar entry. Every file gives it the same UID, so the one with the highest sequence replaces the others.
import type { Lang } from '#kit/base/i18n.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { type CalendarEvent, iCalendar } from '#kit/formats/icalendar.ts';
import { firstParagraph } from '#kit/formats/markdown.ts';
import { eventIn, publicPlace, type TerritoryEvent } from '../core/rules.ts';
import { firstDayOf, lastDayOf } from '../core/schedule.rules.ts';
import { isActive, type Registration } from './rules.ts';

export const calendarProduct = '-//Totem//Events//EN';

export function calendarEntry(event: TerritoryEvent, url: string, lang: Lang): CalendarEvent {
  const { startsAt, endsAt, allDay, title, description } = eventIn(event, lang);
  return {
    uid: `${event.id}@${new URL(url).hostname}`,
    sequence: event.revision,
    stamp: event.updatedAt,
    start: allDay ? firstDayOf(event) : startsAt,
    end: allDay ? addDays(lastDayOf(event), 1) : endsAt,
    status: event.state === 'cancelled' ? 'CANCELLED' : 'CONFIRMED',
    summary: title,
    location: publicPlace(event, lang),
    description: firstParagraph(description),
    url,
  };
}

/** The public entry as it stands for a registrant. With a seat, it has the joining link. */
export function ownCalendarEntry(
  publicEntry: CalendarEvent,
  event: TerritoryEvent,
  row: Registration,
  now: Date,
): CalendarEvent {
  const entry = { ...publicEntry, sequence: publicEntry.sequence + row.revision, stamp: now };
  if (event.state === 'cancelled' || !isActive(row)) return { ...entry, status: 'CANCELLED' };
  if (row.state === 'waiting') return { ...entry, status: 'TENTATIVE' };
  if (event.venue !== 'online' || event.place === '' || event.state !== 'published') return entry;
  return { ...entry, location: event.place, description: `${event.place}\n\n${entry.description}`.trim() };
}

export function calendarAttachment(entry: CalendarEvent): { readonly name: string; readonly text: string } {
  return { name: 'evenement.ics', text: iCalendar({ product: calendarProduct, events: [entry] }) };
}
