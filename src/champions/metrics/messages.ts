import type { Lang, Said } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { words } from '../core/messages.ts';
import type { Operator } from '../evaluator/condition.rules.ts';
import { type FactName, isYear, metricOf, metrics, splitFact, type Unit } from './catalogue.rules.ts';
import type { Gap, Measure } from './measure.rules.ts';

export const operatorNames: Readonly<Record<Operator, Said>> = {
  '>': { fr: 'plus de', en: 'more than' },
  '>=': { fr: 'au moins', en: 'at least' },
  '<': { fr: 'moins de', en: 'less than' },
  '<=': { fr: 'au plus', en: 'at most' },
  '=': { fr: 'égal à', en: 'equal to' },
};

const gaps: Readonly<Record<Gap, Said>> = {
  not_recorded: { fr: 'absent de l’annuaire', en: 'not in the directory' },
  no_round: { fr: 'non connu, aucune levée enregistrée', en: 'not known, no round on record' },
  not_assessed: { fr: 'pas encore évalué', en: 'not assessed yet' },
  missing_year: {
    fr: 'les données de l’exercice {year} manquent',
    en: 'no data for the {year} financial year',
  },
  zero_base: {
    fr: 'la croissance ne peut pas être calculée, car le chiffre d’affaires est nul en {year}',
    en: 'growth cannot be calculated because turnover was zero in {year}',
  },
  foreign_currency: {
    fr: 'montant dans une autre devise, qui n’est pas convertie',
    en: 'amount in another currency, which is not converted',
  },
  undisclosed: { fr: 'un montant n’est pas divulgué', en: 'an amount is undisclosed' },
  imprecise_date: { fr: 'une date n’est pas assez précise', en: 'a date is not precise enough' },
  bracket: { fr: 'tranche de {low} à {high}', en: 'range of {low} to {high}' },
  stale: { fr: 'la dernière valeur est trop ancienne', en: 'the latest value is too old' },
};

const openBracket: Said = { fr: '{low} ou plus', en: '{low} or more' };

/** What is known of a fact: its value, its range, or why it is unknown. */
export function knownText(fact: FactName, { value, gap, year, range }: Measure, lang: Lang): string {
  const text = (number: string): string => valueText(number, metricOf(fact).unit, lang);
  const ofYear = fact === 'headcount' && year ? ` (${year})` : '';
  if (value !== null) return text(value) + ofYear;
  const reason = gap ? gaps[gap][lang].replace('{year}', String(year)) : words.unknown[lang];
  if (!range) return reason;
  const { low, high } = range;
  const ends = (high === null ? openBracket : gaps.bracket)[lang]
    .replace('{low}', text(low))
    .replace('{high}', text(high ?? low));
  return gap === 'bracket' ? ends + ofYear : `${ends}, ${reason}`;
}

/** « Fonds levés sur 3 ans ». */
export function factText(fact: FactName, lang: Lang): string {
  const { key, period } = splitFact(fact);
  const name = metrics[key].name[lang];
  if (period === null || key === 'field') return name;
  if (isYear(period)) return `${name} ${lang === 'fr' ? 'depuis' : 'since'} ${period}`;
  const plural = period > 1 ? 's' : '';
  if (lang === 'en') return `${name} over ${period} year${plural}`;
  return `${name} sur ${period} ${metrics[key].period === 'accounts' ? 'exercice' : 'an'}${plural}`;
}

/** A value with its unit. One that has more than six decimals is rounded, and says so. */
export function valueText(value: string, unit: Unit, lang: Lang): string {
  if (unit === 'yes_no') return words[value === '0' ? 'no' : 'yes'][lang];
  if (unit === 'year') return value;
  const isLong = /\.\d{7}/.test(value);
  const about = isLong ? '≈\u00a0' : '';
  const number = formatNumber(value as `${number}`, lang, isLong ? 2 : 6);
  if (unit === 'count') return about + number;
  const sign = { EUR: '€', USD: '$', percent: '%' }[unit];
  if (lang === 'fr') return `${about}${number}\u00a0${sign}`;
  return about + (unit === 'percent' ? number + sign : sign + number);
}
