import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import { findTerritory, type NamedTerritory } from './territory-codes.rules.ts';

/** The places that a territory says it covers; empty until it has said. */
export async function territoryPerimeter(
  ctx: Pick<Ctx, 'db'>,
  territoryId: string,
): Promise<NamedTerritory[]> {
  const { rows } = await sql<{ codes: readonly string[] }>`
    select codes from register.perimeter where territory_id = ${territoryId}::uuid`.execute(ctx.db);
  return (rows[0]?.codes ?? []).flatMap((code) => findTerritory(code) ?? []);
}

/** The INSEE codes of these places, then the country's code for a territory abroad, as an SQL value. */
export function perimeterCodesValue(ctx: Reader): RawBuilder<string[]> {
  return sql`(coalesce((select codes from register.perimeter where ${owned(ctx)}), '{}')
    || array(select country from register.map_setting where country is not null and ${owned(ctx)}))`;
}

export async function perimeterCodes(ctx: Reader): Promise<string[]> {
  const { rows } = await sql<{ codes: string[] }>`select ${perimeterCodesValue(ctx)} as codes`.execute(
    ctx.db,
  );
  return rows[0]?.codes ?? [];
}
