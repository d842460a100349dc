import { sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';
import type { LabelTables } from '../../model/tables.ts';

/** Stops the time of the completeness check until the team answers (J4.1, « reset »). */
export async function stopClock(tx: Tx, candidatureId: string): Promise<void> {
  await tx
    .withTables<LabelTables>()
    .updateTable('label.candidature')
    .set({ clock_from: null })
    .where('id', '=', candidatureId)
    .execute();
}

/**
 * Lets the time of the completeness check run again, from `from`, once nothing that had stopped it waits for the team (J4.1);
 * null takes it up where it was: from the deposit, or from the last answer that had started it again.
 */
export async function restartClock(tx: Tx, candidatureId: string, from: Date | null): Promise<void> {
  await sql`update label.candidature as c set clock_from = coalesce(${from}::timestamptz, greatest(c.since, (
      select min(turn.at) from label.request as r join label.request_turn as turn on turn.request_id = r.id
      where r.candidature_id = c.id and r.clock = 'reset' and turn.kind in ('explained', 'corrected', 'filed')
      group by r.id order by 1 desc limit 1)))
    where c.id = ${candidatureId} and c.state = 'filed' and c.clock_from is null
      and not exists (select from label.request as r where r.candidature_id = c.id and r.clock = 'reset'
        and r.state in ('asked', 'promised'))`.execute(tx);
}
