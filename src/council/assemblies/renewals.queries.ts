import { type RawBuilder, sql } from 'kysely';
import { civilDay } from '#kit/dates/instant.ts';
import type { ReadDb } from '#kit/db/database.ts';
import type { Renewal } from '../model/renewal.rules.ts';

const isNotCorrected: RawBuilder<boolean> = sql<boolean>`not exists (
  select from council.renewal as later
  where later.assembly_id = renewal.assembly_id and later.number = renewal.number + 1 and later.corrects)`;

export async function readRenewals(db: ReadDb, assemblyId: string): Promise<Renewal[]> {
  const { rows } = await sql<Renewal>`
    select number, starts_on as "startsOn", seats, last_group_rank as "lastGroupRank"
    from council.renewal as renewal where assembly_id = ${assemblyId} and ${isNotCorrected}
    order by number`.execute(db);
  return rows;
}

/** For a query on `council.assembly`: its number of seats on that day. */
export function seatsOn(day: string): RawBuilder<number> {
  return sql<number>`coalesce((
    select renewal.seats from council.renewal as renewal
    where renewal.assembly_id = assembly.id and renewal.starts_on <= ${day} and ${isNotCorrected}
    order by renewal.number desc limit 1), assembly.seats)`;
}

/** The last day whose members a sitting's record relies on; null when the assembly never met. */
export async function lastSittingDay(db: ReadDb, assemblyId: string): Promise<string | null> {
  const { rows } = await sql<{ at: Date | null }>`
    select max(case when step.event = 'open' then step.at else greatest(step.at, sitting.planned_at) end) as at
    from council.sitting as sitting join council.sitting_transition as step on step.sitting_id = sitting.id
    where sitting.assembly_id = ${assemblyId} and step.event in ('open', 'record_lack_of_quorum')`.execute(
    db,
  );
  const at = rows[0]?.at;
  return at ? civilDay(at) : null;
}

/** Whether members were convened to a sitting on that day or later, which is still to be held. */
export async function isConvenedFrom(db: ReadDb, assemblyId: string, day: string): Promise<boolean> {
  const { rows } = await sql`
    select 1 from council.convocation as convocation
    join council.sitting as sitting on sitting.id = convocation.sitting_id and sitting.state = 'convened'
    where convocation.assembly_id = ${assemblyId} and convocation.sitting_on >= ${day}`.execute(db);
  return rows.length > 0;
}
