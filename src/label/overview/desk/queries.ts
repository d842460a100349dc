import { sql } from 'kysely';
import { type CitedDeliberation, recordedVotes, voteChangesSince } from '#council/public.ts';
import { cached } from '#journal/public.ts';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Call } from '../../call/calls/queries.ts';
import {
  type Deposit,
  type DepositStub,
  findDeposit,
  listDeposits,
} from '../../candidature/candidatures/deposits.queries.ts';
import { candidatureConflicts } from '../../candidature/candidatures/membership.queries.ts';
import { type FileNow, isFiled } from '../../candidature/candidatures/progress.queries.ts';
import { candidatureById } from '../../candidature/candidatures/queries.ts';
import { votesHeldBy } from '../../candidature/filing/filed-version.queries.ts';
import { sessionOfCandidature } from '../../examination/jury/sessions.queries.ts';
import { juryResultOf, type SessionResult } from '../../examination/scoring/ranks.queries.ts';
import { takesReviews } from '../../model/candidature-states.rules.ts';
import { type LabelRequest, labelRequestOf } from '../../model/label-request.rules.ts';
import { type ComparedFigure, comparedFigures, type FiledFigures } from './figures.rules.ts';

type Db = Pick<Ctx, 'db'>;

export interface ShownVote {
  readonly vote: CitedDeliberation;
  /** Set if it was added, corrected or withdrawn after the version was filed. */
  readonly change?: 'added' | 'corrected' | 'withdrawn';
  readonly at?: Date;
}

export interface Overview {
  readonly file: FileNow;
  readonly call: Call;
  readonly deposits: readonly DepositStub[];
  /** The last version. */
  readonly deposit: Deposit | null;
  readonly request: LabelRequest;
  readonly figures: readonly ComparedFigure[];
  readonly votes: readonly ShownVote[];
  /** The slug of the session that has it now. */
  readonly session: string | null;
  /** Null if this reader may not see them. */
  readonly scores: SessionResult | null;
  /** The same, while that session's experts are reviewing it. */
  readonly reviews: SessionResult | null;
}

type CallFigures = FiledFigures & Pick<FileNow, 'slug' | 'standing'>;

/** Of the last version of each dossier that was filed for this call and not withdrawn. */
const callFigures = cached({
  dependsOn: ['label/candidature'],
  load: async (ctx: Db, call: string): Promise<CallFigures[]> => {
    const { rows } = await sql<CallFigures>`
      select c.slug, c.standing, filed.content -> 'figures' as figures, filed.content #> '{governance,means}' as means
      from label.candidature as c join label.edition on edition.id = c.edition_id
      cross join lateral (select content from label.deposit where candidature_id = c.id order by number desc limit 1) as filed
      where edition.slug = ${call} and c.state <> 'abandoned' and ${isFiled}`.execute(ctx.db);
    return rows;
  },
});

const votesOf = cached({
  limit: 100,
  key: (_: Db, candidatureId: string, { id }: Deposit): string => `${candidatureId} ${id}`,
  load: async (ctx: Db, candidatureId: string, { at, timeZone }: Deposit): Promise<ShownVote[]> => {
    const subject = `label/candidature/${candidatureId}`;
    const later = await voteChangesSince(ctx, subject, at);
    const filed = votesHeldBy(await recordedVotes(ctx, subject, at), at, timeZone);
    const unchanged = filed.filter(({ id }) => !later.some(({ vote }) => vote.id === id));
    return [...unchanged.map((vote) => ({ vote })), ...later];
  },
});

/** For the office or the authority. The medians leave out the dossiers that this reader may not open. */
export async function readOverview(
  ctx: Ctx,
  viewer: Viewer,
  file: FileNow,
  keepsJury: boolean,
): Promise<Overview> {
  const { call, variant } = present(await candidatureById(ctx, file.id), 'it was just read');
  const deposits = await listDeposits(ctx, file.id);
  const last = deposits.at(-1);
  const deposit = last ? await findDeposit(ctx, file.id, last.number) : null;
  const { figures = [], governance, label } = deposit?.content ?? {};
  const conflicts = await candidatureConflicts(ctx, viewer);
  const others = (await callFigures(ctx, call.slug)).filter(
    ({ slug, standing }) => slug !== file.slug && standing === file.standing && !conflicts.has(slug),
  );
  const isReviewed = takesReviews(file.state);
  const session = (isReviewed && (await sessionOfCandidature(ctx, file.id))?.slug) || null;
  const scores = keepsJury || !isReviewed ? await juryResultOf(ctx, viewer, file.slug) : null;
  return {
    file,
    call,
    deposits,
    deposit,
    request: labelRequestOf(call.content, label?.key ?? variant, governance),
    figures: comparedFigures(call.content.indicators, { figures, means: governance?.means ?? null }, others),
    votes: deposit ? await votesOf(ctx, file.id, deposit) : [],
    session,
    scores,
    reviews: scores?.session === session && scores.assigned > 0 ? scores : null,
  };
}
