// The accounts and roles of companies' people. The register decides who gets them.

import { sql } from 'kysely';
import type { JournalEvent } from '#journal/record.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { type CompanyRole, companyRoles } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { rowsAsJson } from '#kit/db/parameters.ts';

export interface CompanyGrant {
  /** The actor's id, which is also that of its organisation. */
  readonly companyId: string;
  readonly companyName: string;
  /** For a new account: a known one keeps its name. */
  readonly name: string;
  readonly email: string;
  readonly role: CompanyRole;
  /** For a new account: the language of its mail until it signs in. */
  readonly lang?: Lang | undefined;
}

export interface CompanyAccount {
  readonly personId: string;
  /** It holds or held a role that is not a company's. */
  readonly hasOtherRoles: boolean;
}

/** Creates the organisations, accounts and mandates that are missing. Answers the accounts by address. */
export async function grantCompanyRoles(
  tx: Tx,
  grants: readonly CompanyGrant[],
  { at, grantedBy }: { readonly at: Date; readonly grantedBy: string },
): Promise<Map<string, CompanyAccount>> {
  const rows = grants.map((one) => ({ ...one, personId: newId(at), mandateId: newId(at) }));
  const given = sql`jsonb_to_recordset(${rowsAsJson(rows)}::jsonb)
    as given ("companyId" uuid, "companyName" text, name text, email text, role text, "personId" uuid, "mandateId" uuid, lang text)`;
  await sql`insert into people.organisation (id, slug, name, kind)
    select "companyId", 'entreprise-' || "companyId", "companyName", 'company' from ${given} on conflict do nothing`.execute(
    tx,
  );
  await sql`insert into people.person (id, name, email, standing, created_at, sign_in_lang)
    select "personId", name, email, 'user', ${at}::timestamptz, lang from ${given} on conflict (email) do nothing`.execute(
    tx,
  );
  await sql`insert into people.mandate (id, person_id, organisation_id, role, starts_on, granted_by)
    select "mandateId", person.id, "companyId", role, ${civilDay(at)}::date, ${grantedBy}::text
    from ${given} join people.person on person.email = given.email on conflict do nothing`.execute(tx);
  const accounts = await sql<CompanyAccount & { email: string }>`
    select email, id as "personId", exists (select from people.mandate
      where person_id = person.id and role <> all(${companyRoles}::text[])) as "hasOtherRoles"
    from people.person where email = any(${grants.map((one) => one.email)}::text[])`.execute(tx);
  return new Map(accounts.rows.map(({ email, ...account }) => [email, account]));
}

/** Ends today every role that the holder of this address has in these organisations. Answers the events to journal. */
export async function endRolesIn(
  tx: Tx,
  email: string,
  organisationIds: readonly string[],
  at: Date,
): Promise<JournalEvent[]> {
  const lastDay = sql`greatest(starts_on, ${civilDay(at)}::date)`;
  const { rows } = await sql<{ id: string }>`update people.mandate set ends_on = ${lastDay}
    where person_id = (select id from people.person where email = ${email})
      and organisation_id = any(${organisationIds}::uuid[]) and (ends_on is null or ends_on > ${lastDay})
    returning id`.execute(tx);
  return rows.map(({ id }) => ({ event: 'mandate.ended', subject: `people/mandate/${id}` }));
}
