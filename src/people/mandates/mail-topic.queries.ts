import { sql } from 'kysely';
import { type MailAbout, type MailTopic, mailAbout } from '#kit/context/mail-topic.ts';
import type { Role } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';

/** The recipient holds this role, or is still to hold it. */
export const roleTopic: MailTopic = {
  name: 'role.held',
  holds: async ({ db, now }, { id, version, recipient }) => {
    const { rows } = await sql`select 1 from people.mandate join people.person on person.id = person_id
      where email = ${recipient} and organisation_id = ${id} and role = ${version}
        and (ends_on is null or ends_on > greatest(starts_on, ${civilDay(now())}::date))`.execute(db);
    return rows.length > 0;
  },
};

/** The `about` of a message that its recipient gets only for holding this role. */
export function aboutRole({
  organisationId,
  role,
}: {
  readonly organisationId: string;
  readonly role: Role;
}): MailAbout {
  return mailAbout(roleTopic, organisationId, role);
}
