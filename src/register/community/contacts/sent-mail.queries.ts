import { sql } from 'kysely';
import { civilDay } from '#kit/dates/instant.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';

const isNotDropped = sql`not exists (select from people.outbox_message where id = m.message_id and state = 'given_up' and failure <> 'unconfirmed')`;

/**
 * The day of the last dues reminder of each of these organisations that got one, by id. Merged profiles count together.
 * With `year`, only reminders about that year's dues count.
 */
export async function lastReminders(
  ctx: Reader,
  actorIds: readonly string[],
  year?: number,
): Promise<Map<string, string>> {
  const isOfYear = year ? sql`coalesce(m.dues_year, extract(year from m.at)::int) = ${year}` : sql`true`;
  const { rows } = await sql<{ id: string; at: Date }>`
    select coalesce(a.survivor_id, a.id) as id, max(m.at) as at
    from register.sent_mail as m join register.actor as a on a.id = m.actor_id
    where m.is_reminder and ${isOfYear} and ${owned(ctx, 'a')}
      and ${isNotDropped}
      and m.actor_id = any(${actorIds}::uuid[] || array(select id from register.actor where survivor_id = any(${actorIds}::uuid[])))
    group by 1`.execute(ctx.db);
  return new Map(rows.map((row) => [row.id, civilDay(row.at)]));
}

/** The same days, for every organisation that got a reminder. */
export async function lastRemindersByRank(ctx: Reader): Promise<{ rank: number; day: string }[]> {
  const { rows } = await sql<{ rank: number; at: Date }>`
    select kept.rank, max(m.at) as at
    from register.sent_mail as m join register.actor as a on a.id = m.actor_id
    join register.actor as kept on kept.id = coalesce(a.survivor_id, a.id)
    where m.is_reminder and ${isNotDropped} and ${owned(ctx, 'a')} group by 1`.execute(ctx.db);
  return rows.map(({ rank, at }) => ({ rank, day: civilDay(at) }));
}
