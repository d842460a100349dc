import { scopedPath } from '#kit/context/scope.ts';
import type { Visit } from '#kit/http/visit.ts';
import { findScope } from '#people/public.ts';

/** The public address of a territory of this site, as the programme office knows it. */
export async function ownAddress({ ctx, site }: Visit, territoryId: string): Promise<string> {
  const territory = await findScope(ctx, 'territory', territoryId);
  return site.publicUrl + (territory ? scopedPath('territory', territory, '/').replace(/\/$/, '') : '');
}
