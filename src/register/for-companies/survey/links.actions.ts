// Inviting, reminding, revoking and reissuing. Each batch of contacts is one transaction of a few statements.

import { setTimeout as sleep } from 'node:timers/promises';
import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { linkIn, type MailText } from '#kit/base/mail-text.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { mailAbout } from '#kit/context/mail-topic.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { among } from '#kit/db/parameters.ts';
import { codeOf } from '#kit/forms/faults.ts';
import { found } from '#kit/http/stop.ts';
import { unsubscribedAmong } from '#people/public.ts';
import {
  aboutLink,
  addBulkMessages,
  newLink,
  recordAddresses,
  revokeLinksWhere,
  storeLinks,
} from '#people/writes.ts';
import { surveyLinkKind } from '#register/actors/core/link-kinds.rules.ts';
import { endAddresses } from '#register/community/contacts/access.writes.ts';
import { upsertContacts } from '#register/community/contacts/actions.ts';
import { contactLanguages } from '#register/community/contacts/language.queries.ts';
import { readContacts } from '#register/community/contacts/queries.ts';
import { recordSentMail } from '#register/community/contacts/sent-mail.actions.ts';
import { editors } from '#register/team-table/table/change.actions.ts';
import { lockCampaign } from './campaign.actions.ts';
import { surveyMail } from './language.messages.ts';
import { surveyTopic } from './mail-topic.queries.ts';
import { type Invitation, readInvitations } from './queries.ts';
import type { Campaign } from './questions.rules.ts';

export interface Sending {
  readonly campaignId: string;
  /** False to download the links instead. */
  readonly byMail: boolean;
  readonly lang: Lang;
  readonly publicUrl: string;
  /** The address of a link, without its token. */
  readonly linkBase: string;
  readonly signature: Said;
  readonly once: string;
  /** An earlier batch issued links, so this one may issue none. */
  readonly isContinued?: boolean;
}

export interface IssuedLink extends Invitation {
  /** Its recipient's, if it is known; else the sender's. */
  readonly lang: Lang;
  readonly url: string;
}

type Refusal = 'CAMPAIGN_CLOSED' | 'NOBODY' | 'TOO_MANY' | 'UNSUBSCRIBED' | 'ADDRESS_TAKEN';
export type Issued = Promise<Result<IssuedLink[], Refusal | Repeated>>;

/** Gives a new link to each invitation that `choose` returns, unless its address has unsubscribed. */
function issueLinks(
  ctx: Ctx,
  sending: Sending,
  event: 'survey.invited' | 'survey.reminded' | 'survey.link_reissued',
  choose: (tx: Tx) => Promise<Result<readonly Invitation[], Refusal>>,
): Issued {
  const { campaignId, byMail, linkBase, once } = sending;
  const at = ctx.now();
  return runAction<IssuedLink[], Refusal>(ctx, {
    allowed: editors,
    // A download that was lost can be asked for again.
    once: byMail ? once : null,
    events: (links) => ({
      event,
      subject: `register/survey/${campaignId}`,
      data: { count: links.length, byMail },
    }),
    constraints: { contact_address_once: 'ADDRESS_TAKEN', survey_invited_once: 'ADDRESS_TAKEN' },
    work: async (tx) => {
      const campaign = await lockCampaign(tx, ctx, campaignId);
      if (campaign.closesOn < civilDay(at)) return refuse('CAMPAIGN_CLOSED');
      const chosen = await choose(tx);
      if (!chosen.ok) return chosen;
      const refusing = await unsubscribedAmong(
        { db: tx, territory: ctx.territory },
        chosen.value.flatMap((one) => one.email ?? []),
      );
      const issued = chosen.value
        .filter(({ isListed, email }) => isListed && (email === null ? !byMail : !refusing.has(email)))
        .map((one) => ({ one, link: newLink(surveyLinkKind, at) }));
      if (issued.length === 0 && !sending.isContinued) return refuse('NOBODY');
      await storeLinks(
        tx,
        issued.map(({ one, link }) => ({ link, invitation_id: one.id, contact_id: one.contactId })),
      );
      const known = await contactLanguages(
        tx,
        issued.flatMap(({ one }) => one.email ?? []),
      );
      const links = issued.map(({ one, link }) => {
        const lang = known.get(one.email ?? '') ?? sending.lang;
        return { ...one, lang, url: linkIn(lang, linkBase + link.secret) };
      });
      const abouts = issued.map(({ one, link }) => [aboutLink(link), mailAbout(surveyTopic, one.id)]);
      const messages = links.map((link, rank) => ({
        link,
        about: abouts[rank],
        lang: link.lang,
        recipient: link.email ?? '',
        ...mailOf(campaign, link, sending, event === 'survey.reminded'),
      }));
      const queued = byMail ? await addBulkMessages(tx, messages, { ...sending, at }) : null;
      await recordSentMail(tx, ctx, {
        address: '/territoire/enquetes',
        messages: [...(queued ?? [])].map(([{ link }, messageId]) => ({ actorId: link.actorId, messageId })),
      });
      const rows = messages.map((message) => ({ id: message.link.id, message: queued?.get(message) }));
      await sql`update register.survey_invitation as i set sent_at = ${at}, message_id = given.message, revoked_at = null,
          mailed = mailed or ${byMail}
        from jsonb_to_recordset(${JSON.stringify(rows)}::jsonb) as given (id uuid, message uuid)
        where i.id = given.id`.execute(tx);
      return ok(links);
    },
  });
}

const batchSize = 100;

/**
 * The embedded database serves nobody else during a transaction, so each batch is followed by a pause as long as itself.
 * If the server stops midway, sending the same form again does the remaining batches.
 */
async function inBatches<Item>(
  sending: Sending,
  items: readonly Item[],
  issue: (sending: Sending, batch: readonly Item[]) => Issued,
): Issued {
  const links: IssuedLink[] = [];
  let ifNone: Awaited<Issued> = refuse('NOBODY');
  for (let start = 0; start < items.length; start += batchSize) {
    const began = performance.now();
    const own = { ...sending, once: `${sending.once}/${start}`, isContinued: links.length > 0 };
    const done = await issue(own, items.slice(start, start + batchSize));
    if (done.ok) links.push(...done.value);
    else if (done.refusals.some((one) => codeOf(one) === 'ALREADY_DONE')) ifNone = done;
    else if (!done.refusals.includes('NOBODY')) return done;
    if (start + batchSize < items.length) await sleep(performance.now() - began);
  }
  return links.length > 0 ? ok(links) : ifNone;
}

function mailOf(
  campaign: Campaign,
  { actorName, url, lang }: IssuedLink,
  sending: Sending,
  isReminder: boolean,
): MailText {
  const signature = sending.signature[lang];
  return surveyMail(campaign, {
    lang,
    authorLang: sending.lang,
    company: actorName,
    url,
    signature,
    isReminder,
  });
}

export interface Guest {
  readonly actorId: string;
  /** Null for an organisation that has no contact with an address. */
  readonly contactId: string | null;
}

const guestsMax = 5000;

export async function invite(ctx: Ctx, sending: Sending, guests: readonly Guest[]): Issued {
  if (guests.length > guestsMax) return refuse('TOO_MANY');
  // Organisations without a contact come last: a first batch that mails nobody would record no invitation.
  const sorted = guests.toSorted((a, b) => Number(a.contactId === null) - Number(b.contactId === null));
  return inBatches(sending, sorted, (own, batch) => inviteBatch(ctx, own, batch));
}

function inviteBatch(ctx: Ctx, sending: Sending, guests: readonly Guest[]): Issued {
  const { campaignId, byMail } = sending;
  return issueLinks(ctx, sending, 'survey.invited', async (tx) => {
    const rows = JSON.stringify(guests.map((one) => ({ ...one, id: newId(ctx.now()) })));
    // An invitation that waited for an address gives way to the contact added since.
    await sql`with given as (
        select * from jsonb_to_recordset(${rows}::jsonb) as one (id uuid, "actorId" uuid, "contactId" uuid)
      ), replaced as (
        delete from register.survey_invitation where campaign_id = ${campaignId} and contact_id is null and sent_at is null
          and actor_id in (select "actorId" from given where "contactId" is not null)
      )
      insert into register.survey_invitation (id, campaign_id, actor_id, contact_id)
      select id, ${campaignId}::uuid, "actorId", "contactId" from given where "contactId" is not null
        or "actorId" not in (select actor_id from register.survey_invitation where campaign_id = ${campaignId})
      on conflict on constraint survey_invited_once do nothing`.execute(tx);
    const keys = new Set(guests.map((one) => one.contactId ?? one.actorId));
    const all = await readInvitations(
      { db: tx },
      campaignId,
      guests.map((one) => one.actorId),
    );
    return ok(
      all.filter(
        (one) => keys.has(one.contactId ?? one.actorId) && awaitsAnswer(one) && !(byMail && one.isMailed),
      ),
    );
  });
}

export function awaitsAnswer({ hasAnswered, isRevoked, isListed }: Invitation): boolean {
  return isListed && !hasAnswered && !isRevoked;
}

/** Its link was only downloaded, and can still be mailed as a first invitation. */
export function awaitsMail(invitation: Invitation): boolean {
  return awaitsAnswer(invitation) && invitation.email !== null && !invitation.isMailed;
}

export function remind(ctx: Ctx, sending: Sending, invitations: readonly Invitation[]): Issued {
  return inBatches(sending, invitations, (own, batch) =>
    issueLinks(ctx, own, 'survey.reminded', async (tx) => {
      const ids = new Set(batch.map((one) => one.id));
      const current = await readInvitations(
        { db: tx },
        own.campaignId,
        batch.map((one) => one.actorId),
      );
      return ok(current.filter((one) => ids.has(one.id) && awaitsAnswer(one)));
    }),
  );
}

/** Replaces an invitation's links with a new one. `email` corrects its contact's address, or gives it a contact. */
export function reissue(ctx: Ctx, sending: Sending, id: string, email: string | null): Issued {
  return issueLinks(ctx, sending, 'survey.link_reissued', async (tx) => {
    const read = async (): Promise<Invitation> =>
      found((await readInvitations({ db: tx }, sending.campaignId)).find((one) => one.id === id));
    const { actorId, contactId, email: former } = await read();
    if (email !== null && (await unsubscribedAmong({ db: tx, territory: ctx.territory }, [email])).size > 0)
      return refuse('UNSUBSCRIBED');
    if (email !== null && contactId !== null) {
      const { rows } = await sql<{ id: string; name: string | null; email: string | null }>`
        update register.contact as c set email = ${email} from register.contact as was
        where c.id = ${contactId} and was.id = c.id returning was.id, was.name, was.email`.execute(tx);
      await recordAddresses(tx, [{ id: contactId, before: found(rows[0]) }], {
        at: ctx.now(),
        data: ctx.data,
      });
    } else if (email !== null) {
      const writer = { db: tx, territory: ctx.territory, at: ctx.now(), data: ctx.data };
      await upsertContacts(writer, [{ actorId, email, name: null, jobTitle: null, phone: null }]);
      const contact = found((await readContacts(writer, [actorId])).find((one) => one.email === email));
      await sql`update register.survey_invitation set contact_id = ${contact.id} where id = ${id}`.execute(
        tx,
      );
    }
    if (email !== null && email !== former)
      await endAddresses(tx, [{ actorId, contactId, email: former }], { at: ctx.now(), data: ctx.data });
    await revokeLinksWhere(tx, surveyLinkKind, sql`invitation_id = ${id}`, ctx.now());
    await sql`update register.survey_invitation set mailed = false where id = ${id}`.execute(tx);
    return ok([await read()]);
  });
}

export function revokeLinks(
  ctx: Ctx,
  campaignId: string,
  ids: readonly string[],
  once: string,
): Promise<Result<null, Repeated>> {
  return runAction<null>(ctx, {
    allowed: editors,
    once,
    events: {
      event: 'survey.links_revoked',
      subject: `register/survey/${campaignId}`,
      data: { count: ids.length },
    },
    work: async (tx) => {
      await lockCampaign(tx, ctx, campaignId);
      const { rows } = await sql<{
        id: string;
      }>`update register.survey_invitation set revoked_at = ${ctx.now()}
        where campaign_id = ${campaignId} and id = any(${ids}::uuid[]) returning id`.execute(tx);
      const revoked = rows.map((row) => row.id);
      await revokeLinksWhere(tx, surveyLinkKind, among('invitation_id', revoked), ctx.now());
      return ok(null);
    },
  });
}
