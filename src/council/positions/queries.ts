import { sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';
import type { StatedPosition } from './rules.ts';

interface StoredPosition extends StatedPosition {
  readonly id: string;
  readonly groupId: string;
}

/** By group, the row that no other replaces. */
export async function lastPositions(
  db: ReadDb,
  deliberationId: string,
): Promise<ReadonlyMap<string, StoredPosition>> {
  const { rows } = await sql<StoredPosition>`
    select id, group_id as "groupId", nullif(p.position, 'not_mentioned') as position, objection is not null as "publicMoney"
    from council.group_position as p
    where deliberation_id = ${deliberationId} and not exists (select from council.group_position where replaces = p.id)`.execute(
    db,
  );
  return new Map(rows.map((row) => [row.groupId, row]));
}
