import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { NumberSeries } from '#kit/context/declaration-shape.ts';
import { lastLostNumber } from '#kit/context/obligations.ts';

export const actSeries: NumberSeries = {
  name: 'act',
  label: { fr: 'Dernier acte du programme', en: 'Last act of the programme' },
  owners: `select '', '', array(select max(number)::text from label.decision_act) where exists (select from label.edition)`,
};

/**
 * The number of the programme's next act. The series starts after the acts that were signed without one, so it repeats none of
 * their ranks. The constraint `decision_act_number` refuses the second of two acts that read the same number.
 */
export async function nextActNumber(ctx: Pick<Ctx, 'db'>): Promise<number> {
  const { rows } = await sql<{ last: number }>`
    select greatest(coalesce(max(number), count(*)), ${lastLostNumber(actSeries)})::integer as last
    from label.decision_act`.execute(ctx.db);
  return (rows[0]?.last ?? 0) + 1;
}
