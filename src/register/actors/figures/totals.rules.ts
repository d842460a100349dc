import { decimalText, scaled } from '#kit/base/decimal.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { decimalEuros, formatAmount, formatShortAmount } from '#kit/base/money.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { sourceName } from '../core/source-name.rules.ts';
import { type FigureContent, plainNumber, unitAfter } from '../model/figure.rules.ts';
import type { Indicator } from '../model/indicator.rules.ts';
import type { TypedIndicator } from './built-in.rules.ts';
import { incompleteYears, type YearlyValues } from './coverage.rules.ts';
import { corrects, figuresAgree } from './data/agreement.rules.ts';
import type { ActorFigures, TotalledType, YearFigures, YearlyType } from './data/figures.rules.ts';
import { atLowerBound, bracketOf, type CountedYear, lowerBoundWords } from './lower-bounds.rules.ts';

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
  /** The names of the sources that the sum rests on. */
  readonly sources: readonly string[];
  /** The last day on which one of them was read. */
  readonly readOn: string | null;
  /** Set on a recent headcount or turnover that lacks too much of an earlier year's to be quoted in its place. */
  readonly isPartial?: true;
  /** Set on an incomplete year: `sum` with the missing actors at their last value. It is drawn, never quoted. */
  readonly expected?: string;
  /** How many of `known` count at the lower end of a bracket, if any. The sum is then a minimum. */
  readonly inBrackets?: number;
  /** On the territory's jobs: how many companies were active then. */
  readonly companies?: number;
  /** On a total of exact headcounts, where there are brackets too: the total that also counts these. */
  readonly withBrackets?: FigureTotal;
}

/** The total that pages and documents show. */
export function quoted<Total extends { readonly withBrackets?: Total }>(total: Total): Total {
  return total.withBrackets ?? total;
}

/** « au moins 120 », for a total that counts brackets. */
export function asMinimum(
  text: string,
  total: { readonly inBrackets?: number | undefined },
  lang: Lang,
): string {
  return total.inBrackets ? `${lowerBoundWords.atLeast[lang]} ${text}` : text;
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
  return `${formatNumber(Number(sum), lang)}\u00a0${unitAfter(sum, indicator, lang)}`;
}

/** A sum where there is little room: « 116 M€ », « 52 369 ». */
export function sumShort(sum: string, measure: Indicator['measure'], lang: Lang): string {
  if (measure === 'money') return formatShortAmount(BigInt(Math.round(Number(sum))), lang);
  return formatNumber(Math.round(Number(sum) * 100) / 100, lang);
}

/** As a file writes it: euros, or a number in its unit; empty when not known. */
export function sumRaw(sum: string | null, measure: Indicator['measure']): string | null {
  if (sum === null) return null;
  return measure === 'money' ? decimalEuros(BigInt(sum)) : plainNumber(sum);
}

/** Numbers have at most six decimals, and are added exactly as millionths. */
const decimals = 6;

/** Cents, or millionths of a unit; null for words and reasons. */
function quantityOf(content: FigureContent): bigint | null {
  if (content.is === 'money') return content.cents;
  return content.is === 'number' ? scaled(content.number, decimals) : null;
}

/** A sum of quantities, as `FigureTotal.sum` holds it. */
export function sumText(sum: bigint, measure: Indicator['measure']): string {
  return decimalText({ digits: String(sum), scale: measure === 'money' ? 0 : decimals });
}

/** What one actor brings to a year's total; null when nothing of it is a number or an amount in euros. */
export function yearQuantity({ shown }: YearFigures): bigint | null {
  const known = shown.flatMap((one) => quantityOf(one.content) ?? []);
  return known.length === 0 ? null : known.reduce((sum, one) => sum + one);
}

export function totalOfYear(
  indicator: Indicator,
  year: number,
  years: readonly CountedYear[],
): Omit<FigureTotal, 'withBrackets'> {
  const inBrackets = years.filter((one) => one.isLowerBound).length;
  const known = years.flatMap((one) => yearQuantity(one) ?? []);
  const shown = years.flatMap((one) => one.shown);
  const added = shown.filter(({ content }) => content.is === 'number' || content.is === 'money');
  const apart = (is: FigureContent['is'], isFact: boolean): number =>
    shown.filter((one) => one.content.is === is && (one.code === null) === isFact).length;
  const contested = years.filter(
    ({ type, shown: [first], competing }) =>
      type !== 'round' &&
      competing.some(
        (one) =>
          first !== undefined && !corrects(first, one) && !figuresAgree(one.content, first.content, type),
      ),
  );
  const sum = known.reduce((all, one) => all + one, 0n);
  return {
    code: indicator.code,
    year,
    sum: known.length === 0 ? null : sumText(sum, indicator.measure),
    known: known.length,
    ...(inBrackets > 0 && { inBrackets }),
    inWords: apart('words', false),
    toldUnknown: apart('unknown', false),
    foreign: apart('words', true),
    undisclosed: apart('unknown', true),
    contested: contested.length,
    sources: [...new Set(added.map((one) => sourceName(one.source)))].sort(),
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

interface ActorYears extends Pick<ActorFigures, 'years'> {
  readonly activeUntil?: string | null;
}

function yearlyValues(indicator: TypedIndicator, { years, activeUntil }: ActorYears): YearlyValues {
  const byYear = new Map<number, bigint>();
  for (const one of yearsOf(indicator, years)) {
    const quantity = yearQuantity(one);
    if (quantity !== null) byYear.set(one.year, quantity);
  }
  return { byYear, closedIn: activeUntil ? Number(activeUntil.slice(0, 4)) : null };
}

/** The totals of these actors, by indicator and then year. A year in which nothing is known is absent. */
export function totalsOf(
  actors: readonly ActorYears[],
  indicators: readonly TypedIndicator[],
): FigureTotal[] {
  return indicators
    .toSorted((a, b) => (a.code < b.code ? -1 : 1))
    .flatMap((indicator) => {
      const totals = yearlyTotals(actors, indicator);
      if (indicator.type !== 'headcount' || !actors.some((one) => one.years.some(bracketOf))) return totals;
      const bounded = actors.map(({ years, activeUntil = null }) => ({
        activeUntil,
        years: yearsOf(indicator, years).map(atLowerBound),
      }));
      const minimums = yearlyTotals(bounded, indicator);
      return totals.map((total, rank) => ({ ...total, withBrackets: minimums[rank] ?? total }));
    });
}

function yearlyTotals(actors: readonly ActorYears[], indicator: TypedIndicator): FigureTotal[] {
  const { type, measure } = indicator;
  const years = actors.flatMap((one) => yearsOf(indicator, one.years));
  // A year without a round is no missing answer.
  const incomplete = incompleteYears(
    type === 'round' ? [] : actors.map((one) => yearlyValues(indicator, one)),
  );
  const totals = [...Map.groupBy(years, (one) => one.year)]
    .sort(([a], [b]) => a - b)
    .map(([year, own]): FigureTotal => {
      const [total, expected] = [totalOfYear(indicator, year, own), incomplete.get(year)];
      return expected === undefined ? total : { ...total, expected: sumText(expected, measure) };
    });
  return type === 'headcount' || type === 'turnover' ? markPartial(actors, type, totals) : totals;
}

/** Two years of the same actors. Sums are of `yearQuantity`. */
export interface YearComparison {
  /** The actors known in both years, and their sum in each. */
  readonly common: number;
  readonly before: bigint;
  readonly after: bigint;
  /** The sums of those known in the earlier year only, and in the later year only. */
  readonly missing: bigint;
  readonly added: bigint;
  readonly isSameActors: boolean;
}

export function compareYears(
  actors: readonly Pick<ActorFigures, 'years'>[],
  type: YearlyType,
  from: number,
  to: number,
): YearComparison {
  const result = { common: 0, before: 0n, after: 0n, missing: 0n, added: 0n, isSameActors: true };
  const quantity = (years: readonly YearFigures[], year: number): bigint | null => {
    const own = years.find((one) => one.type === type && one.year === year);
    return own ? yearQuantity(own) : null;
  };
  for (const { years } of actors) {
    const [before, after] = [quantity(years, from), quantity(years, to)];
    if (before !== null && after !== null) {
      result.common += 1;
      result.before += before;
      result.after += after;
    } else if (before !== null || after !== null) {
      result.missing += before ?? 0n;
      result.added += after ?? 0n;
      result.isSameActors = false;
    }
  }
  return result;
}

/** The years known for at least half as many actors as the best-known year. */
export function widelyKnown<Total extends Pick<FigureTotal, 'known'>>(totals: readonly Total[]): Total[] {
  const best = Math.max(1, ...totals.map((one) => one.known));
  return totals.filter((one) => one.known * 2 >= best);
}

/** How many years back a better-covered total may be quoted, so that a company that stops answering does not block it for ever. */
const earlierYearsMax = 2;

/** A year replaces an earlier one once the actors that it lacks weigh at most a fifth, each at its earlier value. */
function markPartial(
  actors: readonly Pick<ActorFigures, 'years'>[],
  type: YearlyType,
  totals: readonly FigureTotal[],
): FigureTotal[] {
  const years = widelyKnown(totals).map((one) => one.year);
  const [first = 0, ...later] = years.filter((year) => year >= Math.max(...years) - earlierYearsMax);
  const partial = new Set<number>();
  let reference = first;
  for (const year of later) {
    const { before, added, missing } = compareYears(actors, type, reference, year);
    if (missing * 4n > before + added) partial.add(year);
    else reference = year;
  }
  return totals.map((one) => (partial.has(one.year) ? { ...one, isPartial: true } : one));
}

/** The total to quote: that of the latest year that is widely known and not partial. */
export function latestTotal(totals: readonly FigureTotal[], code: string): FigureTotal | undefined {
  return widelyKnown(totals.filter((one) => one.code === code).map(quoted)).findLast((one) => !one.isPartial);
}

/** A headcount older than this, beside the latest figure, no longer sets the dashboard's year. */
const headcountYearsMax = 2;

/**
 * The year that a dashboard opens on, not after `until`: that of the headcount to quote, else the last with a figure. Rounds come
 * last, since they are known long before a year's accounts. A year known for under a tenth as many as the best is passed over.
 */
export function defaultYear(
  totals: readonly FigureTotal[],
  indicators: readonly TypedIndicator[],
  until: number,
): number | null {
  const codeOf = (type: TotalledType): string => indicators.find((one) => one.type === type)?.code ?? '';
  const past = totals.filter((one) => one.year <= until).map(quoted);
  const yearly = past.filter((one) => one.code !== codeOf('round'));
  if (past.length === 0) return null;
  const candidates = yearly.length > 0 ? yearly : past;
  const best = Math.max(...candidates.map((one) => one.known));
  const last = Math.max(...candidates.filter((one) => one.known * 10 >= best).map((one) => one.year));
  const jobs = latestTotal(past, codeOf('headcount'))?.year;
  return jobs !== undefined && last - jobs <= headcountYearsMax ? jobs : last;
}
