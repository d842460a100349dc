import { type CitedDeliberation, recordedVotes } from '#council/public.ts';
import { type MissedMark, missedMarks } from '#jury/public.ts';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { answeredCall } from '../../../call/calls/queries.ts';
import { namedPlaces } from '../../../candidature/candidatures/corrections.queries.ts';
import { votesHeldBy } from '../../../candidature/filing/filed-version.queries.ts';
import type { CallIndicator } from '../../../model/call-content.rules.ts';
import type { DepositContent } from '../../../model/deposit-content.rules.ts';
import { withoutNames } from '../../../model/expert-names.rules.ts';
import type { LabelRequest } from '../../../model/label-request.rules.ts';
import { passMarksOf } from '../../../model/score-scale.rules.ts';
import type { ReviewedJurySession } from '../../jury/sessions.queries.ts';
import { type RankingRow, readRanking } from '../../scoring/ranking.queries.ts';
import type { CriterionReasons } from '../../scoring/reasons-per-criterion.rules.ts';
import { reasonsAmong } from '../../scoring/results.queries.ts';
import { entrustedDeposit } from '../../scoring/reviews.queries.ts';
import { invitedNames } from '../advice.queries.ts';

export interface FiledFigures
  extends Pick<DepositContent, 'number' | 'carrier' | 'summary' | 'figures' | 'commitments' | 'plan'> {
  readonly at: Date;
  /** The councils' votes as of today, since one may come after the filing. */
  readonly deliberations: readonly CitedDeliberation[];
  /** Without what is hidden from a jury. */
  readonly questionnaire: DepositContent['questionnaire'];
  /** Of the version of the call that it answered. */
  readonly indicators: readonly CallIndicator[];
}

export interface BriefingDossier extends RankingRow {
  readonly request: LabelRequest;
  readonly places: readonly string[];
  readonly filed: FiledFigures | null;
  readonly missed: readonly MissedMark[];
  readonly reasons: readonly CriterionReasons[];
  /** On the whole dossier. Like the reasons, they name no expert. */
  readonly comments: readonly string[];
}

export interface Briefing {
  readonly jury: ReviewedJurySession;
  readonly maxScore: number;
  /** Whether some experts have no dossier in common with the others, so that there are several rankings. */
  readonly hasGroups: boolean;
  /** By label, in the order of the call, then by rank. */
  readonly dossiers: readonly BriefingDossier[];
}

/** Ranks only `jury.dossiers`, so a dossier that the caller took out leaves no gap. Checks no right. */
export async function readBriefing(ctx: Ctx, jury: ReviewedJurySession): Promise<Briefing> {
  const { rows, reviews, requests, scale, names: reviewers } = await readRanking(ctx, jury);
  const dossiers: BriefingDossier[] = [];
  for (const row of rows) {
    const names = [...new Set([...reviewers.values(), ...(await invitedNames(ctx, row.id))])];
    const given = reviews.filter((one) => one.candidatureId === row.id && one.state === 'given');
    const comments = given.map((one) => withoutNames(one.whole?.reason.trim() ?? '', names));
    dossiers.push({
      ...row,
      request: present(requests.get(row.id), 'a ranked dossier has its request'),
      places: (await namedPlaces(ctx, row.id)).territory,
      filed: await filedFigures(ctx, row.id),
      missed: missedMarks(row, passMarksOf(jury.content)),
      reasons: given.length > 0 ? reasonsAmong({ jury, reviews, names }, row.id) : [],
      comments: [...new Set(comments)].filter(Boolean).sort(),
    });
  }
  const order = ({ label }: RankingRow): number =>
    jury.content.variants.findIndex(({ key }) => key === label?.key);
  return {
    jury,
    maxScore: scale.max,
    hasGroups: dossiers.some((one) => one.group > 1),
    dossiers: dossiers.sort((a, b) => order(a) - order(b)),
  };
}

async function filedFigures(ctx: Ctx, candidatureId: string): Promise<FiledFigures | null> {
  const deposit = await entrustedDeposit(ctx, candidatureId);
  if (!deposit) return null;
  const { carrier, summary, figures, commitments, plan, questionnaire, call } = deposit.content;
  const { indicators } = (await answeredCall(ctx, call)).content;
  const votes = await recordedVotes(ctx, `label/candidature/${candidatureId}`);
  return {
    number: deposit.number,
    at: deposit.at,
    carrier,
    ...(summary && { summary }),
    figures,
    commitments,
    ...(plan && { plan }),
    deliberations: votesHeldBy(votes, ctx.now()),
    questionnaire,
    indicators,
  };
}
