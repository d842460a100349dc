import { sql } from 'kysely';
import type { Repeated } from '#journal/action.ts';
import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import { structureKey } from '#kit/base/structure-key.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { everybody } from '#kit/http/route-line.ts';
import { hasSecret, linkState } from '#people/public.ts';
import { countMailboxRequest } from '#people/writes.ts';
import { isSameOrganisation, nameKey } from '#register/public.ts';
import { letterWindow } from '../../model/support-window.rules.ts';
import type { SupportTables } from '../../model/tables.ts';
import { filedLetters, holdCandidature, holdInvitation } from '../candidatures/locks.queries.ts';
import { candidatureById } from '../candidatures/queries.ts';
import { mailCopies } from './copies/actions.ts';
import { type LetterContent, letterHash, type StoredLetter } from './letter.rules.ts';
import type { LetterDraft } from './letter-form.rules.ts';
import { letterLinkKind } from './link-kind.rules.ts';
import { storeListing } from './listing.actions.ts';
import { recordPledge } from './pledge.actions.ts';
import { linksOpen } from './recipient.queries.ts';
import { storedRequests } from './requests/queries.ts';
import { ownAddress } from './signatory.queries.ts';
import { isSameSupporter } from './supporters/rules.ts';

/**
 * Remembers that a link of this invitation was followed, the first time only: the team sees « lien ouvert ». Two readers
 * at once are one opening, by the constraint `letter_opened_once`.
 */
export async function openLetter(
  ctx: Ctx,
  invitation: { readonly id: string; readonly candidatureId: string },
): Promise<void> {
  const signed: Ctx = { ...ctx, author: { kind: 'link', id: invitation.id, mandateId: null } };
  const event = {
    event: 'letter.opened',
    subject: `label/draft/${invitation.candidatureId}`,
    data: { invitation: invitation.id },
  };
  await runAction<null, 'ALREADY_OPENED'>(signed, {
    allowed: everybody(),
    once: null,
    events: event,
    work: async (tx) => {
      await tx
        .withTables<SupportTables>()
        .insertInto('label.letter_opening')
        .values({ invitation_id: invitation.id, at: ctx.now() })
        .execute();
      return ok(null);
    },
    constraints: { letter_opened_once: 'ALREADY_OPENED' },
  });
}

export type SignLetterRefusal = 'LINK_GONE' | 'FILE_CLOSED' | 'STRUCTURE_ALREADY_SIGNED' | 'STALE';

export interface LetterSigned {
  readonly version: number;
  readonly sha256: string;
}

interface Signing {
  readonly draft: LetterDraft;
  readonly basedOn: number;
  readonly once: string;
  readonly lang: 'fr' | 'en';
  readonly isListed?: boolean;
  /** The site's address, given to mail the signatory a copy. */
  readonly copyUrl?: string | undefined;
}

/** In a day, so that a link cannot flood its own mailbox. */
const copyLimit = { form: 'letter-copy', max: 20 } as const;

/**
 * Signs a letter of support through a personal link, without an account (JRY-26): version 1, or a correction that adds a
 * version until the file is deposited. Frozen with its hash; the journal's author is the link. `basedOn` is the version
 * the signatory had before their eyes, 0 for none.
 */
export async function signLetter(
  ctx: Ctx,
  secret: string,
  input: Signing,
): Promise<Result<LetterSigned, SignLetterRefusal | Repeated>> {
  const link = await linkOf(ctx, secret);
  const at = ctx.now();
  if (!link || linkState(link.expiresAt, at, null) !== 'open') return refuse('LINK_GONE');
  const signed: Ctx = { ...ctx, author: { kind: 'link', id: link.invitationId, mandateId: null } };
  return runAction<LetterSigned, SignLetterRefusal>(signed, {
    allowed: everybody(),
    once: input.once,
    events: ({ version, sha256: hash }) => ({
      event: version === 1 ? 'letter.signed' : 'letter.corrected',
      subject: `label/draft/${link.candidatureId}`,
      data: { invitation: link.invitationId, version, sha256: hash },
    }),
    work: async (tx) => {
      const { candidatureId, invitationId } = link;
      const letter = { ...input.draft, candidatureId, invitationId, lang: input.lang, signedAt: at };
      await holdCandidature(tx, candidatureId);
      // An erasure or a change of contact may have closed the link meanwhile.
      await holdInvitation(tx, candidatureId, invitationId);
      const reader = { db: readOnly(tx), data: ctx.data };
      const held = await linkOf(reader, secret);
      if (!held) return refuse('LINK_GONE');
      const email = await ownAddress(
        reader,
        held.email,
        letter.signatoryName,
        letter.fileSha256 ? 'pdf' : 'typed',
      );
      const added = await addVersion(tx, letter, input.basedOn, email);
      if (!added.ok) return added;
      await storeListing(tx, invitationId, 'signatory', input.isListed ?? false);
      if (input.copyUrl && held.email && !(await countMailboxRequest(tx, held.email, at, copyLimit)))
        await mailCopies(tx, candidatureId, [invitationId], input.copyUrl, at);
      return added;
    },
    constraints: letterConstraints,
  });
}

export const letterConstraints = {
  letter_version_once: 'STALE',
  letter_one_per_structure: 'STRUCTURE_ALREADY_SIGNED',
} as const;

/** Adds a letter or its correction, however it came. Its action needs `letterConstraints`. */
export async function addVersion(
  tx: Tx,
  given: Omit<LetterContent, 'id' | 'version'>,
  basedOn: number,
  signatoryEmail: string | null,
): Promise<Result<LetterSigned, SignLetterRefusal>> {
  const held = await holdCandidature(tx, given.candidatureId);
  const invitation = await holdInvitation(tx, held.id, given.invitationId);
  if (!invitation || invitation.revokedAt !== null) return refuse('LINK_GONE');
  const filed = await filedLetters(tx, held.id);
  const window = letterWindow({
    state: held.state,
    signed: invitation.version > 0 ? 'yes' : 'no',
    filed: invitation.letterIds.some((id) => filed.has(id)) ? 'yes' : 'no',
  });
  if (window === 'frozen' || window === 'closed') return refuse('FILE_CLOSED');
  if (invitation.version !== basedOn) return refuse('STALE');
  const letter: LetterContent = { ...given, id: newId(given.signedAt), version: basedOn + 1 };
  const sha256 = letterHash(letter);
  if (!(await takePlace(tx, letter))) return refuse('STRUCTURE_ALREADY_SIGNED');
  await storeLetter(tx, { ...letter, sha256 }, signatoryEmail);
  await recordPledge(tx, letter);
  return ok({ version: letter.version, sha256 });
}

async function linkOf(ctx: Pick<Ctx, 'db'>, secret: string) {
  return ctx.db
    .withTables<SupportTables>()
    .selectFrom('label.letter_link as link')
    .innerJoin('label.letter_invitation as invitation', 'invitation.id', 'link.invitation_id')
    .select([
      'link.expires_at as expiresAt',
      'invitation.id as invitationId',
      'invitation.candidature_id as candidatureId',
      'invitation.recipient_email as email',
    ])
    .where(hasSecret(letterLinkKind, secret))
    .where(linksOpen)
    .executeTakeFirst();
}

/**
 * False if the call takes one letter an organisation, and this one has another. The constraint covers equal keys, and the
 * candidature's lock the rest of the rule of identity. A correction that keeps its name passes, whatever rule first took it.
 */
async function takePlace(
  tx: Tx,
  { candidatureId, invitationId, structureName, signedAt }: LetterContent,
): Promise<boolean> {
  const reader = { db: readOnly(tx), now: (): Date => signedAt };
  const candidature = await candidatureById(reader, candidatureId);
  if (candidature?.call.content.parameters.oneSignatoryPerStructure !== 'yes') return true;
  const requests = await storedRequests(reader, candidatureId, invitationId);
  const own = present(
    requests.find((one) => one.invitationId === invitationId),
    'a letter has its request',
  );
  if (own.state === 'signed' && isSameOrganisation(own.structureName, structureName)) return true;
  const others = requests.filter((one) => one !== own && one.state === 'signed');
  if (others.some((one) => isSameSupporter(one, { ...own, structureName }))) return false;
  await sql`delete from label.letter_structure where invitation_id = ${invitationId}`.execute(tx);
  await sql`insert into label.letter_structure (invitation_id, candidature_id, structure_key)
    values (${invitationId}, ${candidatureId}, ${own.actorSlug ? `/${own.actorSlug}` : nameKey(structureName)})`.execute(
    tx,
  );
  return true;
}

export async function storeLetter(tx: Tx, letter: StoredLetter, email: string | null = null): Promise<void> {
  const db = tx.withTables<SupportTables>();
  await db
    .insertInto('label.letter')
    .values({
      id: letter.id,
      invitation_id: letter.invitationId,
      candidature_id: letter.candidatureId,
      version: letter.version,
      structure_name: letter.structureName,
      structure_key: structureKey(letter.structureName),
      capacity: letter.capacity,
      body: letter.body,
      promise_kind: letter.promise?.kind ?? null,
      promise_wording: letter.promise?.wording ?? null,
      promise_amount_cents: letter.promise?.amountCents ?? null,
      promise_due: letter.promise?.due ?? null,
      publication: letter.publication,
      lang: letter.lang,
      sha256: letter.sha256,
      origin: letter.origin ? JSON.stringify(letter.origin) : null,
      signed_at: letter.signedAt,
      file_sha256: letter.fileSha256 ?? null,
      added_by: letter.addedBy ?? null,
    })
    .execute();
  await db
    .insertInto('label.letter_signatory')
    .values({ letter_id: letter.id, name: letter.signatoryName, email })
    .execute();
}
