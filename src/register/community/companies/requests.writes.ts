import { sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import type { Tx } from '#kit/db/database.ts';
import type { AccessRequest } from './people.rules.ts';

/** Nothing changes if the same address is already waiting. */
export async function addAccessRequest(tx: Tx, request: Omit<AccessRequest, 'id'>): Promise<void> {
  const { actorId, name, email, origin, at } = request;
  await sql`insert into register.access_request (id, actor_id, name, email, origin, state, at)
    values (${newId(at)}, ${actorId}, ${name}, ${email}, ${origin}, 'waiting', ${at}) on conflict do nothing`.execute(
    tx,
  );
}

/** False if it no longer waits. */
export async function answerAccessRequest(
  tx: Tx,
  id: string,
  state: 'accepted' | 'refused',
): Promise<boolean> {
  const { numAffectedRows } =
    await sql`update register.access_request set state = ${state} where id = ${id} and state = 'waiting'`.execute(
      tx,
    );
  return Boolean(numAffectedRows);
}
