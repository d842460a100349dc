// Which years the table has columns for. They follow what was entered, so that nothing moves on 1 January.
import { openingYear } from '#register/community/memberships/rules.ts';

/** How many organisations have a figure of this year. */
export interface YearCount {
  readonly year: number;
  readonly count: number;
}

export interface EnteredFigures {
  readonly headcount: readonly YearCount[];
  readonly turnover: readonly YearCount[];
  /** Of the totals of funds raised. Rounds go back too far to have a column for each year. */
  readonly raised?: readonly YearCount[];
  /** The years in which the first and the last were entered; null without any. */
  readonly enteredIn: { readonly first: number; readonly last: number } | null;
}

interface FigureYears {
  readonly main: number;
  /** Each has a column. `main` comes first, then the latest. */
  readonly all: readonly number[];
  /** Those whose column is shown unless the reader chooses others. */
  readonly shown: readonly number[];
  /** Those whose column is only there to be filled in, and is not exported unless the reader chooses it. */
  readonly spare: readonly number[];
}

export interface TableYears {
  readonly headcount: FigureYears;
  readonly turnover: FigureYears;
  readonly raised: FigureYears;
  /** The main one first. Empty in a territory without members. */
  readonly members: readonly number[];
}

function range(first: number, last: number): number[] {
  return Array.from({ length: last - first + 1 }, (_, rank) => first + rank);
}

function mainFirst(main: number, years: readonly number[]): number[] {
  return [...new Set([main, ...years.toSorted((a, b) => b - a)])];
}

/** A year stays in view until a later one has at least half as many figures as the fullest. */
function figureYears(
  counts: readonly YearCount[],
  main: number,
  others: readonly number[],
  offered: readonly number[] = [],
): FigureYears {
  const past = counts.filter(({ year }) => year <= main);
  const most = Math.max(0, ...past.map(({ count }) => count));
  const from = Math.max(0, ...past.filter(({ count }) => count * 2 >= most).map(({ year }) => year));
  const entered = counts.map(({ year }) => year);
  const exported = [main, ...entered, ...others];
  return {
    main,
    all: mainFirst(main, [...exported, ...offered]),
    spare: offered.filter((year) => !exported.includes(year)),
    shown: [main, ...entered.filter((year) => year >= from)],
  };
}

export function tableYears(
  { headcount, turnover, raised = [], enteredIn }: EnteredFigures,
  membershipYears: readonly number[],
  thisYear: number,
): TableYears {
  const firstClosed = Math.min(enteredIn?.first ?? thisYear, thisYear) - 1;
  const lastClosed = Math.min(enteredIn?.last ?? thisYear, thisYear) - 1;
  const closedTurnovers = turnover.map(({ year }) => year).filter((year) => year <= lastClosed);
  const turnoverYear = closedTurnovers.length > 0 ? Math.max(...closedTurnovers) : lastClosed;
  const opening = openingYear(membershipYears, thisYear);
  const recent = range(firstClosed - 2, thisYear);
  return {
    headcount: figureYears(headcount, lastClosed, range(firstClosed - 1, thisYear)),
    turnover: figureYears(turnover, turnoverYear, range(firstClosed, thisYear - 1), recent),
    raised: figureYears(raised, lastClosed, [], recent),
    members:
      membershipYears.length === 0
        ? []
        : mainFirst(opening, [...membershipYears, ...range(opening, thisYear)]),
  };
}
