// What a jury would notice in a plan. None of it blocks a filing.
import type { Value } from '#kit/blocks/value.ts';
import { type Finding, isWeakness } from '#register/public.ts';
import { type FundingLine, isSecured, type Plan } from '../../model/plan.rules.ts';
import { centsWithoutYear, planSums } from './sums.rules.ts';

export type RecordsRemark =
  'noAmount' | 'noYear' | 'noLead' | 'noTarget' | 'noLetter' | 'noVote' | 'noFunderKind';

interface Named {
  readonly id: string;
  readonly name: string;
}

export type PlanRemark =
  | { readonly kind: 'noAction' | 'noAmbition' }
  /** `free` are the actions that name no finding yet. */
  | { readonly kind: 'noAnswer'; readonly weakness: Finding; readonly free: readonly Named[] }
  /** `year` is null for the whole plan, when no year can be balanced. */
  | { readonly kind: 'gap' | 'surplus'; readonly year: number | null; readonly amount: Value }
  | { readonly kind: RecordsRemark; readonly records: readonly Named[] };

function balanceRemark(year: number | null, gap: Value): PlanRemark[] {
  if (!gap.amount) return [];
  if (gap.amount > 0) return [{ kind: 'gap', year, amount: gap }];
  const precision = gap.precision === 'exact' ? 'exact' : 'atLeast';
  return [{ kind: 'surplus', year, amount: { precision, amount: -gap.amount, unit: 'cents' } }];
}

function balanceRemarks(plan: Plan): PlanRemark[] {
  const { years, gap } = planSums(plan);
  const ofYears = years.flatMap((one) => balanceRemark(one.year, one.gap));
  return ofYears.length > 0 ? ofYears : balanceRemark(null, gap);
}

/** The team's own income needs no letter, and a council answers by its vote. */
export function lacksLetter(line: FundingLine): boolean {
  const isWritten = isSecured(line) && !(line.state === 'promised' && line.isStatedByTeam);
  return !isWritten && line.state !== 'toVote' && line.funderKind !== 'own' && line.funderKind !== 'council';
}

function awaitsVote({ funderKind, state }: FundingLine): boolean {
  return funderKind === 'council' && (state === 'planned' || state === 'asked');
}

export function planRemarks(plan: Plan, kept: readonly Finding[] = []): PlanRemark[] {
  if (plan.actions.length === 0) return [{ kind: 'noAction' }];
  const targeted = new Set(plan.targets.map(({ actionId }) => actionId));
  const actions = plan.actions.map((action) => ({ ...action, name: action.title, amount: action.cost }));
  const counted = actions.filter((action) => !action.isRunningCosts);
  const free = counted.filter(({ finding }) => !finding).map(({ id, name }) => ({ id, name }));
  const lines = plan.funding.map((line) => ({ ...line, name: line.funder }));
  const cash = lines.filter((line) => line.kind === 'cash');
  const priced = [...actions, ...cash];
  const about = (kind: RecordsRemark, records: readonly Named[]): PlanRemark[] =>
    records.length > 0 ? [{ kind, records: records.map(({ id, name }) => ({ id, name })) }] : [];
  return [
    ...balanceRemarks(plan),
    ...about(
      'noAmount',
      priced.filter(({ amount }) => amount.totalCents === null),
    ),
    ...about(
      'noYear',
      priced.filter(({ amount }) => (centsWithoutYear(amount) ?? 0) > 0),
    ),
    ...about('noLetter', oneByName(lines.filter(lacksLetter))),
    ...about('noVote', oneByName(lines.filter(awaitsVote))),
    ...about(
      'noLead',
      counted.filter(({ lead }) => lead === null),
    ),
    ...about(
      'noTarget',
      counted.filter(({ id }) => !targeted.has(id)),
    ),
    ...about(
      'noFunderKind',
      cash.filter(({ funderKind }) => funderKind === null),
    ),
    ...kept
      .filter((one) => isWeakness(one) && !plan.actions.some(({ finding }) => finding?.key === one.key))
      .map((weakness) => ({ kind: 'noAnswer', weakness, free }) as const),
    ...(plan.ambition === '' ? [{ kind: 'noAmbition' } as const] : []),
  ];
}

/** A funder may have several lines. */
function oneByName(lines: readonly Named[]): Named[] {
  return [...new Map(lines.map((line) => [line.name, line])).values()];
}
