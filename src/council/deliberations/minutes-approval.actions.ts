import { sql } from 'kysely';
import type { JournalEvent } from '#journal/record.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Counted, ItemNow, SittingNow } from '../model/sitting.rules.ts';
import { sittingEvent } from '../sittings/transaction.actions.ts';

/**
 * Records the adoption of the minutes that an item submits (L2121-15 CGCT), with its vote or without one. Nothing is
 * recorded unless the members were sent the last version and it names today's secretaries, nor after a tie: the clerk
 * then records the adoption by hand.
 */
export async function adoptSubmittedMinutes(
  tx: Tx,
  { sitting, item, at }: { readonly sitting: SittingNow; readonly item: ItemNow; readonly at: Date },
  votes: Counted | null,
): Promise<JournalEvent[]> {
  if (sitting.convocation === null || (votes !== null && votes.for <= votes.against)) return [];
  const { rows } = await sql<{ id: string; version: number }>`
    insert into council.minutes_adoption
      (sitting_id, version, adopting_sitting_id, votes_for, votes_against, abstentions, recorded_at)
    select v.sitting_id, v.version, ${sitting.id}::uuid, ${votes?.for ?? null}::int, ${votes?.against ?? null}::int,
      ${votes?.abstain ?? null}::int, ${at}::timestamptz
    from council.minutes_submission m
    join council.minutes_version v using (sitting_id, version)
    where m.item_id = ${item.id}
      and exists (select from council.convened_piece where item_id = m.item_id and sha256 = m.sha256)
      and not exists (select from council.minutes_version where sitting_id = v.sitting_id and version > v.version)
      and not exists (select from council.sitting_secretary where sitting_id = v.sitting_id and at > v.frozen_at)
    on conflict do nothing
    returning sitting_id as id, version`.execute(tx);
  return rows.map(({ id, version }) =>
    sittingEvent({ ...sitting, id }, 'minutes.adopted', { version, by: sitting.id, corrected: 'no' }),
  );
}
