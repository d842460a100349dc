// A cohort's key figures. Its headcount and its funds come from the register's `measure`.
import { type Cents, sumCents } from '#kit/base/money.ts';
import {
  type CompanyFact,
  growthOf,
  type HeadlineType,
  lacksAmount,
  type Measurable,
  measure,
  perimeterOf,
  quantityOf,
  type YearTotal,
  yearTotals,
} from '#register/public.ts';
import type { Champion } from './rules.ts';

interface Total {
  readonly total: Cents | null;
  /** How many companies it covers. */
  readonly companies: number;
  /** Null for rounds, which are summed over all years. */
  readonly year: number | null;
  /** Set when some headcounts are older than `year`. */
  readonly firstYear?: number;
  /** Since the year before, over the companies known in both years. */
  readonly growth: number | null;
  /** Some amounts are not known in euros, or some headcounts are brackets. */
  readonly isMinimum: boolean;
  readonly hasStated?: boolean;
}

export interface CohortTotal extends Total {
  readonly years: readonly YearTotal[];
}

const noTotal: Total = { total: null, companies: 0, year: null, growth: null, isMinimum: false };

export function cohortTotal(champions: readonly Champion[], type: HeadlineType, day: string): CohortTotal {
  const years = yearTotals(
    champions.map((one) => one.facts),
    type,
    day,
    champions.map((one) => one.actor.activeUntil),
  );
  if (type === 'turnover') return { ...turnover(champions, years), years };
  return { ...(type === 'round' ? funds(champions, day) : headcount(champions, day)), years };
}

/** A member counts in full, whatever its town and its kind, with the figures of its card. Its funds to date stand under `day`'s year. */
function asMeasurable({ actor, headlines }: Champion, day: string): Measurable {
  const cents = headlines.round.quantity;
  return {
    kind: 'sme',
    counting: 'whole',
    communeCode: null,
    foundedOn: null,
    closedOn: actor.activeUntil,
    headcounts: headlines.headcount.facts.map(({ date, number, bracket }) => ({
      year: Number(date.slice(0, 4)),
      value: Number(number),
      high: bracket?.high ?? Number(number),
    })),
    localJobs: [],
    raised: cents === null ? [] : [{ year: Number(day.slice(0, 4)), cents }],
  };
}

function measured(champions: readonly Champion[], day: string): ReturnType<typeof measure> {
  const members = champions.map((one) => asMeasurable(one, day));
  return measure(members, perimeterOf([]), day);
}

function funds(champions: readonly Champion[], day: string): Total {
  const [raised] = measured(champions, day).funds.values();
  const isMinimum = champions.some((one) => one.headlines.round.isMinimum);
  const hasStated = champions.some((one) => one.headlines.round.stated);
  return raised
    ? { ...noTotal, total: raised.cents, companies: raised.known, isMinimum, ...(hasStated && { hasStated }) }
    : noTotal;
}

function headcount(champions: readonly Champion[], day: string): Total {
  const { minimum, known, inBrackets, years } = measured(champions, day).jobs;
  if (minimum === null || years === null) return noTotal;
  const isOfOneYear = years.first === years.last;
  const active = champions.filter((one) => !one.closed).map((one) => one.facts.headcount);
  return {
    total: BigInt(Math.round(minimum)),
    companies: known,
    year: years.last,
    ...(!isOfOneYear && { firstYear: years.first }),
    growth: isOfOneYear ? growthIn(active, years.last) : null,
    isMinimum: inBrackets > 0,
  };
}

const earlierYearsMax = 2;

/** That of the latest complete year known for at least half as many companies as the best-known year. */
function turnover(champions: readonly Champion[], years: readonly YearTotal[]): Total {
  const best = Math.max(1, ...years.map((one) => one.companies));
  const widelyKnown = years.filter((one) => one.companies * 2 >= best);
  const isRecent = (one: YearTotal): boolean => one.year >= (widelyKnown.at(-1)?.year ?? 0) - earlierYearsMax;
  const chosen =
    widelyKnown.findLast((one) => one.expected === undefined && isRecent(one)) ?? widelyKnown.at(-1);
  if (!chosen) return noTotal;
  const { total, companies, year, facts } = chosen;
  const accounts = champions.map((one) => one.facts.turnover);
  return { total, companies, year, growth: growthIn(accounts, year), isMinimum: facts.some(lacksAmount) };
}

function growthIn(companies: readonly (readonly CompanyFact[])[], last: number): number | null {
  const pairs = companies.flatMap((facts) => {
    const [before, after] = [last - 1, last].flatMap((year) =>
      facts.filter((one) => Number(one.date) === year).flatMap((one) => quantityOf(one) ?? []),
    );
    return before === undefined || after === undefined ? [] : { before, after };
  });
  return growthOf(sumCents(pairs.map((one) => one.before)), sumCents(pairs.map((one) => one.after)));
}
