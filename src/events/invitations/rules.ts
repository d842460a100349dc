import type { Lang } from '#kit/base/i18n.ts';
import { eventsPath, givesSeats, type TerritoryEvent } from '../core/rules.ts';

/** The last invitation that went to an address. */
export interface Invitee {
  readonly id: string;
  readonly email: string;
  readonly name: string | null;
  readonly organisation: string | null;
  readonly at: Date;
  /** From the address's registration. `failed`: it has none, and the mail was not delivered. */
  readonly answer: 'registered' | 'waiting' | 'cancelled' | 'none' | 'failed';
}

/** Somebody invited who has not answered. */
export interface Guest extends Omit<Invitee, 'id' | 'answer'> {
  readonly lang: Lang;
  /** The company as whose contact they were invited. */
  readonly companyId: string | null;
  readonly wasMailed: boolean;
  readonly hasMailWaiting: boolean;
}

export function inviteesPath({ id }: Pick<TerritoryEvent, 'id'>): string {
  return `${eventsPath}/${id}/invites`;
}

/** Also for an event without registration, whose invitation only tells of it. */
export function takesInvitations(event: TerritoryEvent, now: Date): boolean {
  return givesSeats(event, now);
}
