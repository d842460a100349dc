import { type RawBuilder, sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import { hasArea } from '#kit/context/areas.ts';
import type { CompanyGroup } from '#kit/context/company-groups.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { prepared } from '#kit/db/connection.ts';
import { textList } from '#kit/db/parameters.ts';
import {
  type Actor,
  actorSirens,
  cachedForActors,
  type FactsByType,
  type FindCohorts,
  listedActors,
  publicFactsEvenWithdrawn,
} from '#register/public.ts';
import {
  type Cohort,
  type CohortChanges,
  type CohortMember,
  type CohortWithMembers,
  handTrack,
  type Owner,
  unnamedCompany,
  winnerOf,
} from '../core/cohort.rules.ts';
import { networkCompanies } from '../other-sites/queries.ts';
import { asActor } from '../other-sites/rules.ts';
import type { CohortWithSirens } from './export.rules.ts';
import { networkMembers } from './network-members.queries.ts';

type Reader = Pick<Ctx, 'db' | 'territory'>;

/** Today's members of every cohort: those of its latest roster, or else those that were published. */
const currentMembers: RawBuilder<unknown> = sql`(
  select cohort_id, actor_id, track, 0 as joined from champions.cohort_company as published
  where not exists (select from champions.cohort_roster where cohort_id = published.cohort_id)
  union all
  select r.cohort_id, one.key::uuid, ${sql.lit(handTrack.id)}, one.value::int
  from champions.cohort_roster as r, jsonb_each_text(r.members) as one
  where r.number = (select max(number) from champions.cohort_roster where cohort_id = r.cohort_id))`;

async function cohortsWhere({ db }: Reader, condition: RawBuilder<boolean>): Promise<Cohort[]> {
  const { rows } = await sql<Cohort>`
    select c.id, c.slug, c.title, v.content ->> 'asOf' as "asOf", (v.content ->> 'year')::int as year,
      c.published_at as "publishedAt",
      c.rule_set_id as "ruleSetId", c.version as "ruleVersion", coalesce(r.size, c.selected) as selected, c.undecided,
      coalesce(r.size, c.examined) as examined, c.hash,
      coalesce(r.figure_id, c.figure_id) as "figureId", w.reason as withdrawn, r.call_path as "callPath",
      coalesce(r.size, (select count(*)::int from champions.cohort_hand_decision where cohort_id = c.id and verdict = 'in')) as "handPicked",
      (select count(*)::int from champions.cohort_hand_decision where cohort_id = c.id and verdict = 'out') as "setAside",
      jsonb_build_object('id', o.id, 'slug', o.slug, 'name', o.name,
        'kind', case o.kind when 'territory' then 'territory' else 'programme' end) as owner
    from champions.cohort as c
    join champions.rule_version as v using (rule_set_id, version)
    join champions.rule_set as s on s.id = c.rule_set_id
    join people.organisation as o on o.id = s.owner_id
    left join champions.cohort_withdrawal as w on w.cohort_id = c.id
    left join lateral (select call_path, figure_id, (select count(*)::int from jsonb_object_keys(members)) as size
      from champions.cohort_roster where cohort_id = c.id order by number desc limit 1) as r on true
    where ${condition}
    order by v.content ->> 'asOf' desc, c.published_at desc, c.slug`.execute(db);
  return rows;
}

/**
 * The cohorts in force, latest first: those of `ctx.territory`, with the programme's on the main territory's pages.
 * Without a territory in `ctx`, those of the whole instance.
 */
export function listCohorts(ctx: Reader): Promise<Cohort[]> {
  const { territory } = ctx;
  const shown = territory
    ? sql`(o.id = ${territory.id} or ${territory.main}::boolean and o.kind <> 'territory')`
    : sql`true`;
  return cohortsWhere(ctx, sql`w.cohort_id is null and ${shown}`);
}

/** An owner's cohorts, withdrawn ones included, latest first. */
export function cohortsOfOwner(ctx: Reader, owner: Owner): Promise<Cohort[]> {
  return cohortsWhere(ctx, sql`o.id = ${owner.id}`);
}

/** The cohorts in force that an actor belongs to, whoever published them, latest first. */
export function cohortsOfActor(ctx: Reader, slug: string): Promise<Cohort[]> {
  return cohortsOfActors(ctx, [slug]);
}

/** The same for any of these actors. */
export function cohortsOfActors(ctx: Reader, slugs: readonly string[]): Promise<Cohort[]> {
  return cohortsWhere(
    ctx,
    sql`w.cohort_id is null and c.id in (
      select m.cohort_id from register.actor as asked
      join register.actor as a on a.id = asked.id or a.survivor_id = asked.id and register.holder(a.id) = asked.id
      join ${currentMembers} as m on m.actor_id = a.id
      where asked.slug = any(${slugs}::text[]))`,
  );
}

export const latestCohortTitles: FindCohorts = async (ctx, slugs) => {
  if (slugs?.length === 0 || !hasArea(ctx, 'champions')) return new Map();
  const asked = slugs
    ? sql`kept.slug = any(${textList(slugs)})`
    : sql`${prepared} kept.territory_id = ${ctx.territory?.id ?? null}`;
  const { rows } = await sql<{ slug: string; title: Said }>`
    select distinct on (kept.slug) kept.slug, c.title
    from ${currentMembers} as m join champions.cohort as c on c.id = m.cohort_id
    join champions.rule_version as v using (rule_set_id, version)
    join register.actor as a on a.id = m.actor_id join register.actor as kept on kept.id = coalesce(a.survivor_id, a.id)
    where ${asked} and (a.survivor_id is null or register.holder(a.id) = kept.id)
      and not exists (select from champions.cohort_withdrawal where cohort_id = c.id)
    order by kept.slug, v.content ->> 'asOf' desc, c.published_at desc`.execute(ctx.db);
  return new Map(rows.map((row) => [row.slug, row.title]));
};

/** The cohorts in force that have a member in this territory, whoever published them. */
export async function cohortGroups(ctx: Ctx): Promise<CompanyGroup[]> {
  if (!ctx.territory || !hasArea(ctx, 'champions')) return [];
  const { rows } = await sql<CompanyGroup>`
    select c.slug, c.title as name, jsonb_agg(distinct kept.rank) as ranks
    from ${currentMembers} as m join champions.cohort as c on c.id = m.cohort_id
    join register.actor as a on a.id = m.actor_id join register.actor as kept on kept.id = coalesce(a.survivor_id, a.id)
    where kept.territory_id = ${ctx.territory.id} and (a.survivor_id is null or register.holder(a.id) = kept.id)
      and not exists (select from champions.cohort_withdrawal where cohort_id = c.id)
    group by c.id order by c.published_at desc, c.slug`.execute(ctx.db);
  return rows;
}

/** A cohort in force with the members that are still listed on this site, whoever published it. Its size is `selected`. */
export async function findCohort(ctx: Reader, slug: string): Promise<CohortWithMembers | null> {
  const cohort = await findCohortEvenWithdrawn(ctx, slug);
  if (!cohort || cohort.withdrawn !== null) return null;
  return {
    ...cohort,
    members: (await membersOf(ctx, cohort)).filter((one) => one.status === 'listed' && !one.elsewhere),
  };
}

export async function findCohortEvenWithdrawn(ctx: Reader, slug: string): Promise<Cohort | null> {
  if (!/^[a-z0-9-]+$/.test(slug)) return null;
  return (await cohortsWhere(ctx, sql`c.slug = ${slug}`))[0] ?? null;
}

/** The team's own words for the mail that carries a badge. Not for a public page. */
export async function cohortMessage({ db }: Reader, { id }: Pick<Cohort, 'id'>): Promise<Said | null> {
  const { rows } = await sql<{
    message: Said;
  }>`select message from champions.cohort_message where cohort_id = ${id}`.execute(db);
  return rows[0]?.message ?? null;
}

/** With the real name and slug of an unnamed member. */
async function readMembers(ctx: Reader, cohort: Cohort): Promise<CohortMember[]> {
  const [here, elsewhere] = [await localMembers(ctx, cohort), await networkMembers(ctx, cohort)];
  if (elsewhere.length === 0) return here;
  const { compare } = new Intl.Collator('fr');
  return [...here, ...elsewhere].sort((a, b) => compare(a.name, b.name));
}

async function localMembers({ db }: Reader, cohort: Cohort): Promise<CohortMember[]> {
  const { rows } = await sql<
    Omit<CohortMember, 'track' | 'joined'> & {
      track: string;
      title: Said;
      reason: string | null;
      number: number;
      at: Date | null;
    }
  >`
    select distinct on (a.sort_name collate "C", a.slug) a.id as "actorId", a.slug, a.name, m.track, t.track -> 'title' as title, h.reason,
      m.joined as number, (select at from champions.cohort_roster where cohort_id = m.cohort_id and number = m.joined and number > 0) as at,
      a.visibility = 'team' as "isTeamOnly", a.active_until as "activeUntil",
      case when a.state = 'listed' and a.visibility = 'public' then 'listed'
        when coalesce(a.survivor_id, a.id) in (select actor_id from register.actor_left)
          or (select diffusion from sirene.legal_unit where siren = a.siren) = 'partial' then 'unnamed'
        else 'archived' end as status
    from ${currentMembers} as m
    join register.actor as chosen on chosen.id = m.actor_id
    join register.actor as a on a.id = case when chosen.survivor_id is null then chosen.id else register.holder(chosen.id) end
    left join champions.cohort_hand_decision as h on h.cohort_id = m.cohort_id and h.actor_id = m.actor_id
    left join (select jsonb_array_elements(content -> 'tracks') as track from champions.rule_version
      where rule_set_id = ${cohort.ruleSetId} and version = ${cohort.ruleVersion}) as t on t.track ->> 'id' = m.track
    where m.cohort_id = ${cohort.id}
    order by a.sort_name collate "C", a.slug, m.joined, h.reason is not null, m.track`.execute(db);
  const winner = cohort.callPath ? { id: handTrack.id, title: winnerOf(cohort.title) } : null;
  return rows.map(({ track, title, reason: given, number, at, activeUntil, ...member }) => {
    const actor = { ...member, ...(activeUntil && member.status === 'listed' && { activeUntil }) };
    const reason = winner?.title.fr ?? given;
    if (reason === null) return { ...actor, track: { id: track, title } };
    return {
      ...actor,
      track: winner ?? handTrack,
      handPick: { reason: actor.status === 'unnamed' ? null : reason },
      ...(at && { joined: { number, at } }),
    };
  });
}

export interface HeldPlace {
  /** Both are slugs. */
  readonly cohort: string;
  readonly actor: string;
  /** The number of the roster with which it joined. */
  readonly joined: number;
}

/** Today's places, or only one company's in one cohort. A company's duplicates, merged since, hold its place too; its buyer does not. */
export async function heldPlaces(
  { db }: Reader,
  only?: Pick<HeldPlace, 'cohort' | 'actor'>,
): Promise<HeldPlace[]> {
  const profiles = sql`array(select a.id from register.actor as asked
    join register.actor as a on coalesce(asked.survivor_id, asked.id) in (a.id, a.survivor_id) where asked.slug = ${only?.actor})`;
  const wanted = only ? sql`c.slug = ${only.cohort} and m.actor_id = any(${profiles})` : sql`true`;
  const { rows } = await sql<HeldPlace>`
    select c.slug as cohort, a.slug as actor, m.joined
    from ${currentMembers} as m join champions.cohort as c on c.id = m.cohort_id
    join register.actor as chosen on chosen.id = m.actor_id
    cross join lateral (
      select id, slug from register.actor where id = coalesce(chosen.survivor_id, chosen.id)
      union all select id, slug from register.actor where survivor_id = coalesce(chosen.survivor_id, chosen.id)) as a
    where ${wanted} and (a.id = chosen.id or register.holder(a.id) = register.holder(chosen.id))`.execute(db);
  return rows;
}

/** Unnamed members come last, since their place would hint at their name. No profile's slug has an underscore. */
function anonymised(members: readonly CohortMember[]): CohortMember[] {
  const unnamed = members.filter((one) => one.status === 'unnamed');
  return [
    ...members.filter((one) => one.status !== 'unnamed'),
    ...unnamed.map((one, index) => ({ ...one, slug: `anonyme_${index + 1}`, name: unnamedCompany.fr })),
  ];
}

/** For a page or a report that is made today from an earlier cohort: it counts a team-only member, but does not name it. */
export function withoutTeamOnlyNames(members: readonly CohortMember[]): CohortMember[] {
  return anonymised(
    members.map((one) =>
      one.isTeamOnly
        ? { ...one, status: 'unnamed', ...(one.handPick && { handPick: { reason: null } }) }
        : one,
    ),
  );
}

/** For the cohort's owner: a territory's team also reads the slug of a team-only member. */
export async function membersForOwner(ctx: Reader, cohort: Cohort): Promise<CohortMember[]> {
  return cohort.owner.kind === 'territory'
    ? anonymised(await readMembers(ctx, cohort))
    : membersOf(ctx, cohort);
}

/**
 * Every member as published, whatever became of its profile. Link only those whose `status` is `listed`. A team-only one has a
 * placeholder for its slug, so nothing more can be looked up.
 */
export async function membersOf(ctx: Reader, cohort: Cohort): Promise<CohortMember[]> {
  let count = 0;
  return anonymised(await readMembers(ctx, cohort)).map((one) =>
    one.isTeamOnly && one.status !== 'unnamed' ? { ...one, slug: `sans_fiche_${++count}` } : one,
  );
}

/** Reads one cohort at a time, for a file. */
export async function* withSirens(
  ctx: Reader,
  cohorts: readonly Cohort[],
  read: typeof membersOf = membersOf,
): AsyncGenerator<CohortWithSirens> {
  for (const cohort of cohorts) {
    const members = await read(ctx, cohort);
    const slugs = members.map((one) => one.slug);
    yield { ...cohort, members, sirens: await actorSirens(ctx, slugs) };
  }
}

/** Null for an owner's first cohort in force. A profile merged since is the same company. */
export async function cohortChanges(ctx: Reader, cohort: Cohort): Promise<CohortChanges | null> {
  const own = await cohortsOfOwner(ctx, cohort.owner);
  const previous = own
    .slice(own.findIndex((one) => one.id === cohort.id) + 1)
    .find((one) => one.withdrawn === null);
  if (!previous) return null;
  const [now, before] = [await membersOf(ctx, cohort), await membersOf(ctx, previous)];
  const without = (members: readonly CohortMember[], others: readonly CohortMember[]): CohortMember[] => {
    const ids = new Set(others.map((one) => one.actorId));
    return members.filter((one) => !ids.has(one.actorId));
  };
  return { previous, entered: without(now, before), left: withoutTeamOnlyNames(without(before, now)) };
}

export interface CohortCompany {
  readonly member: CohortMember;
  /** For an unnamed member, these two serve totals only. */
  readonly actor: Actor;
  readonly facts: FactsByType;
}

/** What a cached read of a cohort's companies depends on. */
export const cohortDependencies = {
  actors: (cohort: Cohort, _day?: string): RawBuilder<unknown> =>
    sql`select actor_id from ${currentMembers} as m where cohort_id = ${cohort.id}`,
  reloadAfter: ['sirene', 'network'],
} as const;

/** Every member with today's public facts, except the team-only ones. */
export const cohortCompanies: (ctx: Reader, cohort: Cohort) => Promise<CohortCompany[]> = cachedForActors({
  ...cohortDependencies,
  load: async (ctx, cohort: Cohort) => {
    const members = await readMembers(ctx, cohort);
    const slugs = new Map(members.map((one) => [one.actorId, one.slug]));
    const actors = await listedActors(ctx, [...slugs.values()], { withdrawn: true });
    const bySlug = new Map(actors.map((one) => [one.slug, one]));
    const allFacts = await publicFactsEvenWithdrawn(ctx, [...slugs.values()]);
    const others = await networkCompanies(
      ctx,
      members.flatMap((one) => (one.elsewhere ? one.actorId : [])),
    );
    return anonymised(members).flatMap((member) => {
      const other = others.get(member.actorId);
      if (other) return { member, actor: asActor(other), facts: other.facts };
      const slug = slugs.get(member.actorId) ?? '';
      const [actor, facts] = [bySlug.get(slug), allFacts.get(slug)];
      return actor && facts ? { member, actor, facts } : [];
    });
  },
});
