import type { JuryResult } from '#intake/public.ts';
import { cached } from '#journal/public.ts';
import { figuresOf, ownApplicant, rankingOf } from '#jury/public.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Application } from '../model/application.rules.ts';
import type { Call } from '../model/call.rules.ts';
import { manages, withAnyMandate } from '../model/rights.rules.ts';
import { juryCallOf } from './jury.queries.ts';

/** Grows with each filing, withdrawal, correction or amendment: the only writes on applications that can change a rank. */
function changeCount(applications: readonly Application[]): number {
  return applications.reduce(
    (sum, one) => sum + one.version + one.amendments.length + Number(one.decision?.outcome === 'withdrawn'),
    0,
  );
}

const cachedRanking = cached({
  // Mandates give conflicts of interest, which take reviews out.
  dependsOn: ['jury', 'people', 'funding/applicant', 'funding/call'],
  limit: 64,
  key: (_ctx, call, changes) => `${call.id} ${changes}`,
  load: async (ctx: Ctx, call: Call, _changes: number) => {
    const ranking = await rankingOf(ctx, juryCallOf(call, ctx.now()));
    return (
      ranking && { ranked: ranking.applications.map((one) => one.application), figures: figuresOf(ranking) }
    );
  },
});

/** By application, for the calls whose jury this person may open; null if there is none. `byCall` holds each call's applications. */
export async function juryResultsOf(
  hand: ActionContext,
  byCall: Iterable<readonly Application[]>,
): Promise<Map<string, JuryResult> | null> {
  let results: Map<string, JuryResult> | null = null;
  for (const applications of byCall) {
    const call = applications[0]?.call;
    if (!call || !withAnyMandate(hand, (one) => manages(one, call.envelope))) continue;
    const ranking = await cachedRanking(hand.ctx, call, changeCount(applications));
    if (!ranking) continue;
    if ((await ownApplicant(hand.ctx, ranking.ranked, hand.viewer.personId ?? '')) !== null) continue;
    results ??= new Map();
    for (const [id, figures] of ranking.figures) results.set(id, figures);
  }
  return results;
}
