// Stores changes of address. While one is asked about, the new address holds a copy of the former one's refusals, and nothing else.
import { sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import type { Tx } from '#kit/db/database.ts';
import { among, rowsAsJson } from '#kit/db/parameters.ts';
import type { Revocation } from '../links/writes.ts';
import { type AddressChange, changeAddresses } from '../mail-status/address-change.writes.ts';
import { hashedAddress } from '../mail-status/rules.ts';
import type { Change, Plan, StoredChange } from './plan.rules.ts';

function moveOf(change: Change, follows?: AddressChange['follows']): AddressChange[] {
  const { formerEmail: from, email: to, territoryId, movesRecords } = change;
  if (from === null || to === null) return [];
  const names = [change.formerName, change.name].filter((name) => name !== null);
  return [{ from, to, territoryId, names, follows: follows ?? (movesRecords ? 'everything' : 'refusals') }];
}

export async function applyPlans(tx: Tx, plans: readonly Plan[], revocation: Revocation): Promise<void> {
  const reversed = plans.flatMap((plan) => plan.reversed);
  const added = plans.flatMap((plan) => plan.added);
  await reverseMoves(tx, reversed, revocation);
  await removeChanges(tx, [...reversed, ...plans.flatMap((plan) => plan.removed)], revocation);
  const updated = plans.flatMap((plan) => plan.updated);
  if (updated.length > 0)
    await sql`update people.address_change as held set name = given.name
      from jsonb_to_recordset(${rowsAsJson(updated)}::jsonb) as given (id uuid, name text) where held.id = given.id`.execute(
      tx,
    );
  const assumed = added.filter((one) => one.state === 'assumed').flatMap((one) => moveOf(one));
  const successions = plans.flatMap((plan) => plan.successions).flatMap((one) => moveOf(one, 'nothing'));
  await changeAddresses(tx, [...assumed, ...successions], revocation);
  // After the corrections, whose copies are final and so count as the address's own.
  await insertChanges(tx, added, revocation.at);
  const asked = added.filter((one) => one.state === 'asked').flatMap((one) => moveOf(one, 'refusals'));
  await changeAddresses(tx, asked, revocation);
}

interface SamePerson {
  /** One of the person's records, which the caller has given the new address. */
  readonly recordId: string;
  readonly territoryId: string;
  readonly from: string;
  readonly to: string;
  /** The usual one first. */
  readonly names: readonly string[];
  /** Whether mail and registrations follow, as well as refusals. */
  readonly movesRecords: boolean;
  /** Somebody else is listed under the former address. */
  readonly isShared: boolean;
}

/** For a new address that the person or the team gave as theirs, so that nothing is left to ask. */
export async function recordSamePerson(tx: Tx, move: SamePerson, revocation: Revocation): Promise<void> {
  const { recordId, territoryId, from, to, names, movesRecords, isShared } = move;
  const follows = movesRecords ? 'everything' : 'refusals';
  await changeAddresses(tx, [{ from, to, territoryId, names, follows, isShared }], revocation);
  const name = names[0] ?? null;
  const change = {
    recordId,
    territoryId,
    formerName: name,
    formerEmail: from,
    name,
    email: to,
    movesRecords,
  };
  await insertChanges(tx, [{ ...change, state: 'confirmed' }], revocation.at);
}

/** For a record that is merged into another and then deleted, so that its former addresses stay known. */
export async function passAddressChanges(tx: Tx, fromId: string, toId: string): Promise<void> {
  await sql`update people.address_change set record_id = ${toId}
    where record_id = ${fromId} and state in ('assumed', 'confirmed')`.execute(tx);
}

async function reverseMoves(tx: Tx, changes: readonly Change[], revocation: Revocation): Promise<void> {
  const moves = changes.flatMap((one) => moveOf(one)).map((one) => ({ ...one, from: one.to, to: one.from }));
  await changeAddresses(tx, moves, revocation);
  for (const { from, to } of moves)
    await sql`delete from people.former_address where former_email = ${from} and email = ${to}`.execute(tx);
}

async function insertChanges(tx: Tx, changes: readonly Change[], at: Date): Promise<void> {
  if (changes.length === 0) return;
  const rows = changes.map((one) => {
    const hashOf = (email: string | null): string | null => email && hashedAddress(email).mailboxHash;
    const formerHash = one.state === 'asked' ? hashOf(one.formerEmail) : null;
    return { ...one, id: newId(at), formerHash, hash: hashOf(one.email) };
  });
  const asked = sql`select from people.address_change where state = 'asked' and mailbox_hash = hash`;
  await sql`insert into people.address_change (id, record_id, organisation_id, state, former_name, former_email, name, email,
      moves_records, former_mailbox_hash, mailbox_hash, at, own_unsubscription, own_objection)
    select given.*, ${at}::timestamptz,
      exists (select from people.unsubscription where mailbox_hash = hash) and not exists (${asked} and not own_unsubscription),
      exists (select from people.mail_refusal where mailbox_hash = hash and status = 'objected' and organisation_id = "territoryId")
        and not exists (${asked} and not own_objection)
    from jsonb_to_recordset(${rowsAsJson(rows)}::jsonb) as given (id uuid, "recordId" uuid, "territoryId" uuid, state text,
      "formerName" text, "formerEmail" text, name text, email text, "movesRecords" boolean, "formerHash" text, hash text)
    on conflict do nothing`.execute(tx);
}

/** Also removes the refusals that they had copied, unless another open question needs them. */
async function removeChanges(
  tx: Tx,
  changes: readonly StoredChange[],
  revocation: Revocation,
): Promise<void> {
  if (changes.length === 0) return;
  const isRemoved = among(
    'id',
    changes.map((one) => one.id),
  );
  const { rows } =
    await sql<AddressChange>`with removed as (delete from people.address_change where ${isRemoved} returning *),
    copies as (select * from removed where state = 'asked' and mailbox_hash <> former_mailbox_hash),
    unsubscriptions as (delete from people.unsubscription as held using copies
      where held.mailbox_hash = copies.mailbox_hash and not own_unsubscription
        and held.at = (select at from people.unsubscription where mailbox_hash = former_mailbox_hash)),
    objections as (delete from people.mail_refusal where status = 'objected'
      and (mailbox_hash, organisation_id) in (select mailbox_hash, organisation_id from copies where not own_objection))
    select former_email as "from", email as "to", organisation_id as "territoryId", 'refusals' as follows from people.address_change
    where state = 'asked' and former_email is not null and mailbox_hash in (select mailbox_hash from copies) and not (${isRemoved})`.execute(
      tx,
    );
  await changeAddresses(tx, rows, revocation);
}

/** Records whether the new address is the former person's. */
export async function answerAddressQuestion(
  tx: Tx,
  question: StoredChange,
  isSamePerson: boolean,
  revocation: Revocation,
): Promise<void> {
  if (!isSamePerson) {
    await removeChanges(tx, [question], revocation);
    await sql`delete from people.address_change
      where record_id = ${question.recordId} and state = 'partial' and former_email = ${question.email}`.execute(
      tx,
    );
    return;
  }
  await changeAddresses(tx, moveOf(question), revocation);
  // Its copies are now final, whatever the answer to another question about this address.
  await sql`update people.address_change as other set
      own_unsubscription = other.own_unsubscription
        or exists (select from people.unsubscription where mailbox_hash = answered.former_mailbox_hash),
      own_objection = other.own_objection or exists (select from people.mail_refusal
        where mailbox_hash = answered.former_mailbox_hash and status = 'objected' and organisation_id = other.organisation_id)
    from people.address_change as answered where answered.id = ${question.id} and other.mailbox_hash = answered.mailbox_hash`.execute(
    tx,
  );
  await sql`update people.address_change set state = 'confirmed', former_mailbox_hash = null
    where id = ${question.id}`.execute(tx);
}
