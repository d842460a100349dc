import { keptByArguments } from '#register/actors/core/last-change.queries.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import type { ActorFilters } from '#register/actors/model/filters.rules.ts';
import { passingRows } from '#register/actors/search/passing-rows.queries.ts';
import { type BoardLine, facetLines, withOwnTerms } from './dashboard.rules.ts';
import { countStages } from './funding.queries.ts';
import { leadingSectors } from './leading-sectors.rules.ts';
import { dashboardNumbers } from './numbers.queries.ts';
import { sectorSets } from './sector-sets.queries.ts';

export type LeadingLines = Readonly<Record<'sectors' | 'stages', readonly BoardLine[]>>;

/** The bars of a dashboard's leading sectors, and of its stages. */
export const leadingLines = keptByArguments(readLeadingLines);

async function readLeadingLines(ctx: Reader, filters: ActorFilters): Promise<LeadingLines> {
  const [{ groups, terms }, rows] = await Promise.all([
    dashboardNumbers(ctx, filters),
    passingRows(ctx, filters),
  ]);
  const lines = withOwnTerms('domain', facetLines('domain', groups.domain, filters), terms);
  const { leading, others } = leadingSectors(
    lines.filter((one) => !one.unknown),
    sectorSets(rows),
  );
  const otherFilters = (filters.own ?? []).filter(([key]) => key !== 'stage');
  return {
    sectors: [
      ...leading,
      ...(others ? [{ ...others, filters: null, unknown: false }] : []),
      ...lines.filter((one) => one.unknown),
    ],
    stages: (await countStages(ctx, rows)).map(({ code, name, count }) => ({
      key: code,
      label: name,
      count,
      filters: { ...filters, own: [...otherFilters, ['stage', code]] },
      unknown: false,
    })),
  };
}
