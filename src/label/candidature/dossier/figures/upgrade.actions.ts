import { sql } from 'kysely';
import { findFigures, upgradeAuthor } from '#evidence/public.ts';
import { withdrawFigureIfInForce } from '#evidence/writes.ts';
import { record } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { upgradedFrom } from '#kit/context/releases.ts';
import type { ReadDb } from '#kit/db/database.ts';

/**
 * Up to release 0.3, a dossier's form stored a public figure of the territory, and came back for its author to choose it. Nothing
 * recorded where a figure was typed, so these are the ones chosen within a quarter of an hour, by private dossiers only.
 */
async function typedFigures(db: ReadDb): Promise<string[]> {
  const { rows } = await sql<{ id: string }>`
    select f.id from label.figure_choice as choice join label.candidature as c on c.id = choice.candidature_id
    join evidence.figure as f on f.id = choice.figure_id join evidence.indicator as i on i.id = f.indicator_id
    where f.added_at < ${upgradedFrom('27228120')} and not exists (select from evidence.figure where replaces = f.id)
      and not exists (select from evidence.figure_withdrawal where figure_id = f.id)
    group by f.id
    having bool_and(c.known_from = 'never' or not exists (select from label.deposit where candidature_id = c.id))
      and bool_or(c.standing = 'real' and i.owner_id = c.organisation_id and f.added_by = 'person/' || choice.edited_by
        and f.replaces is null and f.added_at >= c.added_at and choice.edited_at between f.added_at and f.added_at + interval '15 minutes')`.execute(
    db,
  );
  return rows.map((row) => row.id);
}

/** Moves those figures from the territory's public pages into their dossier. */
export async function hideTypedFigures(ctx: Ctx): Promise<void> {
  if ((await typedFigures(ctx.db)).length === 0) return;
  await record<null, 'ALREADY_DONE'>(
    { ...ctx, author: { kind: 'system', id: 'upgrade', mandateId: null } },
    { event: 'exposures.hidden', subject: 'register/exposures' },
    async (tx) => {
      await sql`lock table label.figure_choice in share row exclusive mode`.execute(tx);
      const typed = await findFigures({ db: tx }, await typedFigures(tx));
      if (typed.length === 0) return refuse('ALREADY_DONE');
      const at = ctx.now();
      for (const { indicator, figure } of typed) {
        const id = newId(at);
        await sql`insert into label.counted_figure (id, candidature_id, content, at, person_id)
          select ${id}::uuid, candidature_id, ${JSON.stringify({ indicator, figure: { ...figure, id } })}::jsonb, ${at}::timestamptz, edited_by
          from label.figure_choice where figure_id = ${figure.id} order by edited_at limit 1`.execute(tx);
        await sql`update label.figure_choice set figure_id = ${id} where figure_id = ${figure.id}`.execute(
          tx,
        );
        const reason = 'Saisi pour une candidature privée';
        await withdrawFigureIfInForce(tx, { figureId: figure.id, reason, at, by: upgradeAuthor });
      }
      return ok(null);
    },
  );
}
