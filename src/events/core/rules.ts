import type { Lang, Said } from '#kit/base/i18n.ts';
import { civilDayIn } from '#kit/dates/instant.ts';
import { isWithin, type Period, wholeYear } from '#kit/dates/period.ts';
import type { EventValues } from './fields.rules.ts';
import { firstDayOf, hasStartHour } from './schedule.rules.ts';

export const eventsPath = '/territoire/evenements';

/** Announced whenever an event is saved, for the public menu. */
export const agendaTopic = 'events/agenda';

export interface Picture {
  readonly sha256: string;
  readonly width: number;
  readonly height: number;
  readonly alt: Said;
  readonly credit: string | null;
}

export interface TerritoryEvent extends EventValues {
  readonly id: string;
  /** The end of its public address. */
  readonly slug: string;
  readonly formerSlugs: readonly string[];
  readonly state: 'draft' | 'published' | 'cancelled';
  readonly revision: number;
  readonly updatedAt: Date;
  readonly picture: Picture | null;
  /** The first day that the last reminder gave. */
  readonly remindedFor: string | null;
  readonly registered: number;
  readonly waiting: number;
  /** Null until somebody is marked present. */
  readonly attended: number | null;
}

export function publicEventPath({ slug }: Pick<TerritoryEvent, 'slug'>): string {
  return `/agenda/${slug}`;
}

/** The event with the title and the text that a reader of this language gets. */
export function eventIn<Event extends EventValues>(event: Event, lang: Lang): Event {
  if (lang === 'fr') return event;
  return {
    ...event,
    title: event.titleEn ?? event.title,
    description: event.descriptionEn ?? event.description,
  };
}

/** It changes with the picture, since link previews keep what they have read. */
export function picturePath({ id, picture }: TerritoryEvent): string {
  return `/agenda/${id}/image.jpg?v=${picture?.sha256.slice(0, 12)}`;
}

export function registrationsPath({ id }: Pick<TerritoryEvent, 'id'>): string {
  return `${eventsPath}/${id}/inscrits`;
}

export function checkInPath({ id }: TerritoryEvent): string {
  return `${eventsPath}/${id}/presences`;
}

/** Without an end, an event lasts until the end of its day. */
export function isOver({ startsAt, endsAt, timeZone }: EventValues, now: Date): boolean {
  return endsAt === null ? civilDayIn(now, timeZone) > civilDayIn(startsAt, timeZone) : now >= endsAt;
}

/** Seats are given, by the public form or from the waiting list, until the event starts; without a start time, through its first day. */
export function givesSeats(event: TerritoryEvent, now: Date): boolean {
  const { state, startsAt, timeZone } = event;
  return (
    state === 'published' &&
    (hasStartHour(event) ? now < startsAt : civilDayIn(now, timeZone) <= civilDayIn(startsAt, timeZone))
  );
}

/** Never the link of an online event. */
export function publicPlace({ venue, place }: EventValues, lang: Lang): string {
  return venue === 'online' ? { fr: 'En ligne', en: 'Online' }[lang] : place;
}

export interface EventYear {
  /** Published events that start in the year and have started. */
  readonly count: number;
  readonly inOwnBuilding: number;
  /** Seats, walk-ins included, without waiting lists. A person counts once for each event. */
  readonly registered: number;
  /** At the events where attendance was recorded; null if it was at none. */
  readonly attended: number | null;
  readonly withAttendance: number;
}

/** The published events that start in the year or the period, and have started. */
export function heldIn(
  events: readonly TerritoryEvent[],
  when: number | Period,
  now: Date,
): TerritoryEvent[] {
  const period = typeof when === 'number' ? wholeYear(when) : when;
  return events.filter(
    (one) => one.state === 'published' && one.startsAt <= now && isWithin(firstDayOf(one), period),
  );
}

export function yearTotals(
  events: readonly TerritoryEvent[],
  when: number | Period,
  now: Date,
): EventYear | null {
  const held = heldIn(events, when, now);
  if (held.length === 0) return null;
  const attendances = held.flatMap((one) => one.attended ?? []);
  return {
    count: held.length,
    inOwnBuilding: held.filter((one) => one.venue === 'own').length,
    registered: held.reduce((sum, one) => sum + one.registered, 0),
    attended: attendances.length === 0 ? null : attendances.reduce((sum, one) => sum + one, 0),
    withAttendance: attendances.length,
  };
}
