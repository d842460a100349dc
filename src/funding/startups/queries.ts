import type { Ctx } from '#kit/context/ctx.ts';
import type { NamedStartup } from '../model/application.rules.ts';
import type { FundingTables } from '../model/tables.ts';

/** The list that the beneficiary keeps for its next report. */
export async function listedStartups({ db }: Pick<Ctx, 'db'>, id: string): Promise<readonly NamedStartup[]> {
  const row = await db
    .withTables<FundingTables>()
    .selectFrom('funding.startup_list')
    .select('startups')
    .where('application_id', '=', id)
    .orderBy('seq', 'desc')
    .limit(1)
    .executeTakeFirst();
  return row?.startups ?? [];
}
