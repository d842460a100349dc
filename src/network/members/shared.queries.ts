// A total is its territories' sum less what they repeat, so only the companies listed more than once are ever read together.
import { type RawBuilder, sql } from 'kysely';
import { cached, subjectsAfter } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Listing } from '../model/listing.rules.ts';

type Reader = Pick<Ctx, 'db'>;
type ListingsBySiren = ReadonlyMap<string, readonly Listing[]>;

export const directories = ['network/directory'];

/** Beyond this many changed directories, all are read in one pass. */
const changedMax = 10;

/** The ids of the members whose directory was written after that journal row. Null when they are many. */
export async function changedMembers(ctx: Reader, since: bigint): Promise<string[] | null> {
  const ids = (await subjectsAfter(ctx, since)).flatMap(
    (subject) => /^network\/directory\/([^/]+)/.exec(subject)?.[1] ?? [],
  );
  return ids.length > changedMax ? null : ids;
}

async function repeatedWhere({ db }: Reader, condition: RawBuilder<unknown>): Promise<ListingsBySiren> {
  const { rows } = await sql<{ siren: string; listings: Listing[] }>`
    select siren, jsonb_agg(jsonb_build_object('memberId', member_id, 'jobs', jobs, 'raised', raised, 'closedIn', closed_in,
      'slug', slug, 'name', name, 'isCompany', is_company, 'siren', siren, 'commune', commune, 'details', details - 'facts',
      'jobBrackets', job_brackets, 'isChampion', champion is not null)) as listings
    from network.company
    where is_company and siren is not null and siren collate "C" = any(array(
      select siren collate "C" from network.company where is_company and siren is not null and ${condition}
      group by 1 having count(*) > 1))
    group by siren`.execute(db);
  return new Map(rows.map((row) => [row.siren, row.listings]));
}

export const sharedCompanies: (ctx: Reader) => Promise<ListingsBySiren> = cached({
  dependsOn: directories,
  load: (ctx: Reader) => repeatedWhere(ctx, sql`true`),
  update: async (before, since, ctx) => {
    const ids = await changedMembers(ctx, since);
    if (ids === null) return repeatedWhere(ctx, sql`true`);
    const { outdated = [], kept = [] } = Object.groupBy(before, ([, listings]) =>
      listings.some((one) => ids.includes(one.memberId)) ? 'outdated' : 'kept',
    );
    const fresh = await repeatedWhere(
      ctx,
      sql`siren collate "C" = any(${outdated.map(([siren]) => siren)}::text[]
        || array(select siren from network.company where member_id = any(${ids}::uuid[])))`,
    );
    return new Map([...kept, ...fresh]);
  },
});
