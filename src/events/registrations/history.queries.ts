import { sql } from 'kysely';
import { cached } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { found } from '#kit/http/stop.ts';
import { type HistorySubject, identityOfName, isSameOrganisation } from '#register/public.ts';

export interface Participation {
  readonly id: string;
  readonly slug: string;
  readonly title: string;
  readonly titleEn: string | null;
  readonly startsAt: Date;
  readonly isCancelled: boolean;
  /** The best among the organisation's people. */
  readonly state: 'attended' | 'registered' | 'waiting';
  /** Those who attended, or else those who registered. */
  readonly people: readonly string[];
}

/** The organisations that registrants gave, under each key of their names. */
const givenOrganisations = cached({
  dependsOn: ['events'],
  load: async ({ db }: Pick<Ctx, 'db'>) => {
    const { rows } = await sql<{ name: string }>`
      select distinct organisation as name from events.registration where organisation is not null`.execute(
      db,
    );
    const keyed = rows.flatMap(({ name }) => identityOfName(name).names.map((key) => ({ key, name })));
    return Map.groupBy(keyed, ({ key }) => key);
  },
});

/**
 * The territory's events to which one of an organisation's contacts registered, or somebody who gave its name. Its own people
 * can list any address as a contact, and anybody can give its name: they see a colleague's registration only if it has both.
 */
export async function participationsOf(
  ctx: Pick<Ctx, 'db' | 'territory'>,
  { ids, names, addresses = [], reader }: Omit<HistorySubject, 'addresses'> & Partial<HistorySubject>,
  limit: number,
): Promise<Participation[]> {
  const given = await givenOrganisations(ctx);
  const spellings = names
    .flatMap((name) => identityOfName(name).names.flatMap((key) => given.get(key) ?? []))
    .flatMap(({ name }) => (names.some((own) => isSameOrganisation(own, name)) ? name : []));
  const isNamed = sql`register.plain(r.organisation) = any(array(select register.plain(unnest(${[...names, ...spellings]}::text[]))))`;
  const isColleague = sql`r.email in (select email from register.contact where actor_id = any(${ids}::uuid[]) and deleted_at is null)`;
  const isTheirs = reader
    ? sql`r.email = ${reader.email} or ${isNamed} and ${isColleague}`
    : sql`r.email = any(${addresses}::text[]) or ${isNamed}`;
  const { rows } = await sql<Participation>`
    select e.id, e.slug, e.title, e.title_en as "titleEn", e.starts_at as "startsAt", e.state = 'cancelled' as "isCancelled",
      case when bool_or(r.attended) then 'attended' when bool_or(r.state = 'registered') then 'registered' else 'waiting' end as state,
      array_remove(coalesce(array_agg(r.name order by r.rank) filter (where r.attended), array_agg(r.name order by r.rank)), null) as people
    from events.registration as r join events.event as e on e.id = r.event_id
    where (${isTheirs})
      and r.state in ('registered', 'waiting') and e.territory_id = ${found(ctx.territory).id}
    group by e.id order by e.starts_at desc limit ${limit}`.execute(ctx.db);
  return rows;
}
