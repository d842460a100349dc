import type { ReadDb } from '#kit/db/database.ts';
import type { MatchTables } from '../model/tables.ts';

/** How long a question is somebody's after they opened it. */
export const leaseMs = 10 * 60_000;

export interface Lease {
  readonly mandateId: string;
  readonly takenAt: Date;
  readonly until: Date;
}

/** Who looks at the question of this actor at that moment; null when nobody does. */
export async function findLease(db: ReadDb, actorId: string, at: Date): Promise<Lease | null> {
  const row = await db
    .withTables<MatchTables>()
    .selectFrom('register.match_lease')
    .select(['mandate_id as mandateId', 'taken_at as takenAt', 'until'])
    .where('actor_id', '=', actorId)
    .where('until', '>', at)
    .executeTakeFirst();
  return row ?? null;
}
