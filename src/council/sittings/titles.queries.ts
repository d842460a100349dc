import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { scopedPath } from '#kit/context/scope.ts';
import { among } from '#kit/db/parameters.ts';
import { findScope } from '#people/public.ts';
import { titleSaid } from '../core/wording.rules.ts';
import type { CouncilTables } from '../model/sitting.tables.ts';

/** Among these ids, the sittings that anybody may open. */
export async function publicSittingTitles(
  ctx: Pick<Ctx, 'db'>,
  ids: readonly string[],
): Promise<{ id: string; path: string; title: Said }[]> {
  const rows = await ctx.db
    .withTables<CouncilTables>()
    .selectFrom('council.sitting as sitting')
    .innerJoin('council.assembly as assembly', 'assembly.id', 'sitting.assembly_id')
    .select([
      'sitting.id',
      'sitting.slug',
      'sitting.title_fr',
      'sitting.title_en',
      'assembly.organisation_id',
    ])
    .where(among('sitting.id', ids))
    .where('sitting.state', '!=', 'drafted')
    .where('assembly.open_to', '=', 'everybody')
    .execute();
  const sittings = [];
  for (const row of rows) {
    const council = await findScope(ctx, 'council', row.organisation_id);
    const path = scopedPath('council', council, `/conseil/seances/${row.slug}`);
    sittings.push({ id: row.id, path, title: titleSaid(row.title_fr, row.title_en) });
  }
  return sittings;
}
