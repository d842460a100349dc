import { sql } from 'kysely';
import { keptDuringEdits } from '#register/actors/core/cache.queries.ts';
import { owned } from '#register/actors/core/territory.queries.ts';

/** Whether the team has published a view of the directory. */
export const hasSavedViews = keptDuringEdits(async (ctx): Promise<boolean> => {
  const { rows } = await sql`select from register.saved_view where ${owned(ctx)} and picture <> 'table'
    and id not in (select view_id from register.saved_view_withdrawal) limit 1`.execute(ctx.db);
  return rows.length > 0;
});
