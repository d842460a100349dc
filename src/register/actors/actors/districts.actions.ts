import { sql } from 'kysely';
import { record } from '#journal/record.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { communesByDistrict } from '#sirene/public.ts';
import { holdValues } from './values.queries.ts';

/**
 * Moves to its commune every actor that an earlier version placed in a district of Paris, Lyon or Marseille. The rows are sealed,
 * so a migration cannot do it. The values behind them stay as they were entered, and are folded when they are read.
 */
export async function foldStoredDistricts(ctx: Ctx): Promise<void> {
  const { rows } = await sql`select from register.actor
    where commune_code = any(${[...communesByDistrict.keys()]}::text[]) limit 1`.execute(ctx.db);
  if (rows.length === 0) return;
  const districts = [...communesByDistrict].map(([district, { code, name }]) => ({ district, code, name }));
  await record<number, 'ALREADY_DONE'>(
    { ...ctx, author: { kind: 'system', id: 'upgrade', mandateId: null } },
    (actors) => ({ event: 'districts.folded', subject: 'register/communes', data: { actors } }),
    async (tx) => {
      await holdValues(tx);
      const moved = await sql`update register.actor as a set commune = one.name, commune_code = one.code
        from jsonb_to_recordset(${JSON.stringify(districts)}::jsonb) as one (district text, code text, name text)
        where a.commune_code = one.district returning a.id`.execute(tx);
      return moved.rows.length === 0 ? refuse('ALREADY_DONE') : ok(moved.rows.length);
    },
  );
}
