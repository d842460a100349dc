// The one rule for progress to a target: the audit, the follow-up and the results all use it.
import { lastDay } from '#kit/dates/calendar.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';

interface Value {
  readonly value: number | null;
  /** The true value may be higher. */
  readonly isFloor?: boolean;
}

export interface Verdict {
  /** Null where the figures do not say. */
  readonly isReached: boolean | null;
  /** (present − baseline) ÷ (target − baseline). Null with a floor, or when the baseline had already met the target. */
  readonly progress: number | null;
}

/**
 * Jobs and companies are promised as a minimum, even one that the baseline had passed.
 * With `mayBeMaximum`, for any other figure, a target below the baseline is a promise to reduce it.
 */
export function verdictOn(
  target: number | null | undefined,
  baseline: Value | null | undefined,
  present: Value | null | undefined,
  { mayBeMaximum = false }: { readonly mayBeMaximum?: boolean } = {},
): Verdict {
  const [first, last] = [baseline?.value ?? null, present?.value ?? null];
  if (typeof target !== 'number' || first === null || last === null)
    return { isReached: null, progress: null };
  const isMinimum = target >= first || !mayBeMaximum;
  const isReached = isMinimum ? last >= target : last <= target;
  const hasRate = !baseline?.isFloor && !present?.isFloor && (target > first || !isMinimum);
  return {
    isReached: present?.isFloor && isReached !== isMinimum ? null : isReached,
    progress: hasRate ? (last - first) / (target - first) || 0 : null,
  };
}

/** Whether a target can still be met on this day. A month or a year runs to its last day. */
export function hasTimeLeft(due: PartialDate | null | undefined, day: string): boolean {
  return due ? day <= lastDay(due) : false;
}
