import type { Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { ActorFigures, TotalledType, YearFigures } from '../figure-data/figures.rules.ts';
import { eurosText, type FigureContent, plainNumber, sameFigure } from '../model/figure.rules.ts';
import type { Indicator } from '../model/indicator.rules.ts';
import type { TypedIndicator } from './built-in.rules.ts';

/**
 * What the shown figures of some actors add up to, for one indicator and one year: their sum, over how many of them it is known.
 * Words and reasons for not knowing are counted apart, and add nothing.
 */
export interface FigureTotal {
  readonly code: string;
  readonly year: number;
  /** Decimal text, or cents as text where the indicator is money; null when nobody’s is known: no zero stands for it. */
  readonly sum: string | null;
  readonly known: number;
  readonly inWords: number;
  readonly toldUnknown: number;
  /** Amounts of company facts that are in another currency, and those that are undisclosed. */
  readonly foreign: number;
  readonly undisclosed: number;
  /** How many of the figures shown have a rival that says something else. */
  readonly contested: number;
  /** The titles of the sources that the sum rests on. */
  readonly sources: readonly string[];
  /** The last day on which one of them was read. */
  readonly readOn: string | null;
}

export function noTotal(code: string, year: number): FigureTotal {
  return {
    code,
    year,
    sum: null,
    known: 0,
    inWords: 0,
    toldUnknown: 0,
    foreign: 0,
    undisclosed: 0,
    contested: 0,
    sources: [],
    readOn: null,
  };
}

/** A sum with its unit in the reader's language; « non connu » rather than a zero. */
export function sumSaid(
  sum: string | null,
  indicator: Pick<Indicator, 'measure' | 'unit'>,
  lang: Lang,
): string {
  if (sum === null) return lang === 'fr' ? 'non connu' : 'not known';
  if (indicator.measure === 'money') return formatAmount(BigInt(sum), lang);
  return `${formatNumber(Number(sum), lang)}\u00a0${indicator.unit[lang]}`;
}

const compact = {
  style: 'currency',
  currency: 'EUR',
  notation: 'compact',
  maximumFractionDigits: 1,
} as const;
const shortEuros = {
  fr: new Intl.NumberFormat('fr-FR', compact),
  en: new Intl.NumberFormat('en-GB', compact),
};

/** A sum where there is little room: « 115,6 M € », « 52 369 ». */
export function sumShort(sum: string, measure: Indicator['measure'], lang: Lang): string {
  if (measure === 'money') return shortEuros[lang].format(Number(sum) / 100);
  return formatNumber(Math.round(Number(sum) * 100) / 100, lang);
}

/** As a file writes it: euros, or a number in its unit; empty when not known. */
export function sumRaw(sum: string | null, measure: Indicator['measure']): string | null {
  if (sum === null) return null;
  return measure === 'money' ? eurosText(BigInt(sum)) : plainNumber(sum);
}

/** Numbers have at most six decimals, and are added exactly as millionths. */
const decimals = 6;

/** Cents, or millionths of a unit; null for words and reasons. */
function quantityOf(content: FigureContent): bigint | null {
  if (content.is === 'money') return content.cents;
  if (content.is !== 'number') return null;
  const [whole = '', fraction = ''] = content.number.split('.');
  return BigInt(whole + fraction.padEnd(decimals, '0'));
}

/** A sum of quantities, as `FigureTotal.sum` holds it. */
export function sumText(sum: bigint, measure: Indicator['measure']): string {
  if (measure === 'money') return String(sum);
  const digits = String(sum < 0n ? -sum : sum).padStart(decimals + 1, '0');
  return `${sum < 0n ? '-' : ''}${plainNumber(`${digits.slice(0, -decimals)}.${digits.slice(-decimals)}`)}`;
}

/** What one actor brings to a year's total; null when nothing of it is a number or an amount in euros. */
export function yearQuantity({ shown }: YearFigures): bigint | null {
  const known = shown.flatMap((one) => quantityOf(one.content) ?? []);
  return known.length === 0 ? null : known.reduce((sum, one) => sum + one);
}

function totalOfYear(indicator: Indicator, year: number, years: readonly YearFigures[]): FigureTotal {
  const known = years.flatMap((one) => yearQuantity(one) ?? []);
  const shown = years.flatMap((one) => one.shown);
  const added = shown.filter(({ content }) => content.is === 'number' || content.is === 'money');
  const apart = (is: FigureContent['is'], isFact: boolean): number =>
    shown.filter((one) => one.content.is === is && (one.code === null) === isFact).length;
  const contested = years.filter(({ shown: [first], competing }) =>
    competing.some((one) => first !== undefined && !sameFigure(one.content, first.content)),
  );
  const sum = known.reduce((all, one) => all + one, 0n);
  return {
    code: indicator.code,
    year,
    sum: known.length === 0 ? null : sumText(sum, indicator.measure),
    known: known.length,
    inWords: apart('words', false),
    toldUnknown: apart('unknown', false),
    foreign: apart('words', true),
    undisclosed: apart('unknown', true),
    contested: contested.length,
    sources: [...new Set(added.map((one) => one.source.title))].sort(),
    readOn: added.reduce<string | null>(
      (last, one) => (last !== null && last > one.readOn ? last : one.readOn),
      null,
    ),
  };
}

/** Of one actor's years, those that count for this indicator. */
export function yearsOf({ type, code }: TypedIndicator, years: readonly YearFigures[]): YearFigures[] {
  return years.filter((one) => one.type === type && (type !== null || one.shown[0]?.code === code));
}

/** The totals of these actors, by indicator and then year. A year in which nothing is known is absent. */
export function totalsOf(
  actors: readonly Pick<ActorFigures, 'years'>[],
  indicators: readonly TypedIndicator[],
): FigureTotal[] {
  const years = actors.flatMap((one) => one.years);
  return indicators
    .toSorted((a, b) => (a.code < b.code ? -1 : 1))
    .flatMap((indicator) =>
      [...Map.groupBy(yearsOf(indicator, years), (one) => one.year)]
        .sort(([a], [b]) => a - b)
        .map(([year, own]) => totalOfYear(indicator, year, own)),
    );
}

/** The total to quote: that of the latest year known for at least half as many actors as the best-known year. */
export function latestTotal(totals: readonly FigureTotal[], code: string): FigureTotal | undefined {
  const own = totals.filter((one) => one.code === code);
  const best = Math.max(1, ...own.map((one) => one.known));
  return own.findLast((one) => one.known * 2 >= best);
}

/** A headcount older than this, beside the latest figure, no longer sets the dashboard's year. */
const headcountYearsMax = 2;

/**
 * The year that a dashboard opens on, not after `until`: that of the headcount to quote, else the last with a figure. Rounds come
 * last, since they are known long before a year's accounts.
 */
export function defaultYear(
  totals: readonly FigureTotal[],
  indicators: readonly TypedIndicator[],
  until: number,
): number | null {
  const codeOf = (type: TotalledType): string => indicators.find((one) => one.type === type)?.code ?? '';
  const past = totals.filter((one) => one.year <= until);
  const yearly = past.filter((one) => one.code !== codeOf('round'));
  if (past.length === 0) return null;
  const last = Math.max(...(yearly.length > 0 ? yearly : past).map((one) => one.year));
  const jobs = latestTotal(past, codeOf('headcount'))?.year;
  return jobs !== undefined && last - jobs <= headcountYearsMax ? jobs : last;
}
