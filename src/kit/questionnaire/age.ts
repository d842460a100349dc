import { addMonths, daysBetween } from '../dates/calendar.ts';
import type { AgeTest } from './visibility.ts';

/** Ages on the day of filing. A month is complete on the same day of the next month, or on its last day if it has none. */
export function ageOn(filedOn: string): AgeTest {
  return (day, op, months) => {
    const daysPast = daysBetween(addMonths(day, months), filedOn);
    if (op === 'age<') return daysPast < 0;
    return op === 'age>' ? daysPast > 0 : daysPast >= 0;
  };
}
