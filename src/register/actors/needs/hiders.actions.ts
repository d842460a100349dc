import { sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';
import { among } from '#kit/db/parameters.ts';
import type { Side } from '../publishing/rules.ts';

export interface HiddenItem {
  readonly id: string;
  readonly profileId: string;
  readonly side: Side;
}

/** Records who hid these needs. One that is hidden and has no record is the team's. */
export async function storeHiders(tx: Tx, items: readonly HiddenItem[]): Promise<void> {
  if (items.length === 0) return;
  await sql`insert into register.hidden_item (id, actor_id, kind, side)
    select id, "profileId", 'need', side
    from jsonb_to_recordset(${JSON.stringify(items)}::jsonb) as one (id uuid, "profileId" uuid, side text)
    on conflict (id) do update set actor_id = excluded.actor_id, side = excluded.side, exposed_by = null`.execute(
    tx,
  );
}

export async function forgetHiders(tx: Tx, ids: readonly string[]): Promise<void> {
  if (ids.length > 0) await sql`delete from register.hidden_item where ${among('id', ids)}`.execute(tx);
}
