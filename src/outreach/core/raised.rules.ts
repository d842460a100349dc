import type { Lang } from '#kit/base/i18n.ts';
import { formatAmount, sumCents } from '#kit/base/money.ts';
import { type FactsWithWords, headlineOf, statedNote, statedWords } from '#register/public.ts';

const atLeast = { fr: 'au moins', en: 'at least' } as const;

/** The sum of the totals that these companies' pages give, with the years of their rounds, or saying that a stated total counts. */
export function raisedText(companies: readonly FactsWithWords[], day: string, lang: Lang): string {
  const totals = companies.map((facts) => headlineOf(facts, 'round', day));
  const known = totals.flatMap((one) => one.quantity ?? []);
  if (known.length === 0) return formatAmount(null, lang);
  const prefix = totals.some((one) => one.isMinimum) ? `${atLeast[lang]} ` : '';
  const amount = prefix + formatAmount(sumCents(known), lang);
  const [only, other] = totals;
  if (only?.stated && !other) return `${amount} (${statedNote({ ...only, euroCents: only.quantity }, lang)})`;
  if (totals.some((one) => one.stated)) return `${amount} (${statedWords.some[lang]})`;
  const years = totals.flatMap((one) => one.facts.map(({ date }) => date.slice(0, 4))).sort();
  return `${amount} (${[...new Set([years[0], years.at(-1)])].join('–')})`;
}
