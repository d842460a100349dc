import { sql } from 'kysely';
import type { LinkKind } from '#kit/context/link-kind.ts';
import type { MailTopic } from '#kit/context/mail-topic.ts';
import { isClosedLink } from './queries.ts';
import { hashColumn, linkTopicName } from './rules.ts';

/** Holds while the link that the message carries is neither revoked nor expired. */
export function linkTopic(kind: LinkKind): MailTopic {
  return {
    name: linkTopicName(kind),
    holds: async ({ db, now }, { id }) => {
      const { rows } = await sql`select 1 from ${sql.table(kind.table)} as link
        where ${sql.id(hashColumn(kind))} = ${id} and not ${isClosedLink(kind)}
          ${kind.lifetime ? sql`and expires_at > ${now()}` : sql``}`.execute(db);
      return rows.length > 0;
    },
  };
}
