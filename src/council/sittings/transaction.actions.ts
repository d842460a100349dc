import { runAction } from '#journal/action.ts';
import { type JournalEvent, veiled } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { signedIn } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { chairOf } from '../model/chair.rules.ts';
import type { ItemState } from '../model/item-state.rules.ts';
import { type Refused, sittingConstraints } from '../model/refusals.rules.ts';
import { type InterventionNow, type ItemNow, itemAt, type SittingNow } from '../model/sitting.rules.ts';
import type { CouncilTables } from '../model/sitting.tables.ts';
import type { SittingState } from '../model/sitting-state.rules.ts';
import { type SpeechEventName, speechEventKinds, speechStateOf } from '../model/speech-state.rules.ts';
import { findSitting, readSitting } from './sitting.queries.ts';

/**
 * Takes the sitting for this act: its version grows, so that the others wait in line and every open screen knows, then
 * reads it whole. A sitting of another organisation is « introuvable », as one that does not exist.
 */
export async function lockSitting(tx: Tx, viewer: Viewer, slug: string, at: Date): Promise<SittingNow> {
  const db = tx.withTables<CouncilTables>();
  const row = await db
    .updateTable('council.sitting')
    .set((set) => ({ version: set('version', '+', 1) }))
    .where('slug', '=', slug)
    .returning('id')
    .executeTakeFirst();
  if (!row) throw new Stop('NOT_FOUND');
  const sitting = await readSitting(db, row.id, civilDay(at));
  if (sitting.assembly.organisationId !== viewer.acting?.organisationId) throw new Stop('NOT_FOUND');
  return sitting;
}

export type SittingActed = Result<readonly JournalEvent[], Refused>;

interface SittingAction<Found> {
  /** Finds what the address names, or throws `Stop`. Runs before the idempotency key is claimed. */
  readonly find?: (sitting: SittingNow) => Found;
  readonly work: (tx: Tx, sitting: SittingNow, at: Date, found: Found) => Promise<SittingActed>;
  readonly constraints?: Readonly<Record<string, Refused>>;
}

/** Runs an action with its sitting locked. Who may depends on the sitting's state, so `work` checks the role. */
export function runSittingAction<Found = undefined>(
  ctx: Ctx,
  viewer: Viewer,
  given: { readonly slug: string; readonly once: string },
  { find, work, constraints }: SittingAction<Found>,
): Promise<SittingActed> {
  const at = ctx.now();
  return notifyOnceCached(ctx, given.slug, (quiet) =>
    runAction<readonly JournalEvent[], Refused, { sitting: SittingNow; found: Found }>(quiet, {
      allowed: signedIn(),
      once: given.once,
      lock: async (tx) => {
        const sitting = await lockSitting(tx, viewer, given.slug, at);
        return { sitting, found: find?.(sitting) as Found };
      },
      work: (tx, { sitting, found }) => work(tx, sitting, at, found),
      events: (events) => events,
      constraints: { ...sittingConstraints, ...constraints },
    }),
  );
}

/**
 * Notifies open pages of an action only once the sitting is back in the cache. Otherwise each of the statements that read it
 * would wait behind their requests, and all the requests behind the last statement.
 */
async function notifyOnceCached(
  ctx: Ctx,
  slug: string,
  action: (quiet: Ctx) => Promise<SittingActed>,
): Promise<SittingActed> {
  const topics = new Set<string>();
  try {
    const done = await action({ ...ctx, live: { ...ctx.live, publish: (topic) => topics.add(topic) } });
    // The action is committed: a failed read is left to the pages, which try again.
    if ([...topics].some((topic) => ctx.live.audience(topic) > 0))
      await findSitting(ctx, slug).catch(() => null);
    return done;
  } finally {
    for (const topic of topics) ctx.live.publish(topic, true);
  }
}

/** The same, refused when the sitting is cancelled. */
export function inSitting(
  ctx: Ctx,
  viewer: Viewer,
  given: { readonly slug: string; readonly once: string },
  work: (tx: Tx, sitting: SittingNow, at: Date) => Promise<SittingActed>,
): Promise<SittingActed> {
  return runSittingAction(ctx, viewer, given, {
    work: async (tx, sitting, at) =>
      sitting.state === 'cancelled' ? refuse<Refused>({ code: 'SITTING_CANCELLED' }) : work(tx, sitting, at),
  });
}

// What several acts of a sitting write, inside the transaction that locked it.

/**
 * A journal event about this sitting. People are named by the number of their seat or by id. The journal is public: of a
 * sitting behind closed doors it tells that something was done and when, never what nor by whom.
 */
export function sittingEvent(
  sitting:
    | SittingNow
    | (Pick<SittingNow, 'id'> & { readonly assembly?: Pick<SittingNow['assembly'], 'openTo'> }),
  event: string,
  data: Readonly<Record<string, NonNullable<JournalEvent['data']> | null>> = {},
): JournalEvent {
  const subject = `council/sitting/${sitting.id}`;
  if (sitting.assembly?.openTo === 'members') return { event, subject, data: veiled() };
  if (!chairDecisions.has(event) || !('items' in sitting)) return { event, subject, data };
  const chair = chairOf(sitting, itemAt(sitting, Number(data['item'])));
  return { event, subject, data: { ...data, decidedBy: chair?.number ?? null } };
}

/** The author of these rows is who entered them; `decidedBy` is the seat of the chair, or null if none was in the room. */
const chairDecisions: ReadonlySet<string> = new Set([
  'sitting.opened',
  'sitting.suspended',
  'sitting.resumed',
  'sitting.closed',
  'sitting.lack_of_quorum_recorded',
  'item.opened',
  'item.reopened',
  'item.noted',
  'item.withdrawn',
  'item.postponed',
  'quorum.not_reached',
  'vote.opened',
  'count.entered',
  'roll_call.entered',
  'paper_count.entered',
  'vote.closed',
  'vote.annulled',
  'vote.proclaimed',
  'nomination.effected',
]);

export async function storeSittingStep(
  tx: Tx,
  sitting: Pick<SittingNow, 'id' | 'state'>,
  step: { readonly event: string; readonly to: SittingState },
  at: Date,
): Promise<void> {
  const db = tx.withTables<CouncilTables>();
  await db.updateTable('council.sitting').set({ state: step.to }).where('id', '=', sitting.id).execute();
  await db
    .insertInto('council.sitting_transition')
    .values({
      id: newId(at),
      sitting_id: sitting.id,
      from_state: sitting.state,
      event: step.event,
      to_state: step.to,
      at,
    })
    .execute();
}

export async function storeItemStep(
  tx: Tx,
  item: Pick<ItemNow, 'id' | 'state'>,
  step: { readonly event: string; readonly to: ItemState },
  at: Date,
): Promise<void> {
  const db = tx.withTables<CouncilTables>();
  await db.updateTable('council.item').set({ state: step.to }).where('id', '=', item.id).execute();
  await db
    .insertInto('council.item_transition')
    .values({
      id: newId(at),
      item_id: item.id,
      from_state: item.state,
      event: step.event,
      to_state: step.to,
      at,
    })
    .execute();
}

export async function storeSpeechEvent(
  tx: Tx,
  speech: Pick<InterventionNow, 'id' | 'events'>,
  event: SpeechEventName,
  at: Date,
  becauseOf: string | null = null,
): Promise<void> {
  await tx
    .withTables<CouncilTables>()
    .insertInto('council.intervention_event')
    .values({
      id: newId(at),
      intervention_id: speech.id,
      kind: speechEventKinds[event],
      at,
      number: speech.events.length + 1,
      because_of: becauseOf,
    })
    .execute();
}

/** Whoever has the floor stops: paused when the sitting is suspended, ended when the discussion of the item is. */
export async function stopSpeeches(
  tx: Tx,
  item: Pick<ItemNow, 'interventions'>,
  event: 'pause' | 'end',
  at: Date,
): Promise<void> {
  for (const speech of item.interventions) {
    const state = speechStateOf(speech);
    if (state === 'running' || (event === 'end' && state === 'paused')) {
      await storeSpeechEvent(tx, speech, event, at);
    }
  }
}

/**
 * Ends the proxies in force that these seats gave: revoked, or lapsed because their grantor has arrived (L2121-20 CGCT).
 * Answers the seats concerned, for the journal.
 */
export async function endProxies(
  tx: Tx,
  sitting: Pick<SittingNow, 'id' | 'seats'>,
  grantorSeatIds: readonly string[],
  state: 'revoked' | 'lapsed',
  at: Date,
): Promise<{ grantor: number; holder: number }[]> {
  if (grantorSeatIds.length === 0) return [];
  const rows = await tx
    .withTables<CouncilTables>()
    .updateTable('council.proxy')
    .set({ state, ended_at: at })
    .where('sitting_id', '=', sitting.id)
    .where('grantor_seat_id', 'in', grantorSeatIds)
    .where('state', '=', 'in_force')
    .returning(['grantor_seat_id', 'holder_seat_id'])
    .execute();
  const numberOf = (id: string) => sitting.seats.find((seat) => seat.id === id)?.number ?? 0;
  return rows.map((row) => ({
    grantor: numberOf(row.grantor_seat_id),
    holder: numberOf(row.holder_seat_id),
  }));
}

/** One step on an item, inside the transaction that locked its sitting. Several may follow in one action. */
export interface ItemStep {
  readonly tx: Tx;
  readonly viewer: Viewer;
  readonly sitting: SittingNow;
  readonly item: ItemNow;
  readonly at: Date;
}
