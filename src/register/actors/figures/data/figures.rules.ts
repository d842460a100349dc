import { decimalEuros } from '#kit/base/money.ts';
import { type ActorFigure, type FigureContent, plainNumber } from '../../model/figure.rules.ts';
import { yearOf } from '../../model/indicator.rules.ts';
import { countOnce, noFacts } from './count-once.rules.ts';
import type { FactReport, FactsByType } from './fact.rules.ts';
import { byShownRule } from './shown.rules.ts';

/** What may be entered either as a fact or as the figure of an indicator. */
export type YearlyType = 'headcount' | 'turnover';

/** The facts that dashboards add up. */
export type TotalledType = YearlyType | 'round';

/** A figure as it was entered under an indicator. */
export interface IndicatorFigure extends ActorFigure {
  readonly code: string;
  readonly type: YearlyType | null;
  /** The team keeps it confidential, or it repeats a confidential fact. */
  readonly confidential: boolean;
}

export interface Figure extends ActorFigure {
  /** Of the indicator under which it was entered; null for a company fact. */
  readonly code: string | null;
  readonly confidential: boolean;
}

/** What is known of one actor, one subject and one year. */
export interface YearFigures {
  /** Null for any other indicator, which the figures' `code` names. */
  readonly type: TotalledType | null;
  readonly year: number;
  /** What counts: one figure, or each round of the year, or the year's total if it includes them. */
  readonly shown: readonly Figure[];
  /** Other sources' values, or the rounds that a year's total includes. They are added to no total. */
  readonly competing: readonly Figure[];
}

/** One actor's data in two forms, which agree: as facts, and year by year. */
export interface ActorFigures {
  readonly facts: FactsWithWords;
  readonly years: readonly YearFigures[];
}

/** A symbol, so that the exports and totals that go through every type of fact leave these out. */
export const headcountsInWords = Symbol('headcounts in words');

/** The indicator of all that a company has raised since it was founded. It belongs to no year's total. */
export const raisedToDateCode = 'fonds-leves-depuis-la-creation';

/** The latest such amount, for `totalRaised`. */
export const raisedToDate = Symbol('raised to date');

/** With the figure shown for each year that has no exact headcount, for `latestHeadcount`. */
export type FactsWithWords = FactsByType & {
  readonly [headcountsInWords]?: readonly IndicatorFigure[];
  readonly [raisedToDate]?: Figure;
};

const peopleMax = 1e9;

/** The figure as a fact, if it is a headcount or a turnover with a usable value. */
export function asReport(figure: IndicatorFigure): FactReport[] {
  const { content, type } = figure;
  const cents = content.is === 'money' && content.cents >= 0n ? content.cents : null;
  const number = content.is === 'number' ? Number(content.number) : -1;
  const people = number >= 0 && number <= peopleMax ? Math.round(number) : null;
  if (type === null || (cents === null && people === null)) return [];
  const report: FactReport = {
    id: figure.id,
    type,
    date: figure.period.slice(0, 4),
    until: null,
    kind: null,
    cents,
    currency: cents === null ? null : 'EUR',
    euroCents: cents,
    number: people,
    country: null,
    city: null,
    parties: [],
    separate: false,
    confidential: figure.confidential,
    note: figure.note,
    source: figure.source,
    mark: figure.mark,
    readOn: figure.readOn,
    // The highest rank wins a tie: so a fact comes before any figure, and the first figure entered before the next.
    rank: -figure.rank,
    disputed: false,
    fromFigures: true,
  };
  return [report];
}

/** An amount in another currency becomes words, which no total adds. */
function contentOfFact({ number, euroCents, cents, currency }: FactReport): FigureContent {
  if (number !== null) return { is: 'number', number: String(number) };
  if (euroCents !== null) return { is: 'money', cents: euroCents };
  if (cents === null) return { is: 'unknown', reason: 'not_published' };
  return { is: 'words', words: `${plainNumber(decimalEuros(cents))} ${currency}` };
}

function asFigure(fact: FactReport): Figure {
  const { id, date, note, source, mark, readOn, rank, confidential } = fact;
  const content = contentOfFact(fact);
  return { id, code: null, period: date, content, note, source, mark, readOn, rank, confidential };
}

/** Where an indicator counts on dates, the last date of the year gives the year's value. */
function yearReports(figures: readonly IndicatorFigure[]): FactReport[] {
  const usable = figures.filter((one) => asReport(one).length > 0);
  return usable.filter((one) => usable.every((other) => other.period <= one.period)).flatMap(asReport);
}

const noFigures: readonly Figure[] = [];

/** A copy without the spare room that a list gets as it grows: caches hold two lists for each year of each company. */
function trimmed(figures: readonly Figure[]): readonly Figure[] {
  return figures.length === 0 ? noFigures : figures.slice();
}

function withRaisedToDate(facts: FactsWithWords, years: readonly YearFigures[]): FactsWithWords {
  const [latest] = years
    .flatMap(({ shown }) => shown)
    .filter(({ code, content }) => code === raisedToDateCode && content.is === 'money' && content.cents > 0n)
    .sort((a, b) => b.period.localeCompare(a.period));
  return latest ? { ...facts, [raisedToDate]: latest } : facts;
}

/** Gives an actor one headcount and one turnover a year, whichever way they were entered, and one figure of each other indicator. */
export function combineFigures(
  reports: readonly FactReport[],
  figures: readonly IndicatorFigure[],
): ActorFigures {
  const groups = Map.groupBy(
    figures,
    (one) => `${one.type ?? `indicator ${one.code}`} ${yearOf(one.period)}`,
  );
  const all = [...reports, ...[...groups.values()].flatMap(yearReports)];
  const facts = all.length === 0 ? noFacts : countOnce(all);
  const years: YearFigures[] = [];
  for (const type of ['headcount', 'turnover'] as const)
    for (const fact of facts[type]) {
      const key = `${type} ${fact.date}`;
      const entered = [fact, ...fact.repeats].filter((one) => !one.fromFigures).map(asFigure);
      const own = [...entered, ...(groups.get(key) ?? []).toSorted(byShownRule)];
      groups.delete(key);
      const shown = own.filter((one) => one.id === fact.id);
      years.push({
        type,
        year: yearOf(fact.date),
        shown,
        competing: own.filter((one) => one.id !== fact.id),
      });
    }
  for (const [year, rounds] of Map.groupBy(facts.round, (one) => yearOf(one.date)))
    years.push({
      type: 'round',
      year,
      shown: rounds.filter((one) => !one.inYearTotal).map((one) => asFigure(one.stated ?? one)),
      competing: rounds.filter((one) => one.inYearTotal).map(asFigure),
    });
  const inWords: IndicatorFigure[] = [];
  for (const group of groups.values()) {
    const [first, ...competing] = group.toSorted(byShownRule);
    if (first) years.push({ type: first.type, year: yearOf(first.period), shown: [first], competing });
    if (first?.type === 'headcount' && first.content.is === 'words') inWords.push(first);
  }
  const whole: FactsWithWords =
    inWords.length === 0 ? facts : { ...facts, [headcountsInWords]: inWords.slice() };
  return {
    facts: withRaisedToDate(whole, years),
    years: years.map(({ type, year, shown, competing }) => ({
      type,
      year,
      shown: trimmed(shown),
      competing: trimmed(competing),
    })),
  };
}
