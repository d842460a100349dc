// A list's next version names somebody else than an organisation's main contact.
import { sql } from 'kysely';
import { plainText } from '#kit/base/text.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { among, idArray } from '#kit/db/parameters.ts';
import type { RowRemark } from '#register/actors/model/import-row.rules.ts';
import type { Contact } from '#register/community/contacts/queries.ts';

/** The ids of the main contacts that these imports added, that nobody edited and that have no account. A merged profile has none. */
export async function replaceableContacts(
  db: ReadDb,
  importIds: readonly string[],
  actorIds: readonly string[],
): Promise<Set<string>> {
  if (importIds.length === 0 || actorIds.length === 0) return new Set();
  const { rows } = await sql<{ id: string }>`select c.id from register.contact as c
    where ${among('c.actor_id', actorIds)} and c.main and c.deleted_at is null and not c.edited
      and (select import_id from register.contact_undo where contact_id = c.id and earlier is null limit 1) = any(${idArray(importIds)})
      and not exists (select from people.person where email = c.email)
      and not exists (select from register.actor where survivor_id = c.actor_id)`.execute(db);
  return new Set(rows.map(({ id }) => id));
}

/** A row's remarks on its contacts, with what becomes of the main one. `listed` includes those that are stored already. */
export function withMainContact(
  remarks: readonly RowRemark[],
  listed: readonly NonNullable<RowRemark['contact']>[],
  held: readonly Contact[],
  replaceable: ReadonlySet<string>,
): readonly RowRemark[] {
  const main = held.find((one) => one.main);
  if (!main || remarks.some(({ contact }) => contact?.replaces === main.id)) return remarks;
  const isListed = listed.some(({ name, email }) =>
    email && main.email ? email === main.email : plainText(name ?? '') === plainText(main.name ?? ''),
  );
  if (isListed) return remarks;
  const written = remarks.flatMap(({ contact }) => contact ?? []);
  const next = listed.find(({ email }) => email && [...written, ...held].some((one) => one.email === email));
  if (!next || !replaceable.has(main.id))
    return written.length > 0 ? [...remarks, { code: 'MAIN_CONTACT_KEPT' }] : remarks;
  const contact = { name: null, jobTitle: null, phone: null, email: next.email, succeeds: main.id };
  return [...remarks, { code: 'MAIN_CONTACT_CHANGED', contact }];
}
