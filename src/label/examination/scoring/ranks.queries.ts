import type { JuryResult } from '#intake/public.ts';
import { cached } from '#journal/public.ts';
import type { ScoreScale } from '#jury/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { sessionConflicts } from '../../candidature/candidatures/membership.queries.ts';
import type { CallCriterion } from '../../model/call-content.rules.ts';
import { findJury, listSessions } from '../jury/sessions.queries.ts';
import { type RankedDossier, rankedDossiers, readResults } from './results.queries.ts';
import { type ScoredVersion, scoredVersions } from './reviews.queries.ts';

type Db = Pick<Ctx, 'db'>;

export interface SessionResult extends JuryResult, Pick<RankedDossier, 'assigned' | 'scored' | 'criteria'> {
  readonly session: string;
  readonly given: number;
  readonly filed: ScoredVersion | undefined;
  readonly scale: ScoreScale;
  readonly grid: readonly CallCriterion[];
}

const jurySubjects = ['session', 'review', 'assignment', 'conflict', 'conflicts', 'declaration', 'expert'];

/** By the candidature's slug, in the last session that has it. */
const lastResults = cached({
  dependsOn: ['jury', 'label/candidature', ...jurySubjects.map((one) => `label/${one}`)],
  // A review counts only once it is given.
  ignoredEvents: ['review.saved'],
  load: async (ctx: Db): Promise<Map<string, SessionResult>> => {
    const results = new Map<string, SessionResult>();
    for (const { id, slug } of (await listSessions(ctx)).toReversed()) {
      const jury = await findJury(ctx, 'id', id);
      if (!jury) continue;
      const read = await readResults(ctx, jury);
      const shared = { session: slug, scale: read.scale, grid: jury.content.criteria };
      const versions = await scoredVersions(ctx, id);
      for (const dossier of rankedDossiers(jury, read)) {
        const { mean, rank, assigned, scored, reviews, criteria } = dossier;
        const own = { mean, rank, assigned, scored, criteria, given: reviews.length };
        results.set(dossier.slug, { ...shared, ...own, filed: versions.get(dossier.id) });
      }
    }
    return results;
  },
});

/** Raw means of the last versions and their ranks, without the sessions that judge one of this person's teams. Null while nothing is scored. */
export async function juryResultsFor(
  ctx: Pick<Ctx, 'db' | 'now'>,
  viewer: Viewer,
): Promise<Map<string, JuryResult> | null> {
  const scored = [...(await lastResults(ctx))].filter(
    ([, one]) => one.mean !== null && one.filed?.isLast !== false,
  );
  if (scored.length === 0) return null;
  const closed = await sessionConflicts(ctx, viewer);
  return new Map(scored.filter(([, one]) => !closed.has(one.session)));
}

/** Null if no session has this candidature, or if its session also judges one of this person's teams. */
export async function juryResultOf(
  ctx: Pick<Ctx, 'db' | 'now'>,
  viewer: Viewer,
  slug: string,
): Promise<SessionResult | null> {
  const result = (await lastResults(ctx)).get(slug);
  return result && !(await sessionConflicts(ctx, viewer)).has(result.session) ? result : null;
}
