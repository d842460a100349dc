import type { Lang } from '#kit/base/i18n.ts';
import { civilDay, formatHour, formatInstant } from '#kit/dates/instant.ts';

export const eventsPath = '/territoire/evenements';

/** Announced whenever an event is saved, for the public menu. */
export const agendaTopic = 'events/agenda';

export const venues = ['own', 'elsewhere', 'online'] as const;

export interface EventValues {
  readonly title: string;
  /** Markdown. */
  readonly description: string;
  readonly startsAt: Date;
  readonly endsAt: Date | null;
  /** `own` is the territory's own building. */
  readonly venue: (typeof venues)[number];
  /** An address, or the link of an online event, which may be empty. Show it with `publicPlace`. */
  readonly place: string;
  readonly takesRegistrations: boolean;
  readonly capacity: number | null;
}

export interface TerritoryEvent extends EventValues {
  readonly id: string;
  readonly state: 'draft' | 'published' | 'cancelled';
  readonly revision: number;
  readonly updatedAt: Date;
  readonly registered: number;
  readonly waiting: number;
  /** Null until somebody is marked present. */
  readonly attended: number | null;
}

export function registrationsPath({ id }: Pick<TerritoryEvent, 'id'>): string {
  return `${eventsPath}/${id}/inscrits`;
}

/** Without an end, an event lasts until the end of its day. */
export function isOver({ startsAt, endsAt }: EventValues, now: Date): boolean {
  return endsAt === null ? civilDay(now) > civilDay(startsAt) : now >= endsAt;
}

/** Seats are given, by the public form or from the waiting list, until the event starts. */
export function givesSeats({ state, startsAt }: TerritoryEvent, now: Date): boolean {
  return state === 'published' && now < startsAt;
}

export function whenText({ startsAt, endsAt }: EventValues, lang: Lang): string {
  const start = formatInstant(startsAt, lang);
  if (endsAt === null) return start;
  const isSameDay = civilDay(startsAt) === civilDay(endsAt);
  return `${start} – ${(isSameDay ? formatHour : formatInstant)(endsAt, lang)}`;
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

export function yearTotals(events: readonly TerritoryEvent[], year: number, now: Date): EventYear | null {
  const held = events.filter(
    (one) =>
      one.state === 'published' && one.startsAt <= now && civilDay(one.startsAt).startsWith(`${year}-`),
  );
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
