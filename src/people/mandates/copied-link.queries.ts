import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Mandate, Role, Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';

/** By role, those whose holder may copy a link for it. No role that votes, signs or gives a second approval is here. */
const inviters: Partial<Record<Role, readonly Role[]>> = {
  administrator: ['administrator'],
  territory_lead: ['territory_lead'],
  territory_editor: ['territory_lead', 'territory_editor'],
  territory_writer: ['territory_lead'],
};

/** The mandates that a link copied by this viewer would open. None unless the account is unused and they gave it all its roles. */
export async function copiableMandates(
  { db, now }: Pick<Ctx, 'db' | 'now'>,
  viewer: Viewer,
  personId: string,
): Promise<string[]> {
  const { rows } = await sql<Pick<Mandate, 'id' | 'role' | 'organisationId'>>`
    select m.id, m.role, m.organisation_id as "organisationId" from people.mandate as m join people.person as p on p.id = m.person_id
    where p.id = ${personId} and p.standing = 'user' and p.email is not null
      and (m.ends_on is null or m.ends_on > ${civilDay(now())}::date)
      and not exists (select from people.mandate where person_id = p.id and granted_by <> all(${viewer.mandates.map((one) => one.id)}::text[]))
      and not exists (select from people.session where person_id = p.id)
      and not exists (select from journal.entry where subject = 'people/person/' || p.id and event = 'session.opened')`.execute(
    db,
  );
  return rows
    .filter(({ role, organisationId }) =>
      viewer.mandates.some(
        (own) => own.organisationId === organisationId && inviters[role]?.includes(own.role),
      ),
    )
    .map((row) => row.id);
}
