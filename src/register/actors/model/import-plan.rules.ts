import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { Mark, SourceOrigin } from '../core/actor.rules.ts';
import type { Kind, RelationType } from '../core/vocabulary.rules.ts';
import type { ActorField, FieldContent, FieldValue, ValueContent } from './actor-fields.rules.ts';

/** A link that stands already: `to` is the actor it goes to. */
export interface StandingLink {
  readonly type: RelationType;
  readonly toId: string;
  readonly fromDate: PartialDate | null;
}

/** An organisation to create because a link names it. */
export interface NewTarget {
  readonly name: string;
  readonly otherNames: readonly string[];
  readonly kind: Kind;
  /** It may be a listed organisation, so only the team sees it. */
  readonly isDoubtful?: boolean;
  /** The profile of an undone import, which comes back with its address. */
  readonly withdrawnId?: string | undefined;
}

/** What a link would do: nothing known links the two so (`new`), or it does with another beginning (`beside`). */
export interface PlannedLink {
  readonly type: RelationType;
  readonly toId: string;
  readonly name: string;
  readonly fromDate: PartialDate | null;
  readonly untilDate: PartialDate | null;
  readonly kind: 'new' | 'beside';
  readonly target?: NewTarget | undefined;
}

export type PlacedLink = Pick<PlannedLink, 'type' | 'fromDate' | 'untilDate' | 'target'> & {
  readonly fromId: string;
  readonly toId: string;
  readonly line: number;
  readonly sourceId: string;
  readonly mark: FieldValue['mark'];
};

export const outcomes = ['created', 'updated', 'unchanged', 'refused', 'alert'] as const;

export type Outcome = (typeof outcomes)[number];

/**
 * What a value would change: `new` where nothing was known, `added` beside others that add up, `confirms` what is shown, from
 * another source; a rival that is `shown` instead, or kept `beside`.
 */
export type DifferenceKind = 'new' | 'added' | 'confirms' | 'shown' | 'beside';

export interface Difference {
  readonly field: ActorField;
  readonly kind: DifferenceKind;
  /** What is shown now, or the denial that keeps it from being known; null where nobody says anything. */
  readonly before: ValueContent | null;
  readonly after: FieldContent;
  /** For a value that is added to others: those that the field showed. */
  readonly held?: readonly ValueContent[];
}

export interface ImportSource {
  readonly title: string;
  readonly publisher: string;
  /** Null for an internal document. */
  readonly url: string | null;
  readonly published: PartialDate | null;
  readonly readOn: string;
  readonly licence: string | null;
  readonly mark: Mark;
  readonly origin?: SourceOrigin;
  readonly isSurvey?: true;
}
