import type { JournalEvent } from '#journal/record.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import { councilPermissions } from '../core/permissions.ts';
import { lockRegister } from '../deliberations/numbering.queries.ts';
import type { RecordTables } from '../model/deliberation.tables.ts';
import type { Refused } from '../model/refusals.rules.ts';
import type { SittingNow } from '../model/sitting.rules.ts';
import { inSitting, type SittingActed, sittingEvent } from '../sittings/transaction.actions.ts';
import { inRecord, type RecordActed } from './draft.actions.ts';
import { areExcusesFinal, readExcused } from './full-record.queries.ts';

/** Whether each member is excused, by id of seat. */
export type Excuses = ReadonlyMap<string, boolean>;

/** Writes whatever was published: only a correction may call it directly. */
export async function storeExcuses(tx: Tx, sittingId: string, excuses: Excuses): Promise<void> {
  await tx
    .withTables<RecordTables>()
    .insertInto('council.sitting_excuse')
    .values([...excuses].map(([seatId, excused]) => ({ sitting_id: sittingId, seat_id: seatId, excused })))
    .onConflict((conflict) =>
      conflict
        .columns(['sitting_id', 'seat_id'])
        .doUpdateSet((row) => ({ excused: row.ref('excluded.excused') })),
    )
    .execute();
}

/** Stores the excuses that change, and answers how many did. */
export async function changeExcuses(
  tx: Tx,
  sitting: SittingNow,
  excuses: Excuses,
): Promise<Result<number, { readonly field: null; readonly code: 'EXCUSES_FINAL' }>> {
  const before = await readExcused(tx, sitting.id);
  const changed = new Map([...excuses].filter(([seatId, excused]) => excused !== before.has(seatId)));
  if (changed.size === 0) return ok(0);
  await lockRegister(tx, sitting.assembly.id);
  if (await areExcusesFinal(tx, sitting.id)) return refuse({ field: null, code: 'EXCUSES_FINAL' });
  await storeExcuses(tx, sitting.id, changed);
  return ok(changed.size);
}

function notedEvent(sitting: SittingNow, changed: number): JournalEvent {
  return sittingEvent(sitting, 'excuses.noted', { excuses: changed });
}

/** From a form that lists every absent member. */
export function saveExcuses(
  ctx: Ctx,
  viewer: Viewer,
  given: { readonly slug: string; readonly excuses: Excuses; readonly once: string },
): Promise<RecordActed> {
  return inRecord(ctx, viewer, 'minutes.write', given, async (tx, { sitting }) => {
    const changed = await changeExcuses(tx, sitting, given.excuses);
    return changed.ok ? ok([notedEvent(sitting, changed.value)]) : changed;
  });
}

/** From the desk: excuses the ticked members, or stops excusing them. */
export function noteExcuses(
  ctx: Ctx,
  viewer: Viewer,
  given: {
    readonly slug: string;
    readonly numbers: ReadonlySet<number>;
    readonly excused: boolean;
    readonly once: string;
  },
): Promise<SittingActed> {
  return inSitting(ctx, viewer, given, async (tx, sitting) => {
    if (!may(viewer, councilPermissions, 'presence.note', sitting.assembly.organisationId))
      return refuse<Refused>({ code: 'ROLE_NOT_ALLOWED' });
    if (sitting.state === 'drafted' || sitting.state === 'closed')
      return refuse<Refused>({ code: 'PRESENCE_NOT_NOW' });
    const seats = sitting.seats.filter((seat) => given.numbers.has(seat.number));
    if (seats.length < given.numbers.size) return refuse<Refused>({ code: 'SEAT_UNKNOWN' });
    if (seats.length === 0 || (given.excused && seats.some((seat) => seat.since !== null)))
      return refuse<Refused>({ code: 'EXCUSE_NEEDS_ABSENCE' });
    const changed = await changeExcuses(tx, sitting, new Map(seats.map(({ id }) => [id, given.excused])));
    return changed.ok ? ok([notedEvent(sitting, changed.value)]) : refuse<Refused>({ code: 'EXCUSES_FINAL' });
  });
}
