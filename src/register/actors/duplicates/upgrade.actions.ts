import { isDeepStrictEqual } from 'node:util';
import { sql } from 'kysely';
import { record } from '#journal/record.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { showValues } from '../actors/values.actions.ts';
import { holdValues, standingValues } from '../actors/values.queries.ts';
import { shownColumns } from '../actors/values.rules.ts';
import { storedColumns } from '../model/actor-fields.rules.ts';

/** The kept profiles whose stored columns are not those that their values give. */
async function outdatedSurvivors(db: ReadDb): Promise<string[]> {
  const { rows } = await sql<{ id: string; stored: Record<string, unknown> }>`
    select id, to_jsonb(a) as stored from register.actor as a
    where id in (select survivor_id from register.actor where survivor_id is not null)`.execute(db);
  const standing = await standingValues(
    db,
    rows.map((row) => row.id),
  );
  return rows.flatMap(({ id, stored }) => {
    const own = standing.get(id);
    const columns = Object.entries((own && shownColumns(own.values, own.choices)) ?? {});
    const differs = columns.some(
      ([name, value]) => storedColumns.includes(name) && !isDeepStrictEqual(stored[name], value),
    );
    return differs ? id : [];
  });
}

/**
 * Earlier versions let a merged profile's values, its SIREN included, replace those of the kept one. This shows the kept one's again.
 * The rows are sealed, so a migration cannot do it.
 */
export async function restoreKeptValues(ctx: Ctx): Promise<void> {
  if ((await outdatedSurvivors(ctx.db)).length === 0) return;
  await record<number, 'ALREADY_DONE'>(
    { ...ctx, author: { kind: 'system', id: 'upgrade', mandateId: null } },
    (actors) => ({ event: 'kept_values.restored', subject: 'register/merges', data: { actors } }),
    async (tx) => {
      await holdValues(tx);
      const ids = await outdatedSurvivors(tx);
      if (ids.length === 0) return refuse('ALREADY_DONE');
      await showValues(tx, ids);
      return ok(ids.length);
    },
  );
}
