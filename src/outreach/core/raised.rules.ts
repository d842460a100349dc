import type { Lang } from '#kit/base/i18n.ts';
import { formatAmount, sumCents } from '#kit/base/money.ts';
import { type FactsWithWords, headlineOf } from '#register/public.ts';

const atLeast = { fr: 'au moins', en: 'at least' } as const;

/** The sum of the totals that these companies' pages give, with the years of their rounds unless a stated total counts. */
export function raisedText(companies: readonly FactsWithWords[], day: string, lang: Lang): string {
  const totals = companies.map((facts) => headlineOf(facts, 'round', day));
  const known = totals.flatMap((one) => one.quantity ?? []);
  if (known.length === 0) return formatAmount(null, lang);
  const prefix = totals.some((one) => one.isMinimum) ? `${atLeast[lang]} ` : '';
  const amount = prefix + formatAmount(sumCents(known), lang);
  if (totals.some((one) => one.stated)) return amount;
  const years = totals.flatMap((one) => one.facts.map(({ date }) => date.slice(0, 4))).sort();
  return `${amount} (${[...new Set([years[0], years.at(-1)])].join('–')})`;
}
