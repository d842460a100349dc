import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';

/** A decision shows the name of who signed it (L212-1 CRPA). */
export async function hasSignedDecision(
  ctx: Pick<Ctx, 'db' | 'now'>,
  personId: string | null,
): Promise<boolean> {
  const { rows } = await sql`select from label.decision_act where person_id = ${personId} limit 1`.execute(
    ctx.db,
  );
  return rows.length > 0;
}
