// The link between an applicant organisation and the company that it is.
import { sql } from 'kysely';
import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { enterOrganisation, openMandate } from '#people/writes.ts';
import type { OwnCompany } from './company.rules.ts';

export type LinkState = 'proposed' | 'confirmed' | 'refused';

/** A second confirmed link of one organisation violates `applicant_linked_once`. The journal does not show the event's author. */
export async function linkApplicant(
  tx: Tx,
  { organisationId, actorId }: { readonly organisationId: string; readonly actorId: string },
  state: LinkState,
  at: Date,
): Promise<JournalEvent> {
  await sql`insert into register.applicant_link (organisation_id, actor_id, state, at)
    values (${organisationId}, ${actorId}, ${state}, ${at})
    on conflict (organisation_id, actor_id) do update set state = excluded.state`.execute(tx);
  return { event: 'applicant_link.saved', subject: `register/applicant/${newId(at)}` };
}

/** Refuses the organisation's links to any of the company's profiles. */
export async function unlinkApplicant(
  tx: Tx,
  organisationId: string,
  { ids }: Pick<OwnCompany, 'ids'>,
): Promise<void> {
  await sql`update register.applicant_link set state = 'refused'
    where organisation_id = ${organisationId} and actor_id = any(${ids}::uuid[])`.execute(tx);
}

/**
 * For a SIRET or a SIREN that this person typed: proposes the link in the inbox of each territory that lists that legal unit, which
 * gives nobody more to read. It is confirmed at once if the person already has a role in that company.
 */
export async function proposeApplicant(
  tx: Tx,
  { organisationId, personId, siret }: Readonly<Record<'organisationId' | 'personId' | 'siret', string>>,
  at: Date,
): Promise<void> {
  const today = civilDay(at);
  await sql`insert into register.applicant_link (organisation_id, actor_id, state, at)
    select ${organisationId}::uuid, id, case when is_own then 'confirmed' else 'proposed' end, ${at}::timestamptz
    from (select *, bool_or(is_own) over () as has_own from (
      select a.id, exists (select from people.mandate as m where m.person_id = ${personId}
        and register.survivor(m.organisation_id) = a.id and m.starts_on <= ${today} and (m.ends_on is null or m.ends_on > ${today})) as is_own
      from register.actor as a where a.siren = ${siret.slice(0, 9)} and a.state = 'listed') as listed) as found
    where is_own = has_own
      and not exists (select from register.applicant_link where organisation_id = ${organisationId} and state = 'confirmed')
    order by id on conflict do nothing`.execute(tx);
}

/**
 * The applicant organisation from which this person applies for their company: the first that they have a role in, or else a new one,
 * linked to the company, that they alone read until they share it.
 */
export async function openCompanyApplicant(
  tx: Tx,
  company: OwnCompany,
  { at, grantedBy }: { readonly at: Date; readonly grantedBy: string },
): Promise<string> {
  const { personId } = company.reader;
  const today = civilDay(at);
  // Two requests at once would otherwise make two.
  await sql`select from people.person where id = ${personId} for no key update`.execute(tx);
  const { rows } = await sql<{ id: string }>`
    select organisation_id as id from register.applicant_link join people.mandate using (organisation_id)
    where actor_id = any(${company.ids}::uuid[]) and state = 'confirmed' and person_id = ${personId}
      and starts_on <= ${today} and (ends_on is null or ends_on > ${today}) order by 1 limit 1`.execute(tx);
  if (rows[0]) return rows[0].id;
  const id = newId(at);
  await enterOrganisation(tx, { slug: `demandeur-${id}`, name: company.name, kind: 'applicant' }, at, id);
  await openMandate(
    tx,
    { personId, organisationId: id, role: 'beneficiary', startsOn: today, grantedBy },
    at,
  );
  await linkApplicant(tx, { organisationId: id, actorId: company.id }, 'confirmed', at);
  return id;
}
