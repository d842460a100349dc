import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';

/** Whether an award of this call has an agreement, and so may have a report or the draft of one. */
export async function mayHaveReports({ db }: Pick<Ctx, 'db'>, callId: string): Promise<boolean> {
  const { rows } = await sql`select 1 from funding.agreement
    where application_id in (select id from funding.application where call_id = ${callId}) limit 1`.execute(
    db,
  );
  return rows.length > 0;
}
