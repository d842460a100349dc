import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { erasedDigest, knownAddresses, listedPeople } from '#kit/context/declared-addresses.ts';
import type { Tx } from '#kit/db/database.ts';
import { among, rowsAsJson } from '#kit/db/parameters.ts';
import type { Revocation } from '../links/writes.ts';
import { hashedAddress } from '../mail-status/rules.ts';
import { storeMailRefusals } from '../mail-status/writes.ts';
import { applyPlans } from './changes.writes.ts';
import { type ListedRecord, planWrite, type RecordDetails, type StoredChange } from './plan.rules.ts';
import { changeColumns } from './tables.ts';

export interface WrittenPerson {
  /** Of a contact, a membership or a registration. */
  readonly id: string;
  /** What it said before the write, or what the record that it replaces said. Null for a new one. */
  readonly before: RecordDetails | null;
}

/**
 * Every write of a name or an address to a territory's lists of people calls this afterwards. It moves what follows a corrected
 * address, gives a successor nothing, asks the team when it cannot tell, and keeps an erased person out of mailings.
 *
 * A company's manager moves only refusals: otherwise, listing a stranger's address and then replacing it would give them that
 * stranger's registrations.
 */
export async function recordAddresses(
  tx: Tx,
  written: readonly WrittenPerson[],
  revocation: Revocation,
  author: 'team' | 'company' = 'team',
): Promise<void> {
  if (written.length === 0) return;
  const reader = { db: tx, data: revocation.data };
  const before = new Map(written.flatMap((one) => (one.before ? [[one.id, one.before] as const] : [])));
  const edited = before.size === 0 ? [] : await readListed(reader, among('id', [...before.keys()]));
  const keeps = (one: ListedRecord, key: keyof RecordDetails): boolean =>
    before.get(one.id)?.[key] === one[key];
  const changed = edited.filter((one) => !(keeps(one, 'email') && keeps(one, 'name')));
  for (const [territoryId, records] of Map.groupBy(changed, (one) => one.territoryId)) {
    const pairs = records.map((after) => ({ after, before: before.get(after.id) ?? after }));
    await followChanges(tx, { territoryId, pairs, isByTeam: author === 'team' }, revocation);
  }
  const entered = [...written.filter((one) => !one.before), ...changed.filter((one) => !keeps(one, 'email'))];
  await objectForErased(
    tx,
    entered.map((one) => one.id),
    revocation,
  );
}

interface ChangedRecords {
  readonly territoryId: string;
  readonly pairs: readonly { readonly before: RecordDetails; readonly after: ListedRecord }[];
  readonly isByTeam: boolean;
}

async function followChanges(
  tx: Tx,
  { territoryId, pairs, isByTeam }: ChangedRecords,
  { at, data }: Revocation,
): Promise<void> {
  const reader = { db: tx, data };
  const ids = pairs.map((one) => one.before.id);
  const { rows: stored } = await sql<StoredChange>`select ${sql.raw(changeColumns)} from people.address_change
    where ${among('record_id', ids)} order by at, id`.execute(tx);
  const earlier = Map.groupBy(stored, (one) => one.recordId);
  const emails = pairs
    .filter(({ before, after }) => before.email !== after.email && (before.email || earlier.has(before.id)))
    .flatMap(({ before, after }) => [
      before.email,
      after.email,
      ...(earlier.get(before.id) ?? []).map((one) => one.formerEmail),
    ])
    .filter((email) => email !== null);
  const isHolder = sql`email in (select unnest(${emails}::text[])) and "territoryId" = ${territoryId}`;
  const byAddress = Map.groupBy(
    emails.length === 0 ? [] : await readListed(reader, isHolder),
    (one) => one.email,
  );
  const histories = emails.length === 0 ? null : await readHistories(reader, territoryId, emails);
  const plans = pairs.map(({ before, after }) => {
    const holders = (email: string): ListedRecord[] =>
      (byAddress.get(email) ?? []).filter((one) => one.id !== after.id);
    const hasHistory = (email: string, movesRecords: boolean): boolean => {
      const { hasRefusal = false, hasMail = false } = histories?.get(email) ?? {};
      const hasRecords = holders(email).some(({ kind }) => kind === 'registrant' || kind === 'subscriber');
      return hasRefusal || (movesRecords && (hasMail || hasRecords));
    };
    // Correcting one registration leaves the person's other ones where they are.
    const mayMoveRecords = isByTeam && after.kind !== 'registrant';
    return planWrite({
      before,
      after,
      earlier: earlier.get(before.id) ?? [],
      mayMoveRecords,
      at,
      holders,
      hasHistory,
    });
  });
  await applyPlans(tx, plans, { at, data });
}

/** Somebody who has another record came back before this write, and is left as they are. */
async function objectForErased(tx: Tx, ids: readonly string[], { at, data }: Revocation): Promise<void> {
  if (ids.length === 0) return;
  const erased = await readListed(
    { db: tx, data },
    sql`exists (select from people.erased_address) and ${among('id', ids)}
      and ${erasedDigest(sql`email`)} in (select digest from people.erased_address)`,
  );
  for (const { email, territoryId: organisationId } of erased) {
    const { rows } = await sql`select 1 from ${knownAddresses({ data })}
      where email = ${email} and name is not null and not (${among('id', ids)}) limit 1`.execute(tx);
    if (email === null || rows.length > 0) continue;
    const objection = { ...hashedAddress(email), status: 'objected', since: null } as const;
    await storeMailRefusals(tx, [objection], { organisationId, source: 'team', at });
  }
}

async function readListed(
  ctx: Pick<Ctx, 'db' | 'data'>,
  which: RawBuilder<unknown>,
): Promise<ListedRecord[]> {
  const { rows } =
    await sql<ListedRecord>`select * from ${listedPeople(ctx)} where ${which} order by id`.execute(ctx.db);
  return rows;
}

interface AddressHistory {
  readonly email: string;
  /** Without the copies that wait for an answer. */
  readonly hasRefusal: boolean;
  readonly hasMail: boolean;
}

/** Only what this territory's team can see. */
async function readHistories(
  { db }: Pick<Ctx, 'db'>,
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
