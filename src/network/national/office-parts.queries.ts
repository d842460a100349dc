import type { Ctx } from '#kit/context/ctx.ts';
import type { Network } from './network.rules.ts';
import type { OfficeParts } from './office-parts.rules.ts';

export async function officeParts(_ctx: Ctx, _network: Network): Promise<OfficeParts> {
  return {};
}
