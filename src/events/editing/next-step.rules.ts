import { daysBetween } from '#kit/dates/calendar.ts';
import { civilDayIn } from '#kit/dates/instant.ts';
import { isOver, type TerritoryEvent } from '../core/rules.ts';
import { firstDayOf, lastDayOf } from '../core/schedule.rules.ts';

export type NextStep = 'publish' | 'invite' | 'checkIn' | 'thank' | 'import' | 'duplicate';

/** After so many days, thanks would come too late. */
export const thankingDays = 14;

/** What an event's date calls for, in its own time zone or else the site's. Null once it is cancelled. */
export function nextStepOf(event: TerritoryEvent, now: Date): NextStep | null {
  if (event.state !== 'published') return event.state === 'draft' ? 'publish' : null;
  const today = civilDayIn(now, event.timeZone);
  if (today < firstDayOf(event)) return 'invite';
  if (!isOver(event, now)) return 'checkIn';
  if (event.registered === 0) return 'import';
  return daysBetween(lastDayOf(event), today) <= thankingDays ? 'thank' : 'duplicate';
}
