import { type RawBuilder, sql } from 'kysely';
import { compareTexts } from '#kit/cache/sorted-rows.ts';
import type { NafCode } from '#sirene/public.ts';
import { cachedCounts, cachedRows, type Those } from '../core/cache.queries.ts';
import { isInferredLayer } from '../core/inferred-layer.queries.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import { codesOf, type Kind, kinds } from '../core/vocabulary.rules.ts';
import { oldestFresh } from './review.rules.ts';

/** SQL condition: `a` is a listed actor of which no source and nobody has said anything for too long, on that day. */
function isStale(ctx: Reader, today: string): RawBuilder<boolean> {
  const limits = codesOf(kinds).map(
    (kind) => sql`when ${sql.lit(kind)} then ${oldestFresh(kind, today)}::date`,
  );
  const limit = sql`case a.kind ${sql.join(limits, sql` `)} end`;
  // One recent value is enough, so an actor's others are not read.
  return sql`a.state = 'listed' and ${owned(ctx, 'a')} and coalesce(
    (select false from register.standing_value as v
      where actor_id = a.id and read_on >= ${limit} and not ${isInferredLayer('v')} limit 1),
    a.id not in (select a.id from register.standing_confirmation as c join register.actor as a on a.id = c.actor_id
      where c.confirmed_on >= ${limit}))`;
}

async function readStale(ctx: Reader, those: Those, today: string): Promise<StaleActor[]> {
  const { rows } = await sql<StaleActor>`
    select a.id, a.slug, a.name, a.kind, greatest(v.day, c.day)::text as day
    from register.actor as a
    left join (select actor_id, max(read_on) as day from register.standing_value as one
      where ${those('actor_id')} and not ${isInferredLayer('one')} group by actor_id) as v on v.actor_id = a.id
    left join (select actor_id, max(confirmed_on) as day from register.standing_confirmation
      where ${those('actor_id')} group by actor_id) as c on c.actor_id = a.id
    where ${isStale(ctx, today)} and ${those('a.id')}`.execute(ctx.db);
  return rows;
}

/** The last day on which a source was read of this actor, or somebody confirmed it; null where none ever was. */
export async function lastConfirmed(ctx: Reader, slug: string): Promise<string | null> {
  const { rows } = await sql<{ day: string | null }>`
    select greatest(
      (select max(v.read_on) from register.standing_value as v where v.actor_id = a.id and not ${isInferredLayer('v')}),
      (select max(c.confirmed_on) from register.standing_confirmation as c where c.actor_id = a.id))::text as day
    from register.actor as a where a.slug = ${slug}`.execute(ctx.db);
  return rows[0]?.day ?? null;
}

export interface StaleActor {
  readonly id: string;
  readonly slug: string;
  readonly name: string;
  readonly kind: Kind;
  readonly day: string | null;
}

export interface StaleList {
  readonly actors: readonly StaleActor[];
  /** How many are to be looked at, kind by kind, whatever the filter. */
  readonly counts: ReadonlyMap<Kind, number>;
  readonly page: number;
  readonly pages: number;
}

const pageSize = 50;

/** How many profiles of each kind are to be looked at again on that day. */
export const countStale = cachedCounts(
  (ctx: Reader, those: Those, today: string) => sql<{ rank: number; value: Kind }>`
    select a.rank, a.kind as value from register.actor as a where ${isStale(ctx, today)} and ${those('a.id')}`,
);

const staleRows = cachedRows(readStale, {
  compare: (a, b) => compareTexts(a.day ?? '', b.day ?? '') || compareTexts(a.slug, b.slug),
});

/** Profiles to be looked at again on that day, the oldest first. */
export async function listStale(
  ctx: Reader,
  today: string,
  kind: Kind | null,
  page: number,
): Promise<StaleList> {
  const [actors, counts] = await Promise.all([staleRows(ctx, today), countStale(ctx, today)]);
  const those = kind === null ? actors : actors.filter((one) => one.kind === kind);
  const pages = Math.max(1, Math.ceil(those.length / pageSize));
  const at = Math.min(page, pages);
  return { actors: those.slice((at - 1) * pageSize, at * pageSize), counts, page: at, pages };
}

export interface ConfirmationTold {
  readonly id: string;
  readonly on: string;
  readonly lookedAt: string;
  readonly url: string | null;
}

/** What people said was still right of this actor, the newest first. */
export async function confirmationsOf(ctx: Reader, slug: string): Promise<ConfirmationTold[]> {
  const { rows } = await sql<ConfirmationTold>`
    select c.id, c.confirmed_on::text as on, c.looked_at as "lookedAt", c.url
    from register.standing_confirmation as c join register.actor as a on a.id = c.actor_id
    where a.slug = ${slug} order by c.at desc limit 20`.execute(ctx.db);
  return rows;
}

export interface ActivityRead {
  readonly naf: NafCode;
  readonly edition: string;
  readonly day: string;
}

/** The activity of the unit that an actor carries, one code a nomenclature, each with the edition it was read in. */
export async function activitiesOf(ctx: Reader, slug: string): Promise<ActivityRead[]> {
  const { rows } = await sql<NafCode & { edition: string; day: string }>`
    select * from (select distinct on (r.nomenclature) r.content as code, r.nomenclature, r.edition_title as edition,
        r.edition_day::text as day, r.rank
      from register.standing_reading as r join register.actor as a on a.id = r.actor_id and a.siren = r.siren
      where a.slug = ${slug} and r.aspect = 'activity' order by r.nomenclature, r.rank desc) as one
    order by rank desc`.execute(ctx.db);
  return rows.map(({ code, nomenclature, edition, day }) => ({ naf: { code, nomenclature }, edition, day }));
}
