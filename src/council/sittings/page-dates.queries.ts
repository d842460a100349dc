import { sql } from 'kysely';
import { lastEventAt } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { PageAddress } from '#kit/context/public-pages.ts';

const publicEvents = ['sitting.broadcast_given', 'sitting.corrected', 'minutes.published'];

/** A sitting changes with its state, its video, its corrections and its published minutes. Drafts and members’ replies do not count. */
export async function sittingChanges({ db }: Pick<Ctx, 'db'>): Promise<PageAddress[]> {
  const { rows } = await sql<PageAddress>`
    select '/conseil/seances/' || s.slug as path, greatest(
      (select max(at) from council.sitting_transition where sitting_id = s.id and to_state <> 'drafted'),
      ${lastEventAt('council/sitting', 's.id', publicEvents)}) as "changedAt"
    from council.sitting as s`.execute(db);
  return rows;
}
