import { ok, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { found } from '#kit/http/stop.ts';
import type { Refused } from '../model/refusals.rules.ts';
import type { ItemNow, SittingNow } from '../model/sitting.rules.ts';
import type { DebateTables } from '../model/sitting.tables.ts';
import { conducts } from '../sittings/conduct.rules.ts';
import { runSittingAction, type SittingActed, sittingEvent } from '../sittings/transaction.actions.ts';
import { readMinutes, shareTime } from './group-times.rules.ts';

export interface GivenTimes {
  readonly slug: string;
  readonly rank: number;
  /** « 20 » shared by seats, or what each group's field holds, by the id of the group. */
  readonly asked:
    | { readonly by: 'seats'; readonly total: string }
    | { readonly by: 'group'; readonly minutes: Readonly<Record<string, string>> };
  readonly once: string;
}

/** Gives each group its time on an item: shared by seats, or as the chair says (internal rules, L2121-16 CGCT). */
export function giveGroupTimes(ctx: Ctx, viewer: Viewer, given: GivenTimes): Promise<SittingActed> {
  return runSittingAction(ctx, viewer, given, {
    find: (sitting) => found(sitting.items.find((one) => one.rank === given.rank)),
    work: async (tx, sitting, at, item) => {
      const times = timesOf(sitting, given.asked);
      const refusals = [...refusalsOf(sitting, item, viewer, times)];
      if (refusals.length > 0) return refuse(...refusals);
      const rows = times.map(({ groupId, quotaS }) => ({
        item_id: item.id,
        group_id: groupId,
        number: (item.groupTimes.find((one) => one.groupId === groupId)?.number ?? 0) + 1,
        quota_s: quotaS === 'TIME_INVALID' ? null : quotaS,
        at,
      }));
      await tx.withTables<DebateTables>().insertInto('council.group_time').values(rows).execute();
      const ranks = new Map(sitting.groups.map((group) => [group.id, String(group.rank)]));
      const seconds = Object.fromEntries(rows.map((row) => [ranks.get(row.group_id) ?? '', row.quota_s]));
      return ok([sittingEvent(sitting, 'group_times.given', { item: item.rank, seconds })]);
    },
  });
}

interface Time {
  readonly groupId: string;
  readonly quotaS: number | null | 'TIME_INVALID';
}

function timesOf(sitting: SittingNow, asked: GivenTimes['asked']): readonly Time[] {
  const { groups, seats } = sitting;
  if (asked.by === 'group')
    return groups.map((group) => ({ groupId: group.id, quotaS: readMinutes(asked.minutes[group.id] ?? '') }));
  const total = readMinutes(asked.total);
  // A total is needed: nothing is shared out of nothing.
  if (typeof total !== 'number')
    return groups.map((group) => ({ groupId: group.id, quotaS: 'TIME_INVALID' }));
  const shares = shareTime(
    total,
    groups.map((group) => seats.filter((seat) => seat.groupId === group.id).length),
  );
  return groups.map((group, index) => ({ groupId: group.id, quotaS: shares[index] ?? 0 }));
}

function* refusalsOf(
  sitting: SittingNow,
  item: ItemNow,
  viewer: Viewer,
  times: readonly Time[],
): Generator<Refused> {
  if (!conducts(sitting, viewer)) yield { code: 'ROLE_NOT_ALLOWED' };
  const open = item.state === 'scheduled' || item.state === 'under_discussion';
  if (!open || sitting.state === 'closed') yield { code: 'ITEM_NOT_UNDER_DISCUSSION' };
  if (times.some((one) => one.quotaS === 'TIME_INVALID')) yield { code: 'TIME_INVALID' };
}
