// Every write to `register.subscriber`. They run in the caller's transaction.
import { type RawBuilder, sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { AddressMove } from '#kit/context/declaration-shape.ts';
import { listedPeople } from '#kit/context/declared-addresses.ts';
import type { MailAbout } from '#kit/context/mail-topic.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { among, rowsAsJson } from '#kit/db/parameters.ts';
import { found } from '#kit/http/stop.ts';
import { isAnotherPerson, isSamePerson, spellsName } from '#kit/imports/person-names.ts';
import { readLaterAddresses } from '#people/public.ts';
import {
  aboutLink,
  liftRefusals,
  newLink,
  noteErasedKeys,
  passAddressChanges,
  recordAddresses,
  recordSamePerson,
  storeLinks,
} from '#people/writes.ts';
import { subscriberLinkKind } from './link-kind.rules.ts';
import {
  isOwnConsent,
  mergedSubscriber,
  newSubscriber,
  type OwnSubscription,
  removalKey,
  type Subscriber,
  subscribePath,
} from './rules.ts';
import { type EnteredValues, withEntered } from './statements.rules.ts';
import { addEntered, mergeStatements } from './statements.writes.ts';
import { subscriberColumns } from './tables.ts';

type Writer = Pick<Ctx, 'territory' | 'now' | 'data'>;

/** Makes the writes wait for each other, so that limits hold and no change of tags is lost. */
export async function lockSubscribers(tx: Tx): Promise<void> {
  await sql`select pg_advisory_xact_lock(hashtext('register.subscriber'))`.execute(tx);
}

type Stored = Subscriber & { readonly territoryId: string };

export async function listedWhere(tx: Tx, which: RawBuilder<unknown>): Promise<Stored[]> {
  const { rows } = await sql<Stored>`select ${sql.raw(subscriberColumns)}, territory_id as "territoryId"
    from register.subscriber where state = 'listed' and (${which}) order by id`.execute(tx);
  return rows;
}

/** A consent that is recorded for somebody who had none starts the retention period again. */
async function upsertSubscribers(
  tx: Tx,
  territoryId: string,
  rows: readonly Subscriber[],
  at: Date,
): Promise<void> {
  if (rows.length === 0) return;
  await sql`insert into register.subscriber as held (id, territory_id, state, email, name, first_name, organisation, tags, lang,
      consent_source, consent_text, consented_on, created_at, active_at)
    select id, ${territoryId}::uuid, 'listed', email, name, "firstName", organisation, tags, lang,
      consent ->> 'source', consent ->> 'text', (consent ->> 'on')::date, ${at}::timestamptz, ${at}::timestamptz
    from jsonb_to_recordset(${rowsAsJson(rows)}::jsonb) as given
      (id uuid, email text, name text, "firstName" text, organisation text, tags text[], lang text, consent jsonb)
    on conflict (id) do update set email = excluded.email, name = excluded.name, first_name = excluded.first_name,
      organisation = excluded.organisation, tags = excluded.tags, lang = excluded.lang, consent_source = excluded.consent_source,
      consent_text = excluded.consent_text, consented_on = excluded.consented_on,
      active_at = case when held.consent_source is null and excluded.consent_source is not null
        then excluded.active_at else held.active_at end`.execute(tx);
}

/** Adds these people, or replaces those who have their ids. It changes no address and lifts no refusal. Outside an import, call `storeEntered`. */
export async function storeSubscribers(tx: Tx, ctx: Writer, rows: readonly Subscriber[]): Promise<void> {
  const at = ctx.now();
  const { rows: held } = await sql<{ id: string }>`select id from register.subscriber where ${among(
    'id',
    rows.map((row) => row.id),
  )}`.execute(tx);
  const heldIds = new Set(held.map((row) => row.id));
  await upsertSubscribers(tx, found(ctx.territory).id, rows, at);
  const added = rows.flatMap(({ id }) => (heldIds.has(id) ? [] : { id, before: null }));
  await recordAddresses(tx, added, { at, data: ctx.data });
}

export interface Entry {
  /** As stored, or from `newSubscriber`. */
  readonly row: Subscriber;
  readonly entered: EnteredValues;
}

/** Stores what the team or the person entered. Undoing an import leaves it, even where the file said the same. */
export async function storeEntered(tx: Tx, ctx: Writer, entries: readonly Entry[]): Promise<void> {
  await storeSubscribers(
    tx,
    ctx,
    entries.map(({ row, entered }) => withEntered(row, entered)),
  );
  await addEntered(
    tx,
    entries.map(({ row, entered }) => ({ id: row.id, importId: null, said: entered })),
  );
}

export async function deleteSubscribers(tx: Tx, ids: readonly string[]): Promise<void> {
  await sql`delete from register.subscriber where ${among('id', ids)}`.execute(tx);
}

/** These addresses, and those that their owners replaced and that no other subscriber or contact has taken. */
export async function withReplacedAddresses(
  tx: Tx,
  ctx: Writer,
  emails: readonly string[],
): Promise<string[]> {
  const [territoryId, given] = [found(ctx.territory).id, new Set(emails)];
  const later = await readLaterAddresses({ db: tx, territory: ctx.territory });
  const replaced = [...later].flatMap(([former, { email }]) => (given.has(email) ? former : []));
  const { rows } = await sql<{ email: string }>`select unnest(${replaced}::text[]) as email
    except select email from ${listedPeople(ctx)}
      where "territoryId" = ${territoryId} and kind in ('subscriber', 'contact')`.execute(tx);
  return [...emails, ...rows.map((row) => row.email)];
}

/** Call it before deleting their rows, which takes their former addresses with them. */
export async function noteRemoved(
  tx: Tx,
  ctx: Writer,
  removed: 'subscriber' | 'consent',
  emails: readonly string[],
): Promise<void> {
  const addresses = await withReplacedAddresses(tx, ctx, emails);
  const keys = addresses.map((email) => removalKey(removed, found(ctx.territory).id, email));
  await noteErasedKeys(tx, keys, ctx.now());
}

/** The person did something themselves, so the retention period starts again. */
export async function noteSubscriberActive(tx: Tx, ctx: Writer, email: string): Promise<void> {
  await sql`update register.subscriber set active_at = ${ctx.now()}
    where territory_id = ${found(ctx.territory).id} and email = ${email} and state = 'listed'`.execute(tx);
}

/**
 * Subscribes somebody who has just proved that the address is theirs, and answers their id. Nothing else lifts a refusal that
 * the person made.
 */
export async function storeOwnSubscription(tx: Tx, ctx: Writer, given: OwnSubscription): Promise<string> {
  const [territoryId, at, email] = [found(ctx.territory).id, ctx.now(), given.email.toLowerCase()];
  await lockSubscribers(tx);
  const [held = newSubscriber(newId(at), email)] = await listedWhere(
    tx,
    sql`territory_id = ${territoryId} and email = ${email}`,
  );
  const { name, firstName, organisation } = given;
  const entered: EnteredValues = {
    ...(name && { name }),
    ...(isAnotherPerson(held.name, name ?? null) && { firstName: null }),
    ...(firstName && { firstName }),
    ...(organisation && { organisation }),
    tags: given.tags ?? [],
    lang: given.lang,
    consent: { source: given.source, text: given.wording, on: civilDay(at) },
  };
  const row = withEntered(held, entered);
  await upsertSubscribers(tx, territoryId, [row], at);
  await addEntered(tx, [{ id: row.id, importId: null, said: entered }]);
  await noteSubscriberActive(tx, ctx, email);
  await liftRefusals(tx, territoryId, email);
  return row.id;
}

export interface RequestLink {
  /** Without the territory's prefix. */
  readonly path: string;
  readonly expiresAt: Date;
  /** For a mail that only carries the link. It is erased with an unconfirmed request. */
  readonly about: MailAbout;
}

/** A subscription or a change of address, which waits until its link is confirmed. The caller mails the link. */
export async function storeSubscriptionRequest(
  tx: Tx,
  ctx: Writer,
  given: OwnSubscription | { readonly email: string; readonly replaces: string },
): Promise<RequestLink> {
  const at = ctx.now();
  const link = newLink(subscriberLinkKind, at);
  const asked =
    'replaces' in given
      ? { replaces: given.replaces }
      : {
          name: given.name ?? null,
          first_name: given.firstName ?? null,
          organisation: given.organisation ?? null,
          tags: given.tags ?? [],
          lang: given.lang,
          consent_source: given.source,
          consent_text: given.wording,
        };
  const row = {
    id: newId(at),
    territory_id: found(ctx.territory).id,
    state: 'requested',
    email: given.email,
  };
  await storeLinks(tx, [{ link, ...row, ...asked, created_at: at, active_at: at }]);
  return { path: `${subscribePath}/${link.secret}`, expiresAt: link.expiresAt, about: aboutLink(link) };
}

/** A row follows its person to a new address, and is merged with the one that is there. One under another name stays. */
export async function moveSubscribers(tx: Tx, moves: readonly AddressMove[], at: Date): Promise<void> {
  if (moves.length === 0) return;
  const emails = moves.flatMap(({ from, to }) => [from, to]);
  const rows = await listedWhere(tx, sql`email in (select unnest(${emails}::text[]))`);
  const byAddress = Map.groupBy(rows, (row) => row.email);
  for (const { from, to, territoryId, names = [] } of moves) {
    const isTheirs = (row: Stored): boolean =>
      row.territoryId === (territoryId ?? row.territoryId) &&
      (names.length === 0 || names.some((name) => !isAnotherPerson(name, row.name)));
    for (const row of (byAddress.get(from) ?? []).filter(isTheirs)) await moveSubscriber(tx, row, to, at);
  }
}

/**
 * The link that was mailed to the former address stops working, and that of the new one goes on. What a person entered at the new
 * address comes before what the team or a file gave for the former one.
 */
export async function moveSubscriber(tx: Tx, { id, email }: Subscriber, to: string, at: Date): Promise<void> {
  const [row] = await listedWhere(tx, sql`id = ${id} and email = ${email}`);
  if (!row || email === to) return;
  const [there] = await listedWhere(tx, sql`territory_id = ${row.territoryId} and email = ${to}`);
  const prefersThere = there && isOwnConsent(there.consent) && !isOwnConsent(row.consent);
  const [kept, other] = prefersThere ? [there, row] : [row, there ?? row];
  if (there) {
    await passAddressChanges(tx, there.id, id);
    await mergeStatements(tx, id, kept, other);
  }
  const {
    rows: [gone],
  } = await sql<{ activeAt: Date; hash: string | null; expiresAt: Date | null }>`
    delete from register.subscriber where id = ${there?.id ?? null}
    returning active_at as "activeAt", token_hash as hash, expires_at as "expiresAt"`.execute(tx);
  await upsertSubscribers(tx, row.territoryId, [{ ...mergedSubscriber(kept, other), id, email: to }], at);
  await sql`update register.subscriber
    set token_hash = ${gone?.hash ?? null}, expires_at = ${gone?.expiresAt ?? null},
      active_at = greatest(active_at, ${gone?.activeAt ?? null}::timestamptz)
    where id = ${id}`.execute(tx);
}

interface PersonMove {
  /** A record of theirs that has the new address. */
  readonly recordId: string;
  readonly from: string;
  readonly to: string;
  readonly names: readonly string[];
}

interface NamedRecord {
  readonly id: string;
  readonly kind: string;
  readonly name: string | null;
}

/** Somebody who gave no name has the one that their address spells. */
function namesAmong(records: readonly NamedRecord[], { from, to, names }: PersonMove): readonly string[] {
  if (names.length > 0) return names;
  return records.flatMap(({ name }) =>
    name && (spellsName(from, name) || spellsName(to, name)) ? name : [],
  );
}

/**
 * Moves a person's refusals to their new address. Their history and own memberships follow too, unless a contact keeps the former
 * one. A mailbox may be shared: what is under another name stays, and so does an organisation's membership that names nobody.
 */
export async function followPerson(tx: Tx, ctx: Writer, move: PersonMove): Promise<void> {
  const territoryId = found(ctx.territory).id;
  const { rows: records } = await sql<NamedRecord>`select id, kind, name from ${listedPeople(ctx)}
    where "territoryId" = ${territoryId} and email = ${move.from} order by id`.execute(tx);
  const names = namesAmong(records, move);
  const theirs = records.filter(({ name }) => name === null || names.some((own) => isSamePerson(own, name)));
  const isShared = theirs.length < records.length;
  const movesRecords = !records.some(({ kind }) => kind === 'contact') && (names.length > 0 || !isShared);
  if (movesRecords)
    await sql`update register.membership set email = ${move.to}
      where id = any(${theirs.map((one) => one.id)}::uuid[]) and actor_id is null
        and (name is not null or organisation is null)`.execute(tx);
  const moved = { ...move, names, territoryId, movesRecords, isShared };
  await recordSamePerson(tx, moved, { at: ctx.now(), data: ctx.data });
}
