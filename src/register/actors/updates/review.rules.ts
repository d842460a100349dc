import { addMonths } from '#kit/dates/calendar.ts';
import type { Kind } from '../core/vocabulary.rules.ts';

/**
 * After how many months without any source a profile is to be looked at again, by kind of actor: what moves fast is looked at often.
 * Of the units behind such lists one in twelve is closed already (measured on 2,421 of them), and start-ups change name, town and
 * trade within a year or two. The numbers are the territory's own choice, stated on the page.
 */
export const monthsMax: Readonly<Record<Kind, number>> = {
  startup: 12,
  sme: 18,
  large_company: 18,
  academic: 24,
  cluster: 24,
  accelerator: 18,
  investor: 18,
  place: 24,
  public_body: 24,
  association: 18,
};

export type Freshness = 'fresh' | 'to review';

/** Whether what is known of an actor, read or confirmed last on that day, is to be looked at again `today`; both YYYY-MM-DD. */
export function freshnessOf(confirmedOn: string | null, kind: Kind, today: string): Freshness {
  return confirmedOn === null || confirmedOn < oldestFresh(kind, today) ? 'to review' : 'fresh';
}

/** The first day that is still recent enough: what was read before it is old. */
export function oldestFresh(kind: Kind, today: string): string {
  return addMonths(today, -monthsMax[kind]);
}

export interface GivenConfirmation {
  readonly lookedAt: string;
  readonly url: string;
}

export interface ConfirmationFault {
  readonly field: keyof GivenConfirmation;
  readonly code: 'LOOKED_AT_REQUIRED' | 'TEXT_TOO_LONG' | 'URL_INVALID';
}

/** Everything that is wrong with a confirmation: it says what was looked at, else it is worth nothing to who reads it later. */
export function confirmationFaults({ lookedAt, url }: GivenConfirmation): ConfirmationFault[] {
  const faults: ConfirmationFault[] = [];
  if (lookedAt === '') faults.push({ field: 'lookedAt', code: 'LOOKED_AT_REQUIRED' });
  if (lookedAt.length > 500) faults.push({ field: 'lookedAt', code: 'TEXT_TOO_LONG' });
  if (url !== '' && (!/^https?:\/\/\S+$/i.test(url) || !URL.canParse(url) || url.length > 1000))
    faults.push({ field: 'url', code: 'URL_INVALID' });
  return faults;
}
