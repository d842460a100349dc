// What an address loses when it is no longer a company's. Every writer that changes or removes a contact calls `endAddresses`.

import { type RawBuilder, sql } from 'kysely';
import type { JournalEvent } from '#journal/record.ts';
import { declaredLinks } from '#kit/context/declared-tables.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { among, rowsAsJson } from '#kit/db/parameters.ts';
import { eraseMessages, type Revocation, revokeLinksWhere } from '#people/writes.ts';
import {
  claimLinkKind,
  introductionLinkKind,
  needLinkKind,
  surveyLinkKind,
} from '#register/actors/core/link-kinds.rules.ts';
import { correctedHash } from './corrected.rules.ts';

export interface FormerAddress {
  /** Any profile of the company. */
  readonly actorId: string;
  readonly email: string | null;
  /** The contact that had it, if it now has another or is in the bin. */
  readonly contactId?: string | null;
  /** The person is taken off the company's list, even if a contact of a merged profile has the address too. */
  readonly isRemoved?: boolean;
  /** An import or its undo changed it, so another import may bring it back. */
  readonly byImport?: boolean;
}

/** A query for `actor_id` and `email`. */
type Addresses = RawBuilder<unknown>;

/**
 * Ends these addresses' roles, links and waiting mail, each for its company only. Call it after the write: an address that another of
 * the company's contacts still has keeps them. Roles in applications are not ended. Answers an event for each role ended.
 */
export async function endAddresses(
  tx: Tx,
  former: readonly FormerAddress[],
  { at, data }: Revocation,
): Promise<JournalEvent[]> {
  await resetContacts(
    tx,
    former.flatMap((one) => one.contactId ?? []),
    at,
  );
  await rememberCorrected(tx, former);
  const ended = await unlistedAddresses(
    tx,
    former.filter((one) => one.email !== null),
  );
  if (!ended) return [];
  // The mail first, since some of it is found through its link.
  await cancelMail(tx, ended, at);
  await revokeLinks(tx, ended, { at, data });
  const lastDay = sql`greatest(starts_on, ${civilDay(at)}::date)`;
  const { rows } = await sql<{ id: string }>`update people.mandate set ends_on = ${lastDay}
    where (organisation_id, person_id) in (select actor_id, p.id from (${ended}) as ended join people.person as p using (email))
      and (ends_on is null or ends_on > ${lastDay}) returning id`.execute(tx);
  return rows.map(({ id }) => ({ event: 'mandate.ended', subject: `people/mandate/${id}` }));
}

async function rememberCorrected(tx: Tx, former: readonly FormerAddress[]): Promise<void> {
  const rows = former.flatMap(({ contactId: id, email, byImport }) =>
    id && email && !byImport ? { id, hash: correctedHash(id, email) } : [],
  );
  if (rows.length === 0) return;
  await sql`update register.contact as c set corrected_hashes = array_remove(corrected_hashes, one.hash) || one.hash
    from jsonb_to_recordset(${rowsAsJson(rows)}::jsonb) as one (id uuid, hash text)
    where c.id = one.id and c.deleted_at is null`.execute(tx);
}

/** These links name a contact, and would show its new address. That address can then be invited to the survey. */
async function resetContacts(tx: Tx, ids: readonly string[], at: Date): Promise<void> {
  if (ids.length === 0) return;
  await revokeLinksWhere(tx, surveyLinkKind, among('contact_id', ids), at);
  await revokeLinksWhere(tx, needLinkKind, among('contact_id', ids), at);
  await sql`update register.survey_invitation set mailed = false where mailed and ${among('contact_id', ids)}`.execute(
    tx,
  );
  await sql`update register.contact set first_merge = null
    where first_merge is not null and deleted_at is null and ${among('id', ids)}`.execute(tx);
}

/** With every profile of their company. An import's addresses were mostly never used: those are left out. Null if none remains. */
async function unlistedAddresses(tx: Tx, former: readonly FormerAddress[]): Promise<Addresses | null> {
  if (former.length === 0) return null;
  const { rows } = await sql<{ actor_id: string; email: string }>`with used as materialized (
      select register.survivor("actorId") as id, email, "isRemoved"
      from jsonb_to_recordset(${rowsAsJson(former)}::jsonb) as given ("actorId" uuid, email text, "isRemoved" boolean)
      where "isRemoved" or exists (select from people.person where email = given.email)
        or exists (select from people.outbox_message where lower(recipient) = given.email and erased_at is null)
        or email in (select email from register.claim_contact union all select email from register.access_request
          union all select email from register.introduction_link))
    select unnest(profiles.ids) as actor_id, email
    from used, lateral (select used.id || array(select id from register.actor where survivor_id = used.id) as ids) as profiles
    where "isRemoved" or not exists (
      select from register.contact where actor_id = any(profiles.ids) and email = used.email and deleted_at is null)`.execute(
    tx,
  );
  if (rows.length === 0) return null;
  return sql`select actor_id, email from jsonb_to_recordset(${rowsAsJson(rows)}::jsonb) as one (actor_id uuid, email text)`;
}

async function cancelMail(tx: Tx, ended: Addresses, at: Date): Promise<void> {
  await sql`update people.outbox_message as m set useful_until = least(useful_until, ${at}) from (${ended}) as ended
    where lower(m.recipient) = ended.email and m.erased_at is null and m.state <> 'sent' and ended.actor_id in (
      select m.company_id
      union all select actor_id from register.sent_mail where message_id = m.id
      union all select c.actor_id from register.claim_message join register.claim as c on c.id = claim_id where message_id = m.id)`.execute(
    tx,
  );
}

async function revokeLinks(tx: Tx, ended: Addresses, { at, data }: Revocation): Promise<void> {
  const from = sql`from (${ended}) as ended`;
  const ofContact = sql`contact_id in (select c.id ${from} join register.contact as c using (actor_id, email))`;
  const ofIntroduction = sql`side = 'company' and (introduction_id, email) in (
    select i.id, ended.email ${from} join register.introduction as i using (actor_id))`;
  // This mail quotes a visitor. Without its link, their erasure would no longer find it.
  await eraseMessages(
    tx,
    sql`id in (select message_id from register.introduction_link where ${ofIntroduction})`,
    at,
  );
  const conditions = [
    [surveyLinkKind, ofContact],
    [needLinkKind, ofContact],
    [
      claimLinkKind,
      sql`(actor_id, id) in (select actor_id, claim_id ${from} join register.claim_contact using (email))`,
    ],
    [introductionLinkKind, ofIntroduction],
  ] as const;
  for (const [kind, condition] of conditions) await revokeLinksWhere(tx, kind, condition, at);
  const ofCompany = {
    message_id: sql`(message_id, email) in (select message_id, ended.email ${from} join register.sent_mail using (actor_id))`,
    organisation_id: sql`(organisation_id, email) in (
      select organisation_id, ended.email ${from} join register.applicant_link using (actor_id) where state = 'confirmed')`,
  };
  for (const kind of declaredLinks(data))
    if (kind.companyBy) await revokeLinksWhere(tx, kind, ofCompany[kind.companyBy], at);
  await sql`delete from register.access_request where state = 'waiting' and (actor_id, email) in (${ended})`.execute(
    tx,
  );
}
