import { keptUntilAct } from '../core/last-change.queries.ts';
import type { Reader } from '../core/territory.queries.ts';
import { companiesWithConfidentialFacts } from './facts.queries.ts';
import { type FactsOverview, overviewOf } from './overview.rules.ts';

/** For the team only: it counts confidential facts. */
export const factsOverview: (ctx: Reader) => Promise<FactsOverview> = keptUntilAct(async (ctx) =>
  overviewOf(await companiesWithConfidentialFacts(ctx)),
);
