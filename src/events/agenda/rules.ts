import { firstParagraph } from '#kit/formats/markdown.ts';
import type { TerritoryEvent } from '../core/rules.ts';
import { firstDayOf, hasStartHour, lastDayOf } from '../core/schedule.rules.ts';

/** Null without a capacity. */
export function seatsLeft({ capacity, registered }: TerritoryEvent): number | null {
  return capacity === null ? null : Math.max(0, capacity - registered);
}

/** Closing the registrations of an online event does not make its link public. */
export function needsNoSeat(event: TerritoryEvent): boolean {
  const { takesRegistrations, registrationUrl, registered, waiting } = event;
  return !takesRegistrations && !registrationUrl && registered + waiting === 0;
}

export function hasPublicLink(event: TerritoryEvent): boolean {
  return needsNoSeat(event) && !event.membersOnly;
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
