import type { FactContent } from '../figures/data/fact.rules.ts';
import type { YearlyType } from '../figures/data/figures.rules.ts';

export function yearContent(
  { type, year }: { readonly type: YearlyType | 'round'; readonly year: number },
  value: bigint,
  confidential: boolean,
): FactContent {
  const cents = type === 'headcount' ? null : value;
  return {
    type,
    date: String(year),
    until: null,
    kind: null,
    cents,
    currency: cents === null ? null : 'EUR',
    euroCents: cents,
    number: cents === null ? Number(value) : null,
    country: null,
    city: null,
    parties: [],
    separate: false,
    confidential,
    note: null,
  };
}
