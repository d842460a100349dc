import { type Repeated, runAction } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { holdWithValidity } from '../../candidature/candidatures/locks.queries.ts';
import { labelledSince } from '../../candidature/plan/labelled.queries.ts';
import { supportPermissions } from '../../core/permissions.ts';
import type { News } from '../../model/progress.rules.ts';
import { writeNews } from './news.actions.ts';

/** Adds or corrects news of the caller's own plan. */
export function saveNews(
  ctx: Ctx,
  candidatureId: string,
  news: readonly News[],
  once: string,
): Promise<Result<null, 'NOT_LABELLED' | Repeated>> {
  return runAction<null, 'NOT_LABELLED'>(ctx, {
    allowed: those(supportPermissions, 'commitment.manage'),
    once,
    events: { event: 'plan.followed', subject: `label/draft/${candidatureId}` },
    work: async (tx) => {
      const held = await holdWithValidity(tx, candidatureId, ctx.now());
      if ((await labelledSince({ db: readOnly(tx) }, held)) === null) return refuse('NOT_LABELLED');
      for (const one of news) await writeNews(tx, candidatureId, ctx.now(), one);
      return ok(null);
    },
  });
}
