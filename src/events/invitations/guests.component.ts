// What the forms that change an event ask and say about its guests.
import type { Lang } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { Mailed } from '#kit/forms/mailed.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { TerritoryEvent } from '../core/rules.ts';
import { guestWords } from './messages.ts';
import { readGuests } from './queries.ts';

export interface GuestCounts {
  readonly mailed: number;
  readonly waiting: number;
}

export async function countGuests({ ctx, site }: Visit, event: TerritoryEvent | null): Promise<GuestCounts> {
  const guests = event && site.mail !== 'none' ? await readGuests(ctx, event.id) : [];
  return {
    mailed: guests.filter((one) => one.wasMailed).length,
    waiting: guests.filter((one) => !one.wasMailed && one.hasMailWaiting).length,
  };
}

/** Also asked while invitations wait, since they may leave before the form is sent. */
export function tellGuestsField(
  { mailed, waiting }: GuestCounts,
  lang: Lang,
  fate: 'replaced' | 'dropped' | null,
): FormField<boolean> {
  const look = fate && waiting > 0 ? { hint: guestWords[fate][lang](waiting) } : {};
  return ask.tick(guestWords.tell[lang](mailed), look).askedIf(mailed + waiting > 0);
}

export function withGuests(registrants: Mailed | null, { mailed }: GuestCounts): Mailed | null {
  if (mailed === 0 || typeof registrants?.to !== 'number') return registrants;
  return { ...registrants, to: registrants.to + mailed, atMost: true };
}
