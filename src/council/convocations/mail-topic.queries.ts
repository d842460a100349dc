import { sql } from 'kysely';
import type { MailTopic } from '#kit/context/mail-topic.ts';

/** The convocation's sitting is neither cancelled nor over. */
export const convocationTopic: MailTopic = {
  name: 'council.convocation',
  holds: async ({ db }, { id }) => {
    const { rows } =
      await sql`select 1 from council.convocation as c join council.sitting as s on s.id = c.sitting_id
      where c.id = ${id} and s.state not in ('cancelled', 'closed')`.execute(db);
    return rows.length > 0;
  },
};
