// A plan as its team enters it, the changes that can be made to it, and the one validation of those changes.
import type { Target } from '#evidence/public.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import { isPartialDate } from '#kit/dates/partial-date.ts';
import {
  type FundingLine,
  type FundingState,
  type PlanAction,
  type PlanAmount,
  type PlanTarget,
  planActionsMax,
  planFundersMax,
  planPrioritiesMax,
  planYearsMax,
} from '../../model/plan.rules.ts';
import { centsWithoutYear } from './sums.rules.ts';

export const planTargetsMax = 300;
export const planCentsMax = 1_000_000_000_000;
export const planYearMin = 2000;
export const planYearMax = 2100;

/** In characters. */
export const planTextMax = {
  ambition: 300,
  priority: 100,
  title: 200,
  description: 2000,
  lead: 200,
  funder: 200,
  wording: 1000,
} as const;

export interface PlanHead {
  readonly ambition: string;
  /** The years that the team chose. The plan also covers those of its amounts and dates. */
  readonly period: { readonly first: number; readonly last: number } | null;
  readonly priorities: readonly string[];
}

/** A blank `wording` is given a default one. */
export interface FundingDraft
  extends Pick<FundingLine, 'id' | 'funder' | 'funderKind' | 'wording' | 'kind' | 'amount' | 'actionId'> {
  /** `planned` when the team states nothing. A changed total resets it, unless the same change states another. */
  readonly statedState: FundingState;
  readonly statedDay: PartialDate | null;
  /** The team chose to name the funder in public before it has promised. */
  readonly mayBeNamed: boolean;
}

export interface PlanDraft {
  readonly head: PlanHead;
  readonly actions: readonly PlanAction[];
  readonly funding: readonly FundingDraft[];
  readonly targets: readonly PlanTarget[];
}

export type PlanRecordKind = 'action' | 'funding' | 'target';

/**
 * A record replaces the one that has its id, brings it back if it was removed, or is added last. Ids are uuids.
 * Removing an action removes its targets, and leaves its funding lines to the whole plan.
 */
export type PlanChange =
  | { readonly kind: 'head'; readonly head: PlanHead }
  | { readonly kind: 'action'; readonly action: PlanAction }
  | { readonly kind: 'funding'; readonly line: FundingDraft }
  /** `indicator` is for a new target. A stored one keeps its own. */
  | { readonly kind: 'target'; readonly target: PlanTarget; readonly indicator?: Target | undefined }
  | { readonly kind: 'remove'; readonly of: PlanRecordKind; readonly id: string }
  /** The actions that it leaves out come after the others. */
  | { readonly kind: 'order'; readonly actionIds: readonly string[] };

export type PlanFaultCode =
  | 'TEXT_REQUIRED'
  | 'TEXT_TOO_LONG'
  | 'DATE_INVALID'
  | 'END_BEFORE_START'
  | 'AMOUNT_INVALID'
  | 'NUMBER_INVALID'
  | 'YEAR_INVALID'
  | 'TOTAL_BELOW_YEARS'
  | 'COST_OUTSIDE_DATES'
  | 'PRIORITY_UNKNOWN'
  | 'PRIORITY_IN_USE'
  | 'ACTION_UNKNOWN'
  | 'TOO_MANY_ACTIONS'
  | 'TOO_MANY_FUNDERS'
  | 'TOO_MANY_TARGETS'
  | 'TOO_MANY_YEARS'
  | 'TOO_MANY_PRIORITIES';

export interface PlanFault {
  /** The record's id. Null for the head, or for a limit of the whole plan. */
  readonly id: string | null;
  /** A property of the record, `total`, or a year. */
  readonly field: string | null;
  readonly code: PlanFaultCode;
}

type Fault = Omit<PlanFault, 'id'>;

export const noAmount: PlanAmount = { totalCents: null, byYear: {} };

/** An action that has only its title. */
export function newAction(id: string, title: string): PlanAction {
  return {
    id,
    title,
    description: '',
    priority: null,
    lead: null,
    start: null,
    end: null,
    cost: noAmount,
    isRunningCosts: false,
    finding: null,
  };
}

/** A line in cash that has only its funder. */
export function newFundingLine(id: string, funder: string): FundingDraft {
  return {
    id,
    funder,
    funderKind: null,
    wording: '',
    kind: 'cash',
    amount: noAmount,
    actionId: null,
    statedState: 'planned',
    statedDay: null,
    mayBeNamed: false,
  };
}

export function yearOf(date: PartialDate): number {
  return Number(date.slice(0, 4));
}

/** From the first to the last year of the head, the amounts and the actions' dates. */
export function planYears({ head, actions, funding }: Omit<PlanDraft, 'targets'>): number[] {
  const amounts = [...actions.map((action) => action.cost), ...funding.map((line) => line.amount)];
  const years = [
    ...(head.period ? [head.period.first, head.period.last] : []),
    ...amounts.flatMap(({ byYear }) => Object.keys(byYear).map(Number)),
    ...actions.flatMap(({ start, end }) => [start, end].flatMap((date) => (date ? yearOf(date) : []))),
  ].filter(isPlanYear);
  if (years.length === 0) return [];
  const first = Math.min(...years);
  return Array.from({ length: Math.max(...years) - first + 1 }, (_, index) => first + index);
}

/** What a plan covers until its team says otherwise. */
export function proposedYears(today: string): number[] {
  return [0, 1, 2].map((offset) => yearOf(today) + offset);
}

/** The same plan, or with the proposed years if it has none. */
export function withYears<Draft extends PlanDraft>(draft: Draft, today: string): Draft {
  if (planYears(draft).length > 0) return draft;
  const years = proposedYears(today);
  const period = { first: Math.min(...years), last: Math.max(...years) };
  return { ...draft, head: { ...draft.head, period } };
}

function withRecord<Row extends { readonly id: string }>(rows: readonly Row[], row: Row): Row[] {
  return rows.some(({ id }) => id === row.id)
    ? rows.map((one) => (one.id === row.id ? row : one))
    : [...rows, row];
}

function withoutRecord(draft: PlanDraft, of: PlanRecordKind, id: string): PlanDraft {
  if (of === 'funding') return { ...draft, funding: draft.funding.filter((line) => line.id !== id) };
  if (of === 'target') return { ...draft, targets: draft.targets.filter((target) => target.id !== id) };
  return {
    ...draft,
    actions: draft.actions.filter((action) => action.id !== id),
    funding: draft.funding.map((line) => (line.actionId === id ? { ...line, actionId: null } : line)),
    targets: draft.targets.filter((target) => target.actionId !== id),
  };
}

function withChange(draft: PlanDraft, change: PlanChange): PlanDraft {
  switch (change.kind) {
    case 'head':
      return { ...draft, head: change.head };
    case 'action':
      return { ...draft, actions: withRecord(draft.actions, change.action) };
    case 'funding': {
      const { line } = change;
      const before = draft.funding.find(({ id }) => id === line.id);
      const isLost =
        before?.statedState === line.statedState && before.amount.totalCents !== line.amount.totalCents;
      const kept: FundingDraft = isLost ? { ...line, statedState: 'planned', statedDay: null } : line;
      return { ...draft, funding: withRecord(draft.funding, kept) };
    }
    case 'target':
      return { ...draft, targets: withRecord(draft.targets, change.target) };
    case 'remove':
      return withoutRecord(draft, change.of, change.id);
    case 'order': {
      const ranks = new Map(change.actionIds.map((id, rank) => [id, rank]));
      const rankOf = ({ id }: PlanAction): number => ranks.get(id) ?? change.actionIds.length;
      return { ...draft, actions: draft.actions.toSorted((a, b) => rankOf(a) - rankOf(b)) };
    }
  }
}

export function withChanges(draft: PlanDraft, changes: readonly PlanChange[]): PlanDraft {
  return changes.reduce(withChange, draft);
}

function isPlanYear(year: number): boolean {
  return Number.isInteger(year) && year >= planYearMin && year <= planYearMax;
}

function faultIf(isFaulty: boolean, field: string | null, code: PlanFaultCode): Fault[] {
  return isFaulty ? [{ field, code }] : [];
}

function lengthFaults(field: keyof typeof planTextMax, text: string | null): Fault[] {
  return faultIf((text?.length ?? 0) > planTextMax[field], field, 'TEXT_TOO_LONG');
}

function requiredFaults(field: keyof typeof planTextMax, text: string): Fault[] {
  return [...faultIf(text.trim() === '', field, 'TEXT_REQUIRED'), ...lengthFaults(field, text)];
}

function dateFaults(field: string, date: PartialDate | null): Fault[] {
  return faultIf(date !== null && !isPartialDate(date), field, 'DATE_INVALID');
}

function amountFaults(amount: PlanAmount): Fault[] {
  const isCents = (cents: number): boolean => Number.isInteger(cents) && cents >= 0 && cents <= planCentsMax;
  const ofYears = Object.entries(amount.byYear).flatMap(([year, cents]) => [
    ...faultIf(!isPlanYear(Number(year)), year, 'YEAR_INVALID'),
    ...faultIf(!isCents(cents), year, 'AMOUNT_INVALID'),
  ]);
  if (ofYears.length > 0) return ofYears;
  if (!isCents(amount.totalCents ?? 0)) return [{ field: 'total', code: 'AMOUNT_INVALID' }];
  return faultIf((centsWithoutYear(amount) ?? 0) < 0, 'total', 'TOTAL_BELOW_YEARS');
}

function headFaults({ ambition, period, priorities }: PlanHead, { actions }: PlanDraft): Fault[] {
  const isDropped = ({ priority }: PlanAction): boolean =>
    priority !== null && !priorities.includes(priority);
  return [
    ...lengthFaults('ambition', ambition),
    ...faultIf(period !== null && !isPlanYear(period.first), 'first', 'YEAR_INVALID'),
    ...faultIf(period !== null && !isPlanYear(period.last), 'last', 'YEAR_INVALID'),
    ...faultIf(period !== null && period.last < period.first, 'last', 'END_BEFORE_START'),
    ...priorities.flatMap((priority) => requiredFaults('priority', priority)),
    ...faultIf(priorities.length > planPrioritiesMax, 'priority', 'TOO_MANY_PRIORITIES'),
    ...faultIf(actions.some(isDropped), 'priority', 'PRIORITY_IN_USE'),
  ];
}

function periodFaults({ start, end, cost }: PlanAction): Fault[] {
  const invalid = [...dateFaults('start', start), ...dateFaults('end', end)];
  if (invalid.length > 0) return invalid;
  const first = start === null ? planYearMin : yearOf(start);
  const last = end === null ? planYearMax : yearOf(end);
  if (!isPlanYear(first)) return [{ field: 'start', code: 'YEAR_INVALID' }];
  if (!isPlanYear(last)) return [{ field: 'end', code: 'YEAR_INVALID' }];
  // An end in « 2027 » is not before a start in « 2027-06 ».
  if (start !== null && end !== null && end < start.slice(0, end.length))
    return [{ field: 'end', code: 'END_BEFORE_START' }];
  return Object.entries(cost.byYear).flatMap(([year, cents]) =>
    faultIf(cents > 0 && (Number(year) < first || Number(year) > last), year, 'COST_OUTSIDE_DATES'),
  );
}

function actionFaults(action: PlanAction, { head }: PlanDraft): Fault[] {
  const { priority } = action;
  return [
    ...requiredFaults('title', action.title),
    ...lengthFaults('description', action.description),
    ...lengthFaults('lead', action.lead),
    ...faultIf(priority !== null && !head.priorities.includes(priority), 'priority', 'PRIORITY_UNKNOWN'),
    ...amountFaults(action.cost),
    ...periodFaults(action),
  ];
}

function linkFaults(actionId: string | null, { actions }: PlanDraft): Fault[] {
  const isUnknown = actionId !== null && !actions.some(({ id }) => id === actionId);
  return faultIf(isUnknown, 'actionId', 'ACTION_UNKNOWN');
}

function fundingFaults(line: FundingDraft, draft: PlanDraft): Fault[] {
  return [
    ...requiredFaults('funder', line.funder),
    ...lengthFaults('wording', line.wording),
    ...amountFaults(line.amount),
    ...dateFaults('statedDay', line.statedDay),
    ...linkFaults(line.actionId, draft),
  ];
}

function targetFaults(target: PlanTarget, draft: PlanDraft): Fault[] {
  return [
    ...requiredFaults('wording', target.wording),
    ...faultIf(!Number.isFinite(target.startValue ?? 0), 'startValue', 'NUMBER_INVALID'),
    ...faultIf(!Number.isFinite(target.value ?? 0), 'value', 'NUMBER_INVALID'),
    ...dateFaults('due', target.due),
    ...linkFaults(target.actionId, draft),
  ];
}

function limitFaults(before: PlanDraft, after: PlanDraft): Fault[] {
  const exceeds = (count: (draft: PlanDraft) => number, max: number, code: PlanFaultCode): Fault[] =>
    faultIf(count(after) > Math.max(max, count(before)), null, code);
  return [
    ...exceeds((draft) => draft.actions.length, planActionsMax, 'TOO_MANY_ACTIONS'),
    ...exceeds((draft) => draft.funding.length, planFundersMax, 'TOO_MANY_FUNDERS'),
    ...exceeds((draft) => draft.targets.length, planTargetsMax, 'TOO_MANY_TARGETS'),
    ...exceeds((draft) => planYears(draft).length, planYearsMax, 'TOO_MANY_YEARS'),
  ];
}

/** Everything that rules these changes out. A stored record that they leave alone is not judged. */
export function planFaults(before: PlanDraft, changes: readonly PlanChange[]): PlanFault[] {
  const after = withChanges(before, changes);
  const about = (id: string | null, faults: readonly Fault[]): PlanFault[] =>
    faults.map((fault) => ({ id, ...fault }));
  const ofRecords = changes.flatMap((change) => {
    if (change.kind === 'head') return about(null, headFaults(change.head, after));
    if (change.kind === 'action') return about(change.action.id, actionFaults(change.action, after));
    if (change.kind === 'funding') return about(change.line.id, fundingFaults(change.line, after));
    return change.kind === 'target' ? about(change.target.id, targetFaults(change.target, after)) : [];
  });
  return [...ofRecords, ...about(null, limitFaults(before, after))];
}
