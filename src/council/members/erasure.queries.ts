import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';

/** Whether this person sat in a public assembly, whose minutes name them (L2121-15, L2121-21 CGCT). */
export async function isNamedInMinutes(
  ctx: Pick<Ctx, 'db' | 'now'>,
  personId: string | null,
): Promise<boolean> {
  const { rows } = await sql`
    select from council.seat as seat
    join council.assembly as assembly on assembly.id = seat.assembly_id and assembly.open_to = 'everybody'
    join council.sitting as sitting on sitting.assembly_id = assembly.id and sitting.state not in ('drafted', 'cancelled')
    where seat.person_id = ${personId} and (
      daterange(seat.starts_on, seat.ends_on, '[]') @> sitting.planned_at::date
      or exists (select from council.presence_event where seat_id = seat.id))
    union all
    select from council.substitute as substitute
    join council.assembly as assembly on assembly.id = substitute.assembly_id and assembly.open_to = 'everybody'
    join council.presence_event as presence on presence.substitute_id = substitute.id
    where substitute.person_id = ${personId} limit 1`.execute(ctx.db);
  return rows.length > 0;
}

/** Whether this person holds a seat in a public assembly, or is about to: they must be convened (L2121-10 CGCT). */
export async function isInOffice(ctx: Pick<Ctx, 'db' | 'now'>, personId: string | null): Promise<boolean> {
  const { rows } = await sql`
    select from (
      select assembly_id, person_id, ends_on from council.seat
      union all select assembly_id, person_id, ends_on from council.substitute) as held
    join council.assembly as assembly on assembly.id = held.assembly_id and assembly.open_to = 'everybody'
    where held.person_id = ${personId} and (held.ends_on is null or held.ends_on > ${civilDay(ctx.now())}::date)`.execute(
    ctx.db,
  );
  return rows.length > 0;
}
