import { type CohortWithMembers, readShowcase } from '#champions/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readRanking } from '#register/parts.tsx';
import {
  type Actor,
  actorLogos,
  findActor,
  hasPublicRounds,
  headlineOf,
  keptFindings,
  keyTotals,
  listActors,
  listedActors,
  localActors,
  localTerms,
  measureTerritory,
  noFacts,
  portraitFacts,
  portraitFigures,
  raisedToDateCode,
  totalledIndicators,
} from '#register/public.ts';
import { cohortsByActor } from '../core/cohorts.queries.ts';
import { delegationOf, type Mission } from '../core/model.rules.ts';
import { findMission, listMissions } from '../missions/queries.ts';
import { readPressSettings } from '../press/queries.ts';

export type PressFacts = Awaited<ReturnType<typeof readPressFacts>>;

export const portraitsMax = 8;
export const cohortPortraitsMax = 40;

/** A published cohort, and the members that the kit presents. */
export interface CohortChoice {
  readonly cohort: CohortWithMembers;
  /** By rank, and no more than a kit presents. */
  readonly members: CohortWithMembers['members'];
}

/** None picked means all. They rank by public funds raised, then by headcount. */
export async function cohortChoice(
  ctx: Ctx,
  cohort: CohortWithMembers,
  picked: readonly string[],
): Promise<CohortChoice> {
  const { champions } = await readShowcase(ctx, cohort, civilDay(ctx.now()));
  const figures = new Map(champions.map((one) => [one.actor.slug, one.headlines]));
  const size = (slug: string, type: 'round' | 'headcount'): number =>
    Number(figures.get(slug)?.[type].quantity ?? -1);
  const members = cohort.members
    .filter((one) => picked.length === 0 || picked.includes(one.slug))
    .sort(
      (a, b) =>
        size(b.slug, 'round') - size(a.slug, 'round') ||
        size(b.slug, 'headcount') - size(a.slug, 'headcount'),
    );
  return { cohort, members: members.slice(0, cohortPortraitsMax) };
}

async function pickedActors(ctx: Ctx, choice: CohortChoice): Promise<Actor[]> {
  const actors: Actor[] = [];
  for (const { slug } of choice.members.filter((one) => !one.elsewhere)) {
    const profile = await findActor(ctx, slug);
    if (profile) actors.push(profile.actor);
  }
  return actors;
}

/** The active members of the territory's latest cohort, by rank. */
async function latestChampions(ctx: Ctx): Promise<Actor[]> {
  const { hasChampions, companies } = await readRanking(ctx);
  const slugs = hasChampions ? companies.slice(0, cohortPortraitsMax) : [];
  const actors = await listedActors(ctx, slugs);
  return slugs.flatMap((slug) => actors.find((one) => one.slug === slug) ?? []);
}

/** The latest of the last three years in which the territory has a public round. */
async function latestRoundsYear(ctx: Ctx): Promise<number | null> {
  const thisYear = Number(civilDay(ctx.now()).slice(0, 4));
  for (const year of [thisYear, thisYear - 1, thisYear - 2])
    if (await hasPublicRounds(ctx, year)) return year;
  return null;
}

/** The territory as it is now: its counts, its totals, and the actors to present. */
export async function readPressFacts(ctx: Ctx, mission: Mission | null, choice: CohortChoice | null = null) {
  const { counts, actors } = await listActors(ctx, { filters: localActors, sort: 'linked', page: 1 });
  const totals = await keyTotals(ctx, localActors, Number(civilDay(ctx.now()).slice(0, 4)));
  const mostLinked = actors.filter((one) => one.activeUntil === null).slice(0, portraitsMax);
  const champions = mission || choice ? [] : await latestChampions(ctx);
  const others = mostLinked.filter(({ slug }) => !champions.some((one) => one.slug === slug));
  const shown = mission
    ? delegationOf(mission)
    : choice
      ? await pickedActors(ctx, choice)
      : [...champions, ...others];
  const places = await cohortsByActor(ctx, shown);
  const slugs = shown.map((one) => one.slug);
  const facts = await portraitFacts(ctx, slugs);
  const bySlug = await portraitFigures(ctx, slugs);
  const portraits = [];
  for (const actor of shown) {
    const { slug } = actor;
    const [cohorts, companyFacts] = [places.get(slug) ?? [], facts.get(slug) ?? noFacts];
    const raised = headlineOf(companyFacts, 'round', civilDay(ctx.now()));
    const figures = (bySlug.get(slug) ?? []).filter((one) => one.indicator.code !== raisedToDateCode);
    portraits.push({ actor, cohorts, companyFacts, raised, figures });
  }
  return {
    mission,
    cohort: choice?.cohort ?? null,
    members: choice?.members ?? [],
    findings: mission || choice ? [] : await keptFindings(ctx),
    roundsYear: mission || choice ? null : await latestRoundsYear(ctx),
    counts,
    kindCounts: (await localTerms(ctx)).kind,
    measured: await measureTerritory(ctx, civilDay(ctx.now())),
    totals,
    headcount: (await totalledIndicators(ctx)).find((one) => one.type === 'headcount'),
    portraits,
    champions,
    logos: await actorLogos(ctx, slugs),
    settings: await readPressSettings(ctx),
  };
}

const recentDays = 365;

/** The latest real mission that has begun, of this territory or, in the national kit, of the programme. */
export async function recentMission(
  ctx: Ctx,
  isNational: boolean,
  territoryId: string | undefined,
): Promise<Mission | null> {
  const today = civilDay(ctx.now());
  const plan = (await listMissions(ctx))
    .filter(
      ({ owner, isProgrammes, standing }) =>
        standing === 'real' && ((owner && owner.id === territoryId) || (isProgrammes && isNational)),
    )
    .find(({ startsOn, endsOn }) => startsOn <= today && today <= addDays(endsOn, recentDays));
  return plan ? findMission(ctx, plan.slug) : null;
}
