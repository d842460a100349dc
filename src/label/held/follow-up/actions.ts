import { addCommitmentEvent, publishCommitments } from '#evidence/writes.ts';
import { attachFiles, storeFiles } from '#intake/writes.ts';
import type { Repeated } from '#journal/action.ts';
import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { assert, ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { IncomingFile } from '#kit/files/incoming-file.ts';
import { those } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { holdWithValidity } from '../../candidature/candidatures/locks.queries.ts';
import { takeStep } from '../../candidature/candidatures/steps.actions.ts';
import { commitmentsWithRenewals } from '../../candidature/commitments/label-commitments.queries.ts';
import {
  followedCandidature,
  labelPermissions,
  lifePermissions,
  ownCandidature,
  signature,
} from '../../core/permissions.ts';
import type { LifeTables } from '../../model/label-life.tables.ts';
import { type PublicationRefusal, publicationRefusals } from './engagement-document.rules.ts';
import { type FollowUp, isFollowed, type Meeting } from './follow-up-form.rules.ts';
import { engagementWords } from './messages.ts';

export type FollowCommitmentRefusal = 'NOT_FOLLOWED';

interface Input {
  readonly slug: string;
  readonly commitmentId: string;
  readonly followUp: FollowUp;
  /** What shows it, when it is a file; already received and checked. */
  readonly file: IncomingFile | null;
  readonly once: string;
}

/**
 * Adds what followed a published commitment: kept, wholly or in part, with what shows it; not kept or void, with why; or another date.
 * Nothing is replaced, and the delay is still counted from the first promise (GRE-14).
 */
export async function followCommitment(
  ctx: Ctx,
  viewer: Viewer,
  input: Input,
): Promise<Result<null, FollowCommitmentRefusal | Repeated>> {
  const { id, isExternal } = await followedCandidature(ctx, viewer, input.slug);
  const commitment = (await commitmentsWithRenewals(ctx, id)).find((one) => one.id === input.commitmentId);
  if (!commitment || (commitment.publishedAt === null && !isExternal)) throw new Stop('NOT_FOUND');
  const { file, followUp } = input;
  await storeFiles(ctx, file ? [file] : []);
  const event = {
    event: 'commitment.followed',
    subject: `label/${isExternal ? 'draft' : 'candidature'}/${id}`,
    data: { commitment: commitment.id, what: followUp.what },
  };
  return runAction<null, FollowCommitmentRefusal>(ctx, {
    allowed: those(lifePermissions, 'follow-up.write'),
    once: input.once,
    events: event,
    work: async (tx) => {
      if (!isFollowed(await holdWithValidity(tx, id, ctx.now()))) return refuse('NOT_FOLLOWED');
      await write(ctx, tx, viewer, { ...input, candidatureId: id });
      return ok(null);
    },
  });
}

async function write(
  ctx: Ctx,
  tx: Tx,
  viewer: Viewer,
  input: Input & { candidatureId: string },
): Promise<void> {
  const at = ctx.now();
  const { followUp, commitmentId, candidatureId, file } = input;
  const addedBy = `person/${viewer.personId}`;
  const event = { id: newId(at), commitmentId, words: { fr: followUp.said }, recordedAt: at, addedBy };
  if (followUp.what === 'due_changed') {
    await addCommitmentEvent(tx, { ...event, kind: 'due_changed', at: civilDay(at), due: followUp.due });
    return;
  }
  const { what, happened, said, address } = followUp;
  if (what === 'kept') await addCommitmentEvent(tx, { ...event, kind: 'fulfilled', at: happened });
  // A subject of its own: what shows a delivery is no piece of the next file.
  const subject = `label/follow-up/${candidatureId}`;
  const [pieceId = null] = await attachFiles(tx, file ? [file] : [], { subject, slot: 'suivi', at, addedBy });
  await tx
    .withTables<LifeTables>()
    .insertInto('label.delivery')
    .values({
      id: newId(at),
      candidature_id: candidatureId,
      commitment_id: commitmentId,
      outcome: what,
      happened,
      said,
      piece_id: pieceId,
      url: address?.url ?? null,
      seen_on: address?.seenOn ?? null,
      ...signature(viewer, at),
    })
    .execute();
}

export type NoteMeetingRefusal = 'NOT_FOLLOWED';

/** Writes down a meeting of the territory and the office during the label (F1.16); what was written stays. */
export async function noteMeeting(
  ctx: Ctx,
  viewer: Viewer,
  input: { readonly slug: string; readonly meeting: Meeting; readonly once: string },
): Promise<Result<null, NoteMeetingRefusal | Repeated>> {
  const { id } = await followedCandidature(ctx, viewer, input.slug);
  const at = ctx.now();
  const { heldOn, present, said } = input.meeting;
  const event = { event: 'meeting.noted', subject: `label/candidature/${id}`, data: { heldOn } };
  return runAction<null, NoteMeetingRefusal>(ctx, {
    allowed: those(lifePermissions, 'follow-up.write'),
    once: input.once,
    events: event,
    work: async (tx) => {
      if (!isFollowed(await holdWithValidity(tx, id, at))) return refuse('NOT_FOLLOWED');
      await tx
        .withTables<LifeTables>()
        .insertInto('label.meeting')
        .values({
          id: newId(at),
          candidature_id: id,
          held_on: heldOn,
          present,
          said,
          ...signature(viewer, at),
        })
        .execute();
      return ok(null);
    },
  });
}

/** Publishes the commitments of a labelled territory as its « document d'engagement » (T17). Only the team's lead does. */
export async function publishEngagements(
  ctx: Ctx,
  viewer: Viewer,
  input: { readonly slug: string; readonly once: string; readonly withheld?: readonly string[] },
): Promise<Result<{ published: number }, PublicationRefusal | Repeated>> {
  const own = await ownCandidature(ctx, viewer, input.slug);
  if (!may(viewer, labelPermissions, 'candidature.file', own.organisationId)) throw new Stop('FORBIDDEN');
  const subject = `label/candidature/${own.id}`;
  const at = ctx.now();
  return runAction<{ published: number }, PublicationRefusal>(ctx, {
    allowed: those(labelPermissions, 'candidature.file'),
    once: input.once,
    events: ({ published }) => ({ event: 'commitments.published', subject, data: { published } }),
    work: async (tx) => {
      const { state, standing, isInForce } = await holdWithValidity(tx, own.id, at);
      const all = await commitmentsWithRenewals({ db: readOnly(tx) }, own.id);
      const commitments = all.filter(({ id }) => !input.withheld?.includes(id));
      const refusals = publicationRefusals(state, commitments);
      if (refusals.length > 0) return refuse(...refusals);
      if (standing === 'historical' && !isInForce) return refuse({ code: 'NOT_FROM_THIS_STATE' });
      const published = commitments.filter((one) => one.publishedAt === null).length;
      for (const one of commitments)
        await publishCommitments(tx, {
          subject: one.subject,
          only: one.id,
          at,
          by: `person/${viewer.personId}`,
        });
      // A past label's history holds only the steps that the office records from sources.
      if (standing === 'historical') return ok({ published });
      const { fr, en } = engagementWords.basis;
      const basis = { fr: fr(published), en: en(published) };
      const step = { candidatureId: own.id, event: 'commitments_published', basis } as const;
      assert((await takeStep(tx, at, viewer, step)).ok, 'the rule let this step through');
      return ok({ published });
    },
  });
}
