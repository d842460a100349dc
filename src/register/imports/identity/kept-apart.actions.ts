import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { storeVerdict } from '#register/actors/duplicates/actions.ts';

/** Records that each match that the team refused is two organisations, so that the inbox does not ask again. */
export async function storeKeptApart(
  tx: Tx,
  ctx: Ctx,
  importId: string,
  author: { readonly at: Date; readonly mandateId: string },
): Promise<void> {
  const { rows } = await sql<{ created: string; other: string | null }>`
    select r.actor_id as created, coalesce(
      (select id from register.actor where slug = remark ->> 'slug'),
      (select actor_id from register.import_row
        where import_id = r.import_id and line = substring(remark ->> 'slug' from '^line:([0-9]+)$')::int)) as other
    from register.import_row as r, jsonb_array_elements(r.remarks) as remark
    where r.import_id = ${importId}::uuid and r.outcome = 'created' and remark ->> 'code' = 'KEPT_APART'
    order by r.line`.execute(tx);
  for (const { created, other } of rows)
    if (other !== null) await storeVerdict(tx, ctx, [created, other], 'apart', author);
}
