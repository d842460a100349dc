import { sql } from 'kysely';
import { correctionDates } from '#evidence/public.ts';
import { lastEventAt } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { PageAddress } from '#kit/context/public-pages.ts';

const publicEvents = [
  'deliberation.numbered',
  'deliberation.classified',
  'deliberation.corrected',
  'deliberation.published',
  'deliberation.corrected_extract_issued',
  'deliberation.transmitted',
  'deliberation.transmission_cancelled',
  'deliberation.received_by_prefecture',
];

/** A deliberation changes with its versions, its number, its publication and its transmission. */
export async function deliberationChanges({ db }: Pick<Ctx, 'db'>): Promise<PageAddress[]> {
  const { rows } = await sql<PageAddress>`
    select '/conseil/deliberations/' || d.slug as path, greatest(d.recorded_at,
      (select max(at) from council.deliberation_version where deliberation_id = d.id),
      ${lastEventAt('council/deliberation', 'd.id', publicEvents)}) as "changedAt"
    from council.deliberation as d
    union all ${correctionDates('/conseil/deliberations/')}`.execute(db);
  return rows;
}
