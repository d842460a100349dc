// The invented plan of the example's story. It begins the year before its loading, so that its first year can be followed.
import { readFile } from 'node:fs/promises';
import type { Said } from '#kit/base/i18n.ts';
import { exampleId } from '#kit/base/ids.ts';
import type { ImageFile } from '#kit/files/stored-image.ts';
import { newFundingLine, type PlanChange } from '../candidature/plan/draft.rules.ts';
import type { LocalTeam } from '../candidature/plan/team/rules.ts';
import type { FunderKind, FundingState, PlanAmount } from '../model/plan.rules.ts';

/** The rank of a year in the plan, and a month. */
type Month = readonly [number, string];

interface Target {
  readonly wording: Said;
  readonly from: number | null;
  readonly to: number;
  /** After the first year. */
  readonly result?: number;
}

interface Action {
  readonly key: string;
  readonly title: Said;
  readonly description: Said;
  /** A rank among the priorities. Null for the team's running costs. */
  readonly priority: number | null;
  readonly lead: Said;
  readonly start: Month;
  readonly end: Month;
  readonly thousands: readonly number[];
  readonly target?: Target;
  readonly news?: { readonly spent: number; readonly text: Said; readonly expectedEnd?: Month };
}

interface Line {
  readonly key: string;
  /** Absent for the council. */
  readonly funder?: Said;
  readonly funderKind: FunderKind;
  readonly wording: Said;
  readonly thousands: readonly number[];
  readonly state: FundingState;
  readonly received: number;
}

/** The shape of `example/plan.json`. */
export interface ExamplePlan {
  readonly ambition: Said;
  readonly priorities: readonly Said[];
  readonly targets: readonly Target[];
  readonly actions: readonly Action[];
  readonly funding: readonly Line[];
  readonly posts: readonly { readonly title: Said; readonly line: Said; readonly isFilled: boolean }[];
  readonly place: { name: string; squareMetres: number; opening: Month; alt: string };
}

export const centsInThousand = 100_000;

export async function readExamplePlan(): Promise<ExamplePlan> {
  return JSON.parse(await readFile(new URL('../../../example/plan.json', import.meta.url), 'utf8'));
}

/** Of an action or a funding line, by its key, or of a target, by its French words. */
export function examplePlanId(key: string): string {
  return exampleId(`commitment/story/${key}`);
}

export function monthOf([rank, month]: Month, firstYear: number): string {
  return `${firstYear + rank}-${month}`;
}

function amountOf(thousands: readonly number[], firstYear: number): PlanAmount {
  const years = thousands.map((one, rank) => [firstYear + rank, one * centsInThousand] as const);
  return {
    totalCents: years.reduce((sum, [, cents]) => sum + cents, 0),
    byYear: Object.fromEntries(years.filter(([, cents]) => cents > 0)),
  };
}

/** In French. */
export function examplePlanChanges(plan: ExamplePlan, council: string, first: number): PlanChange[] {
  const priorities = plan.priorities.map(({ fr }) => fr);
  const period = { first, last: first + 2 };
  const targetOf = ({ wording: { fr }, from, to }: Target, actionId: string | null): PlanChange => ({
    kind: 'target',
    target: {
      id: examplePlanId(fr),
      actionId,
      wording: fr,
      startValue: from,
      value: to,
      due: `${period.last}`,
    },
  });
  const actions = plan.actions.flatMap((one): PlanChange[] => {
    const action = {
      id: examplePlanId(one.key),
      title: one.title.fr,
      description: one.description.fr,
      priority: priorities[one.priority ?? -1] ?? null,
      lead: one.lead.fr,
      start: monthOf(one.start, first),
      end: monthOf(one.end, first),
      cost: amountOf(one.thousands, first),
      isRunningCosts: one.priority === null,
      finding: null,
    };
    return [{ kind: 'action', action }, ...(one.target ? [targetOf(one.target, action.id)] : [])];
  });
  const lines = plan.funding.map(
    (one): PlanChange => ({
      kind: 'funding',
      line: {
        ...newFundingLine(examplePlanId(one.key), one.funder?.fr ?? council),
        funderKind: one.funderKind,
        wording: one.wording.fr,
        kind: one.key === 'in_kind' ? 'in_kind' : 'cash',
        amount: amountOf(one.thousands, first),
        statedState: one.state,
        mayBeNamed: true,
      },
    }),
  );
  return [
    { kind: 'head', head: { ambition: plan.ambition.fr, priorities, period } },
    ...plan.targets.map((one) => targetOf(one, null)),
    ...actions,
    ...lines,
  ];
}

export function exampleTeam(
  { posts, place: { alt, opening, ...place } }: ExamplePlan,
  given: { provider: string; firstYear: number; picture: ImageFile; building: string },
): LocalTeam {
  const { provider, firstYear, picture, building } = given;
  return {
    posts: posts.map(({ title, line, isFilled }, rank) => ({
      id: exampleId(`post/story/${rank}`),
      title: title.fr,
      line: line.fr,
      isFilled,
      isLeader: rank === 0,
      since: null,
      name: null,
      portrait: null,
      source: null,
    })),
    place: { ...place, provider, opening: monthOf(opening, firstYear), picture: { ...picture, alt } },
    building,
  };
}
