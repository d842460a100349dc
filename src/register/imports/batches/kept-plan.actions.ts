// The plan of the last long preview is kept, with its rows in a temporary file, so that confirming it does not compute it again.
import { countEntriesAfter } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ActorIds } from '../place-plan.rules.ts';
import type { ImportPlan } from '../plan.queries.ts';

/** A shorter list is planned again in less time than a page takes. */
export const keptFromRows = 500;
const keptMs = 10 * 60_000;

/** A plan reads nothing of these modules. Some of their actions also write in the register. */
const unrelated = {
  subjects: ['champions', 'council', 'funding', 'jury', 'network', 'outreach'],
  unlessSealing: 'register',
} as const;

export interface KeptPlan {
  readonly importId: string;
  /** What a plan reads depends on who asks. */
  readonly mandateId: string;
  /** The journal's last row before anything was read for the plan. */
  readonly since: bigint;
  readonly plan: ImportPlan;
  /** The preview's stored rows hold these ids. */
  readonly idOf: ActorIds;
}

// One program is one `live`: tests run several in a process.
const kept = new WeakMap<Ctx['live'], KeptPlan & { readonly timer: NodeJS.Timeout }>();

export function keepPlan({ live }: Pick<Ctx, 'live'>, one: KeptPlan): void {
  if (one.plan.rows.length < keptFromRows) return;
  clearTimeout(kept.get(live)?.timer);
  kept.set(live, { ...one, timer: setTimeout(() => kept.delete(live), keptMs).unref() });
}

export function forgetPlan({ live }: Pick<Ctx, 'live'>, importId: string): void {
  const one = kept.get(live);
  if (one?.importId !== importId) return;
  clearTimeout(one.timer);
  kept.delete(live);
}

/** The plan of this preview, if the journal has had no row since but the preview's own and unrelated ones. It is given once. */
export async function takePlan(
  ctx: Pick<Ctx, 'live' | 'db'>,
  importId: string,
  mandateId: string,
): Promise<KeptPlan | null> {
  const one = kept.get(ctx.live);
  forgetPlan(ctx, importId);
  if (one?.importId !== importId || one.mandateId !== mandateId) return null;
  return (await countEntriesAfter(ctx, one.since, unrelated)) === 1 ? one : null;
}
