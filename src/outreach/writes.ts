import { sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';

/** Mail about the applications that the team filed for a company goes to another address, or to none. */
export async function replaceApplicationContact(
  tx: Tx,
  actorIds: readonly string[],
  from: string | null,
  to: string | null,
): Promise<void> {
  await sql`update outreach.application set contact_email = ${to}
    where actor_id = any(${actorIds}::uuid[]) and contact_email = ${from}`.execute(tx);
}
