// What a visitor does. The journal's entries name neither an organisation nor a person.

import { readFile } from 'node:fs/promises';
import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { addressIn, inLang, type Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import type { IncomingFile } from '#kit/files/incoming-file.ts';
import { everybody } from '#kit/http/route-line.ts';
import type { Visit } from '#kit/http/visit.ts';
import { addMessage, countMailboxRequest, newLink, storeLinks } from '#people/writes.ts';
import { mayStillChange } from '../../../model/support-window.rules.ts';
import { holdCandidature } from '../../candidatures/locks.queries.ts';
import { deadlineText } from '../deadline/messages.ts';
import { letterDeadline } from '../deadline/queries.ts';
import { offerWords } from './messages.ts';
import { isExpiredOffer } from './queries.ts';
import { type Offer, type OfferContent, offerLimits, offerLinkKind } from './rules.ts';

export interface SentOffer {
  readonly content: OfferContent;
  readonly file: IncomingFile | null;
}

type Refusal =
  'FILE_CLOSED' | 'NO_ROOM' | 'DECIDED' | { readonly code: 'TOO_MANY_TODAY'; readonly retryAt: Date };

/** Locks the candidature, so that simultaneous offers count each other. */
async function whyRefused(tx: Tx, candidatureId: string, { file }: SentOffer): Promise<Refusal | null> {
  if (!mayStillChange((await holdCandidature(tx, candidatureId)).state)) return 'FILE_CLOSED';
  if (!file) return null;
  const { rows } = await sql`select from label.letter_offer where candidature_id = ${candidatureId}
    having sum(length(pdf)) > ${offerLimits.heldBytes - file.size}`.execute(tx);
  return rows.length > 0 ? 'NO_ROOM' : null;
}

/** Personal supports have their own allowance, so that a popular page still takes letters. */
export async function retryTime(
  tx: Tx,
  candidatureId: string,
  email: string,
  at: Date,
  isPersonal = false,
): Promise<Date | null> {
  const { rows } = await sql<{ retryAt: Date }>`
    select at + interval '24 hours' as "retryAt" from label.letter_offer
    where candidature_id = ${candidatureId} and at > ${at}::timestamptz - interval '24 hours'
      and (supporter_hash is not null) = ${isPersonal} and state <> 'counted'
    order by at desc offset ${offerLimits.perCandidature - 1} limit 1`.execute(tx);
  return (
    rows[0]?.retryAt ?? countMailboxRequest(tx, email, at, { form: 'letter', max: offerLimits.perMailbox })
  );
}

export interface Supported {
  readonly id: string;
  readonly organisationId: string;
  /** As it was published. */
  readonly title: Said;
}

/** The mail quotes nothing that the visitor typed. Without mail, the offer goes to the team as unconfirmed. */
export async function offerLetter(
  { ctx, site }: Visit,
  { id, organisationId, title }: Supported,
  sent: SentOffer & { readonly email: string; readonly once: string },
): Promise<Result<null, Refusal | Repeated>> {
  const { content, email, file } = sent;
  const { lang } = content;
  const at = ctx.now();
  const link = newLink(offerLinkKind, at);
  const deadline = await letterDeadline(ctx, id);
  const pdf = file && (await readFile(file.path));
  return runAction<null, Refusal>(ctx, {
    allowed: everybody(),
    once: sent.once,
    events: { event: 'letter_offer.sent', subject: `label/draft/${id}` },
    work: async (tx) => {
      const refusal = await whyRefused(tx, id, sent);
      if (refusal) return refuse(refusal);
      const retryAt = await retryTime(tx, id, email, at);
      if (retryAt) return refuse({ code: 'TOO_MANY_TODAY', retryAt });
      const offerId = newId(at);
      const state = site.mail === 'none' ? 'waiting' : 'unconfirmed';
      await storeLinks(tx, [{ link, id: offerId, candidature_id: id, state, email, content, at }]);
      if (pdf) await sql`update label.letter_offer set pdf = ${pdf} where id = ${offerId}`.execute(tx);
      if (state === 'waiting') return ok(null);
      const w = inLang(offerWords, lang);
      const address = site.publicUrl + addressIn(lang, `/lettres/propositions/${link.secret}`);
      const mail = {
        recipient: email,
        lang,
        from: { role: 'territory_lead', organisationId },
        subject: w.confirmSubject(title[lang]),
        body: `${deadlineText(deadline, lang)}\n\n${w.confirmBody(address, offerLimits.unconfirmedDays)}`.trim(),
        usefulUntil: new Date(at.getTime() + offerLimits.unconfirmedDays * 86_400_000),
      } as const;
      await addMessage(tx, mail, at);
      return ok(null);
    },
  });
}

type Changed = Promise<Result<null, Refusal>>;

function byItsLink(ctx: Ctx, offer: Offer, event: string, work: (tx: Tx) => Changed): Changed {
  return runAction<null, Refusal>(
    { ...ctx, author: { kind: 'link', id: offer.id, mandateId: null } },
    {
      allowed: everybody(),
      once: null,
      events: { event, subject: `label/draft/${offer.candidatureId}` },
      work,
    },
  );
}

/** Confirms the address and signs the letter, with any changes, until the team has answered. */
export async function confirmOffer(ctx: Ctx, offer: Offer, sent: SentOffer): Changed {
  const pdf = sent.file && (await readFile(sent.file.path));
  return byItsLink(ctx, offer, 'letter_offer.confirmed', async (tx) => {
    const refusal = await whyRefused(tx, offer.candidatureId, sent);
    if (refusal) return refuse(refusal);
    const { numAffectedRows } = await sql`update label.letter_offer
      set state = 'waiting', confirmed_at = ${ctx.now()}, content = ${JSON.stringify(sent.content)}::jsonb,
        pdf = case when ${sent.content.fileSha256 !== undefined} then coalesce(${pdf}, pdf) end
      where id = ${offer.id} and state in ('unconfirmed', 'waiting')`.execute(tx);
    return numAffectedRows ? ok(null) : refuse('DECIDED');
  });
}

export function withdrawOffer(ctx: Ctx, offer: Offer): Changed {
  return byItsLink(ctx, offer, 'letter_offer.withdrawn', async (tx) => {
    await holdCandidature(tx, offer.candidatureId);
    const done =
      await sql`delete from label.letter_offer where id = ${offer.id} and state <> 'accepted'`.execute(tx);
    return done.numAffectedRows ? ok(null) : refuse('DECIDED');
  });
}

export async function deleteUnconfirmedOffers(ctx: Ctx): Promise<void> {
  await runAction<number>(ctx, {
    allowed: everybody(),
    once: null,
    events: (count) =>
      count === 0 ? [] : { event: 'letter_offer.erased', subject: 'label/letter-offers', data: { count } },
    work: async (tx) => {
      const done = await sql`delete from label.letter_offer where ${isExpiredOffer(ctx.now())}`.execute(tx);
      return ok(Number(done.numAffectedRows));
    },
  });
}
