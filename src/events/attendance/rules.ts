import { civilDayIn } from '#kit/dates/instant.ts';
import { checkInPath, type TerritoryEvent } from '../core/rules.ts';
import { firstDayOf, lastDayOf } from '../core/schedule.rules.ts';
import { isActive, type Registration } from '../registrations/rules.ts';

export const ticketParameter = 'billet';

/** What a QR code holds. It opens for the team alone, so a photograph of the code gives nobody any right. */
export function ticketPath(event: TerritoryEvent, registrationId: string): string {
  return `${checkInPath(event)}?${new URLSearchParams({ [ticketParameter]: registrationId })}`;
}

type TicketState = 'unknown' | 'cancelled' | 'eventCancelled' | 'used' | 'waiting' | 'otherDay' | 'valid';

/** What the person at the door must know of a scanned code. */
export function ticketState(event: TerritoryEvent, row: Registration | undefined, now: Date): TicketState {
  if (!row) return 'unknown';
  if (!isActive(row)) return 'cancelled';
  if (event.state === 'cancelled') return 'eventCancelled';
  if (row.attended) return 'used';
  if (row.state === 'waiting') return 'waiting';
  const today = civilDayIn(now, event.timeZone);
  return today < firstDayOf(event) || today > lastDayOf(event) ? 'otherDay' : 'valid';
}
