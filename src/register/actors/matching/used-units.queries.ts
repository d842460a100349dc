import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';

/** The SIREN that actors carry, are linked to or have a site of: an import of the reference keeps these units. */
export async function sirensInUse(ctx: Pick<Ctx, 'db'>): Promise<readonly string[]> {
  const { rows } = await sql<{ siren: string }>`
    select siren from register.actor where siren is not null
    union select siren from register.standing_unit_decision where siren is not null
    union select left(siret, 9) from register.actor_site where siret is not null`.execute(ctx.db);
  return rows.map((row) => row.siren);
}
