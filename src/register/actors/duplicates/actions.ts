import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { type ProfileNow, profilesNow, profilesPrint } from '../actors/lookup.queries.ts';
import { showValues } from '../actors/values.actions.ts';
import { holdValues } from '../actors/values.queries.ts';
import { mergePermissions } from '../core/permissions.ts';
import { mergeKind, type PairVerdict } from '../model/pair.rules.ts';
import type { MergeTables } from '../model/tables.ts';
import { readMergeNewcomers } from './access.queries.ts';
import type { MergeNewcomer } from './access.rules.ts';
import { undoInboxDecision } from './inbox.writes.ts';
import { mergeBlockers } from './merges.queries.ts';
import { duplicateActors, pairPrint } from './pairs.queries.ts';
import { mergeStrictly, separateStrictly } from './stricter.actions.ts';

export type PairRefusal = Repeated | 'SAME_PROFILE' | 'NOT_LISTED' | 'PROFILES_MOVED';

export interface GivenVerdict {
  readonly a: string;
  readonly b: string;
  readonly verdict: PairVerdict;
  /** The fingerprint of both as the person read them. */
  readonly read: string;
  readonly once: string;
}

const events = { apart: 'pair.kept_apart', later: 'pair.postponed', open: 'pair.reopened' } as const;

/** Says of two profiles that they are two, that they are to be seen later, or takes it back. Holds while neither changes. */
export async function decidePair(
  ctx: Ctx,
  viewer: Viewer,
  given: GivenVerdict,
): Promise<Result<null, PairRefusal>> {
  const { acting } = viewer;
  if (acting === null || !may(viewer, mergePermissions, 'actors.merge')) throw new Stop('NOT_FOUND');
  if (given.a === given.b) return refuse('SAME_PROFILE');
  const at = ctx.now();
  const done = await runAction<readonly [string, string], PairRefusal>(ctx, {
    allowed: those(mergePermissions, 'actors.merge'),
    once: given.once,
    events: ([low, high]) => ({
      event: events[given.verdict],
      subject: `register/actor/${low}`,
      data: { with: high },
    }),
    work: async (tx) => {
      await holdValues(tx);
      const known = await profilesNow({ ...ctx, db: tx }, [given.a, given.b]);
      if (known.size < 2) throw new Stop('NOT_FOUND');
      const [low, high] = [...known.values()].map((one) => one.id).sort();
      const ids = [present(low, 'two profiles'), present(high, 'two profiles')] as const;
      if ([...known.values()].some((one) => one.state !== 'listed')) return refuse('NOT_LISTED');
      if ((await profilesPrint(tx, ids)) !== given.read) return refuse('PROFILES_MOVED');
      await storeVerdict(tx, ctx, ids, given.verdict, { at, mandateId: acting.id });
      if (given.verdict === 'open')
        await undoInboxDecision(tx, { a: given.a, b: given.b }, { at, mandateId: acting.id });
      return ok(ids);
    },
  });
  return done.ok ? ok(null) : done;
}

export async function storeVerdict(
  tx: Tx,
  ctx: Ctx,
  ids: readonly [string, string],
  verdict: PairVerdict,
  { at, mandateId }: { readonly at: Date; readonly mandateId: string },
): Promise<void> {
  const [low, high] = ids[0] < ids[1] ? ids : [ids[1], ids[0]];
  const print = pairPrint(await duplicateActors({ ...ctx, db: tx }, ids));
  await tx
    .withTables<MergeTables>()
    .insertInto('register.pair_decision')
    .values({ id: newId(at), low_id: low, high_id: high, verdict, print, at, mandate_id: mandateId })
    .execute();
}

export type MergeRefusal =
  | Repeated
  | 'SAME_PROFILE'
  | 'SURVIVOR_MERGED'
  | 'ABSORBED_MERGED'
  | 'SURVIVOR_WITHDRAWN'
  | 'ABSORBED_WITHDRAWN'
  | 'VISIBILITY_DIFFERS'
  | { readonly field: 'sameCompany'; readonly code: 'TWO_SIRENS' }
  | 'MERGED_MEANWHILE'
  | 'PROFILES_MOVED';

/** Applies the team's answers on access, just after the merge. */
export type SettleAccess = (
  tx: Tx,
  merge: { readonly id: string; readonly survivorId: string; readonly newcomers: readonly MergeNewcomer[] },
) => Promise<void>;

export interface GivenMerge {
  /** The slug of the profile that stays, and keeps its address and its name. */
  readonly survivor: string;
  /** The slug of the one that is read in the other from then on. */
  readonly absorbed: string;
  /** Somebody said so of two SIRENs, which are not merged otherwise. */
  readonly isSameCompany?: boolean;
  /** The fingerprint of both as the person read them. */
  readonly read: string;
  readonly once: string;
}

/**
 * Says that two profiles are one. Nothing is moved: a row says which stands for which, values and links are read through it, and
 * another row may take it back. What is merged is what was read: a profile that moved since is not merged.
 */
export async function mergeActors(
  ctx: Ctx,
  viewer: Viewer,
  given: GivenMerge,
  settleAccess: SettleAccess,
): Promise<Result<null, MergeRefusal>> {
  const { acting } = viewer;
  if (acting === null || !may(viewer, mergePermissions, 'actors.merge')) throw new Stop('NOT_FOUND');
  if (given.survivor === given.absorbed) return refuse('SAME_PROFILE');
  const at = ctx.now();
  const done = await runAction<{ survivor: string; absorbed: string }, MergeRefusal>(ctx, {
    allowed: those(mergePermissions, 'actors.merge'),
    once: given.once,
    events: (ids) => ({ event: 'actors.merged', subject: `register/actor/${ids.survivor}`, data: ids }),
    work: async (tx) => {
      await holdValues(tx);
      const known = await profilesNow({ ...ctx, db: tx }, [given.survivor, given.absorbed]);
      const [survivor, absorbed] = [known.get(given.survivor), known.get(given.absorbed)];
      if (survivor === undefined || absorbed === undefined) throw new Stop('NOT_FOUND');
      const refusals = standingRefusals(survivor, absorbed);
      if (refusals.length > 0) return refuse(...refusals);
      if ((await profilesPrint(tx, [survivor.id, absorbed.id])) !== given.read)
        return refuse('PROFILES_MOVED');
      const kind = mergeKind(survivor, absorbed, given.isSameCompany ?? false);
      if (kind === 'purchase') return refuse({ field: 'sameCompany', code: 'TWO_SIRENS' });
      const row = { id: newId(at), absorbed_id: absorbed.id, survivor_id: survivor.id, kind };
      const ids = { survivor: survivor.id, absorbed: absorbed.id };
      const newcomers = await readMergeNewcomers({ ...ctx, db: tx }, [given.survivor, given.absorbed]);
      await mergeStrictly({ db: tx, territory: ctx.territory, acting, at }, ids, async () => {
        await tx
          .withTables<MergeTables>()
          .insertInto('register.merge')
          .values({ ...row, at, mandate_id: acting.id })
          .execute();
        await showValues(tx, [survivor.id]);
      });
      await settleAccess(tx, { id: row.id, survivorId: survivor.id, newcomers });
      return ok(ids);
    },
    constraints: { MERGE_OF_LISTED: 'MERGED_MEANWHILE' },
  });
  return done.ok ? ok(null) : done;
}

/** Only what is listed is merged: each profile that is not is told, both at once. */
function standingRefusals(survivor: ProfileNow, absorbed: ProfileNow): MergeRefusal[] {
  const refusals: MergeRefusal[] = [];
  if (survivor.state === 'merged') refusals.push('SURVIVOR_MERGED');
  if (absorbed.state === 'merged') refusals.push('ABSORBED_MERGED');
  if (survivor.state === 'withdrawn') refusals.push('SURVIVOR_WITHDRAWN');
  if (absorbed.state === 'withdrawn') refusals.push('ABSORBED_WITHDRAWN');
  // A merge would publish the team-only profile's values, or take the public one out of the directory.
  if (survivor.visibility !== absorbed.visibility) refusals.push('VISIBILITY_DIFFERS');
  return refusals;
}

export type UnmergeRefusal = Repeated | 'NOT_MERGED' | 'DECISIONS_REST_ON_IT';

/** Calls `undo` between reading the companies' people and placing them. */
export type PlacePeople = (
  tx: Tx,
  profiles: { readonly absorbedId: string; readonly shownId: string },
  undo: () => Promise<unknown>,
) => Promise<void>;

/**
 * Takes a merge back: both profiles are what they were, with their addresses, values, links and choices, since none of them moved. What
 * was entered since on the one that stood stays with it. Refused while a later decision rests on the merge: it is to be undone first.
 * `slug`: the profile that was merged.
 */
export async function unmergeActors(
  ctx: Ctx,
  viewer: Viewer,
  given: { readonly slug: string; readonly once: string },
  placePeople: PlacePeople,
): Promise<Result<null, UnmergeRefusal>> {
  const { acting } = viewer;
  if (acting === null || !may(viewer, mergePermissions, 'actors.merge')) throw new Stop('NOT_FOUND');
  const at = ctx.now();
  const done = await runAction<{ survivor: string; absorbed: string }, UnmergeRefusal>(ctx, {
    allowed: those(mergePermissions, 'actors.merge'),
    once: given.once,
    events: (ids) => ({ event: 'actors.unmerged', subject: `register/actor/${ids.survivor}`, data: ids }),
    work: async (tx) => {
      await holdValues(tx);
      const absorbed = (await profilesNow({ ...ctx, db: tx }, [given.slug])).get(given.slug);
      if (absorbed === undefined) throw new Stop('NOT_FOUND');
      const writer = { db: tx, territory: ctx.territory, acting, at };
      return undoMerge(writer, { id: absorbed.id, slug: given.slug }, placePeople);
    },
    constraints: {
      merge_undone_once: 'NOT_MERGED',
      MERGE_NOT_STANDING: 'NOT_MERGED',
    },
  });
  return done.ok ? ok(null) : done;
}

/** The same in a transaction that holds the values' lock. */
export async function undoMerge(
  writer: Parameters<typeof separateStrictly>[0],
  absorbed: { readonly id: string; readonly slug: string },
  placePeople: PlacePeople,
): Promise<Result<{ survivor: string; absorbed: string }, UnmergeRefusal>> {
  const { db: tx, acting, at } = writer;
  const standing = await standingMerge(tx, absorbed.id);
  if (standing === null) return refuse('NOT_MERGED');
  if ((await mergeBlockers(tx, absorbed.id)).length > 0) return refuse('DECISIONS_REST_ON_IT');
  const undo = (): Promise<unknown> =>
    tx
      .withTables<MergeTables>()
      .insertInto('register.merge_undo')
      .values({ merge_id: standing.id, at, mandate_id: acting.id })
      .execute();
  await separateStrictly(writer, { survivor: standing.shown, absorbed: absorbed.id }, () =>
    placePeople(tx, { absorbedId: absorbed.id, shownId: standing.shown }, undo),
  );
  await showValues(tx, [absorbed.id, standing.shown]);
  await undoInboxDecision(tx, { absorbed: absorbed.slug }, { at, mandateId: acting.id });
  return ok({ survivor: standing.survivor, absorbed: absorbed.id });
}

/** The merge that this profile stands under, and the profile that shows it, at the end of the chain. */
async function standingMerge(
  tx: Tx,
  absorbedId: string,
): Promise<{ id: string; survivor: string; shown: string } | null> {
  const { rows } = await sql<{ id: string; survivor: string; shown: string }>`
    select m.id, m.survivor_id as survivor, register.survivor(m.survivor_id) as shown from register.merge as m
    where m.absorbed_id = ${absorbedId}::uuid
      and not exists (select from register.merge_undo as u where u.merge_id = m.id)`.execute(tx);
  return rows[0] ?? null;
}
