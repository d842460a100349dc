import { sql } from 'kysely';
import { cached } from '#journal/public.ts';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readTerritories } from '#label/public.ts';
import type { ReadDirectory } from '../model/directory.rules.ts';
import { duplicatesAmong } from '../model/merges.rules.ts';
import { declaredIn } from '../model/series.rules.ts';
import type { Total } from '../model/summary.rules.ts';
import { directoryInYear, withTodaysMerges, type YearReading, type YearStatus } from '../model/year.rules.ts';
import { declaredDirectory, memberDirectory, siteDirectory } from './directory.queries.ts';
import { membersOn, subjectsOn } from './label-on-day.queries.ts';
import { cachedMembers } from './queries.ts';
import {
  figuresUpTo,
  networkOwner,
  subjectsOfYear,
  type YearRow,
  type YearSubject,
  yearStatusOf,
} from './years.rules.ts';

type Reader = Pick<Ctx, 'db'>;

export const yearRows: (ctx: Reader, ownerId: string) => Promise<readonly YearRow[]> = cached({
  dependsOn: ['network/year'],
  load: async ({ db }: Reader, ownerId: string) => {
    const { rows } = await sql<YearRow>`
      select owner_id as "ownerId", year, version, directory_id as "directoryId", cause, reason, subject, at
      from network.year where owner_id = ${ownerId} order by year, version, directory_id`.execute(db);
    return rows;
  },
});

export async function yearStatus(
  ctx: Reader,
  year: number,
  ownerId: string = networkOwner,
): Promise<YearStatus> {
  return yearStatusOf(await yearRows(ctx, ownerId), year);
}

export async function finalYears(ctx: Reader): Promise<YearStatus[]> {
  const rows = await yearRows(ctx, networkOwner);
  return [...new Set(rows.map((one) => one.year))]
    .map((year) => yearStatusOf(rows, year))
    .filter((one) => one.state === 'final');
}

interface KeptProfiles {
  readonly slugs: string[];
  readonly mergedKeys: string[];
}

/** Whether a year has two profiles that are one today, or one for two. */
const hasOtherMerges = cached({
  dependsOn: ['network'],
  limit: 30,
  load: async (ctx: Reader, year: number): Promise<boolean> => {
    for (const { kept, member } of await resultSubjects(ctx, `${year}-12-31`, 'final')) {
      if (!kept || !member || kept.subject?.isDeclared) continue;
      const archived = member.content?.parts?.archived ?? [];
      const { rows } =
        await sql<KeptProfiles>`select jsonb_path_query_array(content, '$.organisations[*].slug') as slugs,
          jsonb_path_query_array(content, '$.archived[*] ? (exists (@.mergedInto)).key') as "mergedKeys" from network.year
        where owner_id = ${kept.ownerId} and year = ${year} and version = ${kept.version} and directory_id = ${kept.directoryId}`.execute(
          ctx.db,
        );
      const { slugs, mergedKeys } = present(rows[0], 'no version is deleted');
      if (duplicatesAmong(slugs, archived).size > 0) return true;
      if (mergedKeys.every((key) => archived.some((one) => one.key === key && one.mergedInto))) continue;
      const [stored, today] = [
        await keptDirectory(ctx, kept, null, 'final'),
        await siteDirectory(ctx, member),
      ];
      if (stored && today && withTodaysMerges(stored, today).organisations.length > slugs.length) return true;
    }
    return false;
  },
});

/** Whether a correction would count other territories, or other declared figures. */
const hasOtherSources = cached({
  dependsOn: ['network', 'label', 'evidence'],
  limit: 40,
  load: async (ctx: Reader, year: number): Promise<boolean> => {
    const { rows } = await sql<{ id: string; declared: Total[] }>`
      select distinct on (directory_id) directory_id as id, content -> 'declared' as declared from network.year
      where owner_id = ${networkOwner} and year = ${year} and (subject ->> 'isDeclared')::boolean
      order by directory_id, version desc`.execute(ctx.db);
    const stored = new Map(rows.map((row) => [row.id, row.declared]));
    const sourceOf = ({ kept, member }: YearSubject): string => {
      if (kept && !kept.subject?.isDeclared) return kept.directoryId;
      return figuresUpTo(
        (kept ? stored.get(kept.directoryId) : member && declaredIn(member, year)?.totals) ?? [],
        year,
      );
    };
    const sources = async (reading: YearReading): Promise<string> =>
      (await resultSubjects(ctx, `${year}-12-31`, reading)).map(sourceOf).filter(Boolean).sort().join(';');
    return (await sources('final')) !== (await sources('corrected'));
  },
});

/** The final years whose last version has other sources than the territories have now, or other merges than their directories. */
export async function yearsToPublishAgain(ctx: Reader): Promise<number[]> {
  const wrong: number[] = [];
  for (const { year } of await finalYears(ctx))
    if ((await hasOtherSources(ctx, year)) || (await hasOtherMerges(ctx, year))) wrong.push(year);
  return wrong;
}

export async function yearReading(
  ctx: Reader,
  year: number,
  ownerId: string = networkOwner,
): Promise<YearReading> {
  return (await yearStatus(ctx, year, ownerId)).state === 'final' ? 'final' : 'provisional';
}

/** The rows of the results on this day: today, or the last of a past year. */
export async function resultSubjects(ctx: Reader, day: string, reading: YearReading): Promise<YearSubject[]> {
  const rows = (await yearRows(ctx, networkOwner)).filter(({ year }) => day === `${year}-12-31`);
  const live = await subjectsOn(ctx, day);
  if (rows.length === 0) return live;
  const { members, replaced } = await membersOn(ctx, day);
  const today = {
    live,
    replaced,
    members: [...members, ...(await cachedMembers(ctx))],
    territories: await readTerritories(ctx),
  };
  return subjectsOfYear(rows, today, reading === 'final');
}

/** What the results of that year count for it. */
export async function subjectDirectory(
  ctx: Reader,
  { kept, member }: YearSubject,
  year: number,
  reading: YearReading,
): Promise<ReadDirectory | null> {
  if (!kept) return memberDirectory(ctx, member, year);
  const today = kept.subject?.isDeclared ? declaredDirectory(member) : await siteDirectory(ctx, member);
  return keptDirectory(ctx, kept, today, reading);
}

/** Today's directory, if the year keeps none. */
export async function keptDirectory(
  { db }: Reader,
  kept: YearRow | undefined,
  today: ReadDirectory | null,
  reading: YearReading,
): Promise<ReadDirectory | null> {
  if (!kept) return today;
  const { ownerId, year, version, directoryId } = kept;
  const { rows } = await sql<{ content: ReadDirectory }>`select content from network.year
    where owner_id = ${ownerId} and year = ${year} and version = ${version} and directory_id = ${directoryId}`.execute(
    db,
  );
  return directoryInYear(present(rows[0], 'no version is deleted').content, today, year, reading);
}

export async function championSirens(
  { db }: Reader,
  { kept, member }: YearSubject,
): Promise<readonly string[]> {
  if (kept?.subject || !member?.content?.cohort) return kept?.subject?.championSirens ?? [];
  const { rows } = await sql<{ siren: string }>`select siren from network.company
    where member_id = ${member.id} and champion is not null and is_company and siren is not null`.execute(db);
  return rows.map((row) => row.siren);
}

export async function lastReadAt({ db }: Reader): Promise<Date | null> {
  const { rows } = await sql<{
    at: Date | null;
  }>`select max(read_at) as at from network.member where kind <> 'example'`.execute(db);
  return rows[0]?.at ?? null;
}
