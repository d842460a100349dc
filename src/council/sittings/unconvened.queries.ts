import { type RawBuilder, sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';
import { isClosedLink } from '#people/public.ts';
import { type ConvenedMember, readMembers } from '../assemblies/queries.ts';
import { convocationLinkKind } from '../core/link-kind.rules.ts';

/** For a query on `sending`: nothing was sent to that person since. */
export const isLatestSending: RawBuilder<boolean> = sql<boolean>`not exists (
  select from council.convocation_sending as later
  where later.convocation_id = sending.convocation_id and later.person_id = sending.person_id and later.at > sending.at)`;

/** For a query on `sending` and `convocation`. By person, because a change of group starts another holding. */
export const isStillMember: RawBuilder<boolean> = sql<boolean>`exists (
  select from council.seat as held
  where held.assembly_id = convocation.assembly_id and held.person_id = sending.person_id
    and held.starts_on <= convocation.sitting_on and (held.ends_on is null or held.ends_on > convocation.sitting_on))`;

export interface Unconvened extends ConvenedMember {
  readonly reason: 'new_member' | 'new_address';
}

interface Row {
  readonly id: string;
  readonly number: number;
  readonly personId: string;
  readonly wasSent: boolean;
}

/** Members in office on the day of a convened sitting who were sent nothing, or nothing at the address they have today. */
export async function unconvenedMembers(db: ReadDb, sittingId: string): Promise<Unconvened[]> {
  const { rows } = await sql<Row>`
    select seat.id, seat.number, seat.person_id as "personId", sending.id is not null as "wasSent"
    from council.convocation as convocation
    join council.sitting as sitting on sitting.id = convocation.sitting_id and sitting.state = 'convened'
    join council.seat as seat on seat.assembly_id = convocation.assembly_id
      and seat.starts_on <= convocation.sitting_on and (seat.ends_on is null or seat.ends_on > convocation.sitting_on)
    left join council.convocation_sending as sending
      on sending.convocation_id = convocation.id and sending.person_id = seat.person_id and ${isLatestSending}
    where sitting.id = ${sittingId}
      and not (sending.link_hash is not null and not ${isClosedLink(convocationLinkKind, 'sending')})
      and not exists (select from council.convocation_handover where sending_id = sending.id)
    order by seat.number`.execute(db);
  if (rows.length === 0) return [];
  const sent = new Set(rows.filter((row) => row.wasSent).map((row) => row.id));
  return (await readMembers(db, rows))
    .filter((member) => !sent.has(member.seatId) || member.email !== null)
    .map((member) => ({ ...member, reason: sent.has(member.seatId) ? 'new_address' : 'new_member' }));
}

interface Sitting {
  readonly id: string;
  readonly slug: string;
  readonly titleFr: string;
  readonly titleEn: string | null;
}

/** The organisation's convened sittings that some members still have to be convened to. */
export async function unconvenedBySitting(
  db: ReadDb,
  organisationId: string,
  today: string,
): Promise<(Sitting & { readonly count: number })[]> {
  const { rows } = await sql<Sitting>`
    select sitting.id, sitting.slug, sitting.title_fr as "titleFr", sitting.title_en as "titleEn"
    from council.sitting as sitting
    join council.assembly as assembly on assembly.id = sitting.assembly_id
    join council.convocation as convocation on convocation.sitting_id = sitting.id
    where assembly.organisation_id = ${organisationId} and sitting.state = 'convened' and convocation.sitting_on >= ${today}
    order by sitting.planned_at`.execute(db);
  const sittings = [];
  for (const row of rows) sittings.push({ ...row, count: (await unconvenedMembers(db, row.id)).length });
  return sittings.filter((sitting) => sitting.count > 0);
}
