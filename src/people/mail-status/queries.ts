import { type RawBuilder, sql } from 'kysely';
import { sha256 } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { inBatches } from '#kit/formats/csv-stream.ts';
import type { MailRefusal } from '#kit/imports/mail-refusals/rows.ts';
import { mailboxOf } from './mailbox.rules.ts';
import { type HashedAddress, hashedAddress, type MailStatus } from './rules.ts';

/** An unsubscription holds for the whole site. Objections and dead addresses are those of `territory`. */
interface Reader extends Pick<Ctx, 'db'> {
  readonly territory?: { readonly id: string } | undefined;
}

type RecordedRefusal = HashedAddress & MailStatus;

const batchSize = 5000;

/** The territory's objections and dead addresses; with `mailboxes`, only theirs. */
export async function readMailRefusals(
  { db, territory }: Reader,
  mailboxes?: readonly string[],
): Promise<RecordedRefusal[]> {
  const { rows } = await sql<RecordedRefusal>`
    select address_hash as "addressHash", mailbox_hash as "mailboxHash", status, since::text, source
    from people.mail_refusal where organisation_id = ${territory?.id ?? null}
      ${mailboxes ? sql`and mailbox_hash = any(${mailboxes}::text[])` : sql``}
    order by status desc, since, address_hash`.execute(db);
  return rows;
}

/** Those of these addresses that get no mailings, each with its status. */
export async function withMailStatus<Address extends HashedAddress>(
  ctx: Reader,
  addresses: readonly Address[],
): Promise<(Address & MailStatus)[]> {
  const mailboxes = addresses.map((one) => one.mailboxHash);
  const { rows } = await sql<{
    hash: string;
    at: Date;
  }>`select mailbox_hash as hash, at from people.unsubscription
    where mailbox_hash = any(${mailboxes}::text[])`.execute(ctx.db);
  const unsubscribed = new Map(rows.map(({ hash, at }) => [hash, at]));
  const recorded = Map.groupBy(await readMailRefusals(ctx, mailboxes), (one) => one.mailboxHash);
  return addresses.flatMap((address): (Address & MailStatus)[] => {
    const at = unsubscribed.get(address.mailboxHash);
    if (at) return [{ ...address, status: 'unsubscribed', since: civilDay(at), source: 'person' }];
    const found = recorded
      .get(address.mailboxHash)
      ?.find((one) => one.status === 'objected' || one.addressHash === address.addressHash);
    return found ? [{ ...address, status: found.status, since: found.since, source: found.source }] : [];
  });
}

/** For a long list, reading the refusals is quicker than sending every address to the database. */
async function possiblyRefused({ db }: Reader, addresses: readonly string[]): Promise<readonly string[]> {
  if (addresses.length <= batchSize) return addresses;
  const { rows } = await sql<{ hash: string }>`select mailbox_hash as hash from people.unsubscription
    union select mailbox_hash from people.mail_refusal`.execute(db);
  const hashes = new Set(rows.map((row) => row.hash));
  return hashes.size === 0 ? [] : addresses.filter((address) => hashes.has(sha256(mailboxOf(address))));
}

async function hasRefusals({ db }: Reader): Promise<boolean> {
  const { rows } =
    await sql`select 1 from people.unsubscription union all select 1 from people.mail_refusal limit 1`.execute(
      db,
    );
  return rows.length > 0;
}

/** Changes when a refusal is added or removed, also without a journal entry. */
export async function refusalsVersion({ db, territory }: Reader): Promise<string> {
  const { rows } = await sql<{ version: string }>`select concat_ws(' ',
    (select sum(hashtext(mailbox_hash)) from people.unsubscription),
    (select sum(hashtext(address_hash || status)) from people.mail_refusal where organisation_id = ${territory?.id ?? null})) as version`.execute(
    db,
  );
  return rows[0]?.version ?? '';
}

/** By address as it was given. One that gets mailings is absent. */
export async function mailStatusesOf(
  ctx: Reader,
  addresses: readonly (string | null)[],
): Promise<Map<string, MailStatus>> {
  const found = new Map<string, MailStatus>();
  const given = addresses.filter((one) => one !== null);
  if (given.length === 0 || !(await hasRefusals(ctx))) return found;
  for (const batch of inBatches(await possiblyRefused(ctx, given), batchSize)) {
    const hashed = batch.map((email) => ({ email, ...hashedAddress(email) }));
    for (const { email, status, since, source } of await withMailStatus(ctx, hashed))
      found.set(email, { status, since, source });
  }
  return found;
}

/** Those of these addresses that get no mailings, whatever the reason. */
export async function unsubscribedAmong(ctx: Reader, addresses: readonly string[]): Promise<Set<string>> {
  return new Set((await mailStatusesOf(ctx, addresses)).keys());
}

/** The refusals that would change their address's status. */
export async function unrecordedRefusals(
  ctx: Reader,
  refusals: readonly MailRefusal[],
): Promise<MailRefusal[]> {
  const known = await mailStatusesOf(
    ctx,
    refusals.map((one) => one.email),
  );
  return refusals.filter(({ email, status }) => {
    const held = known.get(email)?.status;
    return held === undefined || (held === 'dead' && status === 'objected');
  });
}

/** Those of these addresses that do not exist, even if their owner also refuses mailings. */
export async function deadAmong(
  ctx: Reader,
  people: readonly { readonly email: string | null }[],
): Promise<Set<string>> {
  const { rows } = await sql<{ hash: string }>`select address_hash as hash from people.mail_refusal
    where organisation_id = ${ctx.territory?.id ?? null} and status = 'dead'`.execute(ctx.db);
  const hashes = new Set(rows.map((row) => row.hash));
  if (hashes.size === 0) return new Set();
  return new Set(
    people.flatMap(({ email }) => (email && hashes.has(sha256(email.toLowerCase())) ? email : [])),
  );
}

/** An SQL array: these addresses, and those that the territory knew their owners by. */
export function withFormerAddresses(
  addresses: readonly string[],
  territoryId: RawBuilder<unknown>,
): RawBuilder<string[]> {
  return sql`(${addresses}::text[] || array(select former_email from people.former_address
    where email = any(${addresses}::text[]) and (organisation_id is null or organisation_id = ${territoryId})))`;
}

/** This mailbox's hash, and those of the addresses that replaced it. */
export async function withLaterMailboxes({ db }: Reader, mailboxHash: string): Promise<string[]> {
  const { rows } = await sql<{ email: string }>`
    select email from people.former_address where former_mailbox_hash = ${mailboxHash} and email is not null
    union select email from people.address_change where state = 'asked' and former_mailbox_hash = ${mailboxHash}`.execute(
    db,
  );
  return [mailboxHash, ...rows.map((row) => hashedAddress(row.email).mailboxHash)];
}
