import type { Ctx } from '#kit/context/ctx.ts';
import type { OfficeLabelCalls } from '#kit/http/visit.ts';
import { findOffice } from './queries.ts';

export async function officeLabelCalls(
  ctx: Pick<Ctx, 'db'>,
  territoryId: string,
): Promise<OfficeLabelCalls | null> {
  const office = await findOffice(ctx, territoryId);
  if (!office) return null;
  return {
    office: { name: office.content.name, url: office.url },
    calls: office.content.parts?.labelCalls ?? [],
  };
}
