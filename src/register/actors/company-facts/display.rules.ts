import { countryName } from '#kit/base/countries.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { decimalEuros, formatAmount } from '#kit/base/money.ts';
import { formatNumber, formatShare } from '#kit/base/numbers.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { type FactContent, factKinds, factTypes, measures } from '../figures/data/fact.rules.ts';
import type { FactTotal } from '../figures/data/summary.rules.ts';

const words = {
  undisclosed: { fr: 'montant non communiqué', en: 'amount undisclosed' },
  yes: { fr: 'oui', en: 'yes' },
  no: { fr: 'non', en: 'no' },
  closed: { fr: 'fermeture :', en: 'closed:' },
  atLeast: { fr: 'au moins', en: 'at least' },
} as const;

function amountText({ cents, currency, euroCents }: FactContent, lang: Lang): string {
  if (cents === null) return words.undisclosed[lang];
  if (currency === 'EUR') return formatAmount(cents, lang);
  const own = `${formatNumber(Number(decimalEuros(cents)), lang)}\u00a0${currency}`;
  return euroCents === null ? own : `${own} (${formatAmount(euroCents, lang)})`;
}

/** « 12 000 000 € », « 45 % », « Boston, États-Unis ». */
export function valueText(fact: FactContent, lang: Lang): string {
  const { number, country, city, until } = fact;
  if (country !== null) {
    const place = [city, countryName(country, lang)].filter(Boolean).join(', ');
    return until === null ? place : `${place} (${words.closed[lang]} ${formatPartialDate(until, lang)})`;
  }
  if (number === null) return amountText(fact, lang);
  if (measures[fact.type] === 'yes_no') return (number === 1 ? words.yes : words.no)[lang];
  return measures[fact.type] === 'share' ? formatShare(number, lang) : formatNumber(number, lang);
}

/** « Levée de fonds (Série A) ». */
export function typeText({ type, kind }: FactContent, lang: Lang): string {
  return kind === null ? factTypes[type][lang] : `${factTypes[type][lang]} (${factKinds[kind][lang]})`;
}

/** The whole fact on one line. */
export function factText(fact: FactContent, lang: Lang): string {
  const parties = fact.parties.map((one) => one.name);
  return [typeText(fact, lang), formatPartialDate(fact.date, lang), valueText(fact, lang), ...parties].join(
    ', ',
  );
}

/** « au moins 3 000 000 € » when some amounts are not known in euros; « non connu » when none is. */
export function totalText(
  { euroCents, isComplete }: Pick<FactTotal, 'euroCents' | 'isComplete'>,
  lang: Lang,
): string {
  const sum = formatAmount(euroCents, lang);
  return isComplete || euroCents === null ? sum : `${words.atLeast[lang]} ${sum}`;
}
