import { lastDay } from '#kit/dates/calendar.ts';
import { earliestDay, type PartialDate } from '#kit/dates/partial-date.ts';

type RoleDates = Readonly<Record<'starts' | 'ends' | 'attested', PartialDate | null>>;

/** False for a role that ended before the first of these dates, or is only known after the last. */
export function isHeldDuring({ starts, ends, attested }: RoleDates, dates: readonly PartialDate[]): boolean {
  const first = starts ?? attested;
  return (
    (first === null || dates.some((date) => earliestDay(first) <= lastDay(date))) &&
    (ends === null || dates.some((date) => earliestDay(date) <= lastDay(ends)))
  );
}
