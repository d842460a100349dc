import { sql } from 'kysely';
import { cached } from '#journal/public.ts';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ReadDirectory } from '../model/directory.rules.ts';
import { duplicatesAmong } from '../model/merges.rules.ts';
import type { Total } from '../model/summary.rules.ts';
import { directoryInYear, withTodaysMerges, type YearReading, type YearStatus } from '../model/year.rules.ts';
import { memberDirectory } from './directory.queries.ts';
import { subjectsOn } from './label-on-day.queries.ts';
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
      if (!kept || !member) continue;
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
        await memberDirectory(ctx, member),
      ];
      if (stored && today && withTodaysMerges(stored, today).organisations.length > slugs.length) return true;
    }
    return false;
  },
});

/** The final years whose last version has other figures than a territory's spreadsheet has now, or other merges than its directory. */
export async function yearsToPublishAgain(ctx: Reader): Promise<number[]> {
  const years = (await finalYears(ctx)).map(({ year }) => year);
  if (years.length === 0) return [];
  const today = new Map((await cachedMembers(ctx)).map((one) => [one.id, one.content?.totals]));
  const { rows } = await sql<{ year: number; memberId: string; declared: Total[] }>`
    select distinct on (year, directory_id) year, subject ->> 'memberId' as "memberId", content -> 'declared' as declared
    from network.year where owner_id = ${networkOwner} and (subject ->> 'isDeclared')::boolean
    order by year, directory_id, version desc`.execute(ctx.db);
  const changed = rows.filter(
    ({ year, memberId, declared }) =>
      figuresUpTo(declared, year) !== figuresUpTo(today.get(memberId) ?? declared, year),
  );
  const wrong: number[] = [];
  for (const year of years)
    if (changed.some((one) => one.year === year) || (await hasOtherMerges(ctx, year))) wrong.push(year);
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
  return rows.length === 0 ? live : subjectsOfYear(rows, live, await cachedMembers(ctx), reading === 'final');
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
