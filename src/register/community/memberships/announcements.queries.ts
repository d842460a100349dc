import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { among } from '#kit/db/parameters.ts';
import { announcementTopic } from '#people/public.ts';
import { duesTopic } from './mail-topics.queries.ts';

export const isUntold: RawBuilder<boolean> = sql`deleted_at is null and (announced in ('nothing', 'changed') or (announced = 'member' and paid))`;

/** Those of these companies that the job is about to tell of a membership or a payment. */
export async function untoldAmong(ctx: Ctx, actorIds: readonly string[]): Promise<string[]> {
  if (actorIds.length === 0) return [];
  const thisYear = Number(civilDay(ctx.now()).slice(0, 4));
  const { rows } = await sql<{ id: string }>`select a.id from register.actor as a
    where ${among('a.id', actorIds)} and a.active_until is null and a.id in (
      select register.survivor(actor_id) from register.membership
      where ${isUntold} and case announced when 'nothing' then year >= ${thisYear} else dues_cents > 0 end)`.execute(
    ctx.db,
  );
  return rows.map((row) => row.id);
}

/** The memberships that a mail announces, and that were deleted or undone since. */
export async function deletedSinceMailed({ db }: Pick<Ctx, 'db'>): Promise<string[]> {
  const { rows } = await sql<{ id: string }>`select distinct dues ->> 'id' as id
    from people.outbox_message, jsonb_array_elements(about) as dues
    where about @> ${JSON.stringify([{ topic: duesTopic.name }, { topic: announcementTopic.name, version: null }])}::jsonb and recipient <> ''
      and dues ->> 'topic' = ${duesTopic.name}
      and not exists (select from register.membership where id = (dues ->> 'id')::uuid and deleted_at is null)`.execute(
    db,
  );
  return rows.map((row) => row.id);
}
