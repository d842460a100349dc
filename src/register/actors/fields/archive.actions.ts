import { sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import type { ChangedCell } from './change.rules.ts';

/** Changes only listed actors that are to be archived, and archived ones that are to be restored. */
export async function storeArchived(
  writer: Reader & { readonly db: Tx; readonly at: Date },
  wanted: readonly Pick<ChangedCell, 'actorId' | 'value'>[],
): Promise<ChangedCell[]> {
  if (wanted.length === 0) return [];
  const { rows } = await sql<ChangedCell>`
    update register.actor as a set archive_reason = cell.value,
      state = case when cell.value is null then 'listed' else 'withdrawn' end,
      withdrawn_at = case when cell.value is not null then ${writer.at}::timestamptz end
    from jsonb_to_recordset(${JSON.stringify(wanted)}::jsonb) as cell ("actorId" uuid, value text)
    join register.actor as old on old.id = cell."actorId"
    where a.id = old.id and ${owned(writer, 'a')}
      and case when cell.value is null then a.archive_reason is not null else a.state = 'listed' end
    returning a.id as "actorId", 'archived' as key, old.archive_reason as before, cell.value`.execute(
    writer.db,
  );
  return rows;
}
