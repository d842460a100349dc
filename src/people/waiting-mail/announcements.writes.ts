import { type RawBuilder, sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';
import {
  type Announcement,
  type AnnouncementState,
  aboutAnnouncement,
  announcementTopicName,
} from './announcements.rules.ts';
import { dropMessages } from './writes.ts';

/** A condition on `people.outbox_message`: it names one of these keys, in this state. */
export function announcing(keys: readonly string[], state: AnnouncementState = null): RawBuilder<boolean> {
  const wanted = keys.map((key) => JSON.stringify([aboutAnnouncement(key, state)]));
  return sql`about @> any(${wanted}::text[]::jsonb[])`;
}

/** A row for each message and key, the oldest first. The recipient is the address that has replaced the message's, if any. */
export async function lockAnnouncements(tx: Tx, keys: readonly string[]): Promise<Announcement[]> {
  if (keys.length === 0) return [];
  const { rows } = await sql<Announcement>`
    select m.id, key, keys, subject, created_at as "queuedAt", confidential, kept_text is not null as "keepsText",
      company_id as "companyId", mandate_id as "mandateId", office_role as role, m.organisation_id as "organisationId",
      state in ('sent', 'sending') or failure is not distinct from 'unconfirmed' as "hasLeft", state = 'given_up' as "hasFailed",
      coalesce((select email from people.former_address as former
        where former_email = lower(recipient) and former.at >= created_at and (former.organisation_id is null or former.organisation_id =
          coalesce((select organisation_id from people.mandate where id = mandate_id), m.organisation_id))
        order by former.at limit 1), recipient) as recipient
    from people.outbox_message as m,
      lateral (select array(select one ->> 'id' from jsonb_array_elements(about) as one
        where one ->> 'topic' = ${announcementTopicName} and one ->> 'version' is null) as keys) as announced,
      unnest(keys) as key
    where ${announcing(keys)} and key = any(${keys}::text[]) and recipient <> ''
    order by created_at for update of m`.execute(tx);
  return rows;
}

/**
 * Marks these announcements as undone, and drops the unsent messages that announce nothing else. Answers those that their recipient
 * has, or will still get.
 */
export async function withdrawAnnouncements(tx: Tx, keys: readonly string[]): Promise<Announcement[]> {
  const all = await lockAnnouncements(tx, keys);
  if (all.length === 0) return [];
  await sql`update people.outbox_message set about = (
      select jsonb_agg(case when one ->> 'topic' = ${announcementTopicName} and one ->> 'id' = any(${keys}::text[])
        then one || '{"version": "retracted"}' else one end) from jsonb_array_elements(about) as one)
    where id = any(${all.map((one) => one.id)}::uuid[])`.execute(tx);
  const undone = new Set(keys);
  const untrue = new Set(all.filter((one) => one.keys.every((key) => undone.has(key))).map((one) => one.id));
  await dropMessages(tx, sql`body <> '' and id = any(${[...untrue]}::uuid[])`, 'outdated');
  return all.filter((one) => one.hasLeft || !untrue.has(one.id));
}
