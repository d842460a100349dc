// The totals of a followed plan. Money is cash only, and a sum that lacks an amount says « au moins ».
import type { Value } from '#kit/blocks/value.ts';
import { addMonths } from '#kit/dates/calendar.ts';
import { centsValue, centsWithoutYear } from '../../candidature/plan/sums.rules.ts';
import type { PlanAmount } from '../../model/plan.rules.ts';
import {
  type FunderProgress,
  knownSum,
  type PlanProgress,
  type YearAmounts,
} from '../../model/progress.rules.ts';
import { yearOf } from './progress.rules.ts';

export interface ProgressSums {
  /** The costs as they were filed, as they are planned today, and what was spent. */
  readonly filed: Value;
  readonly planned: Value;
  readonly spent: Value;
  /** The same for the funders. */
  readonly filedDue: Value;
  readonly due: Value;
  readonly received: Value;
  /** The actions that are under way or done, and neither late nor silent. */
  readonly onCourse: Value;
  /** Without the running costs and the dropped actions. */
  readonly actions: Value;
}

interface Row {
  readonly years: readonly YearAmounts[];
  readonly filed: PlanAmount | undefined;
  /** Undefined once it is dropped or withdrawn. */
  readonly planned: PlanAmount | undefined;
  readonly firstYear: number | null;
  readonly undatedCents: number | null;
}

/** The year to take stock of. Until the end of March it is the one that has just ended. */
export function reviewedYear({ day, years }: Pick<PlanProgress, 'day' | 'years'>): number {
  const year = yearOf(addMonths(day, -3));
  return years.findLast((one) => one <= year) ?? years[0] ?? year;
}

/** An amount without a year counts in the whole plan, and may fall in any one year. */
function total(rows: readonly Row[], year: number | null, cents: (row: Row) => Amounts): Value {
  const all = rows.map(cents);
  const dated = all.flatMap(({ years }) => years);
  const undated = all.map(({ rest }) => rest);
  if (year === null) return centsValue(knownSum([...dated, ...undated]), !undated.includes(null));
  return centsValue(knownSum(dated), !dated.includes(null) && undated.every((rest) => rest === 0));
}

interface Amounts {
  readonly years: readonly (number | null)[];
  readonly rest: number | null;
}

function totals(
  { day, filed }: PlanProgress,
  rows: readonly Row[],
  year: number | null,
): [Value, Value, Value] {
  const counted = ({ years }: Row): YearAmounts[] =>
    years.filter((one) => year === null || one.year === year);
  const restOf = (amount: PlanAmount | undefined): number | null => (amount ? centsWithoutYear(amount) : 0);
  const actualOf = (row: Row): Amounts => {
    const isAllIn = row.undatedCents !== 0 && year === null;
    const isMissing = (one: YearAmounts): boolean =>
      one.actualCents === null && one.plannedCents !== 0 && (year !== null || one.year <= yearOf(day));
    const lacksOne = !isAllIn && (counted(row).length === 0 || counted(row).some(isMissing));
    return {
      years: counted(row).map((one) => one.actualCents ?? 0),
      rest: lacksOne ? null : row.undatedCents,
    };
  };
  const forecast = (side: 'filed' | 'planned'): Value =>
    total(rows, year, (row) => ({
      years: counted(row).map((one) => one[`${side}Cents`]),
      rest: year !== null && year < (row.firstYear ?? year) ? 0 : restOf(row[side]),
    }));
  const unknown = centsValue(0, false);
  if (rows.length === 0) return [unknown, unknown, unknown];
  return [filed ? forecast('filed') : unknown, forecast('planned'), total(rows, year, actualOf)];
}

/** A line may have been filed in cash and be in kind today, or the reverse. */
function cashRow({ years, firstYear, filed, line, isWithdrawn, undatedCents }: FunderProgress): Row {
  const isCash = line.kind === 'cash';
  const wasInKind = filed?.kind === 'in_kind';
  return {
    years: years.map((one) => ({
      ...one,
      ...(wasInKind && { filedCents: 0 }),
      ...(!isCash && { plannedCents: 0, actualCents: 0 }),
    })),
    firstYear,
    filed: wasInKind ? undefined : filed?.amount,
    planned: isWithdrawn || !isCash ? undefined : line.amount,
    undatedCents: isCash ? undatedCents : 0,
  };
}

/** Of one year, or of the whole plan if `year` is null. Give it some of the actions or funders for their own sums. */
export function progressSums(progress: PlanProgress, year: number | null): ProgressSums {
  const costs = progress.actions.map(({ years, firstYear, filed, action, state }) => ({
    years,
    firstYear,
    filed: filed?.cost,
    planned: state === 'dropped' ? undefined : action.cost,
    undatedCents: 0,
  }));
  const cash = progress.funders
    .filter(({ line, filed }) => [line.kind, filed?.kind].includes('cash'))
    .map(cashRow);
  const [filed, planned, spent] = totals(progress, costs, year);
  const [filedDue, due, received] = totals(progress, cash, year);
  const states = progress.actions.flatMap(({ action, state }) =>
    action.isRunningCosts || state === 'dropped' ? [] : state,
  );
  const count = (amount: number): Value => ({ precision: 'exact', amount, unit: 'number' });
  const onCourse = count(states.filter((state) => state === 'underWay' || state === 'done').length);
  return { filed, planned, spent, filedDue, due, received, onCourse, actions: count(states.length) };
}
