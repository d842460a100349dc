// Changes to a company's list of people. The caller has checked the right, and holds `lockCompany`.

import { sql } from 'kysely';
import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Revocation } from '#people/writes.ts';
import { endAddresses } from '../contacts/access.writes.ts';
import { firstNameAfter } from '../contacts/fields.rules.ts';
import { clearFormerMain, storedMain } from '../contacts/main-contact.writes.ts';
import { consentUnder, inheritsPhone } from '../contacts/successor.writes.ts';
import type { ListedCompany } from './company.rules.ts';
import type { CompanyPerson, ListedContact } from './people.rules.ts';

type Profiles = Pick<ListedCompany, 'id' | 'ids'>;

/** Two changes to one company's people then happen one after the other. */
export async function lockCompany(tx: Tx, { id }: Profiles): Promise<void> {
  await sql`select pg_advisory_xact_lock(hashtext('register.company'), hashtext(${id}))`.execute(tx);
}

/** The id of this person's contact, which is made if they have none. */
export async function contactIdOf(
  tx: Tx,
  company: Profiles,
  { contactId, name, email }: Pick<CompanyPerson, 'contactId' | 'name' | 'email'>,
  at: Date,
): Promise<string> {
  if (contactId !== null) return contactId;
  const id = newId(at);
  await sql`insert into register.contact (id, actor_id, name, email, main, edited)
    values (${id}, ${company.id}, ${name}, ${email}, false, true)`.execute(tx);
  return id;
}

/** A new main or billing contact replaces the former one. A taken address violates `contact_address_once`. */
export async function updateContact(
  tx: Tx,
  { id: shownId, ids }: Profiles,
  contact: ListedContact,
): Promise<void> {
  const { id, name, jobTitle, email, main, billing } = contact;
  if (main) await clearFormerMain(tx, id, shownId);
  if (billing)
    await sql`update register.contact set billing = false
      where actor_id = any(${ids}::uuid[]) and id <> ${id} and billing`.execute(tx);
  const { rows } = await sql<{ name: string | null; phone: string | null; firstName: string | null }>`
    select name, phone, first_name as "firstName" from register.contact where id = ${id}`.execute(tx);
  const phone = inheritsPhone(rows[0], contact) ? null : contact.phone;
  const firstName = rows[0] ? firstNameAfter(rows[0], name) : null;
  await sql`update register.contact set name = ${name}, job_title = ${jobTitle}, email = ${email}, phone = ${phone},
    main = ${storedMain(main, shownId)}, billing = ${billing}, edited = true, first_name = ${firstName}, founder_name = ${consentUnder(name)}
    where id = ${id}`.execute(tx);
}

/** The company's memberships no longer name this address, so mail about them goes to its contacts. */
export async function clearMemberAddress(tx: Tx, { ids }: Profiles, email: string): Promise<void> {
  await sql`update register.membership set name = null, email = null
    where actor_id = any(${ids}::uuid[]) and email = ${email}`.execute(tx);
}

/** Takes a person off the list. The successor gets their open surveys. */
export async function removeContact(
  tx: Tx,
  company: Profiles,
  { contactId, email }: Pick<CompanyPerson, 'contactId' | 'email'>,
  successor: { readonly contactId: string; readonly email: string } | null,
  { at, data }: Revocation,
): Promise<JournalEvent[]> {
  const own = sql`actor_id = any(${company.ids}::uuid[])`;
  const theirs = sql`select id from register.contact where ${own} and (id = ${contactId} or email = ${email})`;
  if (email !== null) {
    await sql`delete from register.access_request where ${own} and email = ${email}`.execute(tx);
    await clearMemberAddress(tx, company, email);
  }
  if (successor)
    await sql`update register.survey_invitation as i set contact_id = ${successor.contactId}, mailed = false
      where contact_id = ${contactId} and campaign_id in (select id from register.campaign where closes_on >= ${civilDay(at)})
        and not exists (select from register.survey_invitation
          where campaign_id = i.campaign_id and contact_id = ${successor.contactId})`.execute(tx);
  await sql`update register.contact set deletion_id = ${newId(at)}, deleted_at = ${at}, billing = false
    where id in (${theirs}) and deleted_at is null`.execute(tx);
  return endAddresses(tx, [{ actorId: company.id, contactId, email, isRemoved: true }], { at, data });
}
