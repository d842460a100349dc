import { sql } from 'kysely';
import type { MailTopic } from '#kit/context/mail-topic.ts';

/** The team has not revoked the link. */
export const readingLinkTopic: MailTopic = {
  name: 'label.reading_link',
  holds: async ({ db }, { id }) => {
    const { rows } = await sql`select 1 from label.reading_link
      where id = ${id} and not exists (select from label.reading_end where link_id = ${id})`.execute(db);
    return rows.length > 0;
  },
};
