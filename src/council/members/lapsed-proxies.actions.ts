import { sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';

/** Ends the proxies given by or to a member for the sittings that they will not be a member at. Answers how many. */
export async function lapseProxies(tx: Tx, holdingId: string, endsOn: string, at: Date): Promise<number> {
  const { rows } = await sql`
    update council.proxy as proxy set state = 'lapsed', ended_at = ${at}
    from council.sitting as sitting
    join council.convocation as convocation on convocation.sitting_id = sitting.id
    where sitting.id = proxy.sitting_id and sitting.state = 'convened' and convocation.sitting_on >= ${endsOn}
      and proxy.state = 'in_force' and ${holdingId} in (proxy.grantor_seat_id, proxy.holder_seat_id)
    returning proxy.id`.execute(tx);
  return rows.length;
}
