import { type EachResult, runForEach } from '#journal/action.ts';
import { sha256 } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { HoldingNow } from '../model/assembly.rules.ts';
import type { MemberFault } from './faults.rules.ts';
import { changeGroup, type GroupChange } from './groups.actions.ts';

/** Moves to this group those of these members who are in another. */
export function changeEachGroup(
  ctx: Ctx,
  viewer: Viewer,
  rows: readonly HoldingNow[],
  given: Omit<GroupChange, 'number' | 'holdingId'>,
): Promise<EachResult<HoldingNow, MemberFault>> {
  const others = rows.filter((row) => row.groupId !== given.groupId);
  return runForEach(ctx, others, (joined, { id, number }) =>
    changeGroup(joined, viewer, { ...given, number, holdingId: id, once: sha256(`${given.once} ${id}`) }),
  );
}
