// Support in a person's own name. The journal's entries name nobody.

import { type RawBuilder, sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { addressIn, inLang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ErasedPerson } from '#kit/context/declaration-shape.ts';
import { changedRows, type Obligation } from '#kit/context/obligations.ts';
import type { Tx } from '#kit/db/database.ts';
import { everybody } from '#kit/http/route-line.ts';
import type { Visit } from '#kit/http/visit.ts';
import { findScope, hashedAddress } from '#people/public.ts';
import { addMessage, newLink, storeLinks } from '#people/writes.ts';
import { subscribersSubject } from '#register/public.ts';
import { storeOwnSubscription } from '#register/writes.ts';
import { mayStillChange } from '../../../model/support-window.rules.ts';
import { holdCandidature } from '../../candidatures/locks.queries.ts';
import { retryTime, type Supported } from './actions.ts';
import { offerWords } from './messages.ts';
import { personalWords } from './personal.messages.ts';
import { offerLimits, offerLinkKind, type PersonalSupport } from './rules.ts';

type Refusal = 'FILE_CLOSED' | { readonly code: 'TOO_MANY_TODAY'; readonly retryAt: Date };
type Done = Promise<Result<null, Refusal | Repeated>>;

interface SentSupport extends Pick<PersonalSupport, 'email' | 'content'> {
  /** Of the form. The mailed link adds its secret to it. */
  readonly path: string;
  readonly once: string;
}

/** The mail quotes nothing that the visitor typed, and is the same for an address that already counts. */
export function askToSupport(
  { ctx, site }: Visit,
  { id, organisationId, title }: Supported,
  sent: SentSupport,
): Done {
  const { content, path, once } = sent;
  const [email, { lang }, at] = [sent.email.toLowerCase(), content, ctx.now()];
  const link = newLink(offerLinkKind, at);
  return runAction<null, Refusal>(ctx, {
    allowed: everybody(),
    once,
    events: { event: 'personal_support.sent', subject: `label/draft/${id}` },
    work: async (tx) => {
      if (!mayStillChange((await holdCandidature(tx, id)).state)) return refuse('FILE_CLOSED');
      const retryAt = await retryTime(tx, id, email, at, true);
      if (retryAt) return refuse({ code: 'TOO_MANY_TODAY', retryAt });
      const row = { id: newId(at), candidature_id: id, state: 'unconfirmed', email, content, at };
      await storeLinks(tx, [{ link, ...row, supporter_hash: hashedAddress(email).mailboxHash }]);
      const address = site.publicUrl + addressIn(lang, `${path}/${link.secret}`);
      const mail = {
        recipient: email,
        lang,
        from: { role: 'territory_lead', organisationId },
        subject: offerWords.confirmSubject[lang](title[lang]),
        body: inLang(personalWords, lang).confirmBody(address, offerLimits.unconfirmedDays),
        usefulUntil: new Date(at.getTime() + offerLimits.unconfirmedDays * 86_400_000),
      } as const;
      await addMessage(tx, mail, at);
      return ok(null);
    },
  });
}

function signedByLink(ctx: Ctx, { id }: PersonalSupport): Ctx {
  return { ...ctx, author: { kind: 'link', id, mandateId: null } };
}

async function addToCount(tx: Tx, candidatureId: string, change: number): Promise<void> {
  await sql`update label.announcement set personal_supporters = coalesce(personal_supporters, 0) + ${change}
    where candidature_id = ${candidatureId}`.execute(tx);
}

/** Counts the person, once for their mailbox, and subscribes them if they asked. */
export async function confirmSupport(ctx: Ctx, support: PersonalSupport): Done {
  const { id, candidatureId, email, content } = support;
  const territory = content.news ? await findScope(ctx, 'territory', support.organisationId) : null;
  return runAction<null, Refusal>(signedByLink(ctx, support), {
    allowed: everybody(),
    once: null,
    events: [
      { event: 'personal_support.confirmed', subject: `label/draft/${candidatureId}` },
      ...(territory ? [{ event: 'subscription.confirmed', subject: subscribersSubject }] : []),
    ],
    work: async (tx) => {
      if (!mayStillChange((await holdCandidature(tx, candidatureId)).state)) return refuse('FILE_CLOSED');
      const { rows } = await sql<{ hash: string }>`
        select supporter_hash as hash from label.letter_offer where id = ${id} and state = 'unconfirmed'`.execute(
        tx,
      );
      if (!rows[0]) return ok(null);
      const earlier = await sql`delete from label.letter_offer
        where candidature_id = ${candidatureId} and state = 'counted' and supporter_hash = ${rows[0].hash}`.execute(
        tx,
      );
      await sql`update label.letter_offer set state = 'counted', confirmed_at = ${ctx.now()} where id = ${id}`.execute(
        tx,
      );
      if (!earlier.numAffectedRows) await addToCount(tx, candidatureId, 1);
      if (territory && content.news) {
        const { signatoryName: name, lang, news: wording } = content;
        await storeOwnSubscription(
          tx,
          { ...ctx, territory },
          { email, name, lang, wording, source: 'support' },
        );
      }
      return ok(null);
    },
  });
}

async function deleteSupports(tx: Tx, which: RawBuilder<unknown>): Promise<void> {
  const { rows } = await sql<Pick<PersonalSupport, 'state' | 'candidatureId'>>`
    delete from label.letter_offer where supporter_hash is not null and ${which}
    returning state, candidature_id as "candidatureId"`.execute(tx);
  for (const { state, candidatureId } of rows)
    if (state === 'counted') await addToCount(tx, candidatureId, -1);
}

/** Otherwise the person would count twice on supporting again. */
export function withdrawErasedSupports(tx: Tx, { addresses }: ErasedPerson): Promise<void> {
  return deleteSupports(tx, sql`email = any(${addresses}::text[])`);
}

/** It leaves a subscription as it is. A version that was filed keeps the count that it printed. */
export function withdrawSupport(ctx: Ctx, support: PersonalSupport): Done {
  const { id, candidatureId } = support;
  return runAction<null, Refusal>(signedByLink(ctx, support), {
    allowed: everybody(),
    once: null,
    events: { event: 'personal_support.withdrawn', subject: `label/draft/${candidatureId}` },
    work: async (tx) => {
      await holdCandidature(tx, candidatureId);
      await deleteSupports(tx, sql`id = ${id}`);
      return ok(null);
    },
  });
}

/** A backup may count people who have withdrawn since. */
export const withdrawnSupports: Obligation = {
  name: 'label.announcement.personal_supporters',
  kind: 'refusals',
  rows: () => sql`select candidature_id as id, personal_supporters as count from label.announcement
    where personal_supporters is not null`,
  apply: (tx, rows) =>
    changedRows(
      tx,
      sql`update label.announcement set personal_supporters = recorded.count
        from jsonb_to_recordset(${rows}) as recorded (id uuid, count integer)
        where candidature_id = recorded.id and personal_supporters > recorded.count`,
    ),
};
