import { cached } from '#journal/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { findCohortEvenWithdrawn } from '../cohorts/queries.ts';
import type { Owner } from '../core/cohort.rules.ts';
import { rankedValue } from '../evaluator/condition.rules.ts';
import { readDataYears } from '../rule-sets/companies.queries.ts';
import { computeRun, type SharedReads } from '../selection/queries.ts';
import { measureFor, trackResults } from '../selection/result.rules.ts';
import { type DatedRanking, type RankingPreview, rankingRules, readyRankings, usualPlaces } from './rules.ts';

type Reader = Pick<Ctx, 'db'>;

/** No stored rule set has it, so no decision by hand applies. */
const previewId = '00000000-0000-0000-0000-000000000000';

async function previewOf(
  ctx: Reader,
  owner: Owner,
  ranking: DatedRanking,
  siteIds: readonly string[],
  reads: SharedReads,
): Promise<RankingPreview> {
  const content = rankingRules(owner, ranking, usualPlaces);
  const run = await computeRun(ctx, { id: previewId, owner, version: 1, content }, siteIds, reads);
  const audience = owner.kind === 'territory' ? 'team' : 'office';
  const eligible = run.decisions.filter((one) => one.eligible === true);
  const rows = trackResults(run, audience).flatMap(({ selected, next }) => [...selected, ...next]);
  return {
    ...ranking,
    eligible: eligible.length,
    known: eligible.filter(({ company }) => rankedValue(company.facts, ranking.by) !== null).length,
    first: rows.slice(0, usualPlaces).map(({ decision: { company } }) => ({
      name: run.actors.get(company.id)?.name ?? '',
      measure: measureFor(run, audience, company.id, ranking.by),
    })),
  };
}

/** What each ready ranking would give today. */
export const rankingPreviews: (
  ctx: Reader,
  owner: Owner,
  today: string,
  siteIds: readonly string[],
) => Promise<RankingPreview[]> = cached({
  dependsOn: ['register', 'champions', 'network', 'people'],
  key: (_ctx, owner, today, siteIds) => `${owner.id} ${today} ${siteIds}`,
  load: async (ctx, owner, today, siteIds) => {
    const years = await readDataYears(ctx, owner, today);
    const previews: RankingPreview[] = [];
    const reads: SharedReads = {};
    for (const ranking of readyRankings)
      previews.push(
        await previewOf(ctx, owner, { ...ranking, asOf: today, year: years[ranking.yearOf] }, siteIds, reads),
      );
    return previews;
  },
});

/** « Champions 2026 », or another title if a cohort of the instance has that one. */
export async function freeTitle(ctx: Reader, owner: Owner, today: string): Promise<Said> {
  const usual = `Champions ${today.slice(0, 4)}`;
  const holder = await findCohortEvenWithdrawn(ctx, slugOf(usual));
  const base =
    holder && holder.owner.id !== owner.id ? `${usual} ${[...owner.name].slice(0, 30).join('')}` : usual;
  let title = base;
  for (let number = 2; number < 100 && (await findCohortEvenWithdrawn(ctx, slugOf(title))); number++)
    title = `${base} (${number})`;
  return { fr: title, en: title };
}
