import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';

/** SQL: what the messages of one mailing share. A survey's have only their subject. */
export const mailingKey = sql<string>`coalesce(mailing_id::text, md5(subject))`;

/** SQL condition: this person wrote the message to a selection, and it waits. A notice that an action owes to somebody cannot be stopped. */
export function canBeStoppedBy({ mandates }: Viewer): RawBuilder<boolean> {
  return sql`state = 'waiting' and erased_at is null and (bulk or mailing_id is not null)
    and mandate_id = any(${mandates.map((one) => one.id)}::uuid[])`;
}

export interface WaitingMailing {
  readonly key: string;
  readonly subject: string;
  readonly writtenAt: Date;
  readonly count: number;
}

export async function listWaitingMailings(
  { db }: Pick<Ctx, 'db'>,
  viewer: Viewer,
): Promise<WaitingMailing[]> {
  const { rows } = await sql<WaitingMailing>`
    select ${mailingKey} as key, min(subject) as subject, max(created_at) as "writtenAt", count(*)::int as count
    from people.outbox_message where ${canBeStoppedBy(viewer)} group by 1 order by "writtenAt" desc, key limit 100`.execute(
    db,
  );
  return rows;
}

export interface RecentMailing {
  readonly key: string;
  readonly subject: string;
  readonly writtenAt: Date;
  /** Null once erased. */
  readonly sender: string | null;
  /** The given addresses that got it or an earlier one with such a subject, in lower case. */
  readonly addresses: readonly string[];
}

const recentDays = 21;

/** The territory's latest mailing that had one of these subjects and went to some of these addresses. */
export async function findRecentMailing(
  { db, territory, now }: Pick<Ctx, 'db' | 'territory' | 'now'>,
  subjects: readonly string[],
  addresses: readonly string[],
): Promise<RecentMailing | null> {
  if (subjects.length === 0) return null;
  const { rows } = await sql<RecentMailing>`
    select mailing_id as key, min(subject) as subject, max(m.created_at) as "writtenAt", min(sender.name) as sender,
      array_agg(distinct lower(recipient)) as addresses
    from people.outbox_message as m join people.mandate as held on held.id = m.mandate_id
    join people.person as sender on sender.id = held.person_id
    where held.organisation_id = ${territory?.id ?? null} and mailing_id is not null and m.state <> 'given_up' and m.erased_at is null
      and m.created_at > ${now()}::timestamptz - make_interval(days => ${recentDays})
      and subject in (select unnest(${subjects}::text[])) and lower(recipient) in (select unnest(${addresses}::text[]))
    group by mailing_id order by "writtenAt" desc, key`.execute(db);
  return rows[0] ? { ...rows[0], addresses: rows.flatMap((one) => one.addresses) } : null;
}

const lastMailingDays = 45;

/** The territory's last mailing of the past weeks, with the number of its messages that have left. */
export async function lastSentMailing({
  db,
  territory,
  now,
}: Pick<Ctx, 'db' | 'territory' | 'now'>): Promise<WaitingMailing | null> {
  const { rows } = await sql<WaitingMailing>`
    with last as (
      select mailing_id, subject, created_at from people.outbox_message
      where bulk and mailing_id is not null and state = 'sent' and erased_at is null
        and created_at > ${now()}::timestamptz - make_interval(days => ${lastMailingDays})
        and mandate_id in (select id from people.mandate where organisation_id = ${territory?.id ?? null})
      order by created_at desc limit 1)
    select mailing_id as key, subject, created_at as "writtenAt",
      (select count(*)::int from people.outbox_message as m
        where m.created_at >= last.created_at - interval '1 day' and m.mailing_id = last.mailing_id and m.state = 'sent') as count
    from last`.execute(db);
  return rows[0] ?? null;
}
