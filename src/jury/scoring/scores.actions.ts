import { sql } from 'kysely';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { JuryApplication } from '../model/call.rules.ts';
import {
  criteriaOf,
  currentAssignments,
  type JurorAssignment,
  type Jury,
  predatesCorrection,
  unanswered,
} from '../model/jury.rules.ts';
import type { SentLine } from '../reviews/review-form.rules.ts';
import { reviewChanges, type SavedLine } from '../reviews/store.rules.ts';
import { saveReviewLines } from '../reviews/writes.ts';
import { asJuror } from './actions.ts';
import type { Seat } from './queries.ts';

export const scaleField = ({ panel }: Jury): string => `${panel.grid.scale.min}-${panel.grid.scale.max}`;

export interface Scores {
  readonly applicationId: string;
  /** The `scaleField` on which the lines were read. */
  readonly scale: string;
  readonly lines: readonly SentLine[];
}

/** The assignment whose review the juror may write, or why there is none. */
export function reviewToWrite(
  own: Jury,
  { applicationId, scale }: Omit<Scores, 'lines'>,
): Result<{ assignment: JurorAssignment; application: JuryApplication }, Objection> {
  const fault = (code: string): Result<never, Objection> => refuse({ field: null, code });
  const assignment = currentAssignments(own).find((one) => one.applicationId === applicationId);
  if (!assignment) return fault('NO_LONGER_ASSIGNED');
  if (own.panel.closedAt) return fault('SCORING_CLOSED');
  const application = own.applications.find((one) => one.id === applicationId);
  if (!application?.isOpen) return fault('ALREADY_DECIDED');
  return scale === scaleField(own) ? ok({ assignment, application }) : fault('SCALE_CHANGED');
}

function untouched(saved: readonly SavedLine[], fresh: readonly SentLine[]): SavedLine[] {
  return saved.filter((line) => !fresh.some((one) => one.criterion === line.criterion));
}

/** Saves a review, whole or in part. Answers whether every criterion is answered: the review then counts. */
export function saveScores(
  context: ActionContext,
  seat: Seat,
  scores: Scores,
): Promise<Result<boolean, Objection>> {
  return asJuror<boolean>(context, seat, 'review.saved', async (tx, own) => {
    const at = context.ctx.now();
    const open = reviewToWrite(own, scores);
    if (!open.ok) return open;
    const { assignment, application } = open.value;
    const { fresh, theirs } = reviewChanges(assignment.lines, scores.lines);
    if (theirs.length > 0) return refuse({ field: null, code: 'REVIEW_CHANGED' });
    const lines = [...untouched(assignment.lines, fresh), ...fresh];
    const isComplete = unanswered(criteriaOf(own.panel), lines).length === 0;
    await saveReviewLines(tx, 'jury', assignment.id, fresh, at);
    // Saving again after a correction confirms the scores, even unchanged.
    if (isComplete && (assignment.givenAt === null || predatesCorrection(assignment, application)))
      await sql`update jury.assignment set given_at = ${at} where id = ${assignment.id}`.execute(tx);
    return ok(isComplete);
  });
}

interface DraftScores {
  /** Every line as it is stored now. */
  readonly lines: readonly Omit<SavedLine, 'editedAt'>[];
  /** Those that another window changed, and that were left as they are. */
  readonly theirs: readonly SavedLine[];
}

/** Stores the lines of a review that does not count yet, and never makes it count. */
export function saveDraftScores(
  context: ActionContext,
  seat: Seat,
  scores: Scores,
): Promise<Result<DraftScores, Objection>> {
  return asJuror<DraftScores>(context, seat, 'review.saved', async (tx, own) => {
    const open = reviewToWrite(own, scores);
    if (!open.ok) return open;
    const { id, givenAt, lines } = open.value.assignment;
    const { fresh, theirs } = reviewChanges(lines, scores.lines);
    if (givenAt !== null || (fresh.length === 0 && theirs.length > 0))
      return refuse({ field: null, code: 'STALE' });
    await saveReviewLines(tx, 'jury', id, fresh, context.ctx.now());
    const next = fresh.map((line) => ({ ...line, version: line.version + 1 }));
    return ok({ lines: [...untouched(lines, fresh), ...next], theirs });
  });
}
