import { sql } from 'kysely';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { listedPeople } from '#kit/context/declared-addresses.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { rowsAsJson } from '#kit/db/parameters.ts';
import type { MailRefusal } from '#kit/imports/mail-refusals/rows.ts';
import { dropMessages } from '../waiting-mail/writes.ts';
import { type HashedAddress, type HashedRefusal, hashedAddress, type MailStatus } from './rules.ts';

interface Recording {
  readonly organisationId: string;
  readonly source: Exclude<MailStatus['source'], 'person'>;
  readonly at: Date;
  readonly importId?: string;
}

/** Also drops the organisation's mailings that have not left for these addresses. Answers how many refusals are new. */
export async function storeMailRefusals(
  tx: Tx,
  refusals: readonly HashedRefusal[],
  { organisationId, source, at, importId }: Recording,
): Promise<number> {
  if (refusals.length === 0) return 0;
  const given = sql`jsonb_to_recordset(${rowsAsJson(refusals)}::jsonb)
    as given ("addressHash" text, "mailboxHash" text, status text, since date)`;
  // Said twice, a refusal no longer goes when the first import is undone.
  await sql`update people.mail_refusal as held set import_id = null from ${given}
    where organisation_id = ${organisationId} and address_hash = "addressHash" and held.status = given.status
      and import_id is not null and import_id is distinct from ${importId ?? null}::uuid`.execute(tx);
  await sql`update people.address_change set own_objection = true from ${given}
    where state = 'asked' and mailbox_hash = "mailboxHash" and organisation_id = ${organisationId} and status = 'objected'`.execute(
    tx,
  );
  const { numAffectedRows } = await sql`
    insert into people.mail_refusal (organisation_id, address_hash, status, mailbox_hash, since, source, import_id)
    select ${organisationId}::uuid, "addressHash", status, "mailboxHash", least(since, ${civilDay(at)}::date), ${source},
      ${importId ?? null}::uuid
    from ${given} on conflict do nothing`.execute(tx);
  // Mail that its recipient subscribed to has another link, and stays.
  // What failed at a dead address stays on its author's list, to be sent to a corrected one.
  const theirs = sql`id in (select m.id from ${given}
    join people.unsubscribe_link as link on link.mailbox_hash = "mailboxHash"
    join people.outbox_message as m on m.id = link.message_id
    left join people.mandate as held on held.id = m.mandate_id
    where coalesce(held.organisation_id, m.organisation_id) = ${organisationId}
      and m.body like '%/desabonnement/%' and (given.status = 'objected'
      or m.state = 'waiting' and encode(sha256(convert_to(lower(m.recipient), 'UTF8')), 'hex') = "addressHash"))`;
  await dropMessages(tx, theirs, 'refused');
  return Number(numAffectedRows);
}

/** Removes what the organisation recorded about these addresses. An unsubscription stays. Answers how many rows went. */
export async function removeMailRefusals(
  tx: Tx,
  organisationId: string,
  addresses: readonly HashedAddress[],
): Promise<number> {
  const { numAffectedRows } = await sql`delete from people.mail_refusal
    using jsonb_to_recordset(${rowsAsJson(addresses)}::jsonb) as given ("addressHash" text, "mailboxHash" text)
    where organisation_id = ${organisationId} and mailbox_hash = "mailboxHash"
      and (status = 'objected' or address_hash = "addressHash")`.execute(tx);
  return Number(numAffectedRows);
}

/**
 * The owner of this address has just confirmed that they want the organisation's mailings. Their unsubscription held for the whole
 * instance, so it stays as an objection for the other territories.
 */
export async function liftRefusals(tx: Tx, organisationId: string, email: string): Promise<void> {
  const address = hashedAddress(email);
  const { rows } = await sql<{ at: Date }>`
    delete from people.unsubscription where mailbox_hash = ${address.mailboxHash} returning at`.execute(tx);
  for (const { at } of rows)
    await sql`insert into people.mail_refusal (organisation_id, address_hash, status, mailbox_hash, since, source)
      select id, ${address.addressHash}, 'objected', ${address.mailboxHash}, ${civilDay(at)}::date, 'person'
      from people.organisation where kind = 'territory' and id <> ${organisationId}
      on conflict (organisation_id, address_hash, status) do update set import_id = null`.execute(tx);
  await sql`update people.address_change set own_unsubscription = false
    where state = 'asked' and mailbox_hash = ${address.mailboxHash}`.execute(tx);
  await removeMailRefusals(tx, organisationId, [address]);
}

/** For the owner of this address. It also cancels their bulk mail that has not left. */
export async function unsubscribeAddress(tx: Tx, email: string, at: Date): Promise<void> {
  const { mailboxHash } = hashedAddress(email);
  await sql`insert into people.unsubscription (mailbox_hash, at) values (${mailboxHash}, ${at})
    on conflict do nothing`.execute(tx);
  await sql`update people.address_change set own_unsubscription = true
    where state = 'asked' and mailbox_hash = ${mailboxHash}`.execute(tx);
  const theirs = sql`select message_id from people.unsubscribe_link where mailbox_hash = ${mailboxHash}`;
  await dropMessages(tx, sql`body <> '' and id in (${theirs})`, 'refused');
}

export async function storeImportedRefusals(
  tx: Tx,
  { territory, now }: Pick<Ctx, 'territory' | 'now'>,
  refusals: readonly MailRefusal[],
  importId: string,
): Promise<void> {
  const hashed = refusals.map(({ email, ...one }) => ({ ...one, ...hashedAddress(email) }));
  const organisationId = present(territory, 'people are imported into a territory').id;
  await storeMailRefusals(tx, hashed, { organisationId, source: 'import', at: now(), importId });
}

/** Answers how many refusals only this import had given. */
export async function undoImportedRefusals(
  tx: Tx,
  organisationId: string,
  importId: string,
): Promise<number> {
  const { numAffectedRows } = await sql`delete from people.mail_refusal
    where organisation_id = ${organisationId} and import_id::text = ${importId}`.execute(tx);
  return Number(numAffectedRows);
}

/**
 * For an import of organisations, members or attendees, once its own records are gone. The refusal of somebody who was listed
 * since stays: nothing else would keep them out of mailings.
 */
export async function undoRefusalsOfList(
  tx: Tx,
  ctx: Pick<Ctx, 'data'>,
  organisationId: string,
  importId: string,
): Promise<void> {
  // An id starts with its time.
  await sql`update people.mail_refusal set import_id = null
    where organisation_id = ${organisationId} and import_id::text = ${importId} and address_hash in (
      select encode(sha256(convert_to(lower(email), 'UTF8')), 'hex') from ${listedPeople(ctx)}
      where "territoryId" = ${organisationId} and substr(id::text, 15, 1) = '7'
        and left(id::text, 13) collate "C" > left(${importId}::text, 13))`.execute(tx);
  await undoImportedRefusals(tx, organisationId, importId);
}

/** Only for a team's own mail to its contacts and registrants: a sign-in link or an expert's mail must tell it nothing about an address. */
export async function noteDeadAddress(tx: Tx, messageId: string, at: Date): Promise<void> {
  const { rows } = await sql<{ recipient: string; organisationId: string }>`
    select recipient, o.id as "organisationId" from people.outbox_message as m
    left join people.mandate as held on held.id = m.mandate_id
    join people.organisation as o on o.id = coalesce(held.organisation_id, m.organisation_id)
    where m.id = ${messageId} and m.kept_text is not null and (not m.confidential or m.office_role = 'territory_lead')`.execute(
    tx,
  );
  for (const { recipient, organisationId } of rows) {
    const refusal = { ...hashedAddress(recipient), status: 'dead', since: null } as const;
    await storeMailRefusals(tx, [refusal], { organisationId, source: 'mail_server', at });
  }
}

/** The mail server has now taken a message that it refused. */
export async function forgetDeadAddress(tx: Tx, address: string): Promise<void> {
  const { mailboxHash, addressHash } = hashedAddress(address);
  await sql`delete from people.mail_refusal
    where mailbox_hash = ${mailboxHash} and address_hash = ${addressHash} and source = 'mail_server'`.execute(
    tx,
  );
}

/** The hashes of those of these addresses to which this sender may queue no mailing. */
export async function refusedAddresses(
  tx: Tx,
  sender: { readonly organisationId?: string | undefined; readonly mandateId?: string },
  addresses: readonly HashedAddress[],
): Promise<Set<string>> {
  const { rows } = await sql<{ hash: string }>`select "addressHash" as hash
    from jsonb_to_recordset(${rowsAsJson(addresses)}::jsonb) as given ("addressHash" text, "mailboxHash" text)
    where exists (select from people.unsubscription where mailbox_hash = "mailboxHash")
      or exists (select from people.mail_refusal where mailbox_hash = "mailboxHash"
        and (status = 'objected' or address_hash = "addressHash")
        and organisation_id = coalesce(${sender.organisationId ?? null}::uuid,
          (select organisation_id from people.mandate where id = ${sender.mandateId ?? null})))`.execute(tx);
  return new Set(rows.map((row) => row.hash));
}
