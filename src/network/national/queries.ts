import { sql } from 'kysely';
import { commitmentOnlyEvents } from '#evidence/public.ts';
import { cached } from '#journal/public.ts';
import { memoize } from '#kit/base/memoize.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { labelStarts, listNetwork, readTerritories } from '#label/public.ts';
import { membersOn } from '../members/label-on-day.queries.ts';
import { cachedMembers } from '../members/queries.ts';
import { directories, sharedCompanies } from '../members/shared.queries.ts';
import { territoryOfMember } from '../members/sources.rules.ts';
import { resultSubjects, yearReading } from '../members/years.queries.ts';
import { yearOf } from '../model/member.rules.ts';
import { networkProgress } from '../progress/national.queries.ts';
import { type Company, type CompanyRow, companiesOf } from './companies.rules.ts';
import { membersIn, type Network, networkOf, type Question } from './network.rules.ts';
import type { PastYear } from './past-year.rules.ts';

type Reader = Pick<Ctx, 'db'>;

type DatedReader = Pick<Ctx, 'db' | 'now'>;

/** Null unless the question is about a past year for which the programme has results. */
async function pastYearOf(ctx: DatedReader, question: Question): Promise<PastYear | null> {
  const year = question.year ?? yearOf(question.day);
  const day = `${year}-12-31`;
  if (question.scope !== 'network' || day >= question.today || ![day, question.today].includes(question.day))
    return null;
  const subjects = await resultSubjects(ctx, day, await yearReading(ctx, year));
  if (!subjects.some((one) => one.kept || one.member)) return null;
  const territories = await readTerritories(ctx);
  const covered = new Set(subjects.map((one) => one.territoryId));
  for (const id of covered)
    for (const next of territories.byId.get(id)?.successors ?? []) covered.add(next.id);
  const slugs = new Set(subjects.map((one) => one.label.slug));
  const leftOut = (await cachedMembers(ctx)).filter(
    (one) => slugs.has(one.labelSlug ?? '') || covered.has(territoryOfMember(one, territories)?.id ?? ''),
  );
  return {
    year,
    subjects,
    labels: await listNetwork(ctx, day, { withEnded: true }),
    progress: await networkProgress(ctx, year),
    leftOut: new Set(leftOut.map((one) => one.id)),
  };
}

const cachedNetwork = cached({
  dependsOn: ['network', 'label', 'evidence'],
  ignoredEvents: commitmentOnlyEvents,
  load: async (ctx: DatedReader, question: Question): Promise<Network> =>
    networkOf(
      (await membersOn(ctx, question.day)).members,
      await listNetwork(ctx, question.day, { withEnded: question.scope !== 'labels' }),
      [...(await sharedCompanies(ctx)).values()],
      question,
      await labelStarts(ctx),
      await pastYearOf(ctx, question),
    ),
});

export function readNetwork(
  ctx: Pick<Ctx, 'db' | 'now'>,
  { day, year = null, scope = 'network' }: Partial<Omit<Question, 'today'>> = {},
): Promise<Network> {
  const today = civilDay(ctx.now());
  return cachedNetwork(ctx, { today, day: day ?? today, year, scope });
}

export const companyColumns = sql`member_id as "memberId", slug, name, is_company as "isCompany", siren, commune, sectors,
  closed_in as "closedIn", jobs, job_brackets as "jobBrackets", raised, champion, searched, summary,
  details - 'facts' as details`;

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

export async function findLogo({ db }: Reader, hash: string): Promise<Buffer | null> {
  const { rows } = await sql<{ png: string }>`
    select encode(png, 'base64') as png from network.logo where hash = ${hash} limit 1`.execute(db);
  return rows[0] ? Buffer.from(rows[0].png, 'base64') : null;
}
