import { sql } from 'kysely';
import type { MailTopic } from '#kit/context/mail-topic.ts';

/** A request, its reminder and the notice of its closing do not leave once it is answered or withdrawn. */
export const unansweredTopic: MailTopic = {
  name: 'introduction.unanswered',
  holds: async ({ db }, { id }) => {
    const { rows } = await sql`select from register.introduction
      where id = ${id}::uuid and state = 'forwarded' and answer is null`.execute(db);
    return rows.length > 0;
  },
};
