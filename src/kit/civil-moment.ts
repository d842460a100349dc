import { civilDay, formatHour } from './instant.ts';

/**
 * The moment of a civil day and hour in the instance's zone: `2026-12-03` and `18:30`. Null when either is unreadable or does not exist
 * (31 February; 02:30 on the night when clocks go forward). Of the two 02:30 of autumn, the first.
 */
export function momentOf(day: string, hour: string): Date | null {
  if (!/^\d{4}-\d{2}-\d{2}$/.test(day) || !/^([01]\d|2[0-3]):[0-5]\d$/.test(hour)) return null;
  const asUtc = Date.parse(`${day}T${hour}Z`);
  if (Number.isNaN(asUtc)) return null;
  // The zone's offset is that of the day before or of the day after: whichever reads back as what was asked.
  for (const near of [new Date(asUtc - 86_400_000), new Date(asUtc + 86_400_000)]) {
    const offset = Date.parse(`${civilDay(near)}T${formatHour(near, 'fr')}Z`) - near.getTime();
    if (Number.isNaN(offset)) return null;
    const at = new Date(asUtc - offset);
    if (civilDay(at) === day && formatHour(at, 'fr') === hour) return at;
  }
  return null;
}
