import { newId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { Saved } from '../core/actions.ts';
import { type Owner, unstatedReason } from '../core/cohort.rules.ts';
import { saveVersion } from '../rule-sets/actions.ts';
import { readDataYears } from '../rule-sets/companies.queries.ts';
import type { RuleContent, RuleSet } from '../rule-sets/rule-set.rules.ts';
import { storeHandDecisions } from '../selection/actions.ts';
import { freeTitle } from './queries.ts';
import { type DatedRanking, rankingRules } from './rules.ts';

export async function startFromRanking(
  ctx: Ctx,
  owner: Owner,
  {
    values: { ranking, places },
    key,
  }: Submitted<{ readonly ranking: DatedRanking; readonly places: number }>,
): Saved<RuleSet> {
  const content = {
    ...rankingRules(owner, ranking, places),
    title: await freeTitle(ctx, owner, ranking.asOf),
  };
  return saveVersion(ctx, { id: newId(ctx.now()), owner, version: 1, content }, key);
}

interface Picks {
  readonly companies: readonly { readonly id: string }[];
  readonly reason: string | null;
}

/** A selection without rules, in which these companies are picked. */
export async function startFromPicks(
  ctx: Ctx,
  owner: Owner,
  { values: { companies, reason }, key }: Submitted<Picks>,
): Saved<RuleSet> {
  const at = ctx.now();
  const [id, asOf] = [newId(at), civilDay(at)];
  const content: RuleContent = {
    title: await freeTitle(ctx, owner, asOf),
    asOf,
    year: (await readDataYears(ctx, owner, asOf)).accounts,
    edition: null,
    eligibility: [],
    tracks: [],
    isPicked: true,
  };
  const actorIds = companies.map((one) => one.id);
  return saveVersion(ctx, { id, owner, version: 1, content }, key, (tx) =>
    storeHandDecisions(tx, id, actorIds, { decision: 'in', reason: reason ?? unstatedReason }, at),
  );
}
