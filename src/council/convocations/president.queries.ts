import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { personName } from '#people/public.ts';

/** Who presided when a sitting's notice was sent. Null if nobody did, or once their name is erased. */
export async function conveningPresident(
  ctx: Pick<Ctx, 'db'>,
  sittingId: string,
): Promise<{ id: string; name: string } | null> {
  const { rows } = await sql<{ id: string }>`
    select seat.person_id as id from council.item
    join council.convened_item as convened on convened.item_id = item.id
    join council.seat on seat.id = item.chair_seat_id
    where item.sitting_id = ${sittingId} limit 1`.execute(ctx.db);
  const id = rows[0]?.id;
  const name = id && (await personName(ctx, [id])).get(id);
  return id && name ? { id, name } : null;
}
