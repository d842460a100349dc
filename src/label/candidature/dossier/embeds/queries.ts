import type { Ctx } from '#kit/context/ctx.ts';
import type { Branding, Cover, DossierAsset } from '../../../model/rich-answer.rules.ts';
import type { LabelTables } from '../../../model/tables.ts';

export async function readAssets(ctx: Pick<Ctx, 'db'>, candidatureId: string): Promise<DossierAsset[]> {
  return ctx.db
    .withTables<LabelTables>()
    .selectFrom('label.dossier_asset')
    .select(['kind', 'content'])
    .where('candidature_id', '=', candidatureId)
    .orderBy('id')
    .$castTo<DossierAsset>()
    .execute();
}

export function coverAmong(assets: readonly DossierAsset[]): Cover | undefined {
  return assets.find((one) => one.kind === 'cover')?.content;
}

/** That of the site from which the dossier was imported. */
export function brandingAmong(assets: readonly DossierAsset[]): Branding | undefined {
  return assets.find((one) => one.kind === 'branding')?.content;
}
