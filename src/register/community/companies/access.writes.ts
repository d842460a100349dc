import { sql } from 'kysely';
import { authorOf } from '#journal/record.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import type { CompanyRole } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { rowsAsJson } from '#kit/db/parameters.ts';
import type { SiteFrame } from '#kit/http/visit.ts';
import { aboutRole, isDemoAddress, signInLinkKind } from '#people/public.ts';
import { addMessages, authorAddress, grantCompanyRoles, newLink, storeLinks } from '#people/writes.ts';
import { companyPath, type ListedCompany } from './company.rules.ts';
import { invitationDays, invitationMail, newcomersMail } from './invitation.rules.ts';

export interface Guest {
  readonly company: ListedCompany;
  readonly name: string | null;
  /** In lower case. */
  readonly email: string;
  readonly role: CompanyRole;
}

export interface Inviter {
  /** A person's or a team's name, for the mail. */
  readonly name: string;
  readonly note?: string | null | undefined;
  readonly site: Pick<SiteFrame, 'publicUrl' | 'demo'>;
  readonly at: Date;
}

/** Makes contacts of those who are not. A company without a main contact gets the first as its main one. */
async function addContacts(tx: Tx, guests: readonly Guest[], at: Date): Promise<void> {
  const firsts = new Map(guests.toReversed().map((one) => [one.company.id, one]));
  const rows = guests.map((one) => ({
    id: newId(at),
    actorId: one.company.id,
    ids: one.company.ids,
    name: one.name,
    email: one.email,
    isFirst: firsts.get(one.company.id) === one,
  }));
  const known = sql`select from register.contact where actor_id = any(given.ids) and deleted_at is null`;
  await sql`insert into register.contact (id, actor_id, name, email, main, edited)
    select id, "actorId", name, email, "isFirst" and not exists (${known}), true
    from jsonb_to_recordset(${rowsAsJson(rows)}::jsonb)
      as given (id uuid, "actorId" uuid, ids uuid[], name text, email text, "isFirst" boolean)
    where not exists (${known} and email = given.email) on conflict do nothing`.execute(tx);
}

/** By address, the language in which these guests last asked to be listed. */
async function requestLanguages(tx: Tx, guests: readonly Guest[]): Promise<Map<string, Lang>> {
  const { rows } = await sql<{ email: string; lang: Lang }>`select email, lang from register.submission
    where email = any(${guests.map((one) => one.email)}::text[]) and state <> 'refused' order by at`.execute(
    tx,
  );
  return new Map(rows.map((row) => [row.email, row.lang]));
}

/** Names the guests to their company's present managers, other than the author. Call it before they get their role. */
export async function tellManagers(
  tx: Tx,
  guests: readonly Guest[],
  { name, site, at }: Inviter,
): Promise<void> {
  const { rows } = await sql<{ id: string; email: string; role: CompanyRole }>`
    select m.organisation_id as id, p.email, m.role from people.mandate as m join people.person as p on p.id = m.person_id
    where m.organisation_id = any(${guests.flatMap((one) => one.company.ids)}::uuid[]) and p.email is not null
      and (m.ends_on is null or m.ends_on > ${civilDay(at)}::date)`.execute(tx);
  const byProfile = Map.groupBy(rows, (row) => row.id);
  const author = await authorAddress(tx);
  const messages = [...Map.groupBy(guests, (one) => one.company.id).values()].flatMap((own) => {
    const { company } = present(own[0], 'a group has a guest');
    const holders = company.ids.flatMap((id) => byProfile.get(id) ?? []);
    const newcomers = own.filter(
      ({ email, role }) => !holders.some((one) => one.email === email && one.role === role),
    );
    if (newcomers.length === 0) return [];
    const managers = holders.filter((one) => one.role === 'company_manager' && one.email !== author);
    const mail = newcomersMail({ company, inviter: name, publicUrl: site.publicUrl }, newcomers);
    return [...new Set(managers.map((one) => one.email))].map((recipient) => ({
      ...mail,
      recipient,
      companyId: company.id,
      at,
    }));
  });
  await addMessages(tx, messages);
}

/**
 * Gives these people the company's pages at once, lists them among its contacts, mails each an invitation and tells its managers.
 * The caller has shown their names and addresses, and checked the right and `mayInvite`. Answers the id of each message.
 */
export async function invitePeople(tx: Tx, guests: readonly Guest[], inviter: Inviter): Promise<string[]> {
  if (guests.length === 0) return [];
  const { at, site, note } = inviter;
  await tellManagers(tx, guests, inviter);
  await addContacts(tx, guests, at);
  const languages = await requestLanguages(tx, guests);
  const grants = guests.map(({ company, name, email, role }) => ({
    companyId: company.id,
    companyName: company.name,
    name: name ?? email,
    email,
    role,
    lang: languages.get(email),
  }));
  const accounts = await grantCompanyRoles(tx, grants, {
    at,
    grantedBy: authorOf(tx)?.mandateId ?? 'sign-up',
  });
  const invited = guests.map((guest) => {
    const { personId, hasOtherRoles } = present(accounts.get(guest.email), 'each guest has an account');
    // A week-long link must not open an account that can do more.
    const link = hasOtherRoles ? null : newLink(signInLinkKind, at, { days: invitationDays });
    return { ...guest, personId, link, demo: site.demo && isDemoAddress(guest.email) };
  });
  await storeLinks(
    tx,
    invited.flatMap(({ link, personId, company, demo }) =>
      link ? { link, person_id: personId, return_path: companyPath(company), demo, created_at: at } : [],
    ),
  );
  const { publicUrl } = site;
  const replyTo = await authorAddress(tx);
  return addMessages(
    tx,
    invited.map(({ company, name, email, link, demo }) => ({
      about: (['company_manager', 'company_member'] as const).map((role) =>
        aboutRole({ organisationId: company.id, role }),
      ),
      ...invitationMail({
        company,
        name,
        secret: link?.secret ?? null,
        inviter: inviter.name,
        note,
        publicUrl,
      }),
      recipient: email,
      companyId: company.id,
      // It holds a sign-in link, so it is not among the inviter's own messages.
      from: 'site' as const,
      ...(replyTo && { replyTo }),
      ...(link && { usefulUntil: link.expiresAt }),
      confidential: !demo,
      keepsText: true,
      at,
    })),
  );
}
