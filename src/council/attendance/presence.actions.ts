import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { newId, newSecret, sha256 } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import { signedIn } from '#kit/http/route-line.ts';
import { murmurOf } from '#kit/live/live.ts';
import { councilPermissions, debatePermissions } from '../core/permissions.ts';
import { keepsProxy } from '../model/item-voices.rules.ts';
import { lawOf, type Refused, sittingConstraints } from '../model/refusals.rules.ts';
import { type SeatNow, type SittingNow, seatOf } from '../model/sitting.rules.ts';
import type { CouncilTables, DebateTables } from '../model/sitting.tables.ts';
import { isSubstituteOf, sitterOf, sitterRefusal } from '../model/substitute.rules.ts';
import {
  endProxies,
  inSitting,
  lockSitting,
  runSittingAction,
  type SittingActed,
  sittingEvent,
} from '../sittings/transaction.actions.ts';
import { judgePresenceCode, presenceCode, presenceTries } from './presence-code.rules.ts';
import { type DrawnCode, readPresenceCodes } from './queries.ts';

/** Draws the nth code of a sitting at random and keeps it. */
export async function storePresenceCode(
  tx: Tx,
  drawn: { readonly id: string; readonly sittingId: string; readonly number: number },
  at: Date,
): Promise<void> {
  await tx
    .withTables<DebateTables>()
    .insertInto('council.presence_code')
    .values({
      id: drawn.id,
      sitting_id: drawn.sittingId,
      number: drawn.number,
      code: presenceCode(sha256(newSecret())),
      drawn_at: at,
    })
    .execute();
}

/**
 * Keeps a try of a seat against a code, with the rank it has among the wrong ones: the sixth violates
 * `presence_attempt_ceiling`, right or wrong. Answers that rank.
 */
export async function storePresenceTry(
  tx: Tx,
  tried: { readonly code: DrawnCode; readonly seatId: string; readonly result: 'wrong' | 'right' },
  at: Date,
): Promise<number> {
  const db = tx.withTables<DebateTables>();
  const wrong = await db
    .selectFrom('council.presence_attempt')
    .select(({ fn }) => fn.max('attempt').as('last'))
    .where('code_id', '=', tried.code.id)
    .where('seat_id', '=', tried.seatId)
    .where('result', '=', 'wrong')
    .executeTakeFirst();
  const attempt = (wrong?.last ?? 0) + 1;
  await db
    .insertInto('council.presence_attempt')
    .values({
      id: newId(at),
      code_id: tried.code.id,
      seat_id: tried.seatId,
      attempt,
      result: tried.result,
      at,
    })
    .execute();
  return attempt;
}

export type PresenceKind = 'arrived' | 'left';

/** Whose presence: one seat, one's own, or many at once. */
export type Whose =
  | { readonly by: 'seat'; readonly number: number }
  | {
      readonly by: 'own' /** What the member read on the hall screen; not asked when leaving. */;
      readonly code: string;
    }
  | { readonly by: 'range'; readonly first: number; readonly last: number }
  | { readonly by: 'group'; readonly groupId: string }
  | { readonly by: 'ticked' | 'others'; readonly numbers: readonly number[] }
  | { readonly by: 'all' };

interface Noted {
  readonly refusals: readonly Refused[];
  readonly events: readonly JournalEvent[];
}

/**
 * Notes an arrival or a departure with its hour. Seats that are already so are left alone. A member who arrives types
 * the code of the hall screen; a wrong try is a fact of the sitting, recorded although nobody arrived. Whoever arrives
 * votes in person: the proxy they gave lapses at once (L2121-20 CGCT), and the substitute who sat for them no longer sits
 * (L5211-6 CGCT).
 */
export async function notePresence(
  ctx: Ctx,
  viewer: Viewer,
  given: {
    readonly slug: string;
    readonly whose: Whose;
    readonly kind: PresenceKind;
    readonly once: string;
  },
): Promise<Result<null, Refused>> {
  const at = ctx.now();
  const done = await runAction<Noted, Refused, SittingNow>(ctx, {
    allowed: signedIn(),
    once: given.once,
    lock: (tx) => lockSitting(tx, viewer, given.slug, at),
    work: async (tx, sitting) => {
      const refusals = [...notePresenceRefusals(sitting, viewer, given.whose, given.kind)];
      if (refusals.length > 0) return refuse(...refusals);
      const isUnnamedArrival =
        given.kind === 'arrived' && !['seat', 'own', 'ticked'].includes(given.whose.by);
      const seats = seatsOf(sitting, viewer, given.whose).filter(
        (seat) => changes(seat, given.whose, given.kind) && !(isUnnamedArrival && keepsProxy(sitting, seat)),
      );
      const [first] = seats;
      if (!first) return refuse<Refused>({ code: 'PRESENCE_ALREADY_NOTED' });
      if (given.whose.by === 'own' && given.kind === 'arrived') {
        const tried = await tryPresenceCode(tx, sitting, first, given.whose.code, at);
        if (!tried.ok || tried.value.refusals.length > 0) return tried;
      }
      await store(tx, sitting, seats, given.kind, at);
      const numbers = seats.map((seat) => seat.number);
      const away = seats.filter((seat) => sitterOf(seat) === 'substitute').map((seat) => seat.number);
      const data = { kind: given.kind, seats: numbers, ...(away.length > 0 && { substituted: away }) };
      const event = sittingEvent(sitting, 'presence.noted', data);
      const ids = given.kind === 'arrived' ? seats.map((seat) => seat.id) : [];
      const lapsed = await endProxies(tx, sitting, ids, 'lapsed', at);
      // Members come in by the dozen, each from their own phone: one murmur each.
      const topic = given.whose.by === 'own' ? { topic: murmurOf(event.subject) } : {};
      const ended = lapsed.map((data) => sittingEvent(sitting, 'proxy.lapsed', data));
      return ok({ refusals: [], events: [{ ...event, ...topic }, ...ended] });
    },
    events: (noted) => noted.events,
    constraints: sittingConstraints,
  });
  if (!done.ok) return done;
  return done.value.refusals.length > 0 ? refuse(...done.value.refusals) : ok(null);
}

async function tryPresenceCode(
  tx: Tx,
  sitting: SittingNow,
  seat: SeatNow,
  typed: string,
  at: Date,
): Promise<Result<Noted, Refused>> {
  const drawn = await readPresenceCodes(tx.withTables<CouncilTables>(), sitting.id);
  const answer = judgePresenceCode(
    typed,
    drawn.map((one) => one.code),
  );
  const code = drawn.at(-1);
  if (!code || answer === 'PRESENCE_CODE_MISSING')
    return refuse<Refused>({ code: code ? 'PRESENCE_CODE_MISSING' : 'PRESENCE_CODE_NOT_DRAWN' });
  const result = answer === 'right' ? 'right' : 'wrong';
  const attempt = await storePresenceTry(tx, { code, seatId: seat.id, result }, at);
  if (answer === 'right') return ok({ refusals: [], events: [] });
  const event = sittingEvent(sitting, 'presence_code.mistaken', { seat: seat.number, attempt });
  return ok({
    refusals: [{ code: answer, count: presenceTries - attempt }],
    events: [{ ...event, topic: murmurOf(event.subject) }],
  });
}

/** Does this note change anything? A member who arrives takes their seat back; by the dozen, nobody sends a substitute away. */
function changes(seat: SeatNow, whose: Whose, kind: PresenceKind): boolean {
  const sitter = sitterOf(seat);
  if (kind === 'left') return sitter !== null;
  const one = whose.by === 'seat' || whose.by === 'own';
  return sitter === null || (one && sitter === 'substitute');
}

function* notePresenceRefusals(
  sitting: SittingNow,
  viewer: Viewer,
  whose: Whose,
  kind: PresenceKind,
): Generator<Refused> {
  const verb = whose.by === 'own' ? 'seat.take' : 'presence.note';
  if (!may(viewer, councilPermissions, verb, sitting.assembly.organisationId))
    yield { code: 'ROLE_NOT_ALLOWED' };
  if (sitting.state === 'drafted' || sitting.state === 'closed') yield { code: 'PRESENCE_NOT_NOW' };
  const ticked = 'numbers' in whose ? whose.numbers : [];
  const isUnknown = ticked.some((number) => !sitting.seats.some((seat) => seat.number === number));
  if (isUnknown || seatsOf(sitting, viewer, whose).length === 0)
    yield { code: whose.by === 'own' ? 'NO_SEAT' : 'SEAT_UNKNOWN' };
  // A member who arrives needs nobody's leave; a substitute comes by the secretariat, which holds the member's notice.
  const own = whose.by === 'own' ? seatOf(sitting, viewer.personId) : null;
  const barred = own && (kind === 'left' || isSubstituteOf(own, viewer.personId));
  const other = barred ? sitterRefusal(own, viewer.personId) : null;
  if (other) yield { code: other };
}

function seatsOf(sitting: SittingNow, viewer: Viewer, whose: Whose): readonly SeatNow[] {
  const own = whose.by === 'own' ? seatOf(sitting, viewer.personId) : null;
  switch (whose.by) {
    case 'own':
      return own ? [own] : [];
    case 'seat':
      return sitting.seats.filter((seat) => seat.number === whose.number);
    case 'range':
      return sitting.seats.filter((seat) => seat.number >= whose.first && seat.number <= whose.last);
    case 'group':
      return sitting.seats.filter((seat) => seat.groupId === whose.groupId);
    case 'ticked':
    case 'others':
      return sitting.seats.filter((seat) => whose.numbers.includes(seat.number) === (whose.by === 'ticked'));
    case 'all':
      return sitting.seats;
  }
}

async function store(
  tx: Tx,
  sitting: SittingNow,
  seats: readonly SeatNow[],
  kind: PresenceKind,
  at: Date,
): Promise<void> {
  await tx
    .withTables<CouncilTables>()
    .insertInto('council.presence_event')
    .values(
      seats.map((seat) => ({
        id: newId(at),
        sitting_id: sitting.id,
        seat_id: seat.id,
        kind,
        at,
        number: seat.presenceEvents + 1,
      })),
    )
    .execute();
}

/**
 * Notes that the substitute of a seat sits in the place of its member, who is away and has told the president so: the seat
 * is present, and the substitute votes from their own account (L5211-6 al. 4 CGCT). The proxy that the member gave stays
 * written and sleeps meanwhile.
 */
export function seatSubstitute(
  ctx: Ctx,
  viewer: Viewer,
  given: { readonly slug: string; readonly number: number; readonly once: string },
): Promise<SittingActed> {
  return inSitting(ctx, viewer, given, async (tx, sitting, at) => {
    const seat = sitting.seats.find((one) => one.number === given.number) ?? null;
    const refusals = [...seatSubstituteRefusals(sitting, viewer, seat)];
    const named = seat?.substitute ?? null;
    if (refusals.length > 0 || !seat || !named) return refuse(...refusals);
    await tx
      .withTables<CouncilTables>()
      .insertInto('council.presence_event')
      .values({
        id: newId(at),
        sitting_id: sitting.id,
        seat_id: seat.id,
        kind: 'arrived',
        at,
        number: seat.presenceEvents + 1,
        substitute_id: named.id,
      })
      .execute();
    return ok([sittingEvent(sitting, 'substitute.seated', { seat: seat.number, substitute: named.id })]);
  });
}

function* seatSubstituteRefusals(
  sitting: SittingNow,
  viewer: Viewer,
  seat: SeatNow | null,
): Generator<Refused> {
  if (!may(viewer, councilPermissions, 'presence.note', sitting.assembly.organisationId))
    yield { code: 'ROLE_NOT_ALLOWED' };
  if (sitting.state === 'drafted' || sitting.state === 'closed') yield { code: 'PRESENCE_NOT_NOW' };
  if (sitting.rules.substitutes.value === 'none') {
    const law = lawOf(sitting.rules.substitutes);
    yield { code: 'SUBSTITUTES_NOT_KNOWN', ...(law && { law }) };
  }
  if (!seat) return yield { code: 'SEAT_UNKNOWN' };
  if (!seat.substitute) yield { code: 'SUBSTITUTE_UNKNOWN' };
  const sitter = sitterOf(seat);
  if (sitter === 'titular') yield { code: 'TITULAR_PRESENT' };
  if (sitter === 'substitute') yield { code: 'PRESENCE_ALREADY_NOTED' };
}

/** Draws the code that the hall screen shows, or another one: the one before stops at once. The journal never holds it. */
export function drawPresenceCode(
  ctx: Ctx,
  viewer: Viewer,
  given: { readonly slug: string; readonly once: string },
): Promise<SittingActed> {
  return runSittingAction(ctx, viewer, given, {
    work: async (tx, sitting, at) => {
      if (!may(viewer, debatePermissions, 'presence_code.draw', sitting.assembly.organisationId))
        return refuse<Refused>({ code: 'ROLE_NOT_ALLOWED' });
      if (sitting.state === 'drafted' || sitting.state === 'closed')
        return refuse<Refused>({ code: 'PRESENCE_NOT_NOW' });
      const drawn = await readPresenceCodes(tx.withTables<CouncilTables>(), sitting.id);
      const number = (drawn.at(-1)?.number ?? 0) + 1;
      await storePresenceCode(tx, { id: newId(at), sittingId: sitting.id, number }, at);
      return ok([sittingEvent(sitting, 'presence_code.drawn', { number })]);
    },
  });
}
