import { sql } from 'kysely';
import { corrected, isWithdrawn } from '#evidence/public.ts';
import { awardHolderSql, readAwards } from '#funding/public.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { hasArea } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Objection } from '#kit/http/objection.ts';
import { listOrganisations, mainOrganisation } from '#people/public.ts';
import {
  type Actor,
  everyActor,
  findActors,
  formerNames,
  isSameOrganisation,
  listActors,
  slugInLink,
} from '#register/public.ts';
import { missionArea } from '../core/access.rules.ts';
import {
  budgetLines,
  type Delegate,
  latestResults,
  type Mission,
  type MissionResult,
  type NamedTerritory,
  type RequestsTo,
} from '../core/model.rules.ts';
import { isAbroad } from '../core/outcome.rules.ts';
import type { OutreachTables } from '../core/tables.ts';
import { hasProfile, isTeamOnly, joinedProfiles, profileOfSiren } from './siren-profiles.queries.ts';

export async function listTerritories(ctx: Pick<Ctx, 'db'>): Promise<NamedTerritory[]> {
  const main = await mainOrganisation(ctx, 'territory');
  return (await listOrganisations(ctx))
    .filter((one) => one.kind === 'territory')
    .map(({ id, slug, name }) => ({ id, slug, name, main: id === main?.id }));
}

/** Who stands for a profile today: itself, the one it was merged into, or nobody once withdrawn. */
export async function actorNow(ctx: Ctx, slug: string): Promise<Actor | null> {
  return (await findActors(ctx, [slug], { ofAnyTerritory: true })).get(slug) ?? null;
}

/** By the address of a profile or by a whole name: a name that only comes close sends nobody abroad. */
async function actorsCalled(ctx: Ctx, q: string): Promise<Actor[]> {
  const slug = slugInLink(q);
  if (slug) return [await actorNow(ctx, slug)].filter((one) => one !== null);
  const found = await searchEveryRegister(ctx, q);
  const former = await formerNames(
    ctx,
    found.map((one) => one.slug),
  );
  return found.filter(({ slug, name, otherNames }) =>
    [name, ...otherNames, ...(former.get(slug) ?? [])].some((one) => isSameOrganisation(one, q)),
  );
}

/** The one organisation with this name. With a SIREN that no register has, a company without a profile. */
export async function findDelegate(
  ctx: Ctx,
  { name, siren }: Pick<Delegate, 'name' | 'siren'>,
  { owner, holderId, announcerId }: Mission,
  actingId: string | undefined,
): Promise<Result<Omit<Delegate, 'key'>, Objection>> {
  const ownerId = owner?.id ?? null;
  const named = await actorsCalled(ctx, name);
  const actor = named.find((one) => siren === null || one.siren === siren);
  if (
    !actor &&
    ownerId === actingId &&
    (await isTeamOnly(ctx, ownerId, { name, siren, slug: slugInLink(name) ?? null }))
  )
    return refuse({ field: 'actor', code: 'ACTOR_TEAM_ONLY' });
  if (siren === null && named.length !== 1)
    return refuse({ field: 'actor', code: named.length > 1 ? 'NAMESAKES' : 'ACTOR_UNKNOWN', text: name });
  if (actor) return ok({ name, siren: actor.siren, actor });
  const other = siren && (await searchEveryRegister(ctx, siren)).find((one) => one.siren === siren);
  if (siren && !other && (await hasProfile(ctx, siren, holderId === actingId ? holderId : announcerId)))
    return refuse({ field: 'siren', code: 'SIREN_NOT_PUBLIC' });
  return other
    ? refuse({ field: 'siren', code: 'SIREN_DIFFERS', text: other.name })
    : ok({ name, siren, actor: null });
}

async function searchEveryRegister(ctx: Ctx, q: string): Promise<Actor[]> {
  const query = { filters: { ...everyActor, q }, sort: 'relevance', page: 1 } as const;
  const actors = new Map<string, Actor>();
  const territories = await listTerritories(ctx);
  for (const scoped of [ctx, ...territories.map((territory) => ({ ...ctx, territory }))])
    for (const actor of (await listActors(scoped, query)).actors) actors.set(actor.slug, actor);
  return [...actors.values()];
}

/** Every result of a mission, in the order of entry. */
export async function readResults(
  ctx: Ctx,
  slug: string,
  options?: { withdrawn: true },
): Promise<MissionResult[]> {
  const rows = await ctx.db
    .withTables<OutreachTables>()
    .selectFrom('outreach.mission_result')
    .select([
      sql<string>`seq::text`.as('id'),
      'measure',
      'value',
      'as_of as asOf',
      'source',
      'answered',
      'delegates',
    ])
    .where('mission', '=', slug)
    .orderBy('seq')
    .execute();
  return corrected(ctx, 'outreach/mission_result', rows, (one) => one.id, options);
}

/** The latest first, without those of an area that is off. */
export async function listMissions(ctx: Ctx, options?: { withdrawn: true }) {
  const rows = await ctx.db
    .withTables<OutreachTables>()
    .selectFrom('outreach.mission_plan')
    .innerJoin('outreach.mission', 'slug', 'mission')
    .distinctOn('slug')
    .select(['slug', 'standing', 'name', 'city', 'country', 'award_id', 'owner_id'])
    .select(['starts_on as startsOn', 'ends_on as endsOn', 'intro', 'picture', 'stands'])
    .select(sql<RequestsTo>`coalesce(requests_to, 'nobody')`.as('requestsTo'))
    .select(sql.raw<string | null>(awardHolderSql('mission_plan.award_id')).as('holderId'))
    .orderBy('slug')
    .orderBy('seq', 'desc')
    .execute();
  const standing = await corrected(ctx, 'outreach/mission', rows, (one) => one.slug, options);
  const territories = standing.some((one) => one.holderId ?? one.owner_id) ? await listTerritories(ctx) : [];
  return standing
    .map((one) => ({
      ...one,
      owner: territories.find(({ id }) => id === (one.holderId ?? one.owner_id)) ?? null,
      isProgrammes: one.owner_id === null,
    }))
    .filter((one) => hasArea(ctx, missionArea(one)))
    .sort((a, b) => b.startsOn.localeCompare(a.startsOn));
}

/** The missions whose delegation holds one of these profiles or SIRENs. An odd turn joins, an even one leaves. */
export async function missionsJoinedBy(
  ctx: Ctx,
  { slugs, sirens }: { readonly slugs: readonly string[]; readonly sirens: readonly string[] },
): ReturnType<typeof listMissions> {
  const { rows } = await sql<{ mission: string }>`
    select mission from outreach.delegate_turn where actor = any(${slugs}::text[]) group by mission, actor having max(turn) % 2 = 1
    union select mission from outreach.company_turn where siren = any(${sirens}::text[])
      group by mission, siren having max(turn) % 2 = 1`.execute(ctx.db);
  if (rows.length === 0) return [];
  return (await listMissions(ctx)).filter(({ slug }) => rows.some((row) => row.mission === slug));
}

/** The missions whose delegation holds this profile, or one that was merged into it. */
export async function missionSlugsOf({ db }: Ctx, slug: string): Promise<string[]> {
  const { rows } = await sql<{ mission: string }>`
    select distinct mission from ${joinedProfiles} join register.actor as a on a.slug = actor
    where coalesce(a.survivor_id, a.id) = (select id from register.actor where slug = ${slug})`.execute(db);
  return rows.map((row) => row.mission);
}

export async function findMission(
  ctx: Ctx,
  slug = '',
  options?: { withdrawn: true },
): Promise<Mission | null> {
  const plan = (await listMissions(ctx, options)).find((one) => one.slug === slug);
  if (!plan) return null;
  const db = ctx.db.withTables<OutreachTables>();
  const results = latestResults(await readResults(ctx, slug));
  const profile = profileOfSiren(
    sql`company_turn.siren`,
    sql`coalesce(company_turn.team_id, ${plan.owner_id}::uuid)`,
  );
  const added = await db
    .selectFrom('outreach.company_turn')
    .distinctOn('siren')
    .select(['siren', 'name', 'turn', 'team_id as teamId', profile.as('profile')])
    .where('mission', '=', slug)
    .orderBy('siren')
    .orderBy('turn', 'desc')
    .execute();
  const lastTurns = await db
    .selectFrom('outreach.delegate_turn')
    .select(({ fn }) => ['actor', fn.max('turn').as('turn')])
    .where('mission', '=', slug)
    .groupBy('actor')
    .execute();
  const slugs = [...lastTurns.map((one) => one.actor), ...added.flatMap((one) => one.profile ?? [])];
  const actors = await findActors(ctx, slugs, { ofAnyTerritory: true });
  const goes = (turn: number, actor: string | null): Actor | null =>
    (turn % 2 === 1 && actors.get(actor ?? '')) || null;
  const turns = lastTurns.map((one) => ({ ...one, goes: goes(one.turn, one.actor) }));
  const companies = added.map((one) => ({ ...one, goes: goes(one.turn, one.profile) }));
  const awards = plan.award_id ? await readAwards(ctx, isAbroad) : [];
  const award = awards.find((one) => one.id === plan.award_id) ?? null;
  return { ...plan, announcerId: plan.owner_id, award, turns, companies, results };
}

/** The slugs of the missions that have a result. */
export async function measuredMissions({ db }: Ctx): Promise<Set<string>> {
  const rows = await db
    .withTables<OutreachTables>()
    .selectFrom('outreach.mission_result')
    .select('mission')
    .where('measure', 'not in', budgetLines)
    .where(({ not }) => not(isWithdrawn('outreach/mission_result', 'seq')))
    .distinct()
    .execute();
  return new Set(rows.map((one) => one.mission));
}
