import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { signedIn } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { quorumOf } from '../law/quorum.rules.ts';
import { itemStates } from '../model/item-state.rules.ts';
import { itemVoices } from '../model/item-voices.rules.ts';
import { type Refused, sittingConstraints } from '../model/refusals.rules.ts';
import { type ItemNow, itemAt, type SittingNow } from '../model/sitting.rules.ts';
import type { CouncilTables } from '../model/sitting.tables.ts';
import { itemChecks, quorumCountNow } from './checks.rules.ts';
import { askingOf } from './conduct.rules.ts';
import { readSitting } from './sitting.queries.ts';
import { takeStep } from './steps.rules.ts';
import {
  type ItemStep,
  lockSitting,
  type SittingActed,
  sittingEvent,
  storeItemStep,
} from './transaction.actions.ts';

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

/** Runs a step on an item, after opening it if it is still waiting: one submission instead of two. */
export async function onceOpened(
  step: ItemStep,
  run: (step: ItemStep) => Promise<SittingActed>,
): Promise<SittingActed> {
  if (step.item.state !== 'scheduled') return run(step);
  const opened = await openItemStep(step, 'open');
  if (!opened.ok) return opened;
  if (opened.value.refusals.length > 0) return refuse(...opened.value.refusals);
  const done = await run(await readAgain(step));
  return done.ok ? ok([...opened.value.events, ...done.value]) : done;
}

/** The same step, with what this transaction has written so far. */
export async function readAgain(step: ItemStep): Promise<ItemStep> {
  const sitting = await readSitting(step.tx.withTables<CouncilTables>(), step.sitting.id, civilDay(step.at));
  return { ...step, sitting, item: found(itemAt(sitting, step.item.rank)) };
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
