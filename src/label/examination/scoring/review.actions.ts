import { runAction } from '#journal/action.ts';
import type { SavedLine } from '#jury/public.ts';
import { type MissingInReview, missingInReview, reviewChanges, type SentLine } from '#jury/public.ts';
import { saveReviewLines } from '#jury/writes.ts';
import { isId, newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { hidden } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { addressesOf } from '#people/public.ts';
import { addMessage } from '#people/writes.ts';
import { officePermissions, onlyExpert } from '../../core/office.permissions.ts';
import { takesReviews } from '../../model/candidature-states.rules.ts';
import type { ReviewTables } from '../../model/jury.tables.ts';
import { givesAccess } from '../jury/jury.queries.ts';
import type { ReviewedJurySession } from '../jury/sessions.queries.ts';
import { everyLine, findReview } from './reviews.queries.ts';

/** What was entrusted to this expert, and still is. For anybody else it is not found, as if it had never existed. */
export async function entrustedReview(
  ctx: Pick<Ctx, 'db'>,
  viewer: Viewer,
  id: string,
): Promise<{ readonly id: string; readonly sessionId: string; readonly candidatureId: string }> {
  if (!isId(id)) throw new Stop('NOT_FOUND');
  const row = await ctx.db
    .withTables<ReviewTables>()
    .selectFrom('label.assignment as assignment')
    .select(['id', 'session_id as sessionId', 'candidature_id as candidatureId'])
    .where('id', '=', id)
    .where('expert_id', '=', onlyExpert(viewer))
    .where(givesAccess)
    .executeTakeFirst();
  return found(row);
}

/** Why an opinion is no longer written: it is given, or the committee has advised, or no longer has the dossier. */
export type ReviewClosed = 'ALREADY_GIVEN' | 'COMMITTEE_OVER';

/** Puts in one order whoever saves, gives, withdraws or opens again, then asks whether this opinion may still be written. */
export async function holdReview(
  tx: Tx,
  viewer: Viewer,
  assignmentId: string,
): Promise<Result<null, { readonly code: ReviewClosed }>> {
  const db = tx.withTables<ReviewTables>();
  await db.selectFrom('label.assignment').select('id').where('id', '=', assignmentId).forUpdate().execute();
  const { candidatureId } = await entrustedReview({ db: readOnly(tx) }, viewer, assignmentId);
  const { state } = await db
    .selectFrom('label.candidature')
    .select('state')
    .where('id', '=', candidatureId)
    .executeTakeFirstOrThrow();
  const review = await findReview({ db: readOnly(tx) }, assignmentId);
  const refusals: { code: ReviewClosed }[] = [];
  if (review?.state === 'given') refusals.push({ code: 'ALREADY_GIVEN' });
  if (!takesReviews(state)) refusals.push({ code: 'COMMITTEE_OVER' });
  return refusals.length > 0 ? refuse(...refusals) : ok(null);
}

export type SaveReviewRefusal =
  | { readonly code: ReviewClosed }
  /** None was saved: another window of the same expert saved each of them meanwhile. */
  | { readonly code: 'STALE'; readonly theirs: readonly SavedLine[] };

export interface ReviewSaved {
  /** Every line as it is kept now. */
  readonly lines: readonly SavedLine[];
  /** Those that another window changed meanwhile, as it left them: what was sent for them is not saved. */
  readonly theirs: readonly SavedLine[];
}

/**
 * Saves the lines that nobody changed since the version their writer saw, and answers the others as they are kept. Saving again what is
 * there already does nothing: a repeated autosave is harmless.
 */
export async function saveReview(
  ctx: Ctx,
  viewer: Viewer,
  assignmentId: string,
  sent: readonly SentLine[],
): Promise<Result<ReviewSaved, SaveReviewRefusal>> {
  const { id } = await entrustedReview(ctx, viewer, assignmentId);
  const before = await linesOf(ctx, id);
  const changes = reviewChanges(before, sent);
  if (changes.fresh.length + changes.theirs.length === 0) return ok({ lines: before, theirs: [] });
  const at = ctx.now();
  return runAction<ReviewSaved, SaveReviewRefusal>(ctx, {
    allowed: hidden(officePermissions, 'review.write'),
    once: null,
    events: { event: 'review.saved', subject: `label/review/${id}` },
    work: async (tx) => {
      const open = await holdReview(tx, viewer, id);
      if (!open.ok) return open;
      const { fresh, theirs } = reviewChanges(await linesOf({ db: readOnly(tx) }, id), sent);
      if (fresh.length === 0 && theirs.length > 0) return refuse({ code: 'STALE', theirs });
      await saveReviewLines(tx, 'label', id, fresh, at);
      return ok({ lines: await linesOf({ db: readOnly(tx) }, id), theirs });
    },
  });
}

async function linesOf(ctx: Pick<Ctx, 'db'>, assignmentId: string): Promise<SavedLine[]> {
  const review = await findReview(ctx, assignmentId);
  return review ? everyLine(review) : [];
}

export type GiveReviewRefusal =
  | { readonly code: ReviewClosed }
  | MissingInReview
  /** Another window saved something since the expert read what they give. */
  | { readonly code: 'CHANGED_SINCE' };

/**
 * Makes an opinion final: from then on it counts, and only the office opens it again. `seen` is what the expert has read of it, every
 * line as it was saved. Everything missing is told at once.
 */
export async function giveReview(
  ctx: Ctx,
  viewer: Viewer,
  assignmentId: string,
  given: { readonly criteria: readonly string[]; readonly seen: readonly SavedLine[] },
): Promise<Result<null, GiveReviewRefusal>> {
  const { id } = await entrustedReview(ctx, viewer, assignmentId);
  const at = ctx.now();
  return runAction<null, GiveReviewRefusal>(ctx, {
    allowed: hidden(officePermissions, 'review.write'),
    once: null,
    events: { event: 'review.given', subject: `label/review/${id}` },
    work: async (tx) => {
      const open = await holdReview(tx, viewer, id);
      if (!open.ok) return open;
      const review = present(await findReview({ db: readOnly(tx) }, id), 'a review that is held exists');
      const refusals: GiveReviewRefusal[] = [...missingInReview(given.criteria, review.lines)];
      const read = new Map(given.seen.map((line) => [line.criterion, line.version]));
      const kept = everyLine(review);
      if (kept.some((line) => read.get(line.criterion) !== line.version))
        refusals.push({ code: 'CHANGED_SINCE' });
      if (refusals.length > 0) return refuse(...refusals);
      await tx
        .withTables<ReviewTables>()
        .insertInto('label.review_step')
        .values({
          ...{ id: newId(at), assignment_id: id, step: 'given', said: review.whole?.reason.trim() ?? '', at },
          person_id: present(viewer.personId, 'an expert is a person'),
        })
        .execute();
      return ok(null);
    },
  });
}

export type ReopenRefusal = 'REASON_WANTED' | 'REASON_TOO_LONG' | 'NOT_GIVEN' | 'COMMITTEE_OVER';

/**
 * The office opens a given opinion again, and says why: it no longer counts until it is given again. The expert is told by mail, where an
 * address is known.
 */
export async function reopenReview(
  ctx: Ctx,
  viewer: Viewer,
  jury: ReviewedJurySession,
  input: {
    readonly assignmentId: string;
    readonly reason: string;
    readonly mail: (dossier: ReviewedJurySession['dossiers'][number]) => { subject: string; body: string };
  },
): Promise<Result<null, ReopenRefusal>> {
  const { assignmentId, reason } = input;
  const at = ctx.now();
  if (!isId(assignmentId)) throw new Stop('NOT_FOUND');
  const event = { event: 'review.reopened', subject: `label/review/${assignmentId}` };
  return runAction<null, ReopenRefusal>(ctx, {
    allowed: hidden(officePermissions, 'jury.keep'),
    once: null,
    events: event,
    work: async (tx) => {
      const db = tx.withTables<ReviewTables>();
      const held = await db
        .selectFrom('label.assignment')
        .select('id')
        .where('id', '=', assignmentId)
        .where('session_id', '=', jury.id)
        .forUpdate()
        .executeTakeFirst();
      const review = held ? await findReview({ db: readOnly(tx) }, assignmentId) : null;
      const dossier = jury.dossiers.find((one) => one.id === review?.candidatureId);
      if (!review || !dossier) throw new Stop('NOT_FOUND');
      const refusals: ReopenRefusal[] = [];
      if (reason === '') refusals.push('REASON_WANTED');
      if (reason.length > 2000) refusals.push('REASON_TOO_LONG');
      if (review.state !== 'given') refusals.push('NOT_GIVEN');
      if (!takesReviews(dossier.state)) refusals.push('COMMITTEE_OVER');
      if (refusals.length > 0) return refuse(...refusals);
      const person = present(viewer.personId, 'the office is a person');
      await db
        .insertInto('label.review_step')
        .values({
          ...{ id: newId(at), assignment_id: assignmentId, step: 'reopened', said: reason, at },
          person_id: person,
        })
        .execute();
      const to = (await addressesOf({ db: readOnly(tx) }, [review.expertId])).get(review.expertId);
      if (to) await addMessage(tx, { recipient: to, ...input.mail(dossier) }, at);
      return ok(null);
    },
  });
}
