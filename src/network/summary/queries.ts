// This territory's own summary. It is read as a visitor would: no team-only organisation and no confidential figure is in it.

import { type Cohort, listCohorts, membersOf } from '#champions/public.ts';
import { cached } from '#journal/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { memoize } from '#kit/base/memoize.ts';
import { createCache } from '#kit/cache/cache.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { type Scope, scopedPath } from '#kit/context/scope.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { listPlaceCalls, phaseOf } from '#outreach/public.ts';
import { findOrganisation } from '#people/public.ts';
import { cohortHolder, latestCredentials } from '#proof/public.ts';
import {
  actorLogos,
  companiesWithPublicFacts,
  companyKinds,
  countedPerimeter,
  type DirectoryRow,
  departmentOf,
  everyActor,
  figureTotals,
  listedActors,
  publicDirectory,
  publicSupportLinks,
  registerChanges,
  sharedFacts,
  sharedTotal,
  territoryAbroad,
  territoryPerimeter,
  totalledIndicators,
} from '#register/public.ts';
import { staffOf } from '../model/details.rules.ts';
import { yearOf } from '../model/member.rules.ts';
import { inGroups } from '../model/size.rules.ts';
import {
  type AnnouncedChampion,
  type Directory,
  type Entry,
  limits,
  type Outline,
  oneLine,
} from '../model/summary.rules.ts';
import { territoryTotalsOf } from '../model/territory-totals.rules.ts';
import {
  jobsAtLeastOf,
  mainDepartment,
  totalsOf,
  withListedChampions,
  withoutFictitious,
} from '../model/totals.rules.ts';

export interface OwnSite {
  readonly publicUrl: string;
  readonly example: boolean;
}

export interface OwnSummary extends Directory {
  readonly today: string;
  /** Of the perimeter. */
  readonly codes: readonly string[];
}

type TerritoryCtx = Ctx & { readonly territory: Scope };

const pageBytes = 3_500_000;

function within(values: Record<string, number>, most: number): Record<string, number> {
  return Object.fromEntries(
    Object.entries(values).filter(([year, value]) => year.length === 4 && value >= 0 && value <= most),
  );
}

function entryOf(row: DirectoryRow): Entry {
  const { fr, en } = row.summary;
  const hasMoreOnJobs =
    row.jobs.localJobs.length > 0 || row.jobs.headcounts.some((one) => one.others || one.isCorrected);
  const brackets = row.brackets.map(
    ({ year, low, high }) => [year, { low, high: Number.isFinite(high) ? high : null }] as const,
  );
  return {
    slug: row.slug,
    name: oneLine(row.name, 300),
    isCompany: companyKinds.includes(row.kind),
    siren: row.siren,
    commune: row.commune,
    sectors: [...row.domains],
    closedIn: row.activeUntil === null ? null : yearOf(row.activeUntil),
    jobs: within(row.headcounts, limits.people),
    raised: within(row.raised, limits.cents),
    ...(brackets.length > 0 && { jobBrackets: Object.fromEntries(brackets) }),
    ...((fr || en) && { summary: { fr: fr && oneLine(fr, 300), en: en && oneLine(en, 300) } }),
    details: {
      kind: row.kind,
      communeCode: row.communeCode,
      foundedOn: row.activeFrom,
      closedOn: row.activeUntil,
      listedOn: row.listedOn,
      turnover: within(row.turnover, Number.MAX_SAFE_INTEGER),
      jobsEnteredOn: row.headcountsEnteredOn,
      ...(row.country && { country: row.country }),
      ...(row.counting && { counting: row.counting }),
      ...(hasMoreOnJobs && { staff: staffOf(row.jobs) }),
    },
  };
}

/** The organisations of the public directory, or those with these slugs. */
export async function publicEntries(ctx: TerritoryCtx, slugs?: ReadonlySet<string>): Promise<Entry[]> {
  const entries = (await publicDirectory(ctx, slugs)).map(entryOf);
  const companies = new Map((await companiesWithPublicFacts(ctx)).map((one) => [one.slug, one.facts]));
  const links = await publicSupportLinks(ctx);
  return entries.map((entry) => {
    const [own, supportedBy] = [companies.get(entry.slug), links.get(entry.slug)];
    const facts = own && entry.isCompany ? sharedFacts(own) : [];
    const totalRaised = own && entry.isCompany ? sharedTotal(own) : null;
    if (!entry.details || (facts.length === 0 && !supportedBy && !totalRaised)) return entry;
    return {
      ...entry,
      details: {
        ...entry.details,
        ...(facts.length > 0 && { facts }),
        ...(supportedBy && { supportedBy }),
        ...(totalRaised && { totalRaised }),
      },
    };
  });
}

async function indicatorsOf(ctx: TerritoryCtx): Promise<Outline['indicators']> {
  const [indicators, totals] = [await totalledIndicators(ctx), await figureTotals(ctx, everyActor)];
  const of = (type: string): Outline['indicators']['jobs'] => {
    const code = indicators.find((one) => one.type === type)?.code ?? null;
    const dates = totals.flatMap((one) => (one.code === code && (one.withBrackets ?? one).readOn) || []);
    return { code, date: dates.sort().at(-1) ?? null };
  };
  return { jobs: of('headcount'), raised: of('round') };
}

function pitchOf({ fr, en }: Said<string | null>): Said | null {
  const first = fr ?? en;
  return first === null ? null : { fr: oneLine(first, 300), en: oneLine(en ?? first, 300) };
}

async function championsOf(ctx: TerritoryCtx, cohort: Cohort): Promise<AnnouncedChampion[]> {
  const members = (await membersOf(ctx, cohort)).filter((one) => one.status === 'listed');
  const slugs = members.slice(0, limits.champions).map((one) => one.slug);
  const holderOf = (slug: string): string => cohortHolder(cohort.slug, slug);
  const [logos, credentials] = [
    await actorLogos(ctx, slugs),
    await latestCredentials(ctx, slugs.map(holderOf)),
  ];
  return (await listedActors(ctx, slugs)).map(({ slug, summary }) => ({
    slug,
    pitch: pitchOf(summary),
    logo: logos.get(slug)?.sha256 ?? null,
    credential: credentials.get(holderOf(slug)) ?? null,
  }));
}

async function outlineOf(ctx: TerritoryCtx, site: OwnSite, entries: readonly Entry[]): Promise<Outline> {
  const { id, slug } = ctx.territory;
  const communes = (await territoryPerimeter(ctx, id)).flatMap((one) => one.communes);
  const abroad = await territoryAbroad(ctx, id);
  const listed = entries.map((one) => one.details?.communeCode ?? null);
  const main = mainDepartment(communes.length > 0 || abroad ? communes : listed);
  // A selection of champions comes before the winners of a call.
  const cohorts = (await listCohorts(ctx))
    .filter((one) => one.owner.id === id)
    .sort((a, b) => Number(Boolean(a.callPath)) - Number(Boolean(b.callPath)));
  const calls = (await listPlaceCalls(ctx)).filter(
    (one) => one.owner.id === id && phaseOf(one, ctx.now()) === 'open',
  );
  return {
    example: site.example,
    territory: {
      id,
      name: (await findOrganisation(ctx, slug))?.name ?? slug,
      url: site.publicUrl + scopedPath('territory', ctx.territory, '/').replace(/\/$/, ''),
      departments: [...new Set([...main, ...communes.map(departmentOf)])],
      ...(abroad && { abroad }),
    },
    indicators: await indicatorsOf(ctx),
    cohorts: cohorts.slice(0, limits.cohorts).map(({ slug, title, asOf }) => ({ slug, title, asOf })),
    champions: cohorts[0] ? await championsOf(ctx, cohorts[0]) : [],
    calls: calls.slice(0, limits.calls).map(({ slug, title, closesOn }) => ({ slug, title, closesOn })),
  };
}

/** It is not kept: the texts would take as much memory again as the entries. */
export function pageText(organisations: readonly Entry[]): string {
  return JSON.stringify({ organisations });
}

const entriesOf = memoize((_db: Ctx['db']) => createCache<Entry[]>(2));

async function readSummary(ctx: TerritoryCtx, site: OwnSite): Promise<OwnSummary> {
  const { series, step } = await registerChanges(ctx);
  const entries = await entriesOf(ctx.db).get(ctx.territory.id, `${series} ${step}`, () =>
    publicEntries(ctx),
  );
  const whole = { outline: await outlineOf(ctx, site, entries), entries };
  const directory = withListedChampions(site.example ? whole : withoutFictitious(whole));
  return { ...directory, today: civilDay(ctx.now()), codes: (await countedPerimeter(ctx)).codes };
}

export const summaryTotals = memoize((summary: OwnSummary) => ({
  totals: totalsOf(summary, yearOf(summary.today)),
  jobsAtLeast: jobsAtLeastOf(summary, yearOf(summary.today)),
  territoryTotals: territoryTotalsOf(summary, summary.codes, summary.today),
}));

export const summaryPages = memoize(({ entries }: OwnSummary) => {
  const pages = inGroups(entries, pageBytes, limits.entriesPerPage);
  return { pages, hashes: pages.map((page) => sha256(pageText(page))) };
});

export const ownSummary: (ctx: TerritoryCtx, site: OwnSite) => Promise<OwnSummary> = cached({
  limit: 2,
  key: (ctx, { publicUrl, example }) => `${ctx.territory.id} ${civilDay(ctx.now())} ${publicUrl} ${example}`,
  load: readSummary,
});
