// Counts the findings of a territory. Only public organisations, links and figures are read from its directory.
import { sql } from 'kysely';
import { cached } from '#journal/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { isExact } from '#register/actors/change/split.rules.ts';
import { keptByArguments } from '#register/actors/core/last-change.queries.ts';
import { countIn, type ListedRow, listedRows } from '#register/actors/core/listed.queries.ts';
import {
  cacheKey,
  type Reader,
  territoriesCached,
  territoryOf,
} from '#register/actors/core/territory.queries.ts';
import { publicReader } from '#register/actors/core/visibility.queries.ts';
import { domains } from '#register/actors/core/vocabulary.rules.ts';
import {
  countedRows,
  type DirectoryMeasure,
  measureTerritory,
} from '#register/actors/figures/measure.queries.ts';
import { isActiveOn, isBasedHere } from '#register/actors/figures/measure.rules.ts';
import { perimeterName } from '#register/actors/figures/territory-totals.rules.ts';
import { localRows } from '#register/actors/places/local-rows.queries.ts';
import { benchmarkFindings } from '../benchmark/queries.ts';
import { isSupport } from '../charts/landscape.rules.ts';
import { readObservatory } from '../dashboards/observatory/queries.ts';
import type { Observatory } from '../dashboards/observatory/rules.ts';
import { type ChainCounts, chainFinding, stepKinds } from './chain.rules.ts';
import { championsFinding } from './champions.rules.ts';
import { cooperationFinding } from './cooperation.rules.ts';
import type { Counted } from './directory.rules.ts';
import { growthFinding, type JobsByYear } from './growth.rules.ts';
import { laureatesFinding } from './laureates.rules.ts';
import { type Finding, inBoth, strongestFirst } from './model/finding.rules.ts';

const sectorsNamed = 3;
const sectorNames: Readonly<Record<string, Said>> = domains;

function mainSectors(rows: readonly ListedRow[]): Said | undefined {
  const counts = new Map<string, number>();
  for (const row of rows) for (const sector of row.domains) countIn(counts, sector);
  const names = [...counts]
    .sort(([a, many], [b, more]) => more - many || a.localeCompare(b))
    .flatMap(([sector]) => sectorNames[sector] ?? [])
    .slice(0, sectorsNamed);
  return names.length === 0 ? undefined : inBoth((lang) => names.map((name) => name[lang]).join(' · '));
}

/** The chain alone, in Totem's words: it holds plain counts of the public directory. */
export const directoryChain = keptByArguments(async (ctx: Reader, day: string): Promise<Finding | null> => {
  const measured = await measureTerritory(ctx, day);
  const counted = { day, perimeter: perimeterName(measured.perimeter) };
  return chainFinding(await chainCounts(ctx, measured), counted)[0] ?? null;
});

async function chainCounts(ctx: Reader, measured: DirectoryMeasure): Promise<ChainCounts> {
  const { companies, day } = measured;
  const rows = countedRows(measured, await listedRows(ctx));
  const layers = Map.groupBy(rows, (row) => (isSupport(row.kind) ? null : row.layer));
  const others = (await localRows(ctx)).filter((row) =>
    isActiveOn({ foundedOn: row.activeFrom, closedOn: row.activeUntil }, day),
  );
  const ofKinds = (kinds: readonly string[]): number =>
    others.filter((row) => kinds.includes(row.kind)).length;
  const inLayer = (layer: string): ListedRow[] => layers.get(layer) ?? [];
  return {
    companies: companies.length,
    research: ofKinds(stepKinds.research),
    support: ofKinds(stepKinds.support),
    hardware: inLayer('hardware').length,
    software: inLayer('software').length,
    domain: inLayer('domain').length,
    sectors: Object.fromEntries([...layers].map(([layer, rows]) => [layer, mainSectors(rows)])),
  };
}

const noJobs: JobsByYear = new Map();

/** A company is followed by its local jobs or by its whole headcount, never from one to the other. */
function jobsByYear(companies: DirectoryMeasure['companies'], day: string): JobsByYear[] {
  return companies.map(({ organisation: { localJobs, headcounts }, standing }) => {
    const series = localJobs.length > 0 || standing !== 'whole' ? localJobs : headcounts;
    if (series.length < 2) return noJobs;
    const exact = series.filter((one) => isExact(one) && String(one.year) <= day);
    return new Map(exact.map(({ year, value }) => [year, value]));
  });
}

async function championsFindings(
  ctx: Ctx,
  { companies }: DirectoryMeasure,
  { funding }: Observatory,
  counted: Counted,
): Promise<Finding[]> {
  const selection = await ctx.data.find((one) => one.findChampions)?.findChampions?.(ctx);
  const [title, slugs] = [selection?.title ?? null, new Set(selection?.slugs)];
  const raised = new Map(
    funding.companies.map(({ id, cents }) => [id, cents === null ? null : Number(cents)]),
  );
  const stated = new Set(funding.companies.filter((one) => one.isStated).map(({ id }) => id));
  const funds = companies
    .filter(({ standing }) => isBasedHere(standing))
    .map(({ organisation: { id, slug } }) => ({
      isChampion: slugs.has(slug),
      value: raised.get(id) ?? null,
      isStated: stated.has(id),
    }));
  const jobs = companies.map(({ organisation, jobs: figure }) => ({
    isChampion: slugs.has(organisation.slug),
    value: figure && isExact(figure) ? figure.value : null,
  }));
  return [
    ...championsFinding('funds', funds, title, counted),
    ...championsFinding('jobs', jobs, title, counted),
  ];
}

/** For each award that an applied list gave its rows. The profiles are counted, so a correction there changes the number. */
async function laureatesFindings(
  ctx: Ctx,
  { companies }: DirectoryMeasure,
  counted: Counted,
): Promise<Finding[]> {
  const awards = await sql<{ inclusion: string }>`
    select distinct default_inclusion as inclusion from register.import
    where organisation_id = ${territoryOf(ctx)} and state = 'applied' and default_inclusion like 'laureate_of: %'`.execute(
    ctx.db,
  );
  if (awards.rows.length === 0) return [];
  const { rows } = await sql<{ id: string; inclusion: string }>`
    select distinct actor_id as id, content #>> '{}' as inclusion from register.standing_value
    where field = 'inclusion' and content #>> '{}' like 'laureate_of: %'`.execute(ctx.db);
  const based = new Set(companies.flatMap((one) => (isBasedHere(one.standing) ? one.organisation.id : [])));
  return awards.rows.flatMap(({ inclusion }) => {
    const count = rows.filter((one) => one.inclusion === inclusion && based.has(one.id)).length;
    return laureatesFinding(inclusion, count, based.size, counted);
  });
}

export async function directoryFindings(ctx: Ctx): Promise<Finding[]> {
  const day = civilDay(ctx.now());
  const [measured, observatory] = await Promise.all([measureTerritory(ctx, day), readObservatory(ctx, day)]);
  const counted = { day, perimeter: perimeterName(measured.perimeter) };
  const { origins, withLargePartner, active } = observatory;
  const real: Counted = measured.fictitious > 0 ? { ...counted, only: 'real' } : counted;
  const invented = measured.companies.filter((one) => one.organisation.isFictitious);
  const growth = growthFinding(jobsByYear(measured.real, day), counted);
  return [
    ...(await championsFindings(ctx, measured, observatory, counted)),
    ...(await laureatesFindings(ctx, measured, counted)),
    ...chainFinding(await chainCounts(ctx, measured), counted),
    ...(growth.length > 0
      ? growth
      : growthFinding(jobsByYear(invented, day), { ...counted, only: 'fictitious' })),
    ...cooperationFinding('research', origins.recherche.size, active, real),
    ...cooperationFinding('accelerator', origins.incubateurs.size, active, real),
    ...cooperationFinding('partner', withLargePartner, active, real),
  ];
}

const sources: readonly ((ctx: Ctx) => Promise<readonly Finding[]>)[] = [
  directoryFindings,
  benchmarkFindings,
];

/** For the team alone: all that the rules find today, in Totem's words, the strongest first. */
export const proposedFindings: (ctx: Ctx) => Promise<Finding[]> = cached({
  key: (ctx: Ctx & Reader) => cacheKey(ctx, civilDay(ctx.now()), ctx.places, ctx.areasOff),
  limit: territoriesCached,
  load: async (ctx: Ctx) =>
    strongestFirst((await Promise.all(sources.map((source) => source(publicReader(ctx))))).flat()),
});
