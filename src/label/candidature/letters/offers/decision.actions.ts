import { sql } from 'kysely';
import { type EachResult, runAction, runForEach } from '#journal/action.ts';
import { sha256 } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import { those } from '#kit/http/route-line.ts';
import type { Visit } from '#kit/http/visit.ts';
import { signature, supportPermissions } from '../../../core/permissions.ts';
import { holdCandidature } from '../../candidatures/locks.queries.ts';
import type { Candidature } from '../../candidatures/queries.ts';
import { mailCopies } from '../copies/actions.ts';
import { storeListing } from '../listing.actions.ts';
import { storeRecipient } from '../recipient.actions.ts';
import { invitationFor } from '../requests/actions.ts';
import { ownAddress } from '../signatory.queries.ts';
import { addVersion, letterConstraints, type SignLetterRefusal } from '../signing.actions.ts';
import { offerPdf } from './queries.ts';
import type { Offer } from './rules.ts';

type Refusal = SignLetterRefusal | 'NOT_OFFERED';

/** The team answers for a letter whose address could not be confirmed: it is recorded as added by them. */
async function addOfferedLetter(
  tx: Tx,
  { ctx, viewer, site }: Visit,
  offer: Offer,
): Promise<Result<unknown, Refusal>> {
  const { candidatureId, email, confirmedAt } = offer;
  const { isListed, ...draft } = offer.content;
  const { at, person_id } = signature(viewer, ctx.now());
  const invitationId = await invitationFor(tx, viewer, { ...draft, candidatureId, email, at });
  const origin = confirmedAt ? { signedAt: confirmedAt } : { signedAt: offer.at, addedBy: person_id };
  const reader = { db: readOnly(tx), data: ctx.data };
  const own = await ownAddress(reader, email, draft.signatoryName, draft.fileSha256 ? 'pdf' : 'typed');
  const added = await addVersion(tx, { ...draft, ...origin, candidatureId, invitationId }, 0, own);
  if (!added.ok) return added;
  await storeListing(tx, invitationId, 'signatory', isListed);
  await storeRecipient(tx, invitationId, email, at);
  if (confirmedAt && site.mail !== 'none')
    await mailCopies(tx, candidatureId, [invitationId], site.publicUrl, at);
  return added;
}

async function storePdfs(ctx: Ctx, offers: readonly Offer[]): Promise<void> {
  for (const offer of offers) {
    const pdf = offer.content.fileSha256 && (await offerPdf(ctx, offer));
    if (pdf) await ctx.files.put(sha256(pdf), pdf, mediaTypes.pdf);
  }
}

/** A declined offer can still be accepted. Its sender is not mailed. */
export async function decideOffers(
  visit: Visit,
  candidature: Candidature,
  offers: readonly Offer[],
  state: 'accepted' | 'declined',
): Promise<EachResult<Offer, Refusal>> {
  if (state === 'accepted') await storePdfs(visit.ctx, offers);
  return runForEach(visit.ctx, offers, (ctx, offer) =>
    runAction<unknown, Refusal>(ctx, {
      allowed: those(supportPermissions, 'letter.manage'),
      once: null,
      events: {
        event: state === 'accepted' ? 'letter_offer.accepted' : 'letter_offer.declined',
        subject: `label/draft/${candidature.id}`,
      },
      work: async (tx) => {
        await holdCandidature(tx, candidature.id);
        const { numAffectedRows } = await sql`update label.letter_offer
          set state = ${state}, pdf = case when ${state === 'declined'} then pdf end
          where id = ${offer.id} and state in ('waiting', 'declined') and content = ${JSON.stringify(offer.content)}::jsonb`.execute(
          tx,
        );
        if (!numAffectedRows) return refuse('NOT_OFFERED');
        return state === 'accepted' ? addOfferedLetter(tx, visit, offer) : ok(null);
      },
      constraints: letterConstraints,
    }),
  );
}
