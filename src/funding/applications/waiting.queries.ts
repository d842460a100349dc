import { waitingLists, waitingPositions } from '#jury/public.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Application } from '../model/application.rules.ts';
import { callSubject } from '../model/paths.rules.ts';
import { isInterested, manages, withAnyMandate } from '../model/rights.rules.ts';

export interface Waitlisted {
  readonly ids: ReadonlySet<string>;
  /** Only in the calls that this person manages, and to which none of their organisations applied. */
  readonly positions: ReadonlyMap<string, number>;
}

/** Which of these applications are on a waiting list. For the positions, give all those of a call. */
export async function waitlistedAmong(
  hand: ActionContext,
  rows: readonly Application[],
): Promise<Waitlisted> {
  const open = rows.filter((one) => one.decision === null);
  const calls = new Map(open.map(({ call }) => [call.id, call]));
  const listOf = await waitingLists(hand.ctx, [...calls.keys()].map(callSubject));
  const [ids, positions] = [new Set<string>(), new Map<string, number>()];
  const openIds = new Set(open.map((one) => one.id));
  for (const { id, envelope } of calls.values()) {
    const listed = waitingPositions(listOf(callSubject(id)), (one) => openIds.has(one));
    if (listed.size === 0) continue;
    const readsPositions =
      withAnyMandate(hand, (one) => manages(one, envelope)) &&
      !rows.some((one) => one.call.id === id && isInterested(hand, one));
    for (const [applicationId, position] of listed) {
      ids.add(applicationId);
      if (readsPositions) positions.set(applicationId, position);
    }
  }
  return { ids, positions };
}
