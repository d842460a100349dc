// Where a labelled plan stands on a day. The team's page, the yearly review, the office and the summary all read it.
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { FundingLine, Plan, PlanAction, PlanTarget } from './plan.rules.ts';

/** What the team or an action's lead says. */
export const reportedStates = ['upcoming', 'underWay', 'late', 'done', 'dropped'] as const;
export type ReportedState = (typeof reportedStates)[number];

/** `late` and `silent` are computed from the dates, and stand beside what was reported. */
export type ActionState = ReportedState | 'silent';

/** What it leaves null or out stays as earlier news gave it. */
export interface NewsContent {
  readonly state: ReportedState | null;
  /** Read only with a `state`. */
  readonly expectedEnd: PartialDate | null;
  readonly year: number | null;
  /** All that was spent or received in `year`. Null, with a year, makes that amount unknown again. */
  readonly cents: number | null;
  /** By the target's id. Null makes a result unknown again. */
  readonly results: Readonly<Record<string, number | null>>;
  /** The award of a fund on this site that pays a funding line. */
  readonly awardId: string | null;
  readonly text: string;
}

export const noNews: NewsContent = {
  state: null,
  expectedEnd: null,
  year: null,
  cents: null,
  results: {},
  awardId: null,
  text: '',
};

export interface News extends NewsContent {
  readonly id: string;
  /** `targets` is about the plan's main targets. A `change` gives its reason in `text`, and is `dropped` for a removal. */
  readonly kind: 'action' | 'targets' | 'funding' | 'change';
  /** An action or a commitment. */
  readonly subjectId: string | null;
  /** Only `accepted` counts. A request to an action's lead is `asked`, and its answer is `waiting`. */
  readonly status: 'asked' | 'waiting' | 'accepted' | 'withdrawn';
  readonly day: string;
}

/** Integer cents. Null is unknown. */
export interface YearAmounts {
  readonly year: number;
  readonly filedCents: number | null;
  /** From the year in which an action is dropped or a funder withdraws, it is what was spent or received. */
  readonly plannedCents: number | null;
  /** Spent on an action, or received from a funder. */
  readonly actualCents: number | null;
}

export interface TargetProgress {
  readonly target: PlanTarget;
  /** Null if it was added after the filing. */
  readonly filed: PlanTarget | null;
  readonly result: number | null;
  readonly resultDay: string | null;
  /** Totem counted the result, and nobody typed it. */
  readonly isCounted: boolean;
}

export interface ActionProgress {
  /** As it stands. For one that was removed, as it last stood. */
  readonly action: PlanAction;
  /** Null if it was added after the filing. */
  readonly filed: PlanAction | null;
  readonly state: ActionState;
  readonly reportedState: ReportedState | null;
  readonly expectedEnd: PartialDate | null;
  readonly years: readonly YearAmounts[];
  /** For one that was added after the filing: the year of its start, or else of its addition. Earlier years owe it nothing. */
  readonly firstYear: number | null;
  readonly targets: readonly TargetProgress[];
  /** The day of the latest news, and the latest text, which may be blank. */
  readonly lastNews: { readonly day: string; readonly text: string } | null;
  /** Days without news, once they are too many. A late action may have them too. */
  readonly silentDays: number | null;
  /** It was taken out of the plan. Its state is then `dropped`. */
  readonly isRemoved: boolean;
}

export interface FunderProgress {
  /** As it stands. For one that was withdrawn, as it last stood. */
  readonly line: FundingLine;
  /** Null if it was added after the filing. */
  readonly filed: FundingLine | null;
  readonly isWithdrawn: boolean;
  readonly years: readonly YearAmounts[];
  /** For one that was added after the filing: the year of its addition. Earlier years expect nothing from it. */
  readonly firstYear: number | null;
  /** What was received in no stated year, such as a delivery that an earlier release stored. */
  readonly undatedCents: number | null;
  /** Its amounts are the payments of this award, and nobody types them. */
  readonly awardId: string | null;
}

export interface PlanChange {
  readonly day: string;
  readonly reason: string;
  /** The title of the action, or the name of the funder. Null for the plan as a whole. */
  readonly subject: string | null;
}

/** It is private: a public reader gets only what the team has published. */
export interface PlanProgress {
  readonly day: string;
  /** The years of both plans, and those of the news. */
  readonly years: readonly number[];
  /** Null for a label whose filed version has no plan. */
  readonly filed: Plan | null;
  readonly current: Plan;
  readonly actions: readonly ActionProgress[];
  readonly funders: readonly FunderProgress[];
  /** The plan's main targets. */
  readonly targets: readonly TargetProgress[];
  readonly changes: readonly PlanChange[];
}

/** What a funder has paid, as the team or a fund on this site says. */
export interface Receipts {
  readonly byYear: ReadonlyMap<number, number | null>;
  readonly awardId: string | null;
  /** Of the latest typed amount. */
  readonly day: string | null;
}

/** The last word on each year. `news` is oldest first. */
export function amountsByYear(news: readonly NewsContent[]): Map<number, number | null> {
  return new Map(news.flatMap(({ year, cents }) => (year === null ? [] : [[year, cents] as const])));
}

/** Both the plan's line and its public commitment read this. */
export function isPaidInFull(receipts: Receipts | undefined, totalCents: number | null): boolean {
  return totalCents !== null && totalCents > 0 && knownSum(receipts?.byYear.values() ?? []) >= totalCents;
}

export function knownSum(cents: Iterable<number | null>): number {
  return [...cents].reduce<number>((sum, one) => sum + (one ?? 0), 0);
}
