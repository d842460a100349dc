// Works out where a plan stands from its records. Lateness and silence are computed here and nowhere else.
import { daysBetween, lastDay } from '#kit/dates/calendar.ts';
import { earliestDay, type PartialDate } from '#kit/dates/partial-date.ts';
import type { PlanChange as Edit } from '../../candidature/plan/draft.rules.ts';
import { centsWithoutYear } from '../../candidature/plan/sums.rules.ts';
import type { FundingLine, Plan, PlanAction, PlanAmount, PlanTarget } from '../../model/plan.rules.ts';
import {
  type ActionProgress,
  type ActionState,
  amountsByYear,
  type FunderProgress,
  knownSum,
  type News,
  type PlanProgress,
  type Receipts,
  type TargetProgress,
  type YearAmounts,
} from '../../model/progress.rules.ts';

/** An action that has begun is silent after more days than this without news. */
export const silenceDays = 120;

export interface ProgressRecords {
  readonly day: string;
  /** The label's day. */
  readonly since: string | null;
  readonly filed: Plan | null;
  readonly current: Plan;
  /** What would bring back the removed records. */
  readonly removed: readonly Edit[];
  /** Accepted, oldest first. */
  readonly news: readonly News[];
  readonly receipts: ReadonlyMap<string, Receipts>;
  /** When the follow-up found a commitment not kept or void, by its id. */
  readonly broken: ReadonlyMap<string, PartialDate>;
  /** The results that Totem counted, by the target's id. */
  readonly counted: ReadonlyMap<string, number>;
}

type Records = ProgressRecords & { readonly years: readonly number[]; readonly known: readonly News[] };

export function yearOf(date: PartialDate): number {
  return Number(date.slice(0, 4));
}

function byId<Row extends { readonly id: string }>(rows: readonly Row[] = [], id = ''): Row | null {
  return rows.find((row) => row.id === id) ?? null;
}

/** What tells a line from its funder's other lines: its action, or else its words. Null for a funder's only line. */
export function linePurpose({ actions, funders }: PlanProgress, line: FundingLine): string | null {
  if (funders.filter((one) => one.line.funder === line.funder).length < 2) return null;
  return actions.find(({ action }) => action.id === line.actionId)?.action.title ?? line.wording;
}

/** Today's rows, then the removed ones that were filed or have news. */
function followedRows<Row extends { readonly id: string }>(
  { news }: Records,
  current: readonly Row[],
  filed: readonly Row[] = [],
  removed: readonly Row[] = [],
): Row[] {
  const followed = removed.filter(({ id }) => byId(filed, id) || news.some((one) => one.subjectId === id));
  const rows = [...current, ...followed, ...filed];
  return rows.filter((row) => byId(rows, row.id) === row);
}

function inYear(amount: PlanAmount, year: number): number | null {
  return amount.byYear[year] ?? (centsWithoutYear(amount) === 0 ? 0 : null);
}

/** When it left the plan, if that was by the day. A removal that gave no reason has no day, and counts from the start. */
function removalDay({ news, day }: Records, current: readonly { id: string }[], id: string): string | null {
  if (byId(current, id)) return null;
  const removal = news.findLast((one) => one.subjectId === id && one.state === 'dropped')?.day ?? '0000';
  return removal <= day ? removal : null;
}

/** When an action or a funder came into the filed plan: its first news is then the reason for adding it. */
function additionDay({ filed, news }: Records, id: string): string | null {
  const isAdded = filed && !byId(filed.actions, id) && !byId(filed.funding, id);
  const first = isAdded ? news.find((one) => one.subjectId === id) : undefined;
  return first?.kind === 'change' && first.state === null ? first.day : null;
}

function firstYearOf(records: Records, id: string, start: PartialDate | null): number | null {
  const added = additionDay(records, id);
  return added === null ? null : yearOf(start ?? added);
}

function yearAmounts(
  records: Records,
  amounts: {
    readonly filed: PlanAmount | undefined;
    readonly planned: PlanAmount;
    readonly firstYear: number | null;
  },
  actual: ReadonlyMap<number, number | null>,
  ended: PartialDate | null,
): YearAmounts[] {
  return records.years.map((year) => {
    const actualCents = actual.get(year) ?? null;
    const plannedCents = inYear(amounts.planned, year) ?? (year < (amounts.firstYear ?? year) ? 0 : null);
    return {
      year,
      filedCents: amounts.filed ? inYear(amounts.filed, year) : records.filed && 0,
      plannedCents: ended && year >= yearOf(ended) ? (actualCents ?? 0) : plannedCents,
      actualCents,
    };
  });
}

function targetProgress({ filed, known, counted, day }: Records, target: PlanTarget): TargetProgress {
  const last = known.findLast(({ results }) => target.id in results);
  const count = counted.get(target.id);
  const result = count ?? last?.results[target.id] ?? null;
  return {
    target,
    filed: byId(filed?.targets, target.id),
    result,
    resultDay: count === undefined ? (result === null ? null : (last?.day ?? null)) : day,
    isCounted: count !== undefined,
  };
}

/** An action is late once its end has passed, if it is expected after its end, or if it is said not to have begun after its start. */
function openState({ start, end }: PlanAction, said: News | undefined, day: string): ActionState {
  const isPast = (date: PartialDate | null): boolean => date !== null && lastDay(date) < day;
  const slips = end && said?.expectedEnd && earliestDay(said.expectedEnd) > lastDay(end);
  if (
    slips ||
    isPast(end) ||
    (said?.state === 'upcoming' && isPast(start) && said.day > lastDay(start ?? day))
  )
    return 'late';
  if (said?.state && said.state !== 'upcoming') return said.state;
  return isPast(start) ? 'underWay' : 'upcoming';
}

/** An action that is dropped after its start may have spent something that year, and a funder that withdraws may have paid. Until that is known, the year keeps its amount. */
function costEnd(
  start: PartialDate | null,
  spent: ReadonlyMap<number, number | null>,
  ended: PartialDate | null,
): PartialDate | null {
  if (ended === null || (start !== null && earliestDay(start) > ended)) return ended;
  return (spent.get(yearOf(ended)) ?? null) === null ? String(yearOf(ended) + 1).padStart(4, '0') : ended;
}

function actionProgress(
  records: Records,
  action: PlanAction,
  targets: readonly PlanTarget[],
): ActionProgress {
  const { day, since, current } = records;
  const own = records.known.filter(({ kind, subjectId }) => kind === 'action' && subjectId === action.id);
  const said = own.findLast(({ state }) => state !== null);
  const removal = removalDay(records, current.actions, action.id);
  const ended = (said?.state === 'dropped' ? said.day : null) ?? removal;
  const open = action.isRunningCosts ? 'underWay' : openState(action, said, day);
  const state = ended ? 'dropped' : said?.state === 'done' ? 'done' : open;
  const last = own.at(-1);
  // An action without a start is expected to give news from the label on.
  const hasBegun = state === 'underWay' || state === 'late' || (state === 'upcoming' && !action.start);
  const start = said?.state === 'underWay' ? null : action.start && earliestDay(action.start);
  const quietSince = [since, additionDay(records, action.id), start, last?.day]
    .filter(Boolean)
    .toSorted()
    .at(-1);
  const quietDays = quietSince && hasBegun && !action.isRunningCosts ? daysBetween(quietSince, day) : 0;
  const silentDays = quietDays > silenceDays ? quietDays : null;
  const filed = byId(records.filed?.actions, action.id);
  const spent = amountsByYear(own);
  const firstYear = firstYearOf(records, action.id, action.start);
  return {
    action,
    filed,
    state: silentDays && state !== 'late' ? 'silent' : state,
    reportedState: said?.state ?? null,
    expectedEnd: said?.expectedEnd ?? null,
    firstYear,
    years: yearAmounts(
      records,
      { filed: filed?.cost, planned: action.cost, firstYear },
      spent,
      costEnd(action.start, spent, ended),
    ),
    targets: targets
      .filter(({ actionId }) => actionId === action.id)
      .map((one) => targetProgress(records, one)),
    lastNews: last ? { day: last.day, text: own.findLast(({ text }) => text)?.text ?? '' } : null,
    silentDays,
    isRemoved: removal !== null,
  };
}

/** A line that is paid has given its whole amount: a year without news takes what was planned, and the rest has no year. */
function funderProgress(records: Records, line: FundingLine): FunderProgress {
  const { day, current, years } = records;
  const { amount, state, stateDay } = line;
  const receipts = records.receipts.get(line.id);
  const actual = new Map(receipts?.byYear);
  // A fund's ledger is complete.
  for (const year of receipts?.awardId ? years : [])
    if (year <= yearOf(day)) actual.set(year, actual.get(year) ?? 0);
  const isPaid = state === 'paid' && !receipts?.awardId && earliestDay(stateDay ?? day) <= day;
  let rest = isPaid ? Math.max(0, (amount.totalCents ?? 0) - knownSum(actual.values())) : 0;
  for (const year of isPaid ? years : []) {
    const planned = inYear(amount, year);
    if (planned === null || (actual.get(year) ?? null) !== null) continue;
    actual.set(year, Math.min(planned, rest));
    rest -= Math.min(planned, rest);
  }
  const broken = records.broken.get(line.id);
  const ended = broken && earliestDay(broken) <= day ? broken : removalDay(records, current.funding, line.id);
  const filed = byId(records.filed?.funding, line.id);
  const firstYear = firstYearOf(records, line.id, null);
  return {
    line,
    filed,
    isWithdrawn: ended !== null,
    firstYear,
    years: yearAmounts(
      records,
      { filed: filed?.amount, planned: amount, firstYear },
      actual,
      broken ? ended : costEnd(null, actual, ended),
    ),
    undatedCents: isPaid && amount.totalCents === null ? null : rest,
    awardId: receipts?.awardId ?? null,
  };
}

/** What a funder still owes for the years that are over. */
export interface Arrears {
  /** The last of those years in which something was due. */
  readonly year: number;
  /** Null if an amount is still not known `silenceDays` after its year. */
  readonly cents: number | null;
}

/** Null if it owes nothing. A payment in a later year makes up for an earlier one. */
export function arrearsOf({ line, years, isWithdrawn }: FunderProgress, day: string): Arrears | null {
  const due = years.filter(({ year, plannedCents }) => year < yearOf(day) && plannedCents);
  const year = due.at(-1)?.year;
  if (year === undefined || isWithdrawn || line.kind !== 'cash' || line.state === 'paid') return null;
  const cents = knownSum(due.map((one) => one.plannedCents)) - knownSum(years.map((one) => one.actualCents));
  if (cents <= 0) return null;
  const unknown = due.find(({ actualCents }) => actualCents === null);
  if (!unknown) return { year, cents };
  return daysBetween(`${unknown.year}-12-31`, day) > silenceDays ? { year, cents: null } : null;
}

function removedLine(edit: Edit): FundingLine[] {
  if (edit.kind !== 'funding') return [];
  const { statedState, statedDay, mayBeNamed, ...line } = edit.line;
  return [{ ...line, state: 'planned', isStatedByTeam: false, stateDay: null, isNamedInPublic: false }];
}

export function planProgress(given: ProgressRecords): PlanProgress {
  const { day, filed, current, removed, news, receipts } = given;
  const known = news.filter((one) => one.day <= day);
  const paidYears = [...receipts.values()].flatMap(({ byYear }) => [...byYear.keys()]);
  const all = [...current.years, ...(filed?.years ?? []), ...amountsByYear(known).keys(), ...paidYears];
  const years = [...new Set(all)].toSorted((a, b) => a - b);
  const records = { ...given, years, known };
  const goneActions = removed.flatMap((edit) => (edit.kind === 'action' ? edit.action : []));
  const actions = followedRows(records, current.actions, filed?.actions, goneActions).filter(
    ({ id }) => (additionDay(records, id) ?? day) <= day,
  );
  const lines = followedRows(records, current.funding, filed?.funding, removed.flatMap(removedLine));
  // A filed target stays until the day that it is removed, and for good beside its removed action.
  const filedTargets = (filed?.targets ?? []).filter(
    ({ id, actionId }) =>
      (actionId && !byId(current.actions, actionId)) || !removalDay(records, current.targets, id),
  );
  const targets = followedRows(records, current.targets, filedTargets);
  const nameOf = (id: string): string | null =>
    byId(actions, id)?.title ??
    byId(lines, id)?.funder ??
    byId([...targets, ...(filed?.targets ?? [])], id)?.wording ??
    null;
  return {
    day,
    years,
    filed,
    current,
    actions: actions.map((action) => actionProgress(records, action, targets)),
    funders: lines.map((line) => funderProgress(records, line)),
    targets: targets.filter(({ actionId }) => !actionId).map((one) => targetProgress(records, one)),
    changes: known
      .filter(({ kind, state }) => kind === 'change' || state === 'dropped')
      .map((one) => ({ day: one.day, reason: one.text, subject: nameOf(one.subjectId ?? '') })),
  };
}
