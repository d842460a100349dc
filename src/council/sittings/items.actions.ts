import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import { signedIn } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { councilPermissions } from '../core/permissions.ts';
import { quorumOf } from '../law/quorum.rules.ts';
import { itemStates } from '../model/item-state.rules.ts';
import { itemVoices } from '../model/item-voices.rules.ts';
import { type Refused, sittingConstraints } from '../model/refusals.rules.ts';
import type { ItemKind, ItemNow, SittingNow } from '../model/sitting.rules.ts';
import type { CouncilTables } from '../model/sitting.tables.ts';
import { itemChecks, quorumCountNow } from './checks.rules.ts';
import { askingOf } from './conduct.rules.ts';
import { takeStep } from './steps.rules.ts';
import {
  type ItemStep,
  inSitting,
  lockSitting,
  type SittingActed,
  sittingEvent,
  storeItemStep,
} from './transaction.actions.ts';

export interface ClassifiedItem {
  readonly slug: string;
  readonly rank: number;
  /** Null: what was chosen is no kind of item. A nomination is declared with its post, by its own act. */
  readonly kind: Exclude<ItemKind, 'nomination'> | null;
  readonly once: string;
}

/**
 * Says what an item decides where the law votes it otherwise: the accounts, which another member chairs while the
 * president withdraws (L2121-14, L1612-12 CGCT), and what a video sitting cannot vote (L5211-11-1). Before it opens.
 */
export function classifyItem(ctx: Ctx, viewer: Viewer, given: ClassifiedItem): Promise<SittingActed> {
  return inSitting(ctx, viewer, given, async (tx, sitting) => {
    const item = sitting.items.find((one) => one.rank === given.rank) ?? null;
    const refusals = [...refusalsOf(sitting, viewer, item, given.kind)];
    if (refusals.length > 0 || !item || given.kind === null) return refuse(...refusals);
    await tx
      .withTables<CouncilTables>()
      .updateTable('council.item')
      .set({ kind: given.kind })
      .where('id', '=', item.id)
      .execute();
    return ok([sittingEvent(sitting, 'item.classified', { item: item.rank, kind: given.kind })]);
  });
}

function* refusalsOf(
  sitting: SittingNow,
  viewer: Viewer,
  item: ItemNow | null,
  kind: ClassifiedItem['kind'],
): Generator<Refused> {
  if (!may(viewer, councilPermissions, 'presence.note', sitting.assembly.organisationId))
    yield { code: 'ROLE_NOT_ALLOWED' };
  if (!item) yield { code: 'ITEM_UNKNOWN' };
  else if (item.state !== 'scheduled' || item.kind === 'nomination') yield { code: 'KIND_AFTER_OPENING' };
  if (kind === null) yield { code: 'KIND_UNKNOWN' };
}

interface Opened {
  readonly refusals: readonly Refused[];
  readonly events: readonly JournalEvent[];
}

/**
 * Puts an item under discussion, or puts it again. The quorum is judged now, on members present (L2121-17 CGCT;
 * CE Ass., 11 December 1987, n° 77054), and what was found is kept either way: a missing quorum is a fact of the
 * sitting, recorded although the item stays closed.
 */
export async function openItem(
  ctx: Ctx,
  viewer: Viewer,
  given: {
    readonly slug: string;
    readonly rank: number;
    readonly event: 'open' | 'reopen';
    readonly once: string;
  },
): Promise<Result<null, Refused>> {
  const at = ctx.now();
  const done = await runAction<Opened, Refused, { sitting: SittingNow; item: ItemNow }>(ctx, {
    allowed: signedIn(),
    once: given.once,
    lock: async (tx) => {
      const sitting = await lockSitting(tx, viewer, given.slug, at);
      const item = found(sitting.items.find((one) => one.rank === given.rank));
      return { sitting, item };
    },
    work: (tx, { sitting, item }) => openItemStep({ tx, viewer, sitting, item, at }, given.event),
    events: (opened) => opened.events,
    constraints: sittingConstraints,
  });
  if (!done.ok) return done;
  return done.value.refusals.length > 0 ? refuse(...done.value.refusals) : ok(null);
}

/** The work of `openItem`. */
export async function openItemStep(
  { tx, viewer, sitting, item, at }: ItemStep,
  event: 'open' | 'reopen',
): Promise<Result<Opened, Refused>> {
  const asking = askingOf(sitting, viewer, item);
  const taken = takeStep(itemStates, item.state, event, itemChecks(sitting, item), asking);
  const missing = !taken.ok && taken.refusals.every((one) => one.code === 'QUORUM_NOT_REACHED');
  if (!taken.ok && !missing) return taken;
  const data = await storeQuorum(tx, sitting, item, at);
  if (!taken.ok) {
    return ok({
      refusals: taken.refusals,
      events: [sittingEvent(sitting, 'quorum.not_reached', data)],
    });
  }
  await storeItemStep(tx, item, taken.value, at);
  const name = event === 'open' ? 'item.opened' : 'item.reopened';
  return ok({ refusals: [], events: [sittingEvent(sitting, name, data)] });
}

async function storeQuorum(tx: Tx, sitting: SittingNow, item: ItemNow, at: Date) {
  const db = tx.withTables<CouncilTables>();
  const count = quorumCountNow(sitting, item);
  const { required, reached } = quorumOf(count);
  const id = newId(at);
  await db
    .insertInto('council.quorum_snapshot')
    .values({
      id,
      item_id: item.id,
      at,
      in_office: count.inOffice,
      not_counted: count.notCountedL1111_6_II,
      present: count.present,
      required,
      reached: reached ? 'reached' : 'not_reached',
    })
    .execute();
  const seats = itemVoices(sitting, item).own;
  if (seats.length > 0) {
    await db
      .insertInto('council.quorum_present')
      .values(seats.map((seatId) => ({ snapshot_id: id, seat_id: seatId })))
      .execute();
  }
  return { item: item.rank, present: count.present, required, inOffice: count.inOffice };
}
