import { type RawBuilder, sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';

interface ZoneChange {
  readonly from: string;
  readonly to: string;
  /** 18:00 stays 18:00. Otherwise an event with hours keeps its moments. */
  readonly keepsHours: boolean;
}

/** When the site's zone changes, an all-day event keeps its days. Nobody is mailed. Answers the ids of the changed events. */
export async function moveEventsToZone(
  tx: Tx,
  { from, to, keepsHours }: ZoneChange,
  at: Date,
): Promise<string[]> {
  if (from === to) return [];
  const moved = (column: string): RawBuilder<Date> =>
    sql`(${sql.id(column)} at time zone ${from}::text at time zone ${to}::text)`;
  const [start, end] = [moved('starts_at'), moved('ends_at')];
  // A start in the hour that the new zone's clocks skip may pass the end: the event then keeps its length.
  const { rows } = await sql<{ id: string }>`update events.event
    set starts_at = ${start}, ends_at = case when ${end} > ${start} then ${end} else ${start} + (ends_at - starts_at) end,
      revision = revision + 1, updated_at = ${at}
    where time_zone is null and (all_day or ${keepsHours}::boolean) returning id`.execute(tx);
  return rows.map((row) => row.id);
}
