import type { Repeated } from '#journal/action.ts';
import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { mailAbout } from '#kit/context/mail-topic.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { aboutLink, addMessage, newLink, storeLinks } from '#people/writes.ts';
import { holdCandidature, holdInvitation } from '../candidatures/locks.queries.ts';
import { candidatureFor, signature, supportPermissions } from '../core/permissions.ts';
import { mayStillChange } from '../model/support-window.rules.ts';
import type { SupportTables } from '../model/tables.ts';
import type { InvitationDraft } from './letter-form.rules.ts';
import { letterLinkKind } from './link-kind.rules.ts';
import { letterTopic } from './mail-topic.queries.ts';
import { letterMessage } from './messages.ts';
import { withOrganisation } from './model/rules.ts';
import { withdrawPledge } from './pledge.actions.ts';
import { markContacts, storeRecipient } from './recipient.actions.ts';
import { type ReminderObstacle, readRecipients } from './recipient.queries.ts';

export type InviteLetterRefusal = 'FILE_CLOSED';

export interface LetterInvited {
  readonly invitationId: string;
  /** The secret of the link: given back this once, never stored. */
  readonly secret: string;
}

/**
 * Invites somebody outside to write a letter of support (J2.21): an invitation, a personal link of thirty days of which
 * only the hash is kept, and the message that carries it, in one act. `linkTo` writes the public address of a secret.
 */
export async function inviteLetter(
  ctx: Ctx,
  viewer: Viewer,
  input: InvitationDraft & {
    message?: string;
    slug: string | undefined;
    once: string;
    linkTo: (secret: string) => string;
  },
): Promise<Result<LetterInvited, InviteLetterRefusal | Repeated>> {
  const candidature = await candidatureFor(ctx, viewer, 'letter.manage', input.slug);
  const at = ctx.now();
  const invitationId = newId(at);
  const link = newLink(letterLinkKind, at);
  const { secret, expiresAt } = link;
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
          ...signature(viewer, at),
        })
        .execute();
      await markContacts(tx, [invitationId]);
      await storeLinks(tx, [{ link, invitation_id: invitationId, at }]);
      const mail = letterMessage(input.lang, 'first', {
        carrier: held.carrier,
        candidature: input.lang === 'fr' ? held.title_fr : held.title_en,
        structure: input.structure,
        until: formatDay(expiresAt, input.lang),
        link: input.linkTo(secret),
        message: withOrganisation(input.message ?? '', input.structure),
      });
      const about = [aboutLink(link), mailAbout(letterTopic, invitationId)];
      await addMessage(tx, { recipient: input.email, ...mail, about, usefulUntil: expiresAt }, at);
      return ok({ invitationId, secret });
    },
  });
}

export type RemindLetterRefusal = 'FILE_CLOSED' | 'ALREADY_REVOKED' | 'ALREADY_SIGNED' | ReminderObstacle;

/**
 * Writes again to somebody invited. The first secret is not kept, so the reminder carries a new link of thirty days; the
 * earlier one still opens until its own end.
 */
export async function remindLetter(
  ctx: Ctx,
  viewer: Viewer,
  input: {
    slug: string | undefined;
    invitationId: string;
    once: string;
    linkTo: (secret: string, lang: 'fr' | 'en') => string;
  },
): Promise<Result<{ invitationId: string; secret: string }, RemindLetterRefusal | Repeated>> {
  const candidature = await candidatureFor(ctx, viewer, 'letter.manage', input.slug);
  const at = ctx.now();
  const { invitationId } = input;
  const link = newLink(letterLinkKind, at);
  const { secret, expiresAt } = link;
  const event = {
    event: 'letter.reminded',
    subject: `label/draft/${candidature.id}`,
    data: { invitation: invitationId },
  };
  return runAction(ctx, {
    allowed: those(supportPermissions, 'letter.manage'),
    once: input.once,
    events: event,
    lock: async (tx) => {
      const held = await holdCandidature(tx, candidature.id);
      const invitation = await holdInvitation(tx, candidature.id, invitationId);
      if (!invitation) throw new Stop('NOT_FOUND');
      return { held, invitation };
    },
    work: async (tx, { held, invitation }): Promise<Result<LetterInvited, RemindLetterRefusal>> => {
      const refusals: RemindLetterRefusal[] = [];
      if (!mayStillChange(held.state)) refusals.push('FILE_CLOSED');
      if (invitation.revokedAt !== null) refusals.push('ALREADY_REVOKED');
      if (invitation.version > 0) refusals.push('ALREADY_SIGNED');
      const recipients = await readRecipients({ db: readOnly(tx), now: ctx.now }, [invitationId]);
      const { email: to, obstacle } = found(recipients.get(invitationId));
      if (to === null) return refuse(...refusals, obstacle);
      if (refusals.length > 0) return refuse(...refusals);
      await storeRecipient(tx, invitationId, to, at);
      await storeLinks(tx, [{ link, invitation_id: invitationId, at }]);
      const { lang } = invitation;
      const mail = letterMessage(lang, 'reminder', {
        carrier: held.carrier,
        candidature: lang === 'fr' ? held.title_fr : held.title_en,
        structure: invitation.structure_name,
        until: formatDay(expiresAt, lang),
        link: input.linkTo(secret, lang),
      });
      const about = [aboutLink(link), mailAbout(letterTopic, invitationId)];
      await addMessage(tx, { recipient: to, ...mail, about, usefulUntil: expiresAt }, at);
      return ok({ invitationId, secret });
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
