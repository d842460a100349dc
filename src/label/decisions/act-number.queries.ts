import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';

/**
 * The number of the programme's next act. The series starts after the acts that were signed without one, so it repeats none of
 * their ranks. The constraint `decision_act_number` refuses the second of two acts that read the same number.
 */
export async function nextActNumber(ctx: Pick<Ctx, 'db'>): Promise<number> {
  const { rows } = await sql<{ last: number }>`
    select coalesce(max(number), count(*))::integer as last from label.decision_act`.execute(ctx.db);
  return (rows[0]?.last ?? 0) + 1;
}
