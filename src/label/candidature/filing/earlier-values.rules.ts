import type { Figure } from '#evidence/public.ts';
import { lastDay } from '#kit/dates/calendar.ts';
import { earliestDay } from '#kit/dates/partial-date.ts';

const valuesMax = 7;

/**
 * The latest values of the same indicator that can be charted before this one, oldest first: in force, with the same perimeter and
 * unit. A date for which the sources disagree is left out.
 */
export function earlierValues(chosen: Figure, recorded: readonly Figure[]): Figure[] {
  if (chosen.value === null || chosen.asOf === null) return [];
  const limit = earliestDay(chosen.asOf);
  const comparable = recorded.filter(
    (one) =>
      one.value !== null &&
      one.asOf !== null &&
      lastDay(one.asOf) < limit &&
      one.replacedBy === null &&
      one.withdrawn === undefined &&
      (!one.definition || !chosen.definition || one.definition === chosen.definition) &&
      one.perimeter.fr === chosen.perimeter.fr &&
      one.unit?.fr === chosen.unit?.fr,
  );
  return [...Map.groupBy(comparable, (one) => one.asOf ?? '')]
    .sort(([a], [b]) => a.localeCompare(b))
    .flatMap(([, rivals]) => (new Set(rivals.map((one) => one.value)).size === 1 ? rivals.slice(0, 1) : []))
    .slice(-valuesMax);
}
