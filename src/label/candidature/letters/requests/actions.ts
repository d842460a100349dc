// Asks, reminds or withdraws many organisations at once.
import { type Repeated, runAction, runForEach } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { signature, supportPermissions } from '../../../core/permissions.ts';
import { mayStillChange } from '../../../model/support-window.rules.ts';
import type { SupportTables } from '../../../model/tables.ts';
import { holdCandidature } from '../../candidatures/locks.queries.ts';
import type { Candidature } from '../../candidatures/queries.ts';
import { type RevokeLetterRefusal, revokeLetter, storeRevocation } from '../invitation.actions.ts';
import { storeModel } from '../model/actions.ts';
import type { LetterModel } from '../model/rules.ts';
import { markContacts, storeRecipient } from '../recipient.actions.ts';
import { readRecipients } from '../recipient.queries.ts';
import { isSameSupporter } from '../supporters/rules.ts';
import { type Mailing, mailRequests } from './mail.actions.ts';
import { teamLetters } from './queries.ts';
import { type Addressee, hasReached, isAwaited, isReplacedBy, isUnsigned, wasAsked } from './rules.ts';

const allowed = those(supportPermissions, 'letter.manage');

interface Invitation extends Addressee {
  readonly invitationId: string;
  readonly lang: Lang;
}

export async function storeInvitations(
  tx: Tx,
  viewer: Viewer,
  candidatureId: string,
  invitations: readonly Invitation[],
  at: Date,
): Promise<void> {
  const rows = invitations.map((one) => ({
    id: one.invitationId,
    candidature_id: candidatureId,
    structure_name: one.structureName,
    actor_slug: one.actorSlug,
    recipient_email: one.email,
    lang: one.lang,
    ...signature(viewer, at),
  }));
  await tx.withTables<SupportTables>().insertInto('label.letter_invitation').values(rows).execute();
  await markContacts(
    tx,
    rows.map((row) => row.id),
  );
}

interface Arrival extends Pick<Addressee, 'structureName' | 'email'> {
  readonly candidatureId: string;
  readonly lang: Lang;
  readonly at: Date;
}

/** For a letter that came without a link: the request that it answers, or else a new one. The candidature is locked. */
export async function invitationFor(tx: Tx, viewer: Viewer, arrival: Arrival): Promise<string> {
  const { candidatureId, structureName, email, lang, at } = arrival;
  const fresh = { invitationId: newId(at), structureName, actorSlug: null, email, lang };
  const requests = await teamLetters({ db: readOnly(tx), now: () => at }, candidatureId);
  const same = requests.filter((one) => isUnsigned(one) && isSameSupporter(one, fresh));
  const answered = same.length === 1 ? same[0] : same.find((one) => email !== null && one.email === email);
  if (!answered) await storeInvitations(tx, viewer, candidatureId, [fresh], at);
  return (answered ?? fresh).invitationId;
}

function eventsFor(event: string, { id }: Candidature): (ids: string[]) => JournalEvent[] {
  return (ids) => ids.map((invitation) => ({ event, subject: `label/draft/${id}`, data: { invitation } }));
}

type Refusal = 'FILE_CLOSED' | 'NOBODY';
type Done = Promise<Result<string[], Refusal | Repeated>>;

interface Requests {
  readonly addressees: readonly Addressee[];
  readonly model: LetterModel;
  readonly lang: Lang;
  /** Null on a site without mail: the requests are only recorded. */
  readonly mailing: Mailing | null;
  readonly once: string;
}

export function requestLetters(
  ctx: Ctx,
  viewer: Viewer,
  candidature: Candidature,
  { addressees, model, lang, mailing, once }: Requests,
): Done {
  const at = ctx.now();
  let replaced: string[] = [];
  return runAction<string[], Refusal>(ctx, {
    allowed,
    once,
    events: (ids) => [
      ...eventsFor('letter.revoked', candidature)(replaced),
      ...eventsFor('letter.invited', candidature)(ids),
    ],
    work: async (tx) => {
      if (!mayStillChange((await holdCandidature(tx, candidature.id)).state)) return refuse('FILE_CLOSED');
      const earlier = await teamLetters({ ...ctx, db: readOnly(tx) }, candidature.id);
      const invitations = addressees
        .filter((one) => !wasAsked(one, earlier))
        .map((one) => ({ ...one, invitationId: newId(at), lang }));
      if (invitations.length === 0) return refuse('NOBODY');
      replaced = earlier
        .filter((request) => invitations.some((one) => isReplacedBy(request, one)))
        .map((request) => request.invitationId);
      for (const id of replaced) await storeRevocation(tx, viewer, id, at);
      await storeModel(tx, candidature.id, { ...model, message: mailing?.message });
      await storeInvitations(tx, viewer, candidature.id, invitations, at);
      const addressed = invitations.flatMap(({ email, ...one }) => (email === null ? [] : { ...one, email }));
      if (mailing) await mailRequests(tx, candidature.id, addressed, mailing, at);
      return ok(invitations.map((one) => one.invitationId));
    },
  });
}

export function remindRequests(
  ctx: Ctx,
  candidature: Candidature,
  ids: ReadonlySet<string>,
  mailing: Mailing,
  once: string,
): Done {
  return runAction<string[], Refusal>(ctx, {
    allowed,
    once,
    events: eventsFor('letter.reminded', candidature),
    work: async (tx) => {
      if (!mayStillChange((await holdCandidature(tx, candidature.id)).state)) return refuse('FILE_CLOSED');
      const reader = { ...ctx, db: readOnly(tx) };
      const recipients = await readRecipients(reader, [...ids]);
      const chosen = (await teamLetters(reader, candidature.id)).filter(isAwaited).flatMap((one) => {
        const email = recipients.get(one.invitationId)?.email;
        return email ? { ...one, email, isReminder: hasReached(one, email) } : [];
      });
      for (const { invitationId, email } of chosen) await storeRecipient(tx, invitationId, email, ctx.now());
      const sent = await mailRequests(tx, candidature.id, chosen, mailing, ctx.now());
      return sent.length > 0 ? ok(sent) : refuse('NOBODY');
    },
  });
}

export async function withdrawRequests(
  ctx: Ctx,
  viewer: Viewer,
  slug: string,
  ids: readonly string[],
): Promise<Result<number, RevokeLetterRefusal>> {
  const done = await runForEach(ctx, ids, (joined, invitationId) =>
    revokeLetter(joined, viewer, { slug, invitationId }),
  );
  return done.ok ? done : refuse(...new Set(done.refusals.map((one) => one.refusal)));
}
