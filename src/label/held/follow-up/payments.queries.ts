import { sql } from 'kysely';
import { type Commitment, openPledges, withPayment } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readReceipts } from '../../candidature/plan/news.queries.ts';
import { isPaidInFull } from '../../model/progress.rules.ts';

/** Those of these pledges that a plan with published progress has received in full, each with the last year in which something came. */
export async function paidPledges(
  ctx: Pick<Ctx, 'db'>,
  pledges: ReadonlyMap<string, number>,
): Promise<Map<string, string>> {
  const paid = new Map<string, string>();
  if (pledges.size === 0) return paid;
  const { rows } = await sql<{ id: string }>`select distinct candidature_id as id from label.plan_news
    join label.plan using (candidature_id)
    where is_progress_public and kind = 'funding' and subject_id = any(${[...pledges.keys()]}::uuid[])`.execute(
    ctx.db,
  );
  for (const candidature of rows)
    for (const [id, receipts] of await readReceipts(ctx, candidature.id)) {
      const years = [...receipts.byYear].flatMap(([year, cents]) => ((cents ?? 0) > 0 ? year : []));
      if (isPaidInFull(receipts, pledges.get(id) ?? null)) paid.set(id, String(Math.max(...years)));
    }
  return paid;
}

export async function withPayments<One extends Commitment>(
  ctx: Pick<Ctx, 'db'>,
  commitments: readonly One[],
): Promise<One[]> {
  const paid = await paidPledges(ctx, openPledges(commitments));
  return commitments.map((one) => withPayment(one, paid));
}
