import type { Lang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { formatAmount } from '#kit/base/money.ts';
import { plainText } from '#kit/base/text.ts';
import type { CompanySettings, Rate } from '../companies/settings.rules.ts';
import { amountDue, type Balance, type Membership, type Terms } from './rules.ts';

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

/** Of dues that are paid in part. */
export function balanceText(row: Balance, lang: Lang): string {
  const [received, due] = [row.receivedCents, amountDue(row)].map((cents) => formatAmount(cents, lang));
  return {
    fr: `déjà reçu\u00a0: ${received}, reste à payer\u00a0: ${due}`,
    en: `received: ${received}, outstanding: ${due}`,
  }[lang];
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
