import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { among, rowsAsJson } from '#kit/db/parameters.ts';
import { hashedAddress } from '../mail-status/rules.ts';
import { listedPeople } from '../privacy/addresses.queries.ts';
import type { ListedRecord, StoredChange } from './plan.rules.ts';

type Reader = Pick<Ctx, 'db'>;

export async function readListed(
  ctx: Pick<Ctx, 'db' | 'data'>,
  which: RawBuilder<unknown>,
): Promise<ListedRecord[]> {
  const { rows } =
    await sql<ListedRecord>`select * from ${listedPeople(ctx)} where ${which} order by id`.execute(ctx.db);
  return rows;
}

async function readChanges({ db }: Reader, which: RawBuilder<unknown>): Promise<StoredChange[]> {
  const { rows } = await sql<StoredChange>`
    select id, record_id as "recordId", organisation_id as "territoryId", state, former_name as "formerName",
      former_email as "formerEmail", name, email, moves_records as "movesRecords", at
    from people.address_change where ${which} order by at, id`.execute(db);
  return rows;
}

export function readChangesOf(ctx: Reader, recordIds: readonly string[]): Promise<StoredChange[]> {
  return readChanges(ctx, among('record_id', recordIds));
}

/** The new addresses of which the territory's team must say whether they are the same person's. */
export function readAddressQuestions(ctx: Pick<Ctx, 'db' | 'territory'>): Promise<StoredChange[]> {
  return readChanges(ctx, sql`state = 'asked' and organisation_id = ${ctx.territory?.id ?? null}`);
}

interface AddressHistory {
  readonly email: string;
  /** Without the copies that wait for an answer. */
  readonly hasRefusal: boolean;
  readonly hasMail: boolean;
}

/** Only what this territory's team can see. */
export async function readHistories(
  { db }: Reader,
  territoryId: string,
  emails: readonly string[],
): Promise<Map<string, AddressHistory>> {
  const given = emails.map((email) => ({ email, hash: hashedAddress(email).mailboxHash }));
  const asked = sql`select from people.address_change where state = 'asked' and mailbox_hash = hash`;
  const { rows } = await sql<AddressHistory>`select email,
      exists (select from people.unsubscription where mailbox_hash = hash) and not exists (${asked} and not own_unsubscription)
        or exists (select from people.mail_refusal where mailbox_hash = hash and status = 'objected' and organisation_id = ${territoryId})
          and not exists (${asked} and not own_objection) as "hasRefusal",
      exists (select from people.former_address where email = given.email)
        or exists (select from people.outbox_message as m where lower(recipient) = given.email and erased_at is null
          and coalesce((select organisation_id from people.mandate where id = m.mandate_id), m.organisation_id) = ${territoryId}) as "hasMail"
    from jsonb_to_recordset(${rowsAsJson(given)}::jsonb) as given (email text, hash text)`.execute(db);
  return new Map(rows.map((row) => [row.email, row]));
}
