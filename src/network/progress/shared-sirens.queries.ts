// The SIRENs that a national split could count twice. After a reading, only that directory is compared with its baseline again.

import { sql } from 'kysely';
import { cached } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { changedMembers, directories, sharedCompanies } from '../members/shared.queries.ts';
import { networkOwner } from '../members/years.rules.ts';
import type { Member } from '../model/member.rules.ts';

type Reader = Pick<Ctx, 'db'>;

interface DirectorySiren {
  /** The directory's. */
  readonly id: string;
  readonly siren: string;
}

interface Overlap {
  /** By member's id. */
  readonly directoryIds: ReadonlyMap<string, string>;
  /** In a baseline, and not among its directory's companies now. */
  readonly unlisted: readonly DirectorySiren[];
  /** By directory, in order. */
  readonly shared: ReadonlyMap<string, readonly string[]>;
}

async function readDirectoryIds({ db }: Reader): Promise<Map<string, string>> {
  const { rows } = await sql<{ id: string; directory: string }>`
    select id, coalesce(remote_id, id) as directory from network.member`.execute(db);
  return new Map(rows.map((row) => [row.id, row.directory]));
}

/** Of these directories, or of all. */
async function readUnlisted({ db }: Reader, ids: readonly string[] | null): Promise<DirectorySiren[]> {
  const { rows } = await sql<DirectorySiren>`
    select b.directory_id as id, siren from network.baseline as b, lateral (
      select one ->> 'siren' as siren from jsonb_array_elements(b.content -> 'organisations') as one
      except select siren from network.company where is_company
        and member_id = any(array(select id from network.member where coalesce(remote_id, id) = b.directory_id))) as unlisted
    where siren is not null and ${ids ? sql`b.directory_id = any(${ids}::uuid[])` : sql`true`}`.execute(db);
  return rows;
}

async function overlapOf(
  ctx: Reader,
  directoryIds: Overlap['directoryIds'],
  unlisted: Overlap['unlisted'],
): Promise<Overlap> {
  const repeated = [...(await sharedCompanies(ctx))].flatMap(([siren, listings]) =>
    listings.map(({ memberId }) => ({ memberId, siren })),
  );
  const moved = await sql<{ memberId: string; siren: string }>`
    select member_id as "memberId", siren from network.company
    where is_company and siren is not null and siren collate "C" = any(${unlisted.map((one) => one.siren)}::text[])`.execute(
    ctx.db,
  );
  const listed = [...repeated, ...moved.rows].map(({ memberId, siren }) => ({
    id: directoryIds.get(memberId) ?? memberId,
    siren,
  }));
  const inSeveral = [...Map.groupBy([...listed, ...unlisted], (one) => one.siren).values()]
    .filter((same) => same.some((one) => one.id !== same[0]?.id))
    .flat();
  const shared = [...Map.groupBy(inSeveral, (one) => one.id)].map(
    ([id, own]) => [id, [...new Set(own.map((one) => one.siren))].sort()] as const,
  );
  return { directoryIds, unlisted, shared: new Map(shared) };
}

async function loadOverlap(ctx: Reader): Promise<Overlap> {
  return overlapOf(ctx, await readDirectoryIds(ctx), await readUnlisted(ctx, null));
}

const cachedOverlap = cached<Reader, [baselines: number], Overlap>({
  dependsOn: directories,
  limit: 1,
  load: loadOverlap,
  update: async (before, since, ctx) => {
    const members = await changedMembers(ctx, since);
    if (members === null) return loadOverlap(ctx);
    const directoryIds = await readDirectoryIds(ctx);
    if ([...before.directoryIds].some(([member, id]) => directoryIds.get(member) !== id))
      return loadOverlap(ctx);
    const ids = members.flatMap((member) => directoryIds.get(member) ?? []);
    const kept = before.unlisted.filter((one) => !ids.includes(one.id));
    return overlapOf(ctx, directoryIds, [...kept, ...(await readUnlisted(ctx, ids))]);
  },
});

/** By directory, the SIRENs that another one lists or had in its baseline. `baselines` is their number: they are only ever added. */
export async function sharedSirens(ctx: Reader, baselines: number): Promise<Overlap['shared']> {
  return (await cachedOverlap(ctx, baselines)).shared;
}

/** The same for a past year. `unkept` are the members that count in it with today's directory, each with the version of its reading. */
export const sharedSirensOfYear: (
  ctx: Reader,
  year: number,
  unkept: readonly Pick<Member, 'id' | 'version'>[],
) => Promise<Overlap['shared']> = cached({
  dependsOn: ['network/year', 'network/baseline'],
  load: async ({ db }, year, unkept) => {
    const { rows } = await sql<{ id: string; sirens: string[] }>`
      select id, array_agg(siren order by siren) as sirens from (
        select id, siren, count(*) over (partition by siren) as listings from (
          select directory_id as id, (one ->> 'siren') collate "C" as siren from (
            select directory_id, content from network.baseline union all
            (select distinct on (directory_id) directory_id, content from network.year
              where owner_id = ${networkOwner} and year = ${year} order by directory_id, version desc)
          ) as stored, jsonb_array_elements(content -> 'organisations') as one
          union select coalesce(m.remote_id, m.id), siren from network.company join network.member as m on m.id = member_id
            where member_id = any(${unkept.map((one) => one.id)}::uuid[])
        ) as listed where siren is not null
      ) as counted where listings > 1 group by id`.execute(db);
    return new Map(rows.map((row) => [row.id, row.sirens]));
  },
});
