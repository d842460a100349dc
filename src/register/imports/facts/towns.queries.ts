import { sql } from 'kysely';
import { type Counting, countingKey } from '#register/actors/core/counting.rules.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import { perimeterOf } from '#register/actors/places/in-perimeter.rules.ts';
import { perimeterCodes } from '#register/actors/places/perimeter.queries.ts';
import type { TownContext } from './row-company.rules.ts';

export async function townContext(ctx: Reader): Promise<TownContext> {
  const { rows } = await sql<{ id: string; value: Counting }>`
    select a.id, v.value #>> '{}' as value from register.standing_own_value as v join register.actor as a on a.id = v.actor_id
    where v.field = ${countingKey} and v.value #>> '{}' <> 'by_town' and ${owned(ctx, 'a')}`.execute(ctx.db);
  return {
    perimeter: perimeterOf(await perimeterCodes(ctx)),
    countings: new Map(rows.map(({ id, value }) => [id, value])),
  };
}
