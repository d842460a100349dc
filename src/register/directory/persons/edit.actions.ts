// What the team changes about people. The journal is public: its entries name nobody.
import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { isSamePerson } from '#kit/imports/person-names.ts';
import { compareNames } from '#people/public.ts';
import { recordAddresses } from '#people/writes.ts';
import { holdValues } from '#register/actors/actors/values.queries.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { owned } from '#register/actors/core/territory.queries.ts';
import { removeContact } from '#register/community/companies/people.writes.ts';
import { endAddresses } from '#register/community/contacts/access.writes.ts';
import { writeContact } from '#register/community/contacts/actions.ts';
import { withHistory } from '#register/community/contacts/history.actions.ts';
import { type Contact, readContacts } from '#register/community/contacts/queries.ts';
import { readSubscribers, readTagSpelling } from '#register/community/subscribers/queries.ts';
import {
  areTagsValid,
  isOwnConsent,
  newSubscriber,
  type SubscriberValues,
  subscribersSubject,
  withoutTags,
} from '#register/community/subscribers/rules.ts';
import { withEntered } from '#register/community/subscribers/statements.rules.ts';
import {
  deleteSubscribers,
  followPerson,
  lockSubscribers,
  moveSubscribers,
  noteRemoved,
  storeEntered,
} from '#register/community/subscribers/writes.ts';
import { contactsById } from './card.queries.ts';
import { readPeople } from './list.queries.ts';
import { type Registrants, readPerson } from './queries.ts';
import type { PersonRow } from './rules.ts';

type Refusal = Objection<'ALREADY_LISTED' | 'ADDRESS_TAKEN' | 'ADDRESS_LISTED' | 'TAGS_INVALID'>;
type Done<Value> = Promise<Result<Value, Refusal | Repeated>>;

interface Work {
  readonly tx: Tx;
  /** Reads in the transaction. */
  readonly ctx: Ctx;
  /** Takes the further events to record. */
  readonly events: JournalEvent[];
}

const contactSaved = { event: 'contact.saved', subject: 'register/contacts' };

function change<Value>(
  ctx: Ctx,
  event: string,
  once: string,
  work: (work: Work) => Promise<Result<Value, Refusal>>,
): Done<Value> {
  const events: JournalEvent[] = [];
  return runAction<Value, Refusal>(ctx, {
    allowed: those(registerPermissions, 'actor.edit'),
    once,
    events: () => [{ event, subject: subscribersSubject }, ...events],
    constraints: { contact_address_once: { field: 'email', code: 'ADDRESS_TAKEN' } },
    work: async (tx) => {
      events.length = 0;
      await holdValues(tx);
      await lockSubscribers(tx);
      return work({ tx, ctx: { ...ctx, db: tx }, events });
    },
  });
}

/** Answers the person's id. */
export function addPerson(outer: Ctx, values: Omit<SubscriberValues, 'lang'>, once: string): Done<string> {
  return change(outer, 'subscribers.added', once, async ({ tx, ctx }) => {
    if ((await readSubscribers(ctx, [values.email])).size > 0)
      return refuse({ field: 'email', code: 'ALREADY_LISTED' });
    const tags = values.tags.map(await readTagSpelling(ctx));
    const row = newSubscriber(newId(ctx.now()), values.email);
    await storeEntered(tx, ctx, [{ row, entered: { ...values, tags } }]);
    return ok(row.id);
  });
}

function namesOf(rows: readonly PersonRow[]): string[] {
  return [...new Set(rows.flatMap((row) => row.name ?? []))];
}

/** Leaves out the records of other people who share the address. */
function underNames(rows: readonly PersonRow[], names: readonly string[]): PersonRow[] {
  return rows.filter((row) => names.length === 0 || names.some((name) => isSamePerson(name, row.name)));
}

/** An address that is listed under a like name, or under none, is the same person's: the two become one. */
async function isSomebodyElses(
  ctx: Ctx,
  registrants: Registrants,
  email: string,
  names: readonly string[],
): Promise<boolean> {
  const [holder] = await readPeople({ ...ctx, areasOff: [] }, registrants, [email]);
  return (
    Boolean(holder) &&
    names.length > 0 &&
    names.every((name) => compareNames(name, holder?.name ?? null) === 'other')
  );
}

/** In these records, which are the person's own. Their access to a company's pages ends, as when a contact's address is edited. */
async function changeAddress(
  { tx, ctx, events }: Work,
  rows: readonly PersonRow[],
  to: string,
): Promise<void> {
  const { id: recordId, email } = found(rows[0]);
  const revocation = { at: ctx.now(), data: ctx.data };
  const ids = rows.map((row) => row.id);
  for (const contact of await contactsById(ctx, ids)) {
    const { id, actorId } = contact;
    await withHistory(tx, ctx, { kind: 'contact', id, actorId }, () =>
      sql`update register.contact set email = ${to}, edited = true where id = ${id}`.execute(tx),
    );
    events.push(...(await endAddresses(tx, [{ actorId, contactId: id, email }], revocation)));
  }
  await sql`update register.membership set email = ${to} where ${owned(ctx)} and id = any(${ids}::uuid[])`.execute(
    tx,
  );
  const move = { from: found(email), to, names: namesOf(rows) };
  await moveSubscribers(tx, [{ ...move, territoryId: found(ctx.territory).id }], ctx.now());
  await followPerson(tx, ctx, { ...move, recordId });
  await recordAddresses(
    tx,
    ids.map((id) => ({ id, before: null })),
    revocation,
  );
  events.push(contactSaved);
}

export interface PersonChanges extends Partial<Omit<SubscriberValues, 'lang'>> {
  readonly email: string;
  /** The team knows that the new address is listed, and wants the two to become one. */
  readonly merges: boolean;
}

/** `changes` holds the address, and what else was changed. Answers an id that opens the person's card. */
export function savePerson(
  outer: Ctx,
  registrants: Registrants,
  id: string,
  { email, merges, ...changes }: PersonChanges,
  once: string,
): Done<string> {
  return change(outer, 'subscribers.saved', once, async (work) => {
    const { tx, ctx } = work;
    const rows = await readPerson({ ...ctx, areasOff: [] }, registrants, id);
    const former = found(rows[0]?.email);
    const names = [...namesOf(rows), ...(changes.name ? [changes.name] : [])];
    if (former !== email && (await isSomebodyElses(ctx, registrants, email, names)))
      return refuse({ field: 'email', code: 'ADDRESS_TAKEN' });
    const [holder] =
      former === email || merges ? [] : await readPeople({ ...ctx, areasOff: [] }, registrants, [email]);
    if (holder) return refuse({ field: 'email', code: 'ADDRESS_LISTED', text: holder.name ?? email });
    if (Object.keys(changes).length > 0) {
      const held =
        (await readSubscribers(ctx, [former])).get(former) ?? newSubscriber(newId(ctx.now()), former);
      const { tags, consent, ...details } = changes;
      const takesConsent = consent !== undefined && !isOwnConsent(held.consent);
      if (takesConsent && held.consent && !consent)
        await noteRemoved(tx, ctx, 'consent', [...new Set([former, email])]);
      const entered = {
        ...details,
        ...(takesConsent && { consent }),
        tags: withoutTags(tags ?? [], held.tags).map(await readTagSpelling(ctx)),
        removedTags: withoutTags(held.tags, tags ?? held.tags),
      };
      await storeEntered(tx, ctx, [{ row: held, entered }]);
    }
    if (former !== email) {
      const own = [...namesOf(rows).slice(0, 1), ...(changes.name ? [changes.name] : [])];
      const saved = await readPerson({ ...ctx, areasOff: [] }, registrants, id);
      await changeAddress(work, underNames(saved, own), email);
    }
    return ok(found((await readPeople(ctx, registrants, [email]))[0]).id);
  });
}

export interface Move {
  /** A listed organisation of the territory. */
  readonly actorId: string;
  readonly jobTitle: string | null;
  /** Null if it does not change. */
  readonly email: string | null;
}

/** Answers the id of their contact there, which they may have had already. */
async function joinOrganisation({ tx, ctx }: Work, former: Contact, move: Move): Promise<string> {
  const { actorId, jobTitle } = move;
  const email = move.email ?? former.email;
  const held = await readContacts(ctx, [actorId]);
  const there = held.find((one) => email !== null && one.email === email);
  if (there) return there.id;
  const { name, firstName } = former;
  const phone = (name ?? email) === null ? former.phone : null;
  const row = {
    id: newId(ctx.now()),
    actorId,
    name,
    firstName,
    jobTitle,
    email,
    phone,
    main: held.length === 0,
  };
  await withHistory(tx, ctx, { kind: 'contact', id: row.id, actorId }, () => writeContact(tx, row, true));
  await recordAddresses(tx, [{ id: row.id, before: null }], { at: ctx.now(), data: ctx.data });
  return row.id;
}

/** The notes about them stay in the former organisation's history. Answers the new contact's id. */
export function moveContact(
  outer: Ctx,
  registrants: Registrants,
  contactId: string,
  move: Move,
  once: string,
): Done<string> {
  return change(outer, 'subscribers.moved', once, async (work) => {
    const { tx, ctx, events } = work;
    const former = found((await contactsById(ctx, [contactId]))[0]);
    const rows = await readPerson({ ...ctx, areasOff: [] }, registrants, contactId);
    const subscriber = rows.find((row) => row.kind === 'subscriber');
    const own = former.name ?? subscriber?.name;
    const names = own ? namesOf(underNames(rows, [own])) : [];
    const to = move.email === former.email ? null : move.email;
    if (to && (await isSomebodyElses(ctx, registrants, to, own ? names : namesOf(rows))))
      return refuse({ field: 'email', code: 'ADDRESS_TAKEN' });
    const id = await joinOrganisation(work, former, move);
    await sql`update register.note set contact_id = ${id} where contact_id = ${contactId}`.execute(tx);
    const { rows: profiles } = await sql<{ id: string }>`select id from register.actor
      where id = ${former.actorId} or survivor_id = ${former.actorId}`.execute(tx);
    const company = { id: former.actorId, ids: profiles.map((one) => one.id) };
    const leaving = { contactId, email: former.email };
    events.push(
      contactSaved,
      ...(await removeContact(tx, company, leaving, null, { at: ctx.now(), data: ctx.data })),
    );
    if (to && former.email) await followPerson(tx, ctx, { recordId: id, from: former.email, to, names });
    return ok(id);
  });
}

export interface TagChanges {
  readonly added: readonly string[];
  readonly removed: readonly string[];
}

/** Answers how many people changed. A tag is no consent. */
export function changeTags(
  outer: Ctx,
  emails: readonly string[],
  { added, removed }: TagChanges,
  once: string,
): Done<number> {
  return change(outer, 'subscribers.saved', once, async ({ tx, ctx }) => {
    const held = await readSubscribers(ctx, emails);
    const spelt = added.map(await readTagSpelling(ctx));
    const entered = { tags: spelt, removedTags: removed };
    const rows = emails.flatMap(
      (email) => held.get(email) ?? (spelt.length > 0 ? newSubscriber(newId(ctx.now()), email) : []),
    );
    const changed = rows.filter((row) => withEntered(row, entered).tags.join() !== row.tags.join());
    if (!changed.every((row) => areTagsValid(withEntered(row, entered).tags)))
      return refuse({ field: 'added', code: 'TAGS_INVALID' });
    await storeEntered(
      tx,
      ctx,
      rows.map((row) => ({ row, entered })),
    );
    return ok(changed.length);
  });
}

/** Deletes their consent and tags. Answers how many people had any. */
export function removePeople(outer: Ctx, emails: readonly string[], once: string): Done<number> {
  return change(outer, 'subscribers.removed', once, async ({ tx, ctx }) => {
    const rows = [...(await readSubscribers(ctx, emails)).values()];
    const ids = rows.map((row) => row.id);
    await noteRemoved(
      tx,
      ctx,
      'subscriber',
      rows.map((row) => row.email),
    );
    await noteRemoved(
      tx,
      ctx,
      'consent',
      rows.flatMap((row) => (row.consent ? row.email : [])),
    );
    await deleteSubscribers(tx, ids);
    return ok(ids.length);
  });
}
