import type { Pair } from '../assignment/cover.rules.ts';
import type { Ground } from '../conflicts/find-conflicts.rules.ts';
import { type ReviewLine, type SentLine, saysTheSame } from './review-form.rules.ts';

/** The schema of the tables `assignment`, `conflict`, `review` and `review_revision`. The label's rows were sealed in its own. */
export type ReviewStore = 'jury' | 'label';

/** Null for what Totem found by itself. */
interface Author {
  readonly person_id: string | null;
  readonly mandate_id: string | null;
}

/** A pair, with the other columns that each store has. */
export interface NewConflict {
  readonly jury: Pair & { readonly origin: 'declared' | 'imposed'; readonly reason: string };
  readonly label: Pair &
    Author & {
      readonly id: string;
      readonly origin: 'declared_by_expert' | 'declared_by_candidate' | 'computed' | 'imposed';
      readonly ground: Ground;
      readonly reason: string;
    };
}

export interface NewAssignment {
  readonly jury: Pair & { readonly id?: string; readonly by_hand: boolean };
  readonly label: Pair &
    Author & {
      readonly session_id: string;
      readonly why_fr: string;
      readonly why_en: string;
      readonly seed: number | null;
    };
}

/** A line as it is saved. */
export interface SavedLine extends ReviewLine {
  readonly version: number;
  readonly editedAt: Date;
}

export interface ReviewChanges {
  /** Changed, and written on the version that is saved. */
  readonly fresh: readonly SentLine[];
  /** Saved by another window since these lines were shown. */
  readonly theirs: readonly SavedLine[];
}

/** Compares what a form sent with what is saved. A line that was never saved and is still empty is no change. */
export function reviewChanges(saved: readonly SavedLine[], sent: readonly SentLine[]): ReviewChanges {
  const byCriterion = new Map(saved.map((line) => [line.criterion, line]));
  const fresh: SentLine[] = [];
  const theirs: SavedLine[] = [];
  for (const line of sent) {
    const before = byCriterion.get(line.criterion);
    const empty: ReviewLine = { criterion: line.criterion, stance: 'score', score: null, reason: '' };
    if (saysTheSame(before ?? empty, line)) continue;
    if ((before?.version ?? 0) === line.version) fresh.push(line);
    else if (before) theirs.push(before);
  }
  return { fresh, theirs };
}
