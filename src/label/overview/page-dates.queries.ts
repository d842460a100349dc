import { sql } from 'kysely';
import { correctionDates } from '#evidence/public.ts';
import { lastEventAt } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { PageAddress } from '#kit/context/public-pages.ts';

const publicEvents = ['past_candidature.recorded', 'past_step.recorded', 'item.waived'];

/** An application changes with its steps, its deposits and its published commitments. Its draft and its reviews are private. */
export async function applicationChanges({ db }: Pick<Ctx, 'db'>): Promise<PageAddress[]> {
  const { rows } = await sql<PageAddress>`
    select '/candidatures/' || c.slug as path, greatest(c.added_at,
      (select max(at) from label.candidature_transition where candidature_id = c.id),
      (select max(at) from label.candidature_identity where candidature_id = c.id),
      (select published_at from label.announcement where candidature_id = c.id),
      (select max(at) from label.deposit where candidature_id = c.id),
      (select max(greatest(p.published_at, e.added_at, d.at)) from evidence.commitment as promised
        join evidence.commitment_publication as p on p.commitment_id = promised.id
        left join evidence.commitment_event as e on e.commitment_id = promised.id
        left join label.delivery as d on d.commitment_id = promised.id
        where promised.subject = 'label/candidature/' || c.id),
      ${lastEventAt('label/candidature', 'c.id', publicEvents)}) as "changedAt"
    from label.candidature as c
    union all ${correctionDates('/candidatures/')}`.execute(db);
  return rows;
}
