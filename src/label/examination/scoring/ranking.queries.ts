import { rankScored } from '#jury/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { labelRequests } from '../../candidature/candidatures/label-request.queries.ts';
import { lastOpinions } from '../../candidature/candidatures/opinions.queries.ts';
import type { AdviceOutcome } from '../../model/advice.rules.ts';
import type { LabelRequest, NamedLabel } from '../../model/label-request.rules.ts';
import type { ReviewedJurySession } from '../jury/sessions.queries.ts';
import { type RankedDossier, type ReadResults, rankedDossiers, readResults } from './results.queries.ts';

export interface RankingRow extends RankedDossier {
  /** The label asked for, where the call has several. */
  readonly label: NamedLabel | null;
  /** Among the dossiers of its group of experts that ask for the same label. */
  readonly labelRank: number | null;
}

export interface Ranking extends ReadResults {
  readonly rows: readonly RankingRow[];
  /** By candidature id, like `opinions`. */
  readonly requests: ReadonlyMap<string, LabelRequest>;
  readonly opinions: ReadonlyMap<string, AdviceOutcome>;
}

/** A session's results, with what each dossier asks for and the committee's opinion on it. */
export async function readRanking(ctx: Pick<Ctx, 'db'>, jury: ReviewedJurySession): Promise<Ranking> {
  const results = await readResults(ctx, jury);
  const requests = await labelRequests(
    ctx,
    jury.dossiers.map((one) => one.id),
  );
  const opinions = new Map([...(await lastOpinions(ctx))].filter(([id]) => requests.has(id)));
  const ranked = rankedDossiers(jury, results).map((one) => ({
    ...one,
    label: requests.get(one.id)?.chosen ?? null,
  }));
  const byLabel = Map.groupBy(
    ranked.filter((one) => one.label),
    (one) => `${one.group} ${one.label?.key}`,
  );
  const ranks = new Map(
    [...byLabel.values()]
      .flatMap((same) => rankScored(same, results.weights))
      .map((one) => [one.id, one.rank]),
  );
  const rows = ranked.map((one) => ({ ...one, labelRank: ranks.get(one.id) ?? null }));
  return { ...results, rows, requests, opinions };
}
