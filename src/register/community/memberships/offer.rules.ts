import type { Lang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { formatAmount } from '#kit/base/money.ts';
import { plainText } from '#kit/base/text.ts';
import type { CompanySettings, Rate } from '../companies/settings.rules.ts';
import { amountDue, type Balance, type Membership, surplusOf, type Terms } from './rules.ts';

/** Under /mon-entreprise. */
export const membershipTab = '/adhesion';

export type Price = Omit<Terms, 'paid'>;

/** What a company can sign up for today. */
export interface Offer {
  readonly year: number;
  readonly isRenewal: boolean;
  /** Null when the company must choose among the rates. */
  readonly price: Price | null;
}

export function priceOf(rate: Rate | null): Price {
  return { category: rate?.category ?? null, duesCents: rate && BigInt(rate.cents) };
}

/** A list may spell « Start-up » as « startup ». Without a category, a single rate applies. */
function rateOf(rates: readonly Rate[], category: string | null): Rate | undefined {
  if (category === null) return rates.length === 1 ? rates[0] : undefined;
  const keyOf = (name: string): string => plainText(name).replace(/[\s-]/g, '');
  return (
    rates.find((one) => one.category === category) ??
    rates.find((one) => keyOf(one.category) === keyOf(category))
  );
}

/** When the team renews: today's rate for the category, or else the last terms. */
export function renewalPrice(rates: readonly Rate[], last: Partial<Price> = {}): Price {
  const { category = null, duesCents = null } = last;
  const rate = rateOf(rates, category);
  return rate ? priceOf(rate) : { category, duesCents };
}

/** What was received, and what is left to pay or was paid in excess. Null where the dues and their status say it all. */
export function balanceText(row: Balance, lang: Lang): string | null {
  const surplus = surplusOf(row);
  if (!row.partPaidCents && !surplus) return null;
  const [received, rest] = [row.receivedCents, surplus ?? amountDue(row)].map((cents) =>
    formatAmount(cents, lang),
  );
  return {
    fr: `déjà reçu\u00a0: ${received}, ${surplus ? 'trop-perçu' : 'reste à payer'}\u00a0: ${rest}`,
    en: `received: ${received}, ${surplus ? 'overpaid' : 'outstanding'}: ${rest}`,
  }[lang];
}

export const statusWords = {
  paid: { fr: 'Payée', en: 'Paid' },
  unpaid: { fr: 'Non payée', en: 'Not paid' },
  partPaid: { fr: 'Payée en partie', en: 'Partly paid' },
} as const;

export function statusText({ paid, partPaidCents }: Balance, lang: Lang): string {
  return statusWords[paid ? 'paid' : partPaidCents ? 'partPaid' : 'unpaid'][lang];
}

/** « Start-up · 300 € · Payée en partie · déjà reçu : 100 €, reste à payer : 200 € » */
export function standingText(row: Balance & Price, lang: Lang): string {
  return [priceText(row, lang), statusText(row, lang), balanceText(row, lang)].filter(Boolean).join(' · ');
}

export function priceText({ category, duesCents }: Price, lang: Lang): string {
  return [category, duesCents !== null && formatAmount(duesCents, lang)].filter(Boolean).join(' · ');
}

export function joiningYear({ year }: Pick<CompanySettings, 'year'>, today: string): number {
  return Math.max(year ?? 0, Number(today.slice(0, 4)));
}

/**
 * A member renews from November, once it has paid for the current year. It keeps its category at today's rate, or its last terms
 * where the team has no rates.
 */
export function offerFor(
  settings: CompanySettings,
  held: readonly Membership[],
  today: string,
): Offer | null {
  if (settings.joining === 'closed') return null;
  const open = joiningYear(settings, today);
  const isHeld = (year: number): boolean => held.some((one) => one.year === year);
  const isSettled = held.some((one) => one.year === open && (one.paid || !one.duesCents));
  const year = isSettled && today >= `${open}-11-01` ? open + 1 : open;
  if (isHeld(year)) return null;
  const [last] = held.toSorted((a, b) => b.year - a.year);
  const { rates } = settings;
  const rate = rates.length === 1 ? rates[0] : rateOf(rates, last?.category ?? null);
  const kept = { category: last?.category ?? null, duesCents: last?.duesCents ?? null };
  return {
    year,
    isRenewal: last !== undefined,
    price: rate ? priceOf(rate) : rates.length === 0 ? kept : null,
  };
}

/** Changes with the year and the prices, so that nobody joins at a price that they did not see. */
export function offerKey({ year, price }: Offer, { rates }: CompanySettings): string {
  return sha256([year, price?.duesCents, ...rates.map((one) => `${one.category} ${one.cents}`)].join()).slice(
    0,
    16,
  );
}
