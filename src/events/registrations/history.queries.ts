import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { found } from '#kit/http/stop.ts';
import type { HistorySubject } from '#register/public.ts';

export interface Participation {
  readonly id: string;
  readonly title: string;
  readonly startsAt: Date;
  readonly isCancelled: boolean;
  /** The best among the organisation's people. */
  readonly state: 'attended' | 'registered' | 'waiting';
  /** Those who attended, or else those who registered. */
  readonly people: readonly string[];
}

/**
 * The territory's events to which one of an organisation's contacts registered, or somebody who gave exactly its name. Its own people
 * can list any address as a contact, and anybody can give its name: they see a colleague's registration only if it has both.
 */
export async function participationsOf(
  ctx: Pick<Ctx, 'db' | 'territory'>,
  { ids, names, addresses = [], reader }: Omit<HistorySubject, 'addresses'> & Partial<HistorySubject>,
  limit: number,
): Promise<Participation[]> {
  const isNamed = sql`register.plain(r.organisation) = any(array(select register.plain(unnest(${names}::text[]))))`;
  const isColleague = sql`r.email in (select email from register.contact where actor_id = any(${ids}::uuid[]) and deleted_at is null)`;
  const isTheirs = reader
    ? sql`r.email = ${reader.email} or ${isNamed} and ${isColleague}`
    : sql`r.email = any(${addresses}::text[]) or ${isNamed}`;
  const { rows } = await sql<Participation>`
    select e.id, e.title, e.starts_at as "startsAt", e.state = 'cancelled' as "isCancelled",
      case when bool_or(r.attended) then 'attended' when bool_or(r.state = 'registered') then 'registered' else 'waiting' end as state,
      array_remove(coalesce(array_agg(r.name order by r.rank) filter (where r.attended), array_agg(r.name order by r.rank)), null) as people
    from events.registration as r join events.event as e on e.id = r.event_id
    where (${isTheirs})
      and r.state in ('registered', 'waiting') and e.territory_id = ${found(ctx.territory).id}
    group by e.id order by e.starts_at desc limit ${limit}`.execute(ctx.db);
  return rows;
}
