import { sql } from 'kysely';
import { storeFiles } from '#intake/writes.ts';
import { type Repeated, runAction } from '#journal/action.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { IncomingFile } from '#kit/files/incoming-file.ts';
import { those } from '#kit/http/route-line.ts';
import { isSamePerson, spellsName } from '#kit/imports/person-names.ts';
import { isSameOrganisation } from '#register/public.ts';
import { signature, supportPermissions } from '../../../core/permissions.ts';
import { holdCandidature } from '../../candidatures/locks.queries.ts';
import { mailCopies } from '../copies/actions.ts';
import { storeListing } from '../listing.actions.ts';
import { lettersInForce, letterVersions } from '../queries.ts';
import { storeRecipient } from '../recipient.actions.ts';
import { invitationFor } from '../requests/actions.ts';
import { ownAddress, readSignatories } from '../signatory.queries.ts';
import {
  addVersion,
  type LetterSigned,
  letterConstraints,
  type SignLetterRefusal,
  signLetter,
} from '../signing.actions.ts';
import { pdfLetter, type Signer, teamMayReplace } from './rules.ts';

interface Upload extends Signer {
  /** Null keeps the current one. */
  readonly files: IncomingFile | null;
  readonly fileSha256: string;
  readonly isListed: boolean;
  /** The version that the form showed; 0 for none. */
  readonly version: number;
  readonly lang: Lang;
  readonly once: string;
  /** The site's address, given to mail the signatory a copy. */
  readonly copyUrl?: string | undefined;
}

export async function sendSignedPdf(ctx: Ctx, secret: string, upload: Upload): ReturnType<typeof signLetter> {
  const { files, fileSha256, lang, isListed, once, copyUrl } = upload;
  if (files) await storeFiles(ctx, [files]);
  const draft = pdfLetter(upload, fileSha256, 'signatory', lang);
  return signLetter(ctx, secret, { draft, basedOn: upload.version, once, lang, isListed, copyUrl });
}

interface TeamUpload extends Upload {
  readonly candidatureId: string;
  /** An empty box means no, and not unknown: the team hid the name, or takes back the signatory's agreement. */
  readonly hidesIfUnticked?: boolean;
  /** Null for a new letter, which answers the request to its organisation if there is one. */
  readonly invitationId: string | null;
  /** The signatory's. Null keeps the current one. */
  readonly email: string | null;
}

/** The address of a version that the team adds. A corrected one also replaces the former on the same person's earlier versions. */
async function signatoryAddress(
  tx: Tx,
  ctx: Ctx,
  invitationId: string,
  { email: typed, signatoryName }: TeamUpload,
): Promise<string | null> {
  const reader = { db: readOnly(tx), data: ctx.data };
  const earlier = await readSignatories(reader, invitationId);
  const own = earlier.filter(({ name }) => name !== null && isSamePerson(name, signatoryName));
  const former = own[0]?.email ?? null;
  if (typed === null || typed === former) return former;
  // The form proposes the current signatory's address, which another one does not inherit.
  if (typed === earlier[0]?.email && !spellsName(typed, signatoryName)) return null;
  const email = await ownAddress(reader, typed, signatoryName, 'entered');
  if (email === null) return former;
  await sql`update label.letter_signatory set email = ${email}
    where letter_id = any(${own.map((one) => one.letterId)}::uuid[])`.execute(tx);
  const asked = await sql`select from label.letter_invitation
    where id = ${invitationId} and recipient_email = ${former} and not to_contact`.execute(tx);
  if (asked.rows.length > 0) await storeRecipient(tx, invitationId, email, ctx.now());
  return email;
}

type Refusal = SignLetterRefusal | 'SIGNED_BY_OTHER' | 'SAME_FILE' | 'NO_SIGNATORY_ADDRESS';
type Added = LetterSigned & { readonly invitation: string };

export async function addSignedPdf(
  ctx: Ctx,
  viewer: Viewer,
  upload: TeamUpload,
): Promise<Result<Added, Refusal | Repeated>> {
  const { candidatureId, files, fileSha256, lang } = upload;
  const { at, person_id: addedBy } = signature(viewer, ctx.now());
  if (files) await storeFiles(ctx, [files]);
  return runAction<Added, Refusal>(ctx, {
    allowed: those(supportPermissions, 'letter.manage'),
    once: upload.once,
    events: ({ invitation, version, sha256 }) => ({
      event: version === 1 ? 'letter.uploaded' : 'letter.corrected',
      subject: `label/draft/${candidatureId}`,
      data: { invitation, version, sha256 },
    }),
    work: async (tx) => {
      await holdCandidature(tx, candidatureId);
      const reader = { db: readOnly(tx) };
      const invitationId = upload.invitationId ?? (await invitationFor(tx, viewer, { ...upload, at }));
      const [current] = await letterVersions(reader, invitationId);
      if (!teamMayReplace(current)) return refuse('SIGNED_BY_OTHER');
      const copies = (await lettersInForce(reader, candidatureId)).filter(
        (one) => one.invitationId !== invitationId && one.fileSha256 === fileSha256,
      );
      if (copies.some((one) => isSameOrganisation(one.structureName, upload.structureName)))
        return refuse('SAME_FILE');
      const draft = pdfLetter(upload, fileSha256, 'team', lang);
      const letter = { ...draft, candidatureId, invitationId, lang, addedBy, signedAt: at };
      const email = await signatoryAddress(tx, ctx, invitationId, upload);
      const added = await addVersion(tx, letter, upload.version, email);
      if (!added.ok) return added;
      await storeListing(
        tx,
        invitationId,
        'team',
        upload.isListed || (upload.hidesIfUnticked ? false : null),
      );
      if (
        upload.copyUrl &&
        (await mailCopies(tx, candidatureId, [invitationId], upload.copyUrl, at)).length === 0
      )
        return refuse('NO_SIGNATORY_ADDRESS');
      return ok({ ...added.value, invitation: invitationId });
    },
    constraints: letterConstraints,
  });
}
