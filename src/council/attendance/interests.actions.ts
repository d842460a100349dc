import { newId } from '#kit/base/ids.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { ReadDb, Tx } from '#kit/db/database.ts';
import { councilPermissions } from '../core/permissions.ts';
import { isExemption } from '../law/dated-law.rules.ts';
import { canChair, isUnfinished } from '../model/chair.rules.ts';
import type { ConvocationTables } from '../model/convocation.tables.ts';
import {
  type Declaration,
  declarationInForce,
  declarationsOffered,
  declarationsOn,
} from '../model/declarations.rules.ts';
import type { Draft } from '../model/draft.rules.ts';
import { recusalOf } from '../model/item-voices.rules.ts';
import type { Refused } from '../model/refusals.rules.ts';
import { type ItemNow, type SeatNow, type SittingNow, seatOf } from '../model/sitting.rules.ts';
import type { CouncilTables } from '../model/sitting.tables.ts';
import { sitterRefusal } from '../model/substitute.rules.ts';
import { sittingDay } from '../sittings/day.rules.ts';
import { inSitting, type SittingActed, sittingEvent } from '../sittings/transaction.actions.ts';
import { readDeclarations } from '../sittings/voices.queries.ts';

/** Did somebody else than the member establish this interest? They do not take it back themselves. */
export async function isKnownInterest(db: ReadDb, itemId: string, seatId: string): Promise<boolean> {
  const row = await db
    .withTables<ConvocationTables>()
    .selectFrom('council.known_interest')
    .select('at')
    .where('item_id', '=', itemId)
    .where('seat_id', '=', seatId)
    .executeTakeFirst();
  return row !== undefined;
}

/** The interests known while the sitting was prepared become declared ones, on the items just convened. */
export async function declareKnownInterests(tx: Tx, draft: Pick<Draft, 'items'>, at: Date): Promise<void> {
  const db = tx.withTables<ConvocationTables>();
  const known = await db
    .selectFrom('council.known_interest')
    .select(['item_id', 'seat_id'])
    .where(
      'item_id',
      'in',
      draft.items.map((item) => item.id),
    )
    .execute();
  if (known.length === 0) return;
  await db
    .insertInto('council.recusal')
    .values(
      known.map((one) => ({
        ...{ id: newId(at), ...one, declared_at: at, number: 1 },
        ...{ kind: 'personal_interest' as const, origin: 'secretariat' as const },
      })),
    )
    .execute();
}

/** An item taken up by another sitting keeps out those whom it kept out. */
export async function carryKnownInterests(
  tx: Tx,
  item: { readonly from: string; readonly to: string },
  at: Date,
): Promise<void> {
  const db = tx.withTables<ConvocationTables>();
  const known = await db
    .selectFrom('council.known_interest')
    .select('seat_id')
    .where('item_id', '=', item.from)
    .execute();
  if (known.length === 0) return;
  await db
    .insertInto('council.known_interest')
    .values(known.map((one) => ({ ...one, item_id: item.to, at })))
    .execute();
}

export type Interest = Declaration | 'withdrawn';

const interests: readonly Interest[] = [
  'personal_interest',
  'designated_by_law',
  'procurement',
  'representative',
  'several_mandates',
  'exempt_body',
  'withdrawn',
];

/** The interest that a form names, or null. */
export function interestIn(text: string): Interest | null {
  return interests.find((one) => one === text) ?? null;
}

export interface DeclaredInterest {
  readonly slug: string;
  readonly rank: number;
  /** `own`: from the member's page; a number: the secretariat notes what a member declared. */
  readonly seat: 'own' | number;
  /** `withdrawn` takes the declaration back; null: nothing was chosen. */
  readonly kind: Interest | null;
  readonly once: string;
}

/**
 * Notes a member's interest in an item, under the law of the sitting's day (L2131-11, L1111-6 CGCT), or that it is taken back: declared
 * by the member ahead of the vote, never decided by the program. The last declaration counts.
 */
export function declareInterest(ctx: Ctx, viewer: Viewer, given: DeclaredInterest): Promise<SittingActed> {
  return inSitting(ctx, viewer, given, async (tx, sitting, at) => {
    const item = sitting.items.find((one) => one.rank === given.rank) ?? null;
    const seat =
      given.seat === 'own'
        ? seatOf(sitting, viewer.personId)
        : (sitting.seats.find((one) => one.number === given.seat) ?? null);
    const offered = declarationsOffered(sitting, sittingDay(sitting, civilDay(at)));
    const declared =
      item && given.kind && given.kind !== 'withdrawn'
        ? declarationInForce(given.kind, offered, item)
        : given.kind;
    const refusals = [...declareInterestRefusals(sitting, viewer, item, seat, { ...given, kind: declared })];
    const takesPart = declared === 'withdrawn' || isExemption(declared ?? '');
    const takenBack = given.seat === 'own' && takesPart && item && seat;
    if (takenBack && (await isKnownInterest(tx, item.id, seat.id))) refusals.push({ code: 'INTEREST_KNOWN' });
    if (refusals.length > 0 || !item || !seat || declared === null) return refuse(...refusals);
    const procurement = declared === 'procurement';
    const kind = procurement ? 'designated_by_law' : declared;
    const number = (await readDeclarations(tx.withTables<CouncilTables>(), item.id, seat.id)) + 1;
    await tx
      .withTables<CouncilTables>()
      .insertInto('council.recusal')
      .values({
        id: newId(at),
        item_id: item.id,
        seat_id: seat.id,
        kind,
        procurement,
        declared_at: at,
        origin: given.seat === 'own' ? 'member' : 'secretariat',
        number,
      })
      .execute();
    const data = { item: item.rank, seat: seat.number, kind, ...(procurement && { procurement }) };
    return ok([sittingEvent(sitting, 'interest.declared', data)]);
  });
}

function* declareInterestRefusals(
  sitting: SittingNow,
  viewer: Viewer,
  item: ItemNow | null,
  seat: SeatNow | null,
  given: DeclaredInterest,
): Generator<Refused> {
  const verb = given.seat === 'own' ? 'seat.take' : 'presence.note';
  if (!may(viewer, councilPermissions, verb, sitting.assembly.organisationId))
    yield { code: 'ROLE_NOT_ALLOWED' };
  if (sitting.state === 'drafted' || sitting.state === 'closed') yield { code: 'VOICES_NOT_NOW' };
  if (!item) yield { code: 'ITEM_UNKNOWN' };
  else if (item.state !== 'scheduled' && item.state !== 'under_discussion') yield { code: 'RECUSAL_NOT_NOW' };
  if (!seat) yield { code: given.seat === 'own' ? 'NO_SEAT' : 'SEAT_UNKNOWN' };
  const other = given.seat === 'own' && seat ? sitterRefusal(seat, viewer.personId) : null;
  if (other) yield { code: other };
  if (given.kind === null) yield { code: 'RECUSAL_KIND_MISSING' };
  const declared = item && declarationsOn(item).some((one) => one.seatId === seat?.id);
  if (given.kind === 'withdrawn' && item && seat && !declared) yield { code: 'ALREADY_DONE' };
}

export interface ItemChair {
  readonly slug: string;
  readonly rank: number;
  readonly seat: number;
  /** Also for the other unfinished items that this member can chair, except the accounts, whose chair is elected. */
  readonly forRest?: boolean;
  readonly reason?: string;
  readonly once: string;
}

/**
 * Says who chairs an item: elected by the council for the accounts, or in place of a president who is away or kept out
 * (L2121-14 CGCT). The chair's voice breaks a tie on that item alone (L2121-20).
 */
export function setItemChair(ctx: Ctx, viewer: Viewer, given: ItemChair): Promise<SittingActed> {
  return inSitting(ctx, viewer, given, async (tx, sitting, at) => {
    const item = sitting.items.find((one) => one.rank === given.rank) ?? null;
    const seat = sitting.seats.find((one) => one.number === given.seat) ?? null;
    const refusals = [...setItemChairRefusals(sitting, viewer, item, seat)];
    const reason = given.reason || null;
    if (reason && reason.length > 500) refusals.push({ code: 'REASON_TOO_LONG' });
    if (refusals.length > 0 || !item || !seat) return refuse(...refusals);
    const follows = (other: ItemNow): boolean =>
      given.forRest === true && isUnfinished(other) && other.kind !== 'accounts' && canChair(other, seat);
    const items = sitting.items.filter((one) => one === item || follows(one));
    const causeOf = (one: ItemNow): 'elected_for_accounts' | 'replaces_president' =>
      one.kind === 'accounts' ? 'elected_for_accounts' : 'replaces_president';
    await tx
      .withTables<CouncilTables>()
      .insertInto('council.item_chair')
      .values(
        items.map((one) => ({
          item_id: one.id,
          rank: one.chairChanges + 1,
          seat_id: seat.id,
          cause: causeOf(one),
          reason,
          at,
        })),
      )
      .execute();
    return ok(
      items.map((one) =>
        sittingEvent(sitting, 'chair.set', { item: one.rank, seat: seat.number, cause: causeOf(one) }),
      ),
    );
  });
}

function* setItemChairRefusals(
  sitting: SittingNow,
  viewer: Viewer,
  item: ItemNow | null,
  seat: SeatNow | null,
): Generator<Refused> {
  if (!may(viewer, councilPermissions, 'presence.note', sitting.assembly.organisationId))
    yield { code: 'ROLE_NOT_ALLOWED' };
  if (sitting.state === 'drafted' || sitting.state === 'closed') yield { code: 'VOICES_NOT_NOW' };
  if (!item) yield { code: 'ITEM_UNKNOWN' };
  else if (!isUnfinished(item)) yield { code: 'EVENT_NOT_ALLOWED' };
  if (!seat) yield { code: 'SEAT_UNKNOWN' };
  else if (item && (seat.presence === 'absent' || recusalOf(item, seat.id, seat.sits) !== null))
    yield { code: 'CHAIR_NOT_PRESENT' };
}
