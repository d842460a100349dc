import { civilDay } from '#kit/dates/instant.ts';
import { isMemberAddress } from '#register/public.ts';
import type { Reader } from '../core/queries.ts';
import type { TerritoryEvent } from '../core/rules.ts';

/** An event for members admits those of this year, and of its own. */
export async function admits(ctx: Reader, event: TerritoryEvent, email: string, now: Date): Promise<boolean> {
  const years = [now, event.startsAt].map((at) => Number(civilDay(at).slice(0, 4)));
  return !event.membersOnly || isMemberAddress(ctx, email, years);
}

export function wasMemberLastYear(ctx: Reader, email: string, now: Date): Promise<boolean> {
  return isMemberAddress(ctx, email, [Number(civilDay(now).slice(0, 4)) - 1]);
}
