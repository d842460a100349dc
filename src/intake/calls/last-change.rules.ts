import { addDays, lastDay, momentOf } from '#kit/dates/calendar.ts';
import { earliestDay } from '#kit/dates/partial-date.ts';
import type { ListedCall } from './rules.ts';

function closingMoment({ closesOn, closesAt }: ListedCall): Date | null {
  if (closesOn === null) return null;
  const day = lastDay(closesOn);
  return (closesAt ? momentOf(day, closesAt) : null) ?? momentOf(addDays(day, 1), '00:00');
}

/** When a call was last published or edited, or else opened or closed. */
export function lastChangeOf(call: ListedCall, now: Date): Date {
  const published = call.publishedAt ?? now;
  const opened = call.opensOn === null ? null : momentOf(earliestDay(call.opensOn), '00:00');
  const passed = [opened, closingMoment(call)].flatMap((at) => (at !== null && at <= now ? at : []));
  return new Date(Math.max(...[published, call.updatedAt ?? published, ...passed].map(Number)));
}
