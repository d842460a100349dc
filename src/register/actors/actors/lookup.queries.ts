import { sql } from 'kysely';
import { sha256 } from '#kit/base/ids.ts';
import { runStepsWithPauses, sortInSteps } from '#kit/base/steps.ts';
import { shareValues } from '#kit/cache/share-values.ts';
import { compareTexts } from '#kit/cache/sorted-rows.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { prepared } from '#kit/db/connection.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { idArray, rowsOf } from '#kit/db/parameters.ts';
import type { ActorName } from '../core/actor.rules.ts';
import { type Those, thoseInBatches } from '../core/cache.queries.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import { listedFor } from '../core/visibility.queries.ts';
import type { Visibility } from '../core/visibility.rules.ts';
import { isCompanyKind } from '../figures/data/fact.rules.ts';
import type { RegisterTables } from '../model/tables.ts';
import type { KnownActor } from './known-actor.rules.ts';
import { ActorIndex } from './name-index.rules.ts';

/** The actor listed at this address; null for nobody, and for who was withdrawn. */
export async function listedActor(
  db: ReadDb,
  slug: string,
): Promise<{ readonly id: string; readonly name: string } | null> {
  if (!/^[a-z0-9-]+$/.test(slug)) return null;
  const row = await db
    .withTables<RegisterTables>()
    .selectFrom('register.actor')
    .select(['id', 'name'])
    .where('slug', '=', slug)
    .where('state', '=', 'listed')
    .executeTakeFirst();
  return row ?? null;
}

export interface NamedActor extends ActorName {
  readonly id: string;
}

/** For a refusal: the link to type for each of these profiles, and what tells it from the others. */
export async function describeNamesakes(
  db: ReadDb,
  actors: readonly { readonly id: string }[],
): Promise<string> {
  const { rows } = await sql<{ slug: string; details: string }>`
    select slug, concat_ws(', ', name, commune, 'SIREN ' || siren, website) as details from register.actor
    where id = any(${idArray(actors.map((one) => one.id))}) order by slug collate "C" limit 20`.execute(db);
  return rows.map(({ slug, details }) => `/acteurs/${slug} (${details})`).join(', ');
}

/** A profile as an act on it needs it, whatever became of it. */
export interface ProfileNow {
  readonly id: string;
  readonly slug: string;
  readonly name: string;
  readonly state: 'listed' | 'withdrawn' | 'merged';
  readonly visibility: Visibility;
  readonly siren: string | null;
  /** The slug of the one it was merged into, at the end of the chain. */
  readonly survivor: string | null;
}

/** The profiles of these slugs, by slug. */
export async function profilesNow(
  ctx: Reader,
  slugs: readonly string[],
): Promise<ReadonlyMap<string, ProfileNow>> {
  const wanted = slugs.filter((slug) => /^[a-z0-9-]+$/.test(slug));
  const { rows } =
    await sql<ProfileNow>`${prepared} select a.id, a.slug, a.name, a.state, a.visibility, a.siren, s.slug as survivor
    from register.actor as a left join register.actor as s on s.id = a.survivor_id
    where a.slug = any(string_to_array((select ${wanted.join()}::text), ',')) and ${owned(ctx, 'a')}`.execute(
      ctx.db,
    );
  return new Map(rows.map((row) => [row.slug, row]));
}

/**
 * The fingerprint of all that the pages of these profiles show: values, choices, links, state. What a person confirms is what they
 * read: when it moved since, nothing is done and it is drawn again.
 */
export async function profilesPrint(db: ReadDb, ids: readonly string[]): Promise<string> {
  const { rows } = await sql<{ line: string }>`
    select a.id || ' ' || a.state as line from register.actor as a where a.id = any(${idArray(ids)})
    union all select v.actor_id || ' value ' || v.id from register.standing_value as v where v.actor_id = any(${idArray(ids)})
    union all select c.actor_id || ' choice ' || c.field || ' ' || coalesce(c.value_id::text, '')
      from register.standing_choice as c where c.actor_id = any(${idArray(ids)})
    union all select 'link ' || r.id || ' ' || r.from_id || ' ' || r.to_id from register.standing_relation as r
      where r.from_id = any(${idArray(ids)}) or r.to_id = any(${idArray(ids)})
    order by 1`.execute(db);
  return sha256(rows.map((row) => row.line).join('\n'));
}

/** The names of actors by slug, for pages that mention some; a slug that nobody bears is absent, one merged names who stands for it. */
export async function actorNames(
  ctx: Reader,
  slugs: readonly string[],
): Promise<ReadonlyMap<string, string>> {
  if (slugs.length === 0) return new Map();
  const { rows } = await sql<{
    slug: string;
    name: string;
  }>`select asked.slug, a.name from register.actor as asked
    join register.actor as a on a.id = coalesce(asked.survivor_id, asked.id) and ${listedFor(ctx, 'a')}
    where asked.slug = any(${slugs}::text[])`.execute(ctx.db);
  return new Map(rows.map((row) => [row.slug, row.name]));
}

/** The SIREN of actors by slug, one merged standing for the others unless it bought them; absent where it is not known. */
export async function actorSirens(
  ctx: Pick<Ctx, 'db'>,
  slugs: readonly string[],
): Promise<ReadonlyMap<string, string>> {
  if (slugs.length === 0) return new Map();
  const { rows } = await sql<{ slug: string; siren: string }>`select asked.slug, a.siren
    from register.actor as asked join register.actor as a on a.id = register.holder(asked.id)
    where asked.slug = any(${slugs}::text[]) and a.siren is not null`.execute(ctx.db);
  return new Map(rows.map((row) => [row.slug, row.siren]));
}

/** The slug of the profile that this one was merged into, at the end of the chain; null for one that was not merged. */
export async function survivorOf(ctx: Reader, slug: string): Promise<string | null> {
  if (!/^[a-z0-9-]+$/.test(slug)) return null;
  const { rows } = await sql<{ slug: string }>`${prepared} select a.slug from register.actor as asked
    join register.actor as a on a.id = asked.survivor_id and ${listedFor(ctx, 'a')} where asked.slug = ${slug}`.execute(
    ctx.db,
  );
  return rows[0]?.slug ?? null;
}

/**
 * The slug of the profile that holds what this one earned. A company that was merged into its buyer stays its own holder.
 * Null when no listed profile stands for it.
 */
export async function holderOf(ctx: Reader, slug: string): Promise<string | null> {
  if (!/^[a-z0-9-]+$/.test(slug)) return null;
  const { rows } = await sql<{ slug: string }>`
    select (select slug from register.actor where id = register.holder(asked.id)) as slug from register.actor as asked
    join register.actor as a on a.id = coalesce(asked.survivor_id, asked.id) and ${listedFor(ctx, 'a')}
    where asked.slug = ${slug}`.execute(ctx.db);
  return rows[0]?.slug ?? null;
}

/** When an actor left the list; null for who is on it, and for whom nobody ever named. */
export async function withdrawnAt(ctx: Reader, slug: string): Promise<Date | null> {
  if (!/^[a-z0-9-]+$/.test(slug)) return null;
  const row = await ctx.db
    .withTables<RegisterTables>()
    .selectFrom('register.actor')
    .select('withdrawn_at')
    .where(sql<boolean>`id = (select coalesce(survivor_id, id) from register.actor where slug = ${slug})`)
    .where('state', '=', 'withdrawn')
    .executeTakeFirst();
  return row?.withdrawn_at ?? null;
}

export type WithdrawalCause = 'archived' | 'asked to leave' | 'list undone';

/** Why a withdrawn actor, or the one it was merged into, left the list. */
export async function whyWithdrawn(ctx: Reader, slug: string): Promise<WithdrawalCause> {
  const { rows } = await sql<{ cause: WithdrawalCause | null }>`
    select case when a.archive_reason is not null then 'archived'
      when exists (select from register.actor_left where actor_id = a.id) then 'asked to leave' end as cause
    from register.actor as asked join register.actor as a on a.id = coalesce(asked.survivor_id, asked.id)
    where asked.slug = ${slug}`.execute(ctx.db);
  return rows[0]?.cause ?? 'list undone';
}

/** Other actors listed that bear this SIREN: one legal unit may carry several institutions. */
export async function sameSiren(ctx: Reader, siren: string | null, slug: string): Promise<ActorName[]> {
  if (siren === null) return [];
  return ctx.db
    .withTables<RegisterTables>()
    .selectFrom('register.actor')
    .select(['slug', 'name'])
    .where('siren', '=', siren)
    .where(owned(ctx))
    .where('slug', '<>', slug)
    .where(listedFor(ctx))
    .orderBy(sql`sort_name collate "C"`)
    .execute();
}

interface Row {
  readonly id: string;
  readonly slug: string;
  readonly state: KnownActor['state'];
  readonly name: string;
  readonly kind: string;
  readonly commune_code: string | null;
  readonly country: string | null;
  readonly names: readonly string[];
  readonly sirens: readonly string[];
  readonly websites: readonly string[];
  readonly aliases: readonly string[];
}

/** A write to these may change whether an actor asked to leave. */
export const leavingTables = ['correction_answer', 'correction_undone'];

/**
 * Everybody the register knows, withdrawn ones too, with what each is recognised by; who was merged is another address and other
 * names of who stands for it. Lists go on writing a name that an actor denies, so it still tells who is meant; a SIREN that it denies is
 * somebody else's. To look actors up, `actorIndex` takes much less memory.
 */
export async function knownActors(ctx: Reader, those?: Those): Promise<KnownActor[]> {
  if (those) return readKnownActors(ctx, those);
  const actors: KnownActor[] = [];
  for await (const batch of thoseInBatches(ctx))
    for (const actor of shareValues(await readKnownActors(ctx, batch))) actors.push(actor);
  return runStepsWithPauses(sortInSteps(actors, (a, b) => compareTexts(a.slug, b.slug)));
}

/** A new index of the same actors, which the caller may add to. */
export async function readActorIndex(ctx: Reader): Promise<ActorIndex> {
  const index = new ActorIndex([]);
  for await (const batch of thoseInBatches(ctx)) index.addCopies(await readKnownActors(ctx, batch));
  return index;
}

async function readKnownActors(ctx: Reader, those: Those): Promise<KnownActor[]> {
  const query = sql<Row>`
    select a.id, a.slug, case when a.archive_reason is not null then 'archived' when gone.actor_id is null then a.state else 'left' end as state, a.name, a.kind, a.commune_code, a.country,
      coalesce(v.names, '{}') as names, case when a.siren is null then '{}' else coalesce(v.sirens, '{}') end as sirens,
      case when a.website is null then '{}' else coalesce(v.websites, '{}') end as websites,
      array(select m.slug from register.actor as m where m.survivor_id = a.id order by m.slug collate "C") as aliases
    from register.actor as a
    left join (
      select actor_id,
        array_agg(distinct content #>> '{}') filter (where field in ('name', 'other_names')) as names,
        array_agg(distinct content #>> '{}') filter (where field = 'website') as websites,
        array_agg(distinct content #>> '{}') filter (where field = 'siren') as sirens
      from register.standing_value where field in ('name', 'other_names', 'siren', 'website') and jsonb_typeof(content) = 'string'
        and ${those('actor_id')} group by actor_id
    ) as v on v.actor_id = a.id
    left join (select distinct actor_id from register.actor_left) as gone on gone.actor_id = a.id
    where a.state <> 'merged' and ${owned(ctx, 'a')} and ${those('a.id')} order by a.slug collate "C"`;
  // JSON is parsed much faster than four arrays for each row.
  const { rows } = await sql<{ actors: Row[] }>`select ${rowsOf(query)} as actors`.execute(ctx.db);
  return (rows[0]?.actors ?? []).map((row) => ({
    id: row.id,
    slug: row.slug,
    state: row.state,
    name: row.name,
    names: [row.name, ...row.names],
    sirens: row.sirens,
    websites: row.websites,
    aliases: row.aliases,
    communeCode: row.commune_code,
    country: row.country,
    ...(!isCompanyKind(row.kind) && { isNotCompany: true }),
  }));
}

/** Actor slugs are unique in the whole instance, because other modules name actors by slug. */
export async function takenSlugs(db: ReadDb): Promise<Set<string>> {
  const { rows } = await sql<{ slugs: string | null }>`
    select string_agg(slug, ' ') as slugs from register.actor`.execute(db);
  return new Set(rows[0]?.slugs?.split(' '));
}
