import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { mailAbout } from '#kit/context/mail-topic.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { hidden } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { addressesOf } from '#people/public.ts';
import { addMessage, amendMessages, retractMessages } from '#people/writes.ts';
import { holdSession } from '../../candidature/candidatures/locks.queries.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { signature } from '../../core/permissions.ts';
import type { ExpertsTables, JuryTables } from '../../model/jury.tables.ts';
import { type Refreshed, refreshConflicts } from './conflict-refresh.actions.ts';
import { endAssignments, withdrawnEvents } from './end-assignments.actions.ts';
import { keepOutOfSession } from './exclusions.actions.ts';
import { type ProfileDraft, promiseVersion } from './expert-profile.rules.ts';
import { knownExperts } from './identities.queries.ts';
import { activeConflicts } from './jury.queries.ts';
import { expertInvitedTopic } from './mail-topic.queries.ts';
import { invitationWithdrawn, juryMessage, newSessionDay } from './messages.ts';
import { findSession, sessionDossiers, toldSession } from './sessions.queries.ts';

/** `CONFLICTS_CHANGED`: not those the office had read. `ALL_IN_CONFLICT`: nothing of this session could be entrusted to them. */
export type InviteExpertRefusal =
  'NO_PROFILE' | 'NO_ADDRESS' | 'CONFLICTS_CHANGED' | 'ALL_IN_CONFLICT' | 'ALREADY_INVITED';

export interface ExpertInvited {
  readonly session: string;
  readonly expertId: string;
  /** How many dossiers of the session the office read this expert to be in conflict with. */
  readonly seen: number;
  readonly publicUrl: string;
}

/** Invites an expert to a session, their conflicts known and read first (JRY-07); the message leaves with the act. */
export async function inviteExpert(
  ctx: Ctx,
  viewer: Viewer,
  { session: slug, expertId, seen, publicUrl }: ExpertInvited,
): Promise<Result<null, InviteExpertRefusal>> {
  const at = ctx.now();
  const id = newId(at);
  return runAction<null, InviteExpertRefusal>(ctx, {
    allowed: hidden(officePermissions, 'jury.keep'),
    once: null,
    events: { event: 'expert.invited', subject: `label/invitation/${id}` },
    work: async (tx) => {
      await holdSession(tx, slug);
      const held = { db: readOnly(tx), now: ctx.now };
      const session = present(await findSession(held, slug), 'a held session exists');
      const expert = (await knownExperts(held)).find((one) => one.id === expertId);
      if (!expert) throw new Stop('NOT_FOUND');
      const dossiers = (await sessionDossiers(held, session.id)).map((one) => one.candidatureId);
      const conflicts = (await activeConflicts(held, dossiers)).filter((one) => one.expertId === expertId);
      const apart = new Set(conflicts.map((one) => one.candidatureId)).size;
      const address = (await addressesOf(held, [expertId])).get(expertId) ?? null;
      const refusals: InviteExpertRefusal[] = [];
      if (expert.version === 0) refusals.push('NO_PROFILE');
      if (address === null) refusals.push('NO_ADDRESS');
      if (apart !== seen) refusals.push('CONFLICTS_CHANGED');
      if (apart > 0 && apart === dossiers.length) refusals.push('ALL_IN_CONFLICT');
      if (refusals.length > 0 || address === null) return refuse(...refusals);
      await tx
        .withTables<ExpertsTables>()
        .insertInto('label.jury_invitation')
        .values({
          ...{ id, session_id: session.id, expert_id: expertId, ended_at: null, ended_why: null },
          ...signature(viewer, at),
        })
        .execute();
      const message = juryMessage('invite', toldSession(session), publicUrl);
      await addMessage(
        tx,
        {
          recipient: address,
          ...message,
          about: mailAbout(expertInvitedTopic, id),
          announces: [invitationKey({ id })],
        },
        at,
      );
      return ok(null);
    },
    constraints: { jury_invitation_once: 'ALREADY_INVITED' },
  });
}

/** What an expert's invitation announces: their seat, and the session's day. */
export function invitationKey({ id }: { readonly id: string }): string {
  return `label/invitation/${id}`;
}

/** Tells the invited experts, if this is not the day that the session has. Call it before the day is stored. */
export async function announceDay(tx: Tx, sessionId: string, day: string | null, at: Date): Promise<void> {
  const { rows } = await sql<{ id: string }>`select invitation.id from label.jury_invitation as invitation
    join label.session on session.id = session_id
    where session_id = ${sessionId} and ended_at is null and sits_on is distinct from ${day}::date`.execute(
    tx,
  );
  await amendMessages(tx, rows.map(invitationKey), newSessionDay(day), at);
}

export type AnswerInvitationRefusal = 'PROMISE_REQUIRED' | 'ALREADY_ANSWERED';

/** An expert says yes or no to a session. The first yes carries the promise of confidentiality (J2.21). */
export async function answerInvitation(
  ctx: Ctx,
  viewer: Viewer,
  input: {
    readonly invitationId: string;
    readonly answer: 'accepted' | 'declined';
    readonly promises: 'yes' | 'no';
  },
): Promise<Result<null, AnswerInvitationRefusal>> {
  const expertId = present(viewer.personId, 'an expert is a person');
  const at = ctx.now();
  const { invitationId, answer, promises } = input;
  return runAction<null, AnswerInvitationRefusal>(ctx, {
    allowed: hidden(officePermissions, 'review.write'),
    once: null,
    events: { event: 'invitation.answered', subject: `label/invitation/${invitationId}` },
    work: async (tx) => {
      const db = tx.withTables<ExpertsTables>();
      const invitation = await db
        .selectFrom('label.jury_invitation')
        .select(['ended_at', 'session_id'])
        .where('id', '=', invitationId)
        .where('expert_id', '=', expertId)
        .forUpdate()
        .executeTakeFirst();
      if (!invitation) throw new Stop('NOT_FOUND');
      if (invitation.ended_at !== null) return refuse('ALREADY_ANSWERED');
      if (answer === 'accepted') {
        const promised = await db
          .selectFrom('label.confidentiality_promise')
          .select('at')
          .where('expert_id', '=', expertId)
          .where('text_version', '=', promiseVersion)
          .executeTakeFirst();
        if (!promised && promises === 'no') return refuse('PROMISE_REQUIRED');
        if (!promised)
          await db
            .insertInto('label.confidentiality_promise')
            .values({ expert_id: expertId, text_version: promiseVersion, at })
            .onConflict((known) => known.doNothing())
            .execute();
      }
      await db.insertInto('label.jury_answer').values({ invitation_id: invitationId, answer, at }).execute();
      // A place declined is free: the office may ask again later.
      if (answer === 'declined') {
        await db
          .updateTable('label.jury_invitation')
          .set({ ended_at: at, ended_why: 'declined' })
          .where('id', '=', invitationId)
          .execute();
        await keepOutOfSession(tx, at, invitation.session_id, expertId);
      }
      return ok(null);
    },
    constraints: { jury_answered_once: 'ALREADY_ANSWERED' },
  });
}

/**
 * Takes an expert off a session, at any moment: what was entrusted to them there is withdrawn with the same reason. The opinions they
 * had written are kept, and no longer counted.
 */
export async function removeExpert(
  ctx: Ctx,
  input: { readonly session: string; readonly expertId: string; readonly reason: string },
): Promise<Result<readonly string[], never>> {
  const at = ctx.now();
  const session = { id: '' };
  return runAction<readonly string[], never>(ctx, {
    allowed: hidden(officePermissions, 'jury.keep'),
    once: null,
    events: (ended) => [
      { event: 'session.expert_removed', subject: `label/session/${session.id}` },
      ...withdrawnEvents(ended),
    ],
    work: async (tx) => {
      session.id = (await holdSession(tx, input.session)).id;
      const ended = await tx
        .withTables<ExpertsTables>()
        .updateTable('label.jury_invitation')
        .set({ ended_at: at, ended_why: input.reason })
        .where('session_id', '=', session.id)
        .where('expert_id', '=', input.expertId)
        .where('ended_at', 'is', null)
        .returning('id')
        .executeTakeFirst();
      if (!ended) throw new Stop('NOT_FOUND');
      await retractMessages(tx, [invitationKey(ended)], invitationWithdrawn, at);
      await keepOutOfSession(tx, at, session.id, input.expertId);
      const which = { sessionId: session.id, expertId: input.expertId };
      return ok(await endAssignments(tx, at, which, input.reason));
    },
  });
}

/** Somebody else saved another version since this one was read. */
export type SaveProfileRefusal = 'PROFILE_CHANGED';

/** Adds a version to an expert's profile, by themselves or by the office, and looks for conflicts again in the same act (JRY-06). */
export async function saveProfile(
  ctx: Ctx,
  viewer: Viewer,
  input: { readonly expertId: string; readonly read: number; readonly profile: ProfileDraft },
): Promise<Result<Refreshed, SaveProfileRefusal>> {
  const { expertId, profile } = input;
  const isOwn = may(viewer, officePermissions, 'review.write') && viewer.personId === expertId;
  const at = ctx.now();
  return runAction<Refreshed, SaveProfileRefusal>(ctx, {
    allowed: hidden(officePermissions, isOwn ? 'review.write' : 'jury.keep'),
    once: null,
    events: ({ withdrawn }) => [
      { event: 'expert.described', subject: `label/expert/${expertId}` },
      ...withdrawnEvents(withdrawn),
    ],
    work: async (tx) => {
      const experts = await knownExperts({ db: readOnly(tx), now: ctx.now });
      const expert = experts.find((one) => one.id === expertId);
      if (!expert) throw new Stop('NOT_FOUND');
      if (input.read > expert.version) return refuse('PROFILE_CHANGED');
      await tx
        .withTables<JuryTables>()
        .insertInto('label.expert_profile')
        .values({
          ...{ id: newId(at), expert_id: expertId, version: input.read + 1 },
          ...{ organisation: profile.organisation, siren: profile.siren },
          ...{ territories: [...profile.territories], expertises: [...profile.expertises] },
          ...{ ties: JSON.stringify(profile.ties), at },
          person_id: present(viewer.personId, 'a profile has an author'),
        })
        .execute();
      return ok(await refreshConflicts(tx, at));
    },
    constraints: { expert_profile_version: 'PROFILE_CHANGED' },
  });
}
