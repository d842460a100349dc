// A candidature's plan, as every page and document reads it. It is plain data, so that a filed version can keep it.
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { ImageFile } from '#kit/files/stored-image.ts';

export const planActionsMax = 200;
export const planFundersMax = 100;
export const planYearsMax = 10;
export const planPrioritiesMax = 5;

/** Integer cents. `totalCents` is null when it is unknown. What it has beyond `byYear` belongs to no year. */
export interface PlanAmount {
  readonly totalCents: number | null;
  readonly byYear: Readonly<Record<string, number>>;
}

export interface PlanAction {
  readonly id: string;
  readonly title: string;
  readonly description: string;
  /** One of the plan's priorities. */
  readonly priority: string | null;
  /** The organisation that leads it. */
  readonly lead: string | null;
  readonly start: PartialDate | null;
  readonly end: PartialDate | null;
  readonly cost: PlanAmount;
  /** The team's running costs, which are in the budget but are not counted as an action. */
  readonly isRunningCosts: boolean;
  readonly finding: { readonly key: string; readonly title: string; readonly isAnswered: boolean } | null;
}

/** A commitment to a result. `id` is the commitment's. */
export interface PlanTarget {
  readonly id: string;
  /** Null for one of the plan's main targets. */
  readonly actionId: string | null;
  /** What `value` counts, such as « créations par an », or the whole promise where there is no value. */
  readonly wording: string;
  readonly startValue: number | null;
  readonly value: number | null;
  readonly due: PartialDate | null;
}

/** From the least certain. `toVote` was sent to a council. */
export const fundingStates = ['planned', 'asked', 'toVote', 'promised', 'voted', 'paid'] as const;
export type FundingState = (typeof fundingStates)[number];

/** `council` is the one that the team asks for its vote, and `own` is the team's income, such as dues. */
export const funderKinds = ['council', 'public', 'private', 'own'] as const;
export type FunderKind = (typeof funderKinds)[number];

/** A commitment in cash or in kind. `id` is the commitment's. */
export interface FundingLine {
  readonly id: string;
  readonly funder: string;
  readonly funderKind: FunderKind | null;
  readonly wording: string;
  readonly kind: 'cash' | 'in_kind';
  readonly amount: PlanAmount;
  /** Null for the whole plan. */
  readonly actionId: string | null;
  readonly state: FundingState;
  /** The evidence is outside Totem, and the team says so. */
  readonly isStatedByTeam: boolean;
  /** Of the vote, planned or held, of the letter or of the payment. */
  readonly stateDay: PartialDate | null;
  /** It has promised, or the team chose to name it. A letter's signatory may refuse. */
  readonly isNamedInPublic: boolean;
}

export interface PlanPost {
  readonly id: string;
  readonly title: string;
  /** A line on the person, or on the recruitment. */
  readonly line: string;
  readonly isFilled: boolean;
  readonly since: PartialDate | null;
  /** Only with the person's agreement, like `portrait`. */
  readonly name: string | null;
  readonly portrait: ImageFile | null;
}

export interface PlanPlace {
  readonly name: string;
  readonly squareMetres: number | null;
  readonly opening: PartialDate | null;
  readonly provider: string | null;
  readonly picture: (ImageFile & { readonly alt: string }) | null;
}

export interface Plan {
  /** One sentence. It may be blank. */
  readonly ambition: string;
  /** Consecutive, from the earliest. They include every year that has an amount. */
  readonly years: readonly number[];
  readonly priorities: readonly string[];
  readonly actions: readonly PlanAction[];
  readonly targets: readonly PlanTarget[];
  readonly funding: readonly FundingLine[];
  readonly posts: readonly PlanPost[];
  /** The seats of the dossier's governance, by college. */
  readonly board: readonly { readonly college: string; readonly seats: number }[];
  readonly place: PlanPlace | null;
}

export function isSecured({ state }: Pick<FundingLine, 'state'>): boolean {
  return state === 'promised' || state === 'voted' || state === 'paid';
}
