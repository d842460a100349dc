import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { holdValues } from '../actors/values.queries.ts';
import { figurePermissions } from '../core/permissions.ts';
import { hideFigures, publishFigures } from '../publishing/figures.actions.ts';
import { type ListFault, listFault } from '../publishing/listed.rules.ts';
import { storedFigures } from '../publishing/queries.ts';
import { figuresToChange, teamLists, type VisibilityChoice } from './visibility.rules.ts';

type VisibilityRefusal = Repeated<'ALREADY_DONE' | 'NOTHING_TO_CHANGE' | 'SELECTION_CHANGED' | ListFault>;

/** Makes facts and figures of these actors confidential or public. Answers how many actors had one to change. */
export function changeFigureVisibility(
  ctx: Ctx,
  viewer: Viewer,
  given: VisibilityChoice & {
    readonly actorIds: readonly string[];
    readonly listed: string;
    readonly once: string;
  },
): Promise<Result<number, VisibilityRefusal>> {
  const author = { mandateId: found(viewer.acting).id, at: ctx.now() };
  const { confidential, groups, year } = given;
  return runAction<number, VisibilityRefusal>(ctx, {
    allowed: those(figurePermissions, 'figure.enter'),
    once: given.once,
    isLong: true,
    events: (actors) => ({
      event: confidential ? 'figures.made_confidential' : 'figures.made_public',
      subject: `register/figure-visibility/${newId(author.at)}`,
      data: { actors, groups: groups.join(' '), year },
    }),
    work: async (tx) => {
      await holdValues(tx);
      const stored = await storedFigures({ db: tx }, given.actorIds);
      const changed = figuresToChange(stored, given);
      const actors = new Set(changed.filter((one) => one.stands).map((one) => one.actorId));
      if (actors.size === 0) return refuse({ field: null, code: 'NOTHING_TO_CHANGE' });
      const unseen = confidential ? null : listFault(given.listed, teamLists(stored).publishable);
      if (unseen) return refuse({ field: null, code: unseen });
      if (confidential)
        await hideFigures(
          tx,
          changed.map((figure) => ({ figure, side: 'team' })),
          author,
        );
      else await publishFigures(tx, changed, 'team', author);
      return ok(actors.size);
    },
    constraints: { company_fact_withdrawn_once: { field: null, code: 'SELECTION_CHANGED' } },
  });
}
