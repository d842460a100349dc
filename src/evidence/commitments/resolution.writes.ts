import { sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';

/** Records which resolution voted a commitment. Null says that none did. */
export async function citeResolution(
  tx: Tx,
  commitmentId: string,
  resolutionId: string | null,
): Promise<void> {
  await sql`insert into evidence.commitment_resolution (commitment_id, resolution_id)
    values (${commitmentId}, ${resolutionId})
    on conflict (commitment_id) do update set resolution_id = excluded.resolution_id`.execute(tx);
}
