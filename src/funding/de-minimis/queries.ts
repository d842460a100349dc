import type { Ctx } from '#kit/context/ctx.ts';
import { among } from '#kit/db/parameters.ts';
import type { Application } from '../model/application.rules.ts';
import { isForRegister } from '../model/de-minimis.rules.ts';
import { type Aid, aidOf } from './rules.ts';
import type { DeMinimisTables } from './tables.ts';

/** Those of these applications that belong in the de minimis register. */
export async function readAids(
  ctx: Pick<Ctx, 'db'>,
  applications: readonly Application[],
  today: string,
): Promise<Aid[]> {
  const awards = applications.filter(isForRegister);
  if (awards.length === 0) return [];
  const rows = await ctx.db
    .withTables<DeMinimisTables>()
    .selectFrom('funding.de_minimis_declaration')
    .select(['application_id as id', 'declared_on as day', 'aid_number as aidNumber', 'cents'])
    .select('equivalent_cents as equivalent')
    .where(
      among(
        'application_id',
        awards.map((one) => one.id),
      ),
    )
    .execute();
  const declarations = new Map(rows.map((row) => [row.id, row]));
  return awards.flatMap((award) => aidOf(award, declarations.get(award.id) ?? null, today) ?? []);
}
