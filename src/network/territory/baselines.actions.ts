import type { Ctx } from '#kit/context/ctx.ts';
import { liveDirectory } from '../members/directory.queries.ts';
import { freezeAfterDecision, freezeMemberBaselines } from '../progress/actions.ts';
import type { OwnSite } from '../summary/queries.ts';
import { checkedLabel } from './label.queries.ts';
import { listOffices } from './queries.ts';

/** Freezes the baselines that recent labels lack: the members' at the office, and a territory's own when its label arrives. */
export async function freezeBaselines(ctx: Ctx, site: OwnSite): Promise<void> {
  await freezeMemberBaselines(ctx);
  for (const { territoryId } of await listOffices(ctx)) {
    const label = await checkedLabel(ctx, territoryId);
    if (label)
      await freezeAfterDecision(ctx, label, territoryId, () => liveDirectory(ctx, site, territoryId));
  }
}
