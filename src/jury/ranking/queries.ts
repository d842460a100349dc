import type { JuryCall, Reader } from '../model/call.rules.ts';
import { readJury } from '../panels/queries.ts';
import { type RankedApplication, rank } from './ranking.rules.ts';

export interface Ranking {
  readonly isClosed: boolean;
  readonly applications: readonly RankedApplication[];
}

/** A call's ranking, worked out now; null when it has no jury. Checks no right. */
export async function rankingOf(ctx: Reader, call: JuryCall): Promise<Ranking | null> {
  const jury = await readJury(ctx, call);
  return jury && { isClosed: jury.panel.closedAt !== null, applications: rank(jury) };
}
