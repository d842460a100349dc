import { sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import { erasedDigest } from '#kit/context/declared-addresses.ts';
import type { Tx } from '#kit/db/database.ts';

/** Keeps the hashes of what was erased for a year, so that neither an old file nor a backup brings it back. */
export async function noteErasedKeys(tx: Tx, keys: readonly string[], at: Date): Promise<void> {
  if (keys.length === 0) return;
  await sql`insert into people.erased_address (id, digest, at)
    select id, ${erasedDigest(sql`key`)}, ${at}::timestamptz
    from unnest(${keys.map(() => newId(at))}::uuid[], ${keys}::text[]) as given (id, key)`.execute(tx);
}
