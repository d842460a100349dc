// The directory's search, on the companies of every territory.
import { sql } from 'kysely';
import { cached } from '#journal/public.ts';
import { runStepsWithPauses } from '#kit/base/steps.ts';
import { PackedList } from '#kit/cache/packed-list.ts';
import { sharedText } from '#kit/cache/share-values.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import {
  createSearchIndex,
  documentOf,
  type Matches,
  type SearchIndex,
  searchRanks,
} from '#register/public.ts';
import type { Member } from '../model/member.rules.ts';
import {
  type Company,
  type CompanyRow,
  companiesOf,
  type SearchedRow,
  searchedItem,
  searchedText,
} from './companies.rules.ts';
import { companyColumns, directories } from './queries.ts';

type Reader = Pick<Ctx, 'db'>;
type Key = Pick<CompanyRow, 'memberId' | 'slug'>;

interface NetworkIndex {
  readonly index: SearchIndex;
  /** Both by the number that the index gives a row. */
  readonly memberIds: string[];
  readonly slugs: PackedList<{ readonly slug: string }>;
}

const batchRows = 2500;
const resultsMax = 500;

async function readBatch(
  { db }: Reader,
  after: Key | undefined,
): Promise<(Key & SearchedRow & Pick<CompanyRow, 'searched'>)[]> {
  const { rows } = await sql<CompanyRow>`
    select member_id as "memberId", slug, name, siren, commune, sectors, champion, searched, summary from network.company
    where ${after ? sql`(member_id, slug) > (${after.memberId}::uuid, ${after.slug}::text)` : sql`true`}
    order by member_id, slug limit ${batchRows}`.execute(db);
  return rows;
}

const networkIndex = cached({
  dependsOn: directories,
  load: async (ctx: Reader): Promise<NetworkIndex> => {
    const all: NetworkIndex = { index: createSearchIndex(), memberIds: [], slugs: new PackedList() };
    for (
      let rows = await readBatch(ctx, undefined);
      rows.length > 0;
      rows = await readBatch(ctx, rows.at(-1))
    ) {
      const documents = rows.map((row) => {
        all.memberIds.push(sharedText(row.memberId));
        // Of equal answers, champions come first.
        const sortName = [row.champion ? 0 : 1, row.searched].join('');
        return documentOf({ ...searchedItem([row]), sortName }, all.slugs.add({ slug: row.slug }));
      });
      all.index.put(documents);
    }
    await runStepsWithPauses(all.index.settle());
    return all;
  },
});

async function rowsAt(
  { db }: Reader,
  { memberIds, slugs }: NetworkIndex,
  ranks: readonly number[],
): Promise<CompanyRow[]> {
  if (ranks.length === 0) return [];
  const { rows } = await sql<CompanyRow>`select ${companyColumns}
    from unnest(${ranks.map((rank) => memberIds[rank])}::uuid[], ${ranks.map((rank) => slugs.at(rank)?.slug)}::text[])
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
