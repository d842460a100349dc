import { sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';
import type { Draft } from '../model/draft.rules.ts';

/** A closed sitting whose minutes are not adopted. */
export interface WaitingMinutes {
  readonly id: string;
  readonly slug: string;
  readonly heldAt: Date;
  /** The last settled version; null when there is none. */
  readonly version: number | null;
  /** The item of this agenda that submits them, with the version and the file that it was given. */
  readonly itemId: string | null;
  readonly submitted: number | null;
  readonly sha256: string | null;
}

/** The minutes that this agenda can submit, the oldest first. Those on another coming agenda are left out. */
export async function readWaitingMinutes(db: ReadDb, draft: Draft): Promise<WaitingMinutes[]> {
  const { rows } = await sql<WaitingMinutes>`
    with listed as (
      select m.*, i.sitting_id as agenda_id from council.minutes_submission m
      join council.draft_item i on i.id = m.item_id and i.rank is not null
      join council.sitting agenda on agenda.id = i.sitting_id and agenda.state not in ('closed', 'cancelled')
    )
    select s.id, s.slug, own.item_id as "itemId", own.version as submitted, own.sha256,
      (select min(at) from council.sitting_transition
        where sitting_id = s.id and event in ('open', 'record_lack_of_quorum')) as "heldAt",
      (select max(version) from council.minutes_version where sitting_id = s.id) as version
    from council.sitting s
    join council.assembly a on a.id = s.assembly_id and a.open_to = 'everybody'
    left join lateral (
      select * from listed where sitting_id = s.id and agenda_id = ${draft.id} order by version desc limit 1
    ) own on true
    where s.assembly_id = ${draft.assembly.id} and s.standing = 'real' and s.state = 'closed'
      and not exists (select from council.minutes_adoption where sitting_id = s.id)
      and not exists (select from listed where sitting_id = s.id and agenda_id <> ${draft.id})
    order by "heldAt", s.slug`.execute(db);
  return rows;
}
