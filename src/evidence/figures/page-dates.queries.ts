import { sql } from 'kysely';
import { lastEventAt } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { PageAddress } from '#kit/context/public-pages.ts';
import { ownedBy, ownersShown } from '../core/owner.queries.ts';

/** An indicator of this site changes with its definition, its values and their sources. */
export async function indicatorChanges(ctx: Ctx): Promise<PageAddress[]> {
  const { rows } = await sql<PageAddress>`
    select '/chiffres/' || i.slug as path, greatest(
      ${lastEventAt('evidence/indicator', 'i.id', ['indicator.recorded', 'indicator.edited'])},
      (select max(greatest(f.added_at, w.withdrawn_at, ${lastEventAt('evidence/source', 'f.source_id', ['source.edited'])}))
        from evidence.figure as f left join evidence.figure_withdrawal as w on w.figure_id = f.id
        where f.indicator_id = i.id)) as "changedAt"
    from evidence.indicator as i where ${ownedBy(await ownersShown(ctx))}`.execute(ctx.db);
  return rows;
}
