import { addDays, addMonths, daysBetween } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { isWorkingDay } from '#kit/dates/working-days.ts';

/**
 * The last day to contest what was notified at this moment: two months (R421-1 CJA) in which a « recours gracieux » may be made as
 * well (L411-2 CRPA). Neither the day of the notification nor the last one of the two months counts, and a last day on which nobody
 * works goes to the next one on which they do (settled case law).
 */
export function lastAppealDay(notified: Date): string {
  return afterTwoMonths(civilDay(notified));
}

/** Silence for two months on an appeal rejects it (L411-7 CRPA): the day on which that happens. */
export function silenceDay(filed: Date): string {
  return addMonths(civilDay(filed), 2);
}

export type AppealClock =
  | { readonly kind: 'pending'; readonly silenceOn: string; readonly daysLeft: number }
  /** Rejected by silence or by an answer: the last day to go before the court. */
  | { readonly kind: 'silent'; readonly since: string; readonly courtUntil: string }
  | { readonly kind: 'dismissed'; readonly courtUntil: string }
  | { readonly kind: 'upheld' };

/** Where an appeal made in time stands; it interrupts the time to go before the court, which starts anew with its rejection. */
export function appealClock(
  filed: Date,
  answered: { readonly at: Date; readonly answer: 'upheld' | 'dismissed' } | null,
  now: Date,
): AppealClock {
  const silenceOn = silenceDay(filed);
  const silentUntil = afterTwoMonths(silenceOn);
  if (answered?.answer === 'upheld') return { kind: 'upheld' };
  if (answered) {
    // An answer starts the time for the court anew, unless that of the silence was over already (R421-2 CJA).
    const tooLate = civilDay(answered.at) > silentUntil;
    return { kind: 'dismissed', courtUntil: tooLate ? silentUntil : lastAppealDay(answered.at) };
  }
  const daysLeft = daysBetween(civilDay(now), silenceOn);
  if (daysLeft > 0) return { kind: 'pending', silenceOn, daysLeft };
  return { kind: 'silent', since: silenceOn, courtUntil: silentUntil };
}

function afterTwoMonths(day: string): string {
  let last = addDays(addMonths(day, 2), 1);
  while (!isWorkingDay(last)) last = addDays(last, 1);
  return last;
}
