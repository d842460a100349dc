import { sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';
import { among } from '#kit/db/parameters.ts';
import { addsUp } from '../actors/values.rules.ts';
import { readLaterEdits } from '../publishing/later-edits.queries.ts';
import type { WaitingCorrection } from './corrections.queries.ts';
import { type AskedChange, valueField } from './corrections.rules.ts';

/** The changes of these corrections whose field was edited since, and when. Adding one value among several undoes no edit. */
export async function outdatedChanges(
  db: ReadDb,
  corrections: readonly WaitingCorrection[],
): Promise<Map<AskedChange, Date>> {
  const waiting = sql`select id, actor_id, at, jsonb_build_object('correction', rank) as last_ranks, null::uuid as campaign_id
    from register.correction where ${among(
      'id',
      corrections.map((one) => one.id),
    )}`;
  const edits = new Map((await readLaterEdits(db, waiting)).map(({ id, key, at }) => [id + key, at]));
  return new Map(
    corrections.flatMap(({ id, fields }) =>
      fields.flatMap((change) => {
        const at = edits.get(id + change.field);
        return at && !addsUp(valueField(change.field)) ? [[change, at] as const] : [];
      }),
    ),
  );
}
