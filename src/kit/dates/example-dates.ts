// The example's fictitious facts were written as of one day. Loaded in a later year, they move by whole years.
import { civilDay } from './instant.ts';

const writtenOn = '2026-11-23';

/** The day on which the fictitious facts count as read. Never earlier than their writing, so that they stay out of the historical years. */
export function exampleDay(now: Date): string {
  const today = civilDay(now);
  return today > writtenOn ? today : writtenOn;
}

export function movedYear(year: number, now: Date): number {
  return year + Number(exampleDay(now).slice(0, 4)) - Number(writtenOn.slice(0, 4));
}

/** A date or a title, with its year moved. */
export function withMovedYear(text: string, now: Date): string {
  return text.replace(/\b\d{4}\b/, (year) => String(movedYear(Number(year), now)));
}
