// The directory's search, on the companies of every territory.
import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { type Matches, searchRanks } from '#register/public.ts';
import type { Member } from '../model/member.rules.ts';
import { type Company, type CompanyRow, companiesOf, searchedText } from './companies.rules.ts';
import { companyColumns } from './queries.ts';
import { type NetworkIndex, networkIndex } from './search-index.queries.ts';

type Reader = Pick<Ctx, 'db'>;

const resultsMax = 500;

async function rowsAt(
  { db }: Reader,
  { memberIds, rows: versions }: NetworkIndex,
  ranks: readonly number[],
): Promise<CompanyRow[]> {
  if (ranks.length === 0) return [];
  const { rows } = await sql<CompanyRow>`select ${companyColumns}
    from unnest(${ranks.map((rank) => memberIds[rank])}::uuid[], ${ranks.map((rank) => versions.at(rank)?.slug)}::text[])
      with ordinality as found (member_id, slug, place)
    join network.company using (member_id, slug) order by place`.execute(db);
  return rows;
}

/** By name, town, SIREN, sector or summary. `isCut`: there are more full matches. */
export async function searchCompanies(
  ctx: Reader,
  members: readonly Member[],
  text: string,
): Promise<Matches<Company> & { isCut: boolean }> {
  if (text === '' || members.length === 0) return { full: [], partial: [], isCut: false };
  const all = await networkIndex(ctx);
  const ids = new Set(members.map((one) => one.id));
  const only = { has: (rank: number): boolean => ids.has(all.memberIds[rank] ?? '') };
  const ranks = searchRanks(all.index, searchedText(text), { only, limit: resultsMax + 1 });
  const isCut = ranks.full.length > resultsMax;
  const fullRows = await rowsAt(ctx, all, ranks.full.slice(0, resultsMax));
  const count = companiesOf(fullRows, members).length;
  // A company that two territories describe differently is shown once.
  const companies = companiesOf(
    [...fullRows, ...(await rowsAt(ctx, all, isCut ? [] : ranks.partial))],
    members,
  );
  return { full: companies.slice(0, count), partial: companies.slice(count), isCut };
}
