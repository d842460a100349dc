import type { JuryCall, Reader } from '../model/call.rules.ts';
import type { Jury } from '../model/jury.rules.ts';
import { readJury } from '../panels/queries.ts';
import { secondRoundOf, shortlistOf } from '../panels/second-round.queries.ts';
import { type RankedApplication, type Ranking, rank, rankScored } from './ranking.rules.ts';

function unranked(rows: readonly RankedApplication[]): RankedApplication[] {
  const blank = { reviews: [], assigned: 0, isChanged: false, lacksReader: false, missed: [] };
  return rankScored(
    rows.map(({ application }) => ({ ...blank, application })),
    [],
  );
}

/** The ranking that decides: once there is a shortlist, that of the second round, followed by the other applications. */
export async function finalRanking(ctx: Reader, jury: Jury): Promise<Ranking> {
  const [first, shortlist] = [rank(jury), await shortlistOf(ctx, jury.call)];
  if (shortlist.size === 0)
    return { round: jury.call, isClosed: jury.panel.closedAt !== null, applications: first };
  const round = secondRoundOf(jury.call);
  const second = await readJury(ctx, round);
  const listed = second ? rank(second) : unranked(first.filter((one) => shortlist.has(one.application.id)));
  const others = first
    .filter((one) => !shortlist.has(one.application.id))
    .flatMap((leftOut) => unranked([leftOut]).map((row) => ({ ...row, leftOut })));
  return {
    round,
    isClosed: Boolean(second?.panel.closedAt),
    applications: [...listed, ...others],
    firstRound: first,
  };
}

/** A call's final ranking, worked out now; null when it has no jury. Checks no right. */
export async function rankingOf(ctx: Reader, call: JuryCall): Promise<Ranking | null> {
  const jury = await readJury(ctx, call);
  return jury && finalRanking(ctx, jury);
}
