import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { holdValues } from '../actors/values.queries.ts';
import { figurePermissions } from '../core/permissions.ts';
import { kindOf } from '../figure-data/figures.queries.ts';
import { storeFigureVisibility } from '../figures/visibility.actions.ts';
import { storeWithdrawals } from './facts.actions.ts';
import { storedFigures } from './visibility.queries.ts';
import { figuresToChange, type StoredFigure, type VisibilityChoice } from './visibility.rules.ts';

type VisibilityRefusal = Repeated<'ALREADY_DONE' | 'NOTHING_TO_CHANGE' | 'SELECTION_CHANGED'>;

/** Makes facts and figures of these actors confidential or public. Answers how many actors had one to change. */
export function changeFigureVisibility(
  ctx: Ctx,
  viewer: Viewer,
  given: VisibilityChoice & { readonly actorIds: readonly string[]; readonly once: string },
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
      const stored = await storedFigures({ db: tx, territory: ctx.territory }, given.actorIds);
      const changed = figuresToChange(stored, given);
      const actors = new Set(changed.filter((one) => one.stands).map((one) => one.actorId));
      if (actors.size === 0) return refuse({ field: null, code: 'NOTHING_TO_CHANGE' });
      await storeVisibilities(tx, changed, confidential, author);
      return ok(actors.size);
    },
    constraints: { company_fact_withdrawn_once: { field: null, code: 'SELECTION_CHANGED' } },
  });
}

export async function storeVisibilities(
  tx: Tx,
  figures: readonly StoredFigure[],
  confidential: boolean,
  author: { readonly mandateId: string; readonly at: Date },
): Promise<void> {
  const factIds = figures.filter((one) => one.measure === null).map((one) => one.id);
  const figureIds = figures.filter((one) => one.measure !== null).map((one) => one.id);
  await correctFacts(tx, factIds, confidential, author);
  await storeFigureVisibility(tx, figureIds, confidential, author);
}

/** Replaces each fact with a copy that differs only in its confidentiality. Undoing the import that brought it withdraws the copy. */
async function correctFacts(
  tx: Tx,
  ids: readonly string[],
  confidential: boolean,
  { mandateId, at }: { readonly mandateId: string; readonly at: Date },
): Promise<void> {
  await storeWithdrawals(tx, ids, mandateId, at);
  const pairs = JSON.stringify(ids.map((was) => ({ was, copy: newId(at) })));
  const copies = sql`jsonb_to_recordset(${pairs}::jsonb) as one (was uuid, copy uuid)`;
  const kept = sql`actor_id, type, date, until, cents, currency, euro_cents, number, country, city, separate, note, source_id, mark,
    read_on, import_id`;
  await sql`insert into register.company_fact (id, ${kept}, kind, confidential, replaces, mandate_id, entered_at)
    select copy, ${kept}, ${kindOf('f')}, ${confidential}::boolean, was, ${mandateId}::uuid, ${at}::timestamptz
    from ${copies} join register.company_fact as f on f.id = was order by rank`.execute(tx);
  await sql`insert into register.company_fact_party (fact_id, position, name, actor_id)
    select copy, position, name, actor_id from ${copies} join register.company_fact_party on fact_id = was`.execute(
    tx,
  );
}
