import { sql } from 'kysely';
import { cached } from '#journal/public.ts';
import { memoize } from '#kit/base/memoize.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { listNetwork } from '#label/public.ts';
import { activeMembers } from '../members/queries.ts';
import type { Member } from '../model/member.rules.ts';
import {
  type Company,
  type CompanyRow,
  companiesOf,
  pitchTest,
  searchedWords,
  sectorsNamed,
} from './companies.rules.ts';
import { type Listing, membersIn, type Network, networkOf, type Question } from './network.rules.ts';

type Reader = Pick<Ctx, 'db'>;

const directories = ['network/directory'];

/** A total is its territories' sum less what they repeat, so only these companies are ever read together. */
const sharedCompanies = cached({
  dependsOn: directories,
  load: async ({ db }: Reader): Promise<Listing[][]> => {
    const { rows } = await sql<{ listings: Listing[] }>`
      select jsonb_agg(jsonb_build_object('memberId', member_id, 'jobs', jobs, 'raised', raised, 'closedIn', closed_in,
        'jobBrackets', job_brackets, 'isChampion', champion is not null)) as listings
      from network.company
      where is_company and siren collate "C" in (
        select siren collate "C" from network.company where is_company and siren is not null group by 1 having count(*) > 1)
      group by siren`.execute(db);
    return rows.map((row) => row.listings);
  },
});

const cachedNetwork = cached({
  dependsOn: ['network', 'label', 'evidence'],
  load: async (ctx: Reader, question: Question): Promise<Network> =>
    networkOf(
      await activeMembers(ctx),
      await listNetwork(ctx, question.day),
      await sharedCompanies(ctx),
      question,
    ),
});

export function readNetwork(
  ctx: Pick<Ctx, 'db' | 'now'>,
  { day, year = null, scope = 'network' }: Partial<Omit<Question, 'today'>> = {},
): Promise<Network> {
  const today = civilDay(ctx.now());
  return cachedNetwork(ctx, { today, day: day ?? today, year, scope });
}

const companyColumns = sql`member_id as "memberId", slug, name, is_company as "isCompany", siren, commune, sectors,
  closed_in as "closedIn", jobs, job_brackets as "jobBrackets", raised, champion, searched`;

const championRows = cached({
  dependsOn: directories,
  load: async ({ db }: Reader): Promise<readonly CompanyRow[]> => {
    const { rows } = await sql<CompanyRow>`select ${companyColumns} from network.company
      where champion is not null order by searched collate "C", member_id, slug`.execute(db);
    return rows;
  },
});

const championsIn = memoize((network: Network, rows: readonly CompanyRow[]) =>
  companiesOf(rows, membersIn(network)),
);

/** By name. */
export async function readChampions(ctx: Reader, network: Network): Promise<Company[]> {
  return championsIn(network, await championRows(ctx));
}

export const resultsMax = 500;

/** The organisations whose name, town, SIREN, sectors or pitch has all these words: names that start with them first, then champions. */
export async function searchCompanies(
  ctx: Reader,
  members: readonly Member[],
  text: string,
): Promise<{ companies: Company[]; isCut: boolean }> {
  const words = searchedWords(text);
  if (words.length === 0 || members.length === 0) return { companies: [], isCut: false };
  const champions = await championRows(ctx);
  const conditions = words.map((word) => {
    const pitched = champions.filter(pitchTest(word)).map((one) => `${one.memberId} ${one.slug}`);
    return sql`(strpos(searched, ${word}) > 0 or jsonb_exists_any(sectors, ${sectorsNamed(word)}::text[])
      or champion is not null and member_id || ' ' || slug = any(${pitched}::text[]))`;
  });
  const { rows } = await sql<CompanyRow>`select ${companyColumns} from network.company
    where ${sql.join(conditions, sql` and `)} and member_id = any(${members.map((one) => one.id)}::uuid[])
    order by not starts_with(searched, ${words.join(' ')}), champion is null, searched collate "C", member_id, slug
    limit ${resultsMax + 1}`.execute(ctx.db);
  return { companies: companiesOf(rows.slice(0, resultsMax), members), isCut: rows.length > resultsMax };
}

export async function findLogo({ db }: Reader, hash: string): Promise<Buffer | null> {
  const { rows } = await sql<{ png: string }>`
    select encode(png, 'base64') as png from network.logo where hash = ${hash} limit 1`.execute(db);
  return rows[0] ? Buffer.from(rows[0].png, 'base64') : null;
}
