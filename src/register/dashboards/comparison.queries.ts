import { activeIn, createdIn } from '../actors/active-years.rules.ts';
import type { Reader } from '../core/territory.queries.ts';
import type { TypedIndicator } from '../figures/built-in.rules.ts';
import { noTotal, quoted, sumText, yearQuantity, yearsOf } from '../figures/totals.rules.ts';
import { type ActorFilters, everyActor } from '../model/filters.rules.ts';
import type { Indicator } from '../model/indicator.rules.ts';
import { isLocalOnly, localActors } from '../model/local-filter.rules.ts';
import {
  type ComparedLine,
  type CompareRefusal,
  compareRefusals,
  type Difference,
  differenceOfPlaces,
  differenceOfYears,
  type Known,
} from './comparison.rules.ts';
import { type DashboardNumbers, dashboardNumbers } from './numbers.queries.ts';
import { findPerimeter, listPlaces, type Places } from './perimeters.queries.ts';
import { type Perimeter, readYear, territoryToken } from './request.rules.ts';
import { indicatorsFor, lastFigureYear, totalledActors } from './totals.queries.ts';

/** What the register counts by itself, beside the indicators that the territory defined. */
export const ownCounts = ['actives', 'creations'] as const;
export type OwnCount = (typeof ownCounts)[number];

/** A side as the form shows it. */
export interface SideChoice {
  readonly token: string;
  readonly year: number;
  readonly figure: string;
}

export interface ComparedSide extends SideChoice {
  readonly perimeter: Perimeter;
  readonly numbers: DashboardNumbers;
}

export interface ComparisonNotice {
  readonly code: 'PERIMETER_UNKNOWN' | 'YEAR_INVALID' | 'FIGURE_UNKNOWN' | 'DEFINITIONS_DIFFER';
  readonly text: string;
}

export interface Comparison {
  /** False while the address asks for nothing yet. */
  readonly asked: boolean;
  readonly places: Places;
  readonly indicators: readonly Indicator[];
  readonly choices: readonly [SideChoice, SideChoice];
  readonly notices: readonly ComparisonNotice[];
  readonly refusals: readonly CompareRefusal[];
  /** Null when it was refused, or not asked. */
  readonly sides: readonly [ComparedSide, ComparedSide] | null;
  readonly lines: readonly ComparedLine[];
}

/** Two sides, read from an address and measured, unless they are not to be compared; `today` is the civil day. */
export async function readComparison(
  ctx: Reader,
  params: URLSearchParams,
  today: string,
): Promise<Comparison> {
  const places = await listPlaces(ctx);
  const indicators = await indicatorsFor(ctx, params.get('a') === territoryToken ? localActors : everyActor);
  const thisYear = Number(today.slice(0, 4));
  const year = (await lastFigureYear(ctx, thisYear - 1)) ?? thisYear - 1;
  const notices: ComparisonNotice[] = [];
  const read = async (side: 'a' | 'b', other: SideChoice | null) => {
    const choice = choiceOf(params, side, { year, indicators, other }, notices);
    const perimeter = await findPerimeter(ctx, choice.token, places);
    if (perimeter === null) notices.push({ code: 'PERIMETER_UNKNOWN', text: choice.token.slice(0, 60) });
    return { ...choice, token: perimeter?.token ?? '', perimeter: perimeter ?? places.register };
  };
  const a = await read('a', null);
  const b = await read('b', a);
  const base = { places, indicators, notices, choices: [a, b] as const };
  const asked = params.has('b') || params.has('annee-b');
  if (!asked) return { ...base, asked, refusals: [], sides: null, lines: [] };
  const kinds = indicators.filter((one) => [a.figure, b.figure].includes(one.code)).map((one) => one.kind);
  const refusals = compareRefusals(a, b, kinds, today);
  if (refusals.length > 0) return { ...base, asked, refusals, sides: null, lines: [] };
  if (isLocalOnly(a.perimeter.filters) !== isLocalOnly(b.perimeter.filters))
    notices.push({ code: 'DEFINITIONS_DIFFER', text: '' });
  const sides = [
    { ...a, numbers: await dashboardNumbers(ctx, a.perimeter.filters) },
    { ...b, numbers: await dashboardNumbers(ctx, b.perimeter.filters) },
  ] as const;
  const twice =
    a.token === b.token ? await knownTwice(ctx, a.perimeter.filters, indicators, a.year, b.year) : null;
  return { ...base, asked, refusals, sides, lines: linesOf(sides, indicators, twice, today) };
}

function choiceOf(
  params: URLSearchParams,
  side: 'a' | 'b',
  known: { year: number; indicators: readonly Indicator[]; other: SideChoice | null },
  notices: ComparisonNotice[],
): SideChoice {
  const typed = params.get(`annee-${side}`) ?? '';
  const year = readYear(typed);
  if (year === 'invalid') notices.push({ code: 'YEAR_INVALID', text: typed.slice(0, 40) });
  const figure = params.get(`chiffre-${side}`) ?? '';
  const isKnown =
    figure === '' ||
    ownCounts.some((one) => one === figure) ||
    known.indicators.some((one) => one.code === figure);
  if (!isKnown) notices.push({ code: 'FIGURE_UNKNOWN', text: figure.slice(0, 60) });
  return {
    token: params.get(side) ?? known.other?.token ?? '',
    year: typeof year === 'number' ? year : known.year,
    figure: isKnown ? figure : '',
  };
}

interface Twice {
  readonly a: string;
  readonly b: string;
  readonly count: number;
}

/** Over those whose figure is a number in both years, the sums of each, by indicator. */
async function knownTwice(
  ctx: Reader,
  filters: ActorFilters,
  indicators: readonly TypedIndicator[],
  first: number,
  second: number,
): Promise<ReadonlyMap<string, Twice>> {
  const actors = await totalledActors(ctx, filters);
  const twice = new Map<string, Twice>();
  for (const indicator of indicators) {
    const sums = { a: 0n, b: 0n, count: 0 };
    for (const { years } of actors) {
      const own = yearsOf(indicator, years);
      const [a, b] = [first, second].flatMap((year) =>
        own.filter((one) => one.year === year).flatMap((one) => yearQuantity(one) ?? []),
      );
      if (a === undefined || b === undefined) continue;
      sums.a += a;
      sums.b += b;
      sums.count += 1;
    }
    const { code, measure } = indicator;
    if (sums.count > 0)
      twice.set(code, { ...sums, a: sumText(sums.a, measure), b: sumText(sums.b, measure) });
  }
  return twice;
}

function linesOf(
  sides: readonly [ComparedSide, ComparedSide],
  indicators: readonly Indicator[],
  twice: ReadonlyMap<string, Twice> | null,
  today: string,
): ComparedLine[] {
  const [first, second] = sides;
  const wanted = (code: string) => first.figure === '' || first.figure === code;
  const difference = (code: string, a: Known, b: Known): Difference => {
    const over = twice?.get(code) ?? (isOwn(code) ? { a: a.value, b: b.value, count: datedIn(first) } : null);
    if (twice !== null) return differenceOfYears(over ?? { a: null, b: null, count: 0 }, a, b);
    return first.year === second.year ? differenceOfPlaces(a, b) : { is: 'none', why: 'TWO_CHANGES' };
  };
  const own = ownCounts.filter(wanted).map((code): ComparedLine => {
    const [a, b] = [ownOf(code, first), ownOf(code, second)];
    return { code, indicator: null, a, b, difference: difference(code, a, b) };
  });
  const told = indicators
    .filter((one) => wanted(one.code) && isWhole(one, Math.max(first.year, second.year), today))
    .map((indicator): ComparedLine => {
      const [a, b] = [totalIn(indicator.code, first), totalIn(indicator.code, second)];
      return { code: indicator.code, indicator, a, b, difference: difference(indicator.code, a, b) };
    });
  return [...own, ...told];
}

/** A figure whose year is not over is left out of a comparison of all of them. */
function isWhole(indicator: Indicator, year: number, today: string): boolean {
  const sides = { perimeter: { token: '', kind: 'register' as const }, figure: '' };
  return !compareRefusals({ ...sides, year }, { ...sides, year: year - 1 }, [indicator.kind], today).includes(
    'YEAR_NOT_OVER',
  );
}

function isOwn(code: string): boolean {
  return ownCounts.some((one) => one === code);
}

function datedIn({ numbers }: ComparedSide): number {
  return numbers.spans.reduce((sum, one) => (one.from === null ? sum : sum + one.count), 0);
}

function ownOf(code: OwnCount, { numbers, year }: ComparedSide): Known {
  const active = activeIn(numbers.spans, year);
  const created = createdIn(numbers.spans, year);
  const [value, unknown] =
    code === 'actives' ? [active.active, active.unknown] : [created.created, created.unknown];
  const known = numbers.total - unknown;
  return { value: known === 0 ? null : String(value), known, of: numbers.total };
}

function totalIn(code: string, { numbers, year }: ComparedSide): Known {
  const total = quoted(
    numbers.totals.find((one) => one.code === code && one.year === year) ?? noTotal(code, year),
  );
  return { value: total.sum, known: total.known, of: numbers.total, isMinimum: Boolean(total.inBrackets) };
}
