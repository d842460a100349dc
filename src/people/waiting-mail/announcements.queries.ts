import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { type MailAbout, type MailTopic, mailAbout } from '#kit/context/mail-topic.ts';
import { aboutAnnouncement, announcementTopicName } from './announcements.rules.ts';

/** The action that undoes an announcement drops its mail. */
export const announcementTopic: MailTopic = { name: announcementTopicName, holds: async () => true };

export const latestTopic: MailTopic = {
  name: 'latest',
  holds: async ({ db }, { id, recipient, queuedAt }) => {
    const { rows } = await sql`select from people.outbox_message
      where about @> ${JSON.stringify([aboutLatest(id)])}::jsonb and lower(recipient) = ${recipient}
        and created_at > ${queuedAt} limit 1`.execute(db);
    return rows.length === 0;
  },
};

/** The `about` of a message that does not leave once its recipient has a later one with this key. */
export function aboutLatest(key: string): MailAbout {
  return mailAbout(latestTopic, key);
}

/** Those of these keys whose announcement was retracted. */
export async function retractedAmong({ db }: Pick<Ctx, 'db'>, keys: readonly string[]): Promise<Set<string>> {
  const asked = keys.map((key) => ({ key, wanted: [aboutAnnouncement(key, 'retracted')] }));
  const { rows } = await sql<{ key: string }>`select key
    from jsonb_to_recordset(${JSON.stringify(asked)}::jsonb) as asked (key text, wanted jsonb)
    where exists (select from people.outbox_message where about @> wanted)`.execute(db);
  return new Set(rows.map((row) => row.key));
}
