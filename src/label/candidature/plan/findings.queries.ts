import type { Ctx } from '#kit/context/ctx.ts';
import { type Finding, keptFindings } from '#register/public.ts';
import { directoryReader } from '../dossier/figures/counts.queries.ts';

/** The kept findings that an action may build on or answer, counted in the candidature's places. */
export async function planFindings(ctx: Ctx, candidatureId: string): Promise<Finding[]> {
  const reader = await directoryReader({ ...ctx, seesTeamOnly: false }, candidatureId);
  return reader ? keptFindings(reader, 'dossier') : [];
}
