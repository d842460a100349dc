import type { JuryResult } from '#intake/public.ts';
import { cached } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { sessionConflicts } from '../candidatures/membership.queries.ts';
import { findJury, listSessions } from '../jury/sessions.queries.ts';
import { rankedDossiers, readResults } from '../scoring/results.queries.ts';

type Db = Pick<Ctx, 'db'>;

interface SessionResult extends JuryResult {
  readonly session: string;
}

const jurySubjects = ['session', 'review', 'assignment', 'conflict', 'conflicts', 'declaration', 'expert'];

/** By the candidature's slug, in the last session that has it. */
const lastResults = cached({
  dependsOn: ['jury', 'label/candidature', ...jurySubjects.map((one) => `label/${one}`)],
  load: async (ctx: Db): Promise<Map<string, SessionResult>> => {
    const results = new Map<string, SessionResult>();
    for (const { id, slug } of (await listSessions(ctx)).toReversed()) {
      const jury = await findJury(ctx, 'id', id);
      for (const { slug: key, mean, rank } of jury ? rankedDossiers(jury, await readResults(ctx, jury)) : [])
        results.set(key, { session: slug, mean, rank });
    }
    return results;
  },
});

/** Raw means and their ranks, without the sessions that judge one of this person's teams. Null while nothing is scored. */
export async function juryResultsFor(
  ctx: Pick<Ctx, 'db' | 'now'>,
  viewer: Viewer,
): Promise<Map<string, JuryResult> | null> {
  const scored = [...(await lastResults(ctx))].filter(([, one]) => one.mean !== null);
  if (scored.length === 0) return null;
  const closed = await sessionConflicts(ctx, viewer);
  return new Map(scored.filter(([, one]) => !closed.has(one.session)));
}
