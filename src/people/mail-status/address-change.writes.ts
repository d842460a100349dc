import { type RawBuilder, sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import type { AddressMove } from '#kit/context/declaration-shape.ts';
import { listedPeople } from '#kit/context/declared-addresses.ts';
import type { Tx } from '#kit/db/database.ts';
import { rowsAsJson } from '#kit/db/parameters.ts';
import { isAnotherPerson } from '#kit/imports/person-names.ts';
import type { Revocation } from '../links/writes.ts';
import { dropMessages } from '../waiting-mail/writes.ts';
import { hashedAddress } from './rules.ts';
import { refusedAddresses } from './writes.ts';

export interface AddressChange extends AddressMove {
  /** `nothing` is for a successor. `refusals` is for a change whose author may not move what that address did. */
  readonly follows: 'everything' | 'refusals' | 'nothing';
}

/** Every change of a person's address calls this. The former address keeps its refusals, and only it stays dead. */
export async function changeAddresses(
  tx: Tx,
  changes: readonly AddressChange[],
  { at, data }: Revocation,
): Promise<void> {
  if (changes.length === 0) return;
  const rows = changes.map((one) => ({
    ...one,
    ...hashedAddress(one.to),
    id: newId(at),
    formerHash: hashedAddress(one.from).mailboxHash,
  }));
  const given = sql`jsonb_to_recordset(${rowsAsJson(rows)}::jsonb) as given (id uuid, "from" text, "to" text, "territoryId" uuid,
    follows text, "addressHash" text, "mailboxHash" text, "formerHash" text)`;
  await removeCopiedRefusals(tx, given);
  await sql`insert into people.unsubscription (mailbox_hash, at)
    select "mailboxHash", at from ${given} join people.unsubscription on mailbox_hash = "formerHash"
    where follows <> 'nothing' on conflict do nothing`.execute(tx);
  await sql`insert into people.mail_refusal (organisation_id, address_hash, status, mailbox_hash, since, source, import_id)
    select organisation_id, "addressHash", status, "mailboxHash", since, source, import_id
    from ${given} join people.mail_refusal on mailbox_hash = "formerHash"
    where follows <> 'nothing' and status = 'objected' and ${isInScope} on conflict do nothing`.execute(tx);
  await sql`update people.former_address set email = "to" from ${given}
    where email = "from" and follows = 'everything' and ${isInScope}`.execute(tx);
  await sql`insert into people.former_address (id, former_email, former_mailbox_hash, email, organisation_id, at)
    select id, "from", "formerHash", case follows when 'everything' then "to" end, "territoryId", ${at}::timestamptz from ${given}
    where exists (select from people.unsubscription where mailbox_hash = "formerHash")
      or exists (select from people.mail_refusal where mailbox_hash = "formerHash" and status = 'objected')
      or follows = 'everything' and exists (select from people.outbox_message where lower(recipient) = "from" and erased_at is null)`.execute(
    tx,
  );
  const moves = changes.filter((one) => one.follows === 'everything');
  for (const { followAddresses } of data) await followAddresses?.(tx, moves, at);
  await moveWaitingMailings(tx, moves, { data });
}

interface WaitingMessage {
  readonly id: string;
  readonly to: string;
  readonly organisationId: string;
  readonly names: readonly string[];
  /** The names that the sender's lists still have under the former address. */
  readonly stillListed: readonly string[];
}

/** A message is dropped if the new address has its own from that mailing, or refuses mailings. Somebody who shares the former one keeps it. */
async function moveWaitingMailings(
  tx: Tx,
  moves: readonly AddressMove[],
  ctx: Pick<Revocation, 'data'>,
): Promise<void> {
  const own = moves.filter(({ from, to, isShared }) => !isShared && from !== to);
  if (own.length === 0) return;
  const { rows } = await sql<WaitingMessage>`
    select m.id, "to", sender.id as "organisationId", coalesce(names, '{}') as names, array(select name from ${listedPeople(ctx)}
      where email = given."from" and listed."territoryId" = sender.id and name is not null) as "stillListed"
    from jsonb_to_recordset(${rowsAsJson(own)}::jsonb) as given ("from" text, "to" text, "territoryId" uuid, names text[])
    join people.outbox_message as m on lower(m.recipient) = "from"
    left join people.mandate as held on held.id = m.mandate_id
    cross join lateral (select coalesce(held.organisation_id, m.organisation_id) as id) as sender
    where m.state = 'waiting' and m.bulk and m.mailing_id is not null and ("territoryId" is null or sender.id = "territoryId")
    for update of m`.execute(tx);
  for (const { id, to, organisationId, names, stillListed } of rows) {
    if (stillListed.some((other) => names.every((name) => isAnotherPerson(name, other)))) continue;
    const hashes = hashedAddress(to);
    const refuses = (await refusedAddresses(tx, { organisationId }, [hashes])).size > 0;
    const { rows: moved } = await sql`with moved as (
        update people.outbox_message as m set recipient = ${to} where id = ${id} and ${!refuses} and not exists (
          select from people.outbox_message where mailing_id = m.mailing_id and lower(recipient) = ${to}
            and text_rank is not distinct from m.text_rank) returning id),
      link as (update people.unsubscribe_link set mailbox_hash = ${hashes.mailboxHash} where message_id in (select id from moved))
      select id from moved`.execute(tx);
    if (moved.length === 0) await dropMessages(tx, sql`id = ${id}`, refuses ? 'refused' : 'outdated');
  }
}

const isInScope = sql`("territoryId" is null or organisation_id = "territoryId")`;

/** A team that goes back to the former address had typed a wrong one. A copy has the date of its original. */
async function removeCopiedRefusals(tx: Tx, given: RawBuilder<unknown>): Promise<void> {
  await sql`with undone as (
      delete from people.former_address using ${given}
      where former_email = "to" and email = "from" and organisation_id = "territoryId" and "formerHash" <> "mailboxHash"
      returning "formerHash", "mailboxHash", "territoryId"),
    unsubscriptions as (
      delete from people.unsubscription using undone where mailbox_hash = "formerHash"
        and at = (select at from people.unsubscription where mailbox_hash = "mailboxHash"))
    delete from people.mail_refusal using undone where mailbox_hash = "formerHash" and status = 'objected' and ${isInScope}
      and (since, source) in (select since, source from people.mail_refusal
        where mailbox_hash = "mailboxHash" and status = 'objected' and ${isInScope})`.execute(tx);
}
