// Finds the startups that reports name in the public directories: this site's as they are now, the others as they were last read.
import { sql } from 'kysely';
import { type Award, CompanyList, type FundedStartup, startupsOf } from '#funding/public.ts';
import { cached } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { scopedPath } from '#kit/context/scope.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { cohortsByActor, type ReportedStartups } from '#outreach/public.ts';
import { findScope, listOrganisations } from '#people/public.ts';
import { nameKey, publicActorFinder } from '#register/public.ts';
import { entryColumns } from '../members/directory.queries.ts';
import { activeMembers } from '../members/queries.ts';
import { exampleTerritoryId } from '../reading/example-territory.queries.ts';
import { publicEntries } from '../summary/queries.ts';
import {
  type Candidate,
  type FoundStartup,
  foundStartup,
  type Listing,
  listingsOf,
} from './startups.rules.ts';

/** The candidates in one directory. */
type Finder = (startup: FundedStartup) => Candidate[];

async function hostedFinder(
  site: Ctx,
  { id, name }: { readonly id: string; readonly name: string },
  startups: readonly FundedStartup[],
): Promise<Finder> {
  const territory = await findScope(site, 'territory', id);
  if (!territory) return () => [];
  const ctx = { ...site, territory };
  const find = await publicActorFinder(ctx);
  const actors = startups.flatMap((one) => find(one).candidates);
  if (actors.length === 0) return () => [];
  const listed = await publicEntries(ctx, new Set(actors.map((one) => one.slug)));
  const entries = new Map(listed.map((one) => [one.slug, one]));
  const cohorts = await cohortsByActor(ctx, actors);
  return (startup) => {
    const { actor, candidates } = find(startup);
    return candidates.flatMap(({ slug }) => {
      const entry = entries.get(slug);
      if (!entry?.isCompany) return [];
      return {
        entry,
        territory: name,
        territoryId: id,
        url: scopedPath('territory', territory, `/acteurs/${slug}`),
        isChampion: cohorts.get(slug)?.some((one) => !one.callPath) ?? false,
        isSure: slug === actor?.slug,
      };
    });
  };
}

const namesByKey = cached({
  dependsOn: ['network'],
  load: async ({ db }: Pick<Ctx, 'db'>): Promise<ReadonlyMap<string, string[]>> => {
    const { rows } = await sql<{
      name: string;
    }>`select distinct name from network.company where is_company`.execute(db);
    return Map.groupBy(
      rows.map((row) => row.name),
      (name) => nameKey(name),
    );
  },
});

type Row = Listing['entry'] & { readonly memberId: string; readonly isChampion: boolean };

async function remoteFinders(ctx: Ctx, startups: readonly FundedStartup[]): Promise<Finder[]> {
  const members = (await activeMembers(ctx)).filter(
    (one) => one.kind !== 'hosted' && one.id !== exampleTerritoryId,
  );
  if (members.length === 0) return [];
  const spellings = await namesByKey(ctx);
  const names = startups.flatMap((one) => spellings.get(nameKey(one.name)) ?? []);
  const sirens = startups.flatMap((one) => one.siren ?? []);
  const { rows } = await sql<Row>`
    select ${entryColumns}, raised, member_id as "memberId", champion is not null as "isChampion" from network.company
    where is_company and (name = any(${names}::text[]) or siren = any(${sirens}::text[])) order by slug`.execute(
    ctx.db,
  );
  const byMember = Map.groupBy(rows, (row) => row.memberId);
  return members
    .filter((one) => byMember.has(one.id))
    .map(({ id, name, remoteId, url }) => {
      const list = new CompanyList(byMember.get(id));
      return (startup) => {
        const { position, candidates } = list.find(startup);
        return candidates.map((one) => ({
          entry: list.at(one),
          territory: name,
          territoryId: remoteId,
          url: url === null ? null : `${url.replace(/\/$/, '')}/acteurs/${list.at(one).slug}`,
          isChampion: list.at(one).isChampion,
          isSure: one === position,
        }));
      };
    });
}

/** Those that a public directory lists, each once. */
export async function findStartups(ctx: Ctx, startups: readonly FundedStartup[]): Promise<FoundStartup[]> {
  if (startups.length === 0) return [];
  const finders: Finder[] = [];
  for (const one of await listOrganisations(ctx))
    if (one.kind === 'territory') finders.push(await hostedFinder(ctx, one, startups));
  finders.push(...(await remoteFinders(ctx, startups)));
  const found = startups.flatMap((startup) => {
    const listings = listingsOf(
      startup,
      finders.flatMap((find) => find(startup)),
    );
    return foundStartup(startup, listings, civilDay(ctx.now())) ?? [];
  });
  const distinct = new Map(found.map((one) => [one.siren ?? one.url ?? one.name, one]));
  return [...distinct.values()].sort((a, b) => a.name.localeCompare(b.name, 'fr'));
}

/** Of one accelerator's awards. A rehearsal's are used only where it has no real award. */
export async function reportedStartups(ctx: Ctx, awards: readonly Award[]): Promise<ReportedStartups | null> {
  const real = awards.filter((one) => one.call.envelope.standing === 'real');
  const named = startupsOf(real.length > 0 ? real : awards);
  if (named.length === 0) return null;
  return { count: named.length, found: await findStartups(ctx, named), isRehearsal: real.length === 0 };
}
