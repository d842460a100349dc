import type { Repeated } from '#journal/action.ts';
import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { candidatureFor, signature, supportPermissions } from '../../core/permissions.ts';
import { mayStillChange } from '../../model/support-window.rules.ts';
import type { SupportTables } from '../../model/tables.ts';
import { holdCandidature, holdInvitation } from '../candidatures/locks.queries.ts';
import type { LetterState } from './letter.rules.ts';
import type { InvitationDraft } from './letter-form.rules.ts';
import type { AskedLine } from './line.rules.ts';
import { withdrawPledge } from './pledge.actions.ts';
import { markContacts, storeRecipient } from './recipient.actions.ts';
import { type ReminderObstacle, readRecipients } from './recipient.queries.ts';
import { storeRefusal } from './refusals/actions.ts';
import { type Mailing, mailRequest } from './requests/mail.actions.ts';
import { teamLetters } from './requests/queries.ts';
import { hasReached } from './requests/rules.ts';

export type InviteLetterRefusal = 'FILE_CLOSED';

export interface LetterInvited {
  readonly invitationId: string;
  /** The secret of the link: given back this once, never stored. */
  readonly secret: string;
}

/** Invites somebody outside to write a letter of support: the invitation, a personal link, and the message that carries it. */
export async function inviteLetter(
  ctx: Ctx,
  viewer: Viewer,
  input: InvitationDraft & Mailing & { slug: string | undefined; once: string; line?: AskedLine | null },
): Promise<Result<LetterInvited, InviteLetterRefusal | Repeated>> {
  const candidature = await candidatureFor(ctx, viewer, 'letter.manage', input.slug);
  const at = ctx.now();
  const invitationId = newId(at);
  const event = {
    event: 'letter.invited',
    subject: `label/draft/${candidature.id}`,
    data: { invitation: invitationId },
  };
  return runAction<LetterInvited, InviteLetterRefusal>(ctx, {
    allowed: those(supportPermissions, 'letter.manage'),
    once: input.once,
    events: event,
    work: async (tx) => {
      const held = await holdCandidature(tx, candidature.id);
      if (!mayStillChange(held.state)) return refuse('FILE_CLOSED');
      const db = tx.withTables<SupportTables>();
      await db
        .insertInto('label.letter_invitation')
        .values({
          id: invitationId,
          candidature_id: candidature.id,
          structure_name: input.structure,
          actor_slug: input.actor,
          recipient_email: input.email,
          lang: input.lang,
          funding_line: input.line ? JSON.stringify(input.line) : null,
          ...signature(viewer, at),
        })
        .execute();
      await markContacts(tx, [invitationId]);
      const request = { ...input, invitationId, structureName: input.structure };
      return ok({ invitationId, secret: await mailRequest(tx, candidature.id, request, input, at) });
    },
  });
}

const notReminded = {
  revoked: 'ALREADY_REVOKED',
  signed: 'ALREADY_SIGNED',
  answered: 'ALREADY_SIGNED',
  offered: 'LETTER_OFFERED',
  declined: 'DECLINED',
} as const;

export type RemindLetterRefusal =
  'FILE_CLOSED' | (typeof notReminded)[keyof typeof notReminded] | ReminderObstacle;

const whyNotReminded: Readonly<Partial<Record<LetterState, RemindLetterRefusal>>> = notReminded;

/** Writes again, with a new link. With another `email`, the request goes to somebody else, and the earlier links close. */
export async function remindLetter(
  ctx: Ctx,
  viewer: Viewer,
  input: Mailing & { slug: string | undefined; invitationId: string; once: string; email?: string },
): Promise<Result<LetterInvited, RemindLetterRefusal | Repeated>> {
  const candidature = await candidatureFor(ctx, viewer, 'letter.manage', input.slug);
  const at = ctx.now();
  const { invitationId } = input;
  const event = {
    event: input.email ? 'letter.invited' : 'letter.reminded',
    subject: `label/draft/${candidature.id}`,
    data: { invitation: invitationId },
  };
  return runAction(ctx, {
    allowed: those(supportPermissions, 'letter.manage'),
    once: input.once,
    events: event,
    lock: async (tx) => {
      const held = await holdCandidature(tx, candidature.id);
      found(await holdInvitation(tx, candidature.id, invitationId));
      return held;
    },
    work: async (tx, held): Promise<Result<LetterInvited, RemindLetterRefusal>> => {
      const reader = { ...ctx, db: readOnly(tx) };
      const request = found(
        (await teamLetters(reader, candidature.id)).find((one) => one.invitationId === invitationId),
      );
      const other = input.email === request.email ? undefined : input.email;
      const refusal = other && request.state === 'declined' ? undefined : whyNotReminded[request.state];
      if (!mayStillChange(held.state)) return refuse('FILE_CLOSED');
      if (refusal) return refuse(refusal);
      if (other) await storeRecipient(tx, invitationId, other, at);
      if (other) await storeRefusal(tx, [invitationId], null);
      const { email, obstacle } = found((await readRecipients(reader, [invitationId])).get(invitationId));
      if (email === null) return refuse(obstacle);
      await storeRecipient(tx, invitationId, email, at);
      const mailed = { ...request, email, isReminder: hasReached(request, email) };
      return ok({ invitationId, secret: await mailRequest(tx, candidature.id, mailed, input, at) });
    },
  });
}

export type RevokeLetterRefusal = 'FILE_CLOSED' | 'ALREADY_REVOKED';

/**
 * Sets an invitation aside: its links stop opening, and its letter, if there is one, is no longer part of the file to
 * come. A record: what was signed or deposited stays. The structure's place is freed (LBL-15).
 */
export async function revokeLetter(
  ctx: Ctx,
  viewer: Viewer,
  input: { slug: string | undefined; invitationId: string },
): Promise<Result<null, RevokeLetterRefusal>> {
  const candidature = await candidatureFor(ctx, viewer, 'letter.manage', input.slug);
  const { invitationId } = input;
  const event = {
    event: 'letter.revoked',
    subject: `label/draft/${candidature.id}`,
    data: { invitation: invitationId },
  };
  return runAction<null, RevokeLetterRefusal>(ctx, {
    allowed: those(supportPermissions, 'letter.manage'),
    once: null,
    events: event,
    work: async (tx) => {
      const held = await holdCandidature(tx, candidature.id);
      const invitation = await holdInvitation(tx, candidature.id, invitationId);
      if (!invitation) throw new Stop('NOT_FOUND');
      if (!mayStillChange(held.state)) return refuse('FILE_CLOSED');
      await storeRevocation(tx, viewer, invitationId, ctx.now());
      return ok(null);
    },
    constraints: { letter_revoked_once: 'ALREADY_REVOKED' },
  });
}

/** The candidature is locked. */
export async function storeRevocation(tx: Tx, viewer: Viewer, invitationId: string, at: Date): Promise<void> {
  const db = tx.withTables<SupportTables>();
  await db
    .insertInto('label.letter_revocation')
    .values({ invitation_id: invitationId, ...signature(viewer, at) })
    .execute();
  await db.deleteFrom('label.letter_structure').where('invitation_id', '=', invitationId).execute();
  await withdrawPledge(tx, viewer, invitationId, at);
}
