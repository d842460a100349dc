import { keptByArguments } from '../core/last-change.queries.ts';
import type { ListedRow } from '../core/listed.queries.ts';
import type { Reader } from '../core/territory.queries.ts';
import { roundKinds } from '../figure-data/fact.rules.ts';
import { stages } from '../figure-data/stage.rules.ts';
import type { ActorFilters } from '../model/filters.rules.ts';
import { figuresByRank } from '../search/figure-filters.queries.ts';
import { passingRows } from '../search/passing-rows.queries.ts';
import { stagesByRank } from '../search/value-rows.queries.ts';
import type { TermCount } from './dashboard.rules.ts';
import { fundingOfYear, type YearFunding } from './funding.rules.ts';

export const yearFunding = keptByArguments(readFunding);

async function readFunding(ctx: Reader, filters: ActorFilters, year: number): Promise<YearFunding> {
  const [rows, facts] = await Promise.all([passingRows(ctx, filters), figuresByRank(ctx)]);
  const companies = rows.flatMap(({ slug, name, rank }) => {
    const rounds = facts.get(rank)?.round;
    return rounds?.length ? { slug, name, rounds } : [];
  });
  return fundingOfYear(companies, year);
}

/** How many of these are at each stage today, as the directory's filter counts them. A stage that none is at is absent. */
export async function countStages(ctx: Reader, rows: readonly ListedRow[]): Promise<TermCount[]> {
  const byRank = await stagesByRank(ctx);
  const byStage = Map.groupBy(rows, (row) => byRank.get(row.rank));
  return stages.flatMap((code) => {
    const count = byStage.get(code)?.length;
    return count ? { code, name: roundKinds[code], isOwn: false, count } : [];
  });
}
