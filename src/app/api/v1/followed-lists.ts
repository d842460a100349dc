// A change is dated by the comparison that finds it. Short lists that a token uses are compared often, so that these dates are close.
import { journalPosition } from '#journal/public.ts';
import { memoize } from '#kit/base/memoize.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { asDiskFull } from '#kit/db/database-error.ts';
import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { compareList, type WholeList } from './compare-list.ts';

const recordsMax = 2000;
const followedMs = 2 * 86_400_000;
const maxAgeMs = 3_600_000;
/** After a comparison, a list is left alone this many times as long. */
const restRatio = 50;

interface Followed {
  readonly list: WholeList;
  usedAt: number;
  /** The journal's last row when the task last looked at it. */
  head: string;
  /** Infinity for a list that is too long. */
  nextAt: number;
}

const followedLists = memoize((_db: ReadDb) => new Map<string, Followed>());

async function compareIfShort(followed: Followed): Promise<void> {
  const { resource, request, filters } = followed.list;
  const started = performance.now();
  followed.nextAt = Infinity;
  const { total } = await resource.list(request, filters, { after: null, limit: 1 });
  if (total > recordsMax) return;
  await compareList(followed.list, maxAgeMs);
  followed.nextAt = request.ctx.now().getTime() + (performance.now() - started) * restRatio;
}

/** Call it before a request reads or writes the list. */
export async function followList(list: WholeList): Promise<void> {
  const { ctx, viewer } = list.request;
  if (viewer.personId === null) return;
  const all = followedLists(ctx.db);
  const usedAt = ctx.now().getTime();
  const known = all.get(list.key);
  if (known) {
    known.usedAt = usedAt;
    return;
  }
  const followed = { list, usedAt, nextAt: usedAt, head: '' };
  all.set(list.key, followed);
  // A full disk must not stop reads.
  await compareIfShort(followed).catch((error: unknown) => {
    if (!asDiskFull(error)) throw error;
  });
}

export const followedListsTask: RecurringTask = {
  name: 'api.changes',
  every: { pollSeconds: 2 },
  run: async (ctx, { signal }) => {
    const all = followedLists(ctx.db);
    if (all.size === 0) return;
    const now = ctx.now().getTime();
    const head = (await journalPosition(ctx)).hash;
    for (const [key, followed] of all) {
      if (now - followed.usedAt > followedMs) all.delete(key);
      else if (followed.head !== head && followed.nextAt <= now && !signal.aborted) {
        followed.head = head;
        await compareIfShort(followed);
      }
    }
  },
};
