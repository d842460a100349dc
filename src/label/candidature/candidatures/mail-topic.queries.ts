import { sql } from 'kysely';
import type { MailTopic } from '#kit/context/mail-topic.ts';

/** The deadline is still running. */
export const deadlineTopic: MailTopic = {
  name: 'label.deadline',
  holds: async ({ db }, { id }) => {
    const { rows } = await sql`select 1 from label.deadline where id = ${id} and ended_at is null`.execute(
      db,
    );
    return rows.length > 0;
  },
};
