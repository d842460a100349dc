import { type ReviewLine, type SentLine, saysTheSame } from './review-form.rules.ts';

/** The schema of a `review` and a `review_revision` table. The label's rows were sealed in its own. */
export type ReviewStore = 'jury' | 'label';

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
