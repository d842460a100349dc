import ical, { escape as escapeText, ICalEventStatus } from 'ical-generator';

export interface CalendarEvent {
  /** Stable for ever, whatever becomes of the event: `<id>@<host>`. */
  readonly uid: string;
  /** Grows each time what was published of the event changes (RFC 5545 §3.8.7.4). */
  readonly sequence: number;
  /** When it last changed. */
  readonly stamp: Date;
  /** For whole days, a day as YYYY-MM-DD; the end is then the day after the last (RFC 5545 §3.6.1). */
  readonly start: Date | string;
  /** Null: when it ends is not known, and no end is made up. */
  readonly end: Date | string | null;
  readonly status: 'CONFIRMED' | 'TENTATIVE' | 'CANCELLED';
  readonly summary: string;
  readonly location: string;
  readonly description: string;
  readonly url: string;
}

/** A calendar needs at least one component (RFC 5545 §3.6). A time zone is one that shows nothing. */
const utcTimeZone =
  'BEGIN:VTIMEZONE\r\nTZID:UTC\r\nBEGIN:STANDARD\r\nDTSTART:19700101T000000\r\n' +
  'TZOFFSETFROM:+0000\r\nTZOFFSETTO:+0000\r\nEND:STANDARD\r\nEND:VTIMEZONE';

/** A calendar (RFC 5545). Nothing in it depends on the moment of asking, so the same events give the same bytes. */
export function iCalendar(calendar: {
  /** Left out for an entry that belongs in the reader's own calendar. */
  readonly name?: string;
  readonly product: string;
  readonly events: readonly CalendarEvent[];
}): string {
  const written = ical({
    // The library adds the first hyphen, and escapes neither the name nor control characters.
    prodId: calendar.product.slice(1),
    name: escapeText(printable(calendar.name ?? ''), false),
    scale: 'gregorian',
    events: calendar.events.map((event) => ({
      ...event,
      id: event.uid,
      lastModified: event.stamp,
      allDay: typeof event.start === 'string',
      status: ICalEventStatus[event.status],
      summary: printable(event.summary),
      location: printable(event.location),
      description: printable(event.description),
    })),
  });
  const text = `${written}\r\n`;
  return calendar.events.length > 0 ? text : text.replace(/END:VCALENDAR\r\n$/, `${utcTimeZone}\r\n$&`);
}

function printable(text: string): string {
  return text.replace(/[^\P{Cc}\r\n]/gu, ' ');
}
