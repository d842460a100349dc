import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatShortAmount, sumCents } from '#kit/base/money.ts';
import { formatNumber, formatShare } from '#kit/base/numbers.ts';
import { exactValue, type Value } from '#kit/blocks/value.ts';
import { earliestDay } from '#kit/dates/partial-date.ts';
import { incompleteYears, type YearlyValues } from '#register/actors/figures/coverage.rules.ts';
import {
  type CompanyFact,
  type FactsByType,
  isYearTotal,
  lacksAmount,
} from '#register/actors/figures/data/fact.rules.ts';
import { factText, undisclosed } from '#register/actors/figures/data/fact-text.rules.ts';
import type { FactsWithWords, Figure } from '#register/actors/figures/data/figures.rules.ts';
import { latestHeadcount } from '#register/actors/figures/data/latest-headcount.rules.ts';
import { statedNote, statedWords } from '#register/actors/figures/data/stated-total.rules.ts';
import { isStale, latestFact, totalRaised } from '#register/actors/figures/data/summary.rules.ts';

/** What a profile, the showcase and its PDF say first of a company. */
export const headlineTypes = ['round', 'turnover', 'headcount'] as const;
export type HeadlineType = (typeof headlineTypes)[number];

export const headlineWords = {
  round: { fr: 'Fonds levés', en: 'Funds raised' },
  turnover: { fr: 'Chiffre d’affaires', en: 'Turnover' },
  headcount: { fr: 'Effectif', en: 'Headcount' },
  unknown: { fr: 'non connu', en: 'not known' },
  incomplete: { fr: 'partiel', en: 'partial' },
  undisclosed,
  stale: { fr: 'chiffre ancien', en: 'old figure' },
  disputed: { fr: 'contesté par l’entreprise', en: 'disputed by the company' },
  rounds: {
    fr: (count: number) => (count === 1 ? '1 levée publiée' : `${count} levées publiées`),
    en: (count: number) => (count === 1 ? '1 published round' : `${count} published rounds`),
  },
  yearTotals: {
    fr: (count: number) => (count === 1 ? '1 total annuel' : `${count} totaux annuels`),
    en: (count: number) => (count === 1 ? '1 yearly total' : `${count} yearly totals`),
  },
} as const;

/** Euro cents, or people. Null for an undisclosed amount, or one in another currency. */
export function quantityOf(fact: CompanyFact): bigint | null {
  return fact.number === null ? fact.euroCents : BigInt(fact.number);
}

export function quantityText(type: HeadlineType, quantity: bigint, lang: Lang): string {
  return type === 'headcount' ? formatNumber(quantity, lang) : formatShortAmount(quantity, lang);
}

/** In per cent. Null when a year is unknown, or the first is zero. */
export function growthOf(before: bigint | null, after: bigint | null): number | null {
  return before && after !== null ? (Number(after - before) / Number(before)) * 100 : null;
}

export function growthText(percent: number, lang: Lang): string {
  const whole = Math.round(Math.abs(percent));
  const sign = whole === 0 ? '' : percent > 0 ? '+' : '−';
  return sign + formatShare(Number(whole) * 100, lang);
}

export interface Headline {
  readonly type: HeadlineType;
  /** The facts behind it; none when it is unknown. */
  readonly facts: readonly CompanyFact[];
  /** The same, after the figure of the year before where a growth is given. */
  readonly basis: readonly CompanyFact[];
  readonly quantity: bigint | null;
  /** Since the year before. */
  readonly growth: number | null;
  readonly stale: boolean;
  /** A total raised to date, where it gives more than the rounds. */
  readonly stated?: Figure;
  /** The known grants and loans that it may include. */
  readonly aidCents?: bigint | null;
  /** The funds raised lack a round whose amount is not known in euros, or one that a stated total may leave out. */
  readonly isMinimum?: boolean;
}

/** The sum of a company's rounds, or its latest yearly figure, on this day. Give it public facts only. */
export function headlineOf(all: FactsWithWords, type: HeadlineType, day: string): Headline {
  if (type === 'round') {
    const facts = all.round.filter((one) => earliestDay(one.date) <= day);
    const { euroCents: quantity, isComplete, stated, aidCents = null } = totalRaised(all, day);
    const headline = { type, facts, basis: facts, quantity, growth: null, stale: false };
    return { ...headline, isMinimum: !isComplete && facts.length > 0, ...(stated && { stated, aidCents }) };
  }
  const latest = type === 'headcount' ? latestHeadcount(all, day) : latestFact(all, type, day);
  if (latest === null) return { type, facts: [], basis: [], quantity: null, growth: null, stale: false };
  const previous = all[type].find((one) => Number(one.date) === Number(latest.date) - 1);
  const quantity = quantityOf(latest);
  const growth = latest.bracket ? null : growthOf(previous ? quantityOf(previous) : null, quantity);
  const basis = previous && growth !== null ? [previous, latest] : [latest];
  return { type, facts: [latest], basis, quantity, growth, stale: isStale(latest, day) };
}

export interface HeadlineText {
  readonly label: string;
  /** Null when unknown. */
  readonly value: string | null;
  readonly growth: string | null;
  /** Its period, and what to know before quoting it. */
  readonly note: string;
}

export function headlineText(
  { type, facts, quantity, growth, stale, stated, aidCents, isMinimum }: Headline,
  lang: Lang,
): HeadlineText {
  const w = inLang(headlineWords, lang);
  const last = facts.at(-1);
  const atLeast = (isMinimum ?? facts.some(lacksAmount)) ? '≥\u00a0' : '';
  if (stated && quantity !== null)
    return {
      label: statedWords.label[lang],
      value: atLeast + formatShortAmount(quantity, lang),
      growth: null,
      note: statedNote({ euroCents: quantity, stated, aidCents }, lang),
    };
  if (!last) return { label: w[type], value: null, growth: null, note: '' };
  const totals = facts.filter(isYearTotal).length;
  const unsummed =
    facts.length === 1 || facts.every((one) => one.cents === null) ? factText(last, lang) : null;
  const notes = [
    type === 'round' ? facts.length > totals && w.rounds(facts.length - totals) : last.date,
    totals > 0 && w.yearTotals(totals),
    stale && w.stale,
    facts.some((one) => one.disputed) && w.disputed,
  ];
  return {
    label: w[type],
    value: quantity === null || last.bracket ? unsummed : atLeast + quantityText(type, quantity, lang),
    growth: growth === null ? null : growthText(growth, lang),
    note: notes.filter(Boolean).join(', '),
  };
}

export interface YearTotal {
  readonly year: number;
  /** Null when nothing is known for the year. */
  readonly total: bigint | null;
  /** How many companies the total covers. */
  readonly companies: number;
  /** Those of the year, including undisclosed amounts, which count in no total. */
  readonly facts: readonly CompanyFact[];
  /** Set on an incomplete year: its total with the missing companies at their last value. It is never quoted. */
  readonly expected?: bigint | undefined;
}

const yearsShown = 5;

/**
 * The five years up to the last one with a fact, summed over these companies. Empty when there is no fact.
 * `closings` gives the closing date of each company, in the same order.
 */
export function yearTotals(
  companies: readonly FactsByType[],
  type: HeadlineType,
  day: string,
  closings: readonly (string | null)[] = [],
): YearTotal[] {
  const yearOf = (fact: CompanyFact): number => Number(fact.date.slice(0, 4));
  const past = companies.map((facts) => facts[type].filter((one) => earliestDay(one.date) <= day));
  const last = past.flat().reduce((latest, one) => Math.max(latest, yearOf(one)), 0);
  if (last === 0) return [];
  const yearly = past.map((facts, rank): YearlyValues => {
    const values = facts.flatMap((fact) => {
      const quantity = quantityOf(fact);
      return quantity === null ? [] : [[yearOf(fact), quantity] as const];
    });
    const closing = closings[rank];
    return { byYear: new Map(values), closedIn: closing ? Number(closing.slice(0, 4)) : null };
  });
  // A year without a round is no missing answer.
  const incomplete = incompleteYears(type === 'round' ? [] : yearly);
  return Array.from({ length: yearsShown }, (_, index) => {
    const year = last - yearsShown + 1 + index;
    const own = past.map((facts) => facts.filter((one) => yearOf(one) === year));
    const known = own
      .map((facts) => facts.flatMap((one) => quantityOf(one) ?? []))
      .filter((one) => one.length > 0);
    return {
      year,
      total: known.length === 0 ? null : sumCents(known.flat()),
      companies: known.length,
      facts: own.flat(),
      expected: incomplete.get(year),
    };
  });
}

/** A total as text; a minimum when some amounts of the year are not known in euros. */
export function yearText(type: HeadlineType, { total, facts }: YearTotal, lang: Lang): string | null {
  if (total === null) return null;
  return `${facts.some(lacksAmount) ? '≥\u00a0' : ''}${quantityText(type, total, lang)}`;
}

export function yearValue(type: HeadlineType, { total, facts, expected }: YearTotal): Value {
  const unit = type === 'headcount' ? 'number' : 'cents';
  if (total === null) return exactValue(null, unit);
  const isMinimum = expected !== undefined || facts.some(lacksAmount);
  return { amount: Number(total), unit, precision: isMinimum ? 'atLeast' : 'exact' };
}
