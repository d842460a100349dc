import { findCommitment } from '#evidence/public.ts';
import { addCommitment, addCommitmentEvent } from '#evidence/writes.ts';
import type { Repeated } from '#journal/action.ts';
import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { candidatureFor, signature, supportPermissions } from '../../core/permissions.ts';
import { mayAddCommitment, mayAmendCommitment } from '../../model/support-window.rules.ts';
import { holdCandidature, holdWithValidity } from '../candidatures/locks.queries.ts';
import { candidatureById, pastSources } from '../candidatures/queries.ts';
import type { Amendment, CommitmentDraft } from './commitment-form.rules.ts';
import { nextRank } from './origin.queries.ts';
import { adoptedVotes } from './resolutions.queries.ts';

export type TakeCommitmentRefusal = 'FILE_CLOSED';

/** Writes down a commitment of a candidature, in the words used; unknown amounts and dates stay unknown (GRE-13). */
export async function takeCommitment(
  ctx: Ctx,
  viewer: Viewer,
  input: { slug: string | undefined; draft: CommitmentDraft; once: string },
): Promise<Result<{ commitmentId: string }, TakeCommitmentRefusal | Repeated>> {
  const candidature = await candidatureFor(ctx, viewer, 'commitment.manage', input.slug);
  const at = ctx.now();
  const commitmentId = newId(at);
  const subject = `label/candidature/${candidature.id}`;
  const rank = await nextRank(ctx, subject);
  const event = {
    event: 'commitment.added',
    subject: `label/draft/${candidature.id}`,
    data: { commitment: commitmentId, kind: input.draft.kind },
  };
  return runAction<{ commitmentId: string }, TakeCommitmentRefusal>(ctx, {
    allowed: those(supportPermissions, 'commitment.manage'),
    once: input.once,
    events: event,
    work: async (tx) => {
      const held = await holdWithValidity(tx, candidature.id, at);
      if (!mayAddCommitment(held)) return refuse('FILE_CLOSED');
      await addCommitment(tx, {
        id: commitmentId,
        subject,
        ...input.draft,
        asOf: civilDay(at),
        // Last of the list; two added at once share a rank and follow each other by date.
        rank,
        at,
        addedBy: `person/${signature(viewer, at).person_id}`,
      });
      return ok({ commitmentId });
    },
  });
}

export type AmendCommitmentRefusal = 'FILE_CLOSED' | 'AMOUNT_NOT_FOR_KIND' | 'SOURCE_UNKNOWN';

/** Adds what happened to a commitment: an amount, another date, its fulfilment, a note. The first words stay (GRE-13). */
export async function amendCommitment(
  ctx: Ctx,
  viewer: Viewer,
  input: { slug: string | undefined; commitmentId: string; amendment: Amendment; once: string },
): Promise<Result<null, AmendCommitmentRefusal | Repeated>> {
  const candidature = await candidatureFor(ctx, viewer, 'commitment.manage', input.slug);
  const commitment = await findCommitment(ctx, input.commitmentId);
  // A commitment of another candidature is as unknown as one that never was.
  if (commitment?.subject !== `label/candidature/${candidature.id}`) throw new Stop('NOT_FOUND');
  const { amendment } = input;
  const money = commitment.kind === 'cash' || commitment.kind === 'in_kind';
  if (amendment.kind === 'amount_set' && !money) return refuse('AMOUNT_NOT_FOR_KIND');
  const { sourceId } = amendment;
  const votes = sourceId ? await adoptedVotes(ctx, found(await candidatureById(ctx, candidature.id))) : [];
  const vote = votes.find((one) => one.id === sourceId);
  if (sourceId && !vote && !(await pastSources(ctx, candidature)).some((one) => one.id === sourceId))
    return refuse('SOURCE_UNKNOWN');
  const at = ctx.now();
  const event = {
    event: 'commitment.amended',
    subject: `label/draft/${candidature.id}`,
    data: { commitment: commitment.id, kind: amendment.kind },
  };
  return runAction<null, AmendCommitmentRefusal>(ctx, {
    allowed: those(supportPermissions, 'commitment.manage'),
    once: input.once,
    events: event,
    work: async (tx) => {
      const held = await holdCandidature(tx, candidature.id);
      if (!mayAmendCommitment(held)) return refuse('FILE_CLOSED');
      await addCommitmentEvent(tx, {
        id: newId(at),
        commitmentId: commitment.id,
        ...amendment,
        ...(vote && { sourceId: null, resolutionId: vote.id }),
        recordedAt: at,
        addedBy: `person/${signature(viewer, at).person_id}`,
      });
      return ok(null);
    },
  });
}
