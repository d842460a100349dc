// Whom the forms of an event mail.
import type { Said } from '#kit/base/i18n.ts';
import type { Mailed } from '#kit/forms/mailed.ts';
import type { Visit } from '#kit/http/visit.ts';
import { givesSeats, isOver, type TerritoryEvent } from '../core/rules.ts';
import { readRegistrations } from './queries.ts';
import { isActive } from './rules.ts';

export const ifMoved: Said = { fr: 'Si la date ou le lieu change', en: 'If the date or the place changes' };

const ifSeatFreed: Said = {
  fr: 'Si une place revient à la liste d’attente',
  en: 'If a seat goes to the waiting list',
};

function sendsMail({ ctx }: Visit, event: TerritoryEvent): boolean {
  return event.state !== 'draft' && !isOver(event, ctx.now());
}

export async function toRegistrants(
  visit: Visit,
  event: TerritoryEvent,
  when?: Said,
): Promise<Mailed | null> {
  if (!sendsMail(visit, event)) return null;
  const rows = await readRegistrations(visit.ctx, event.id);
  return { to: rows.filter((row) => isActive(row) && row.email !== null).length, when };
}

export function toWaitingList(
  { ctx }: Visit,
  event: TerritoryEvent,
  seats: number = event.waiting,
): Mailed | null {
  return givesSeats(event, ctx.now())
    ? { to: Math.min(seats, event.waiting), when: ifSeatFreed, atMost: true }
    : null;
}

/** The person, and whoever gets their seat. */
export function toRegistrant(visit: Visit, { event }: { readonly event: TerritoryEvent }): Mailed | null {
  return sendsMail(visit, event) ? { to: event.waiting > 0 ? 2 : 1, atMost: true } : null;
}
