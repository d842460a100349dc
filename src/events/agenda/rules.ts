import type { Lang } from '#kit/base/i18n.ts';
import { addDays } from '#kit/dates/calendar.ts';
import type { CalendarEvent } from '#kit/formats/icalendar.ts';
import { firstParagraph } from '#kit/formats/markdown.ts';
import { publicPlace, type TerritoryEvent } from '../core/rules.ts';
import { firstDayOf, hasStartHour, lastDayOf } from '../core/schedule.rules.ts';

/** Null without a capacity. */
export function seatsLeft({ capacity, registered }: TerritoryEvent): number | null {
  return capacity === null ? null : Math.max(0, capacity - registered);
}

/** Closing the registrations of an online event does not make its link public. */
export function needsNoSeat({ takesRegistrations, registered, waiting }: TerritoryEvent): boolean {
  return !takesRegistrations && registered + waiting === 0;
}

export function hasPublicLink(event: TerritoryEvent): boolean {
  return needsNoSeat(event) && !event.membersOnly;
}

export function calendarEntry(event: TerritoryEvent, url: string, lang: Lang): CalendarEvent {
  const { startsAt, endsAt, allDay } = event;
  return {
    uid: `${event.id}@${new URL(url).hostname}`,
    sequence: event.revision,
    stamp: event.updatedAt,
    start: allDay ? firstDayOf(event) : startsAt,
    end: allDay ? addDays(lastDayOf(event), 1) : endsAt,
    status: event.state === 'cancelled' ? 'CANCELLED' : 'CONFIRMED',
    summary: event.title,
    location: publicPlace(event, lang),
    description: firstParagraph(event.description),
    url,
  };
}

/** With the joining link, for somebody who has a seat. */
export function seatedCalendarEntry(event: TerritoryEvent, url: string, lang: Lang): CalendarEvent {
  const entry = calendarEntry(event, url, lang);
  if (event.venue !== 'online' || event.place === '' || event.state !== 'published') return entry;
  return { ...entry, location: event.place, description: `${event.place}\n\n${entry.description}`.trim() };
}

/** A schema.org Event. */
export function eventJsonLd(event: TerritoryEvent, url: string, organiser: string): object {
  const isOnline = event.venue === 'online';
  return {
    '@type': 'Event',
    name: event.title,
    url,
    description: firstParagraph(event.description) || undefined,
    startDate: hasStartHour(event) ? event.startsAt : firstDayOf(event),
    endDate: event.allDay ? lastDayOf(event) : (event.endsAt ?? undefined),
    eventStatus: `https://schema.org/Event${event.state === 'cancelled' ? 'Cancelled' : 'Scheduled'}`,
    eventAttendanceMode: `https://schema.org/${isOnline ? 'Online' : 'Offline'}EventAttendanceMode`,
    location: isOnline
      ? { '@type': 'VirtualLocation', url }
      : { '@type': 'Place', name: event.place, address: event.place },
    organizer: { '@type': 'Organization', name: organiser },
    maximumAttendeeCapacity: event.capacity ?? undefined,
  };
}
