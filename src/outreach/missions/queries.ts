import { sql } from 'kysely';
import type { CohortWithMembers } from '#champions/public.ts';
import { corrected, isWithdrawn } from '#evidence/public.ts';
import { readAwards, standings } from '#funding/public.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { hasArea } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { eachMandate, may } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Objection } from '#kit/http/objection.ts';
import { listOrganisations, mainOrganisation } from '#people/public.ts';
import {
  type Actor,
  everyActor,
  findActor,
  formerNames,
  headlineOf,
  keyTotals,
  listActors,
  localActors,
  localTerms,
  measureTerritory,
  noFacts,
  portraitFacts,
  portraitFigures,
  raisedToDateCode,
  slugInLink,
  survivorOf,
  totalledIndicators,
} from '#register/public.ts';
import { mayWrite, missionArea, outreachPermissions } from '../core/access.rules.ts';
import { cohortsByActor } from '../core/cohorts.queries.ts';
import {
  budgetLines,
  type Delegate,
  delegationOf,
  type Mission,
  type MissionResult,
  type NamedTerritory,
  type Tie,
} from '../core/model.rules.ts';
import { isAbroad } from '../core/outcome.rules.ts';
import type { OutreachTables } from '../core/tables.ts';
import { readPressSettings } from '../press/queries.ts';

export async function listTerritories(ctx: Pick<Ctx, 'db'>): Promise<NamedTerritory[]> {
  const main = await mainOrganisation(ctx, 'territory');
  return (await listOrganisations(ctx))
    .filter((one) => one.kind === 'territory')
    .map(({ id, slug, name }) => ({ id, slug, name, main: id === main?.id }));
}

const alike = new Intl.Collator('fr', { sensitivity: 'base', ignorePunctuation: true });

/** Who stands for a profile today: itself, the one it was merged into, or nobody once withdrawn. */
export async function actorNow(ctx: Ctx, slug: string): Promise<Actor | null> {
  return (await findActor(ctx, (await survivorOf(ctx, slug)) ?? slug))?.actor ?? null;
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
    [name, ...otherNames, ...(former.get(slug) ?? [])].some((one) => alike.compare(one, q) === 0),
  );
}

/** The one organisation with this name. With a SIREN that no register has, a company without a profile. */
export async function findDelegate(
  ctx: Ctx,
  { name, siren }: Pick<Delegate, 'name' | 'siren'>,
): Promise<Result<Omit<Delegate, 'key'>, Objection>> {
  const named = await actorsCalled(ctx, name);
  if (siren === null && named.length !== 1)
    return refuse({ field: 'actor', code: named.length > 1 ? 'NAMESAKES' : 'ACTOR_UNKNOWN', text: name });
  const actor = named.find((one) => siren === null || one.siren === siren);
  if (actor) return ok({ name, siren: actor.siren, actor });
  const other = siren && (await searchEveryRegister(ctx, siren)).find((one) => one.siren === siren);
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
    .select([sql<string>`seq::text`.as('id'), 'measure', 'value', 'as_of as asOf', 'source'])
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
    .select(['starts_on as startsOn', 'ends_on as endsOn'])
    .orderBy('slug')
    .orderBy('seq', 'desc')
    .execute();
  const standing = await corrected(ctx, 'outreach/mission', rows, (one) => one.slug, options);
  const territories = standing.some((one) => one.owner_id) ? await listTerritories(ctx) : [];
  return standing
    .map((one) => ({ ...one, owner: territories.find(({ id }) => id === one.owner_id) ?? null }))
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

export async function findMission(
  ctx: Ctx,
  slug = '',
  options?: { withdrawn: true },
): Promise<Mission | null> {
  const plan = (await listMissions(ctx, options)).find((one) => one.slug === slug);
  if (!plan) return null;
  const db = ctx.db.withTables<OutreachTables>();
  const latestFirst = (await readResults(ctx, slug)).reverse().sort((a, b) => b.asOf.localeCompare(a.asOf));
  const results = latestFirst.filter(
    (one) => latestFirst.find(({ measure }) => measure === one.measure) === one,
  );
  const companies = await db
    .selectFrom('outreach.company_turn')
    .distinctOn('siren')
    .select(['siren', 'name', 'turn'])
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
  const turns = [];
  for (const one of lastTurns)
    turns.push({ ...one, goes: one.turn % 2 === 1 ? await actorNow(ctx, one.actor) : null });
  const award = (await readAwards(ctx, isAbroad)).find((one) => one.id === plan.award_id) ?? null;
  return { ...plan, award, turns, companies, results };
}

/** What this person may tie a mission to. One that exists stays in its books, and with its territory. */
export async function missionTies(hand: ActionContext, mission: Mission | null): Promise<Tie[]> {
  const tieOf = (owner: Tie['owner'] & object): Tie => ({ id: null, title: null, standing: 'real', owner });
  if (mission) return mission.owner ? [tieOf(mission.owner)] : programmeTies(hand, mission);
  const own = eachMandate(hand.viewer)
    .filter((viewer) => hasArea(hand.ctx, 'places') && may(viewer, outreachPermissions, 'mission.own'))
    .flatMap(({ acting }) => (acting ? [[acting.organisationId, acting.organisationName] as const] : []));
  return [
    ...(hasArea(hand.ctx, 'international') ? await programmeTies(hand, null) : []),
    ...[...new Map(own)].map(([id, name]) => tieOf({ id, name })),
  ];
}

async function programmeTies(hand: ActionContext, mission: Mission | null): Promise<Tie[]> {
  const awards = await readAwards(hand.ctx, (call) => isAbroad(call) && mayWrite(hand, call));
  return [
    ...awards.map(({ id, title, beneficiary, call }) => {
      const said = `${title}, ${beneficiary}`;
      return { id, title: { fr: said, en: said }, standing: call.envelope.standing, call };
    }),
    ...(mayWrite(hand) ? standings : []).map((standing) => ({ id: null, title: null, standing })),
  ].filter((one) => mission === null || one.standing === mission.standing);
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

export type PressFacts = Awaited<ReturnType<typeof readPressFacts>>;

export const portraitsMax = 8;
export const cohortPortraitsMax = 40;

/** A published cohort, and the slugs picked in it; none picked means all. */
export interface CohortChoice {
  readonly cohort: CohortWithMembers;
  readonly picked: readonly string[];
}

export function pickedMembers({ cohort, picked }: CohortChoice): CohortWithMembers['members'] {
  const members = cohort.members.filter((one) => picked.length === 0 || picked.includes(one.slug));
  return members.slice(0, cohortPortraitsMax);
}

async function pickedActors(ctx: Ctx, choice: CohortChoice): Promise<Actor[]> {
  const actors: Actor[] = [];
  for (const { slug } of pickedMembers(choice).filter((one) => !one.elsewhere)) {
    const profile = await findActor(ctx, slug);
    if (profile) actors.push(profile.actor);
  }
  return actors;
}

/** The territory as it is now: its counts, its totals, and the actors to present. */
export async function readPressFacts(ctx: Ctx, mission: Mission | null, choice: CohortChoice | null = null) {
  const { counts, actors } = await listActors(ctx, { filters: localActors, sort: 'linked', page: 1 });
  const totals = await keyTotals(ctx, localActors, Number(civilDay(ctx.now()).slice(0, 4)));
  const mostLinked = actors.filter((one) => one.activeUntil === null).slice(0, portraitsMax);
  const shown = mission ? delegationOf(mission) : choice ? await pickedActors(ctx, choice) : mostLinked;
  const places = await cohortsByActor(ctx, shown);
  const slugs = shown.map((one) => one.slug);
  const facts = await portraitFacts(ctx, slugs);
  const bySlug = await portraitFigures(ctx, slugs);
  const portraits = [];
  for (const actor of shown) {
    const { slug } = actor;
    const [cohorts, rounds] = [places.get(slug) ?? [], facts.get(slug)?.round ?? []];
    const raised = headlineOf(facts.get(slug) ?? noFacts, 'round', civilDay(ctx.now()));
    const figures = (bySlug.get(slug) ?? []).filter((one) => one.indicator.code !== raisedToDateCode);
    portraits.push({ actor, cohorts, rounds, raised, figures });
  }
  return {
    mission,
    cohort: choice?.cohort ?? null,
    counts,
    kindCounts: (await localTerms(ctx)).kind,
    measured: await measureTerritory(ctx, civilDay(ctx.now())),
    totals,
    headcount: (await totalledIndicators(ctx)).find((one) => one.type === 'headcount'),
    portraits,
    settings: await readPressSettings(ctx),
  };
}
