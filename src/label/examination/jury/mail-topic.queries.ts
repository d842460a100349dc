import { sql } from 'kysely';
import type { MailTopic } from '#kit/context/mail-topic.ts';

/** The recipient's invitation stands. A stored message may name the session in its place. */
export const expertInvitedTopic: MailTopic = {
  name: 'label.expert_invited',
  holds: async ({ db }, { id, recipient }) => {
    const { rows } = await sql`select 1 from label.jury_invitation join people.person on person.id = expert_id
      where ${id}::uuid in (jury_invitation.id, session_id) and email = ${recipient} and ended_at is null`.execute(
      db,
    );
    return rows.length > 0;
  },
};

/** The recipient still has a candidature to review in this session. */
export const expertAssignedTopic: MailTopic = {
  name: 'label.expert_assigned',
  holds: async ({ db }, { id, recipient }) => {
    const { rows } = await sql`select 1 from label.assignment join people.person on person.id = expert_id
      where session_id = ${id} and email = ${recipient} and ended_at is null`.execute(db);
    return rows.length > 0;
  },
};
