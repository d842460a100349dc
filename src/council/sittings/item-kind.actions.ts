import { ok, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { councilPermissions } from '../core/permissions.ts';
import { categoryOf, fillsPosts, type ItemKind, postLengthMax, postsFault } from '../law/item-kind.rules.ts';
import type { Refused } from '../model/refusals.rules.ts';
import type { ItemNow, SittingNow } from '../model/sitting.rules.ts';
import type { CouncilTables } from '../model/sitting.tables.ts';
import { isKindOpen } from './item.rules.ts';
import { openItemStep, readAgain } from './items.actions.ts';
import { type ItemStep, inSitting, type SittingActed, sittingEvent } from './transaction.actions.ts';

export interface ClassifiedItem {
  readonly slug: string;
  readonly rank: number;
  /** Null: what was chosen is no kind of item. */
  readonly kind: ItemKind | null;
  /** What an election or an appointment fills; absent, it stays as it is. `posts` is null when it is no number. */
  readonly fills?: { readonly post: string; readonly posts: number | null };
  /** The journal's name for it, which depends on the form. */
  readonly event: 'item.classified' | 'nomination.declared' | 'nomination.revoked';
  readonly once: string;
}

/** Sets an item's kind and posts, until it is voted. The journal does not repeat the post, which may name people. */
export function classifyItem(ctx: Ctx, viewer: Viewer, given: ClassifiedItem): Promise<SittingActed> {
  return inSitting(ctx, viewer, given, async (tx, sitting, at) => {
    const item = sitting.items.find((one) => one.rank === given.rank) ?? null;
    const { kind, fills } = given;
    const refusals = [...refusalsOf(sitting, viewer, item, given)];
    if (refusals.length > 0 || !item || kind === null) return refuse(...refusals);
    const step = { tx, viewer, sitting, item, at };
    await tx
      .withTables<CouncilTables>()
      .updateTable('council.item')
      .set({ kind })
      .where('id', '=', item.id)
      .execute();
    if (fills) await storePosts(step, fills.post, fills.posts ?? 1);
    else if (item.nomination && !fillsPosts(kind)) await storePosts(step, null, 1);
    const classified = sittingEvent(sitting, given.event, {
      item: item.rank,
      kind,
      ...(fills && { posts: fills.posts }),
    });
    if (item.state === 'scheduled' || (item.kind === 'accounts') === (kind === 'accounts'))
      return ok([classified]);
    // The president does not count for the quorum of the accounts (L2121-14 CGCT), so it is judged again.
    const reopened = await openItemStep(await readAgain(step), 'reopen');
    if (!reopened.ok) return reopened;
    const { events, refusals: missing } = reopened.value;
    return missing.length > 0 ? refuse(...missing) : ok([classified, ...events]);
  });
}

async function storePosts({ tx, item, at }: ItemStep, post: string | null, posts: number): Promise<void> {
  const db = tx.withTables<CouncilTables>();
  const { last } = await db
    .selectFrom('council.nomination')
    .select(({ fn }) => fn.max('rank').as('last'))
    .where('item_id', '=', item.id)
    .executeTakeFirstOrThrow();
  await db
    .insertInto('council.nomination')
    .values({ item_id: item.id, rank: (last ?? 0) + 1, post, posts, at })
    .execute();
}

function* refusalsOf(
  sitting: SittingNow,
  viewer: Viewer,
  item: ItemNow | null,
  { kind, fills, event }: ClassifiedItem,
): Generator<Refused> {
  if (!may(viewer, councilPermissions, 'presence.note', sitting.assembly.organisationId))
    yield { code: 'ROLE_NOT_ALLOWED' };
  if (!item) yield { code: 'ITEM_UNKNOWN' };
  else if (!isKindOpen(item)) yield { code: 'KIND_AFTER_VOTE' };
  else if (event === 'nomination.revoked' && !item.nomination) yield { code: 'NOT_A_NOMINATION' };
  if (kind === null || (fills && !fillsPosts(kind))) return yield { code: 'KIND_UNKNOWN', field: 'kind' };
  const isAmended = item?.amendments.some((one) => one.state !== 'withdrawn');
  if (isAmended && categoryOf(kind) !== 'deliberation') yield { code: 'KIND_WITH_AMENDMENTS' };
  if (!fillsPosts(kind)) return;
  if (fills && (fills.post === '' || fills.post.length > postLengthMax))
    yield { code: 'POST_MISSING', field: 'post' };
  const fault = postsFault(kind, fills ? fills.posts : (item?.nomination?.posts ?? 1), sitting.profile);
  if (fault) yield { code: fault, field: fills ? 'posts' : 'kind' };
}
