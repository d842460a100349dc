import { sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';

/** Those of these accounts whose address `correctPerson` would change, for a preview. */
export async function withCorrectableAddress(
  db: ReadDb,
  ids: readonly string[],
  managed: { readonly organisationId: string; readonly roles: readonly string[] },
): Promise<ReadonlySet<string>> {
  const { rows } = await sql<{ id: string }>`
    select id from people.person
    where id = any(${ids}::uuid[]) and standing = 'user' and name is not null
      and not exists (select from people.mandate where person_id = person.id
        and (organisation_id <> ${managed.organisationId} or role <> all(${managed.roles}::text[])))
      and not exists (select from people.session where person_id = person.id)
      and not exists (select from journal.entry
        where subject = 'people/person/' || person.id and event = 'session.opened')`.execute(db);
  return new Set(rows.map((row) => row.id));
}

/** Those of these addresses, in lower case, that an account has. */
export async function takenAddresses(db: ReadDb, emails: readonly string[]): Promise<ReadonlySet<string>> {
  const { rows } = await sql<{ email: string }>`
    select email from people.person where email = any(${emails}::text[])`.execute(db);
  return new Set(rows.map((row) => row.email));
}
