import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { sha256 } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { hidden, those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { recordPermissions } from '../core/permissions.ts';
import type { RecordTables } from '../model/deliberation.tables.ts';
import type { CouncilTables } from '../model/sitting.tables.ts';
import { lockSitting, sittingEvent } from '../sittings/transaction.actions.ts';
import { minutesOf, momentsOf } from './build.rules.ts';
import { itemsToChair, lateChairRefusals } from './chair.rules.ts';
import { minutesFaults, type RecordRefused, recordConstraints } from './checks.rules.ts';
import { readFullRecord } from './full-record.queries.ts';
import type { ItemWritten, SittingRecord } from './minutes.rules.ts';
import { readMinutesLife, readRecord, readWritten } from './queries.ts';
import { minutesContent } from './text.rules.ts';

export type RecordActed = Result<readonly JournalEvent[], RecordRefused>;

/**
 * The frame of an act on the record of a sitting: one lock on the sitting, one reading of all that was kept of it, one
 * key of submission, then what `work` writes, signed. A sitting of another organisation is « introuvable ».
 */
export function inRecord(
  ctx: Ctx,
  viewer: Viewer,
  verb: keyof typeof recordPermissions,
  given: { readonly slug: string; readonly once: string },
  work: (tx: Tx, kept: SittingRecord, at: Date) => Promise<RecordActed>,
): Promise<RecordActed> {
  const at = ctx.now();
  return runAction(ctx, {
    allowed: hidden(recordPermissions, verb),
    once: given.once,
    lock: (tx) => lockSitting(tx, viewer, given.slug, at),
    work: async (tx, locked): Promise<Result<readonly JournalEvent[], RecordRefused>> =>
      work(tx, await readRecord(tx, locked.id, civilDay(at)), at),
    events: (events) => events,
    constraints: recordConstraints,
  });
}

/**
 * Names the secretary or secretaries of a sitting among its members (L2121-15 CGCT): at the opening, and again if one
 * leaves; the last naming counts. Refused before the opening, for somebody who never came, and once the minutes are
 * adopted.
 */
export function nameSecretaries(
  ctx: Ctx,
  viewer: Viewer,
  given: {
    readonly slug: string;
    readonly seats: readonly number[];
    /** Who chaired, for a sitting that closed without a recorded chair. */
    readonly chair?: number | null;
    /** How many namings the form had seen. */
    readonly namings: number;
    readonly once: string;
  },
): Promise<RecordActed> {
  return inRecord(ctx, viewer, 'secretaries.name', given, async (tx, kept, at) => {
    const { sitting } = kept;
    const life = await readMinutesLife(tx, sitting.id);
    const chair = given.chair ?? null;
    const refusals = [
      ...refusalsOf(kept, given, life.adoption !== null),
      ...(chair === null ? [] : lateChairRefusals(kept, chair)),
    ];
    if (refusals.length > 0) return refuse(...refusals);
    const chaired = chair === null ? [] : await recordLateChair(tx, kept, chair, at);
    await tx
      .withTables<RecordTables>()
      .insertInto('council.sitting_secretary')
      .values(
        given.seats.flatMap((number, index) => {
          const seat = sitting.seats.find((one) => one.number === number);
          if (!seat) return [];
          const naming = given.namings + 1;
          return [{ sitting_id: sitting.id, naming, rank: index + 1, seat_id: seat.id, at }];
        }),
      )
      .execute();
    return ok([...chaired, sittingEvent(sitting, 'secretaries.named', { seats: [...given.seats] })]);
  });
}

async function recordLateChair(
  tx: Tx,
  { sitting }: SittingRecord,
  number: number,
  at: Date,
): Promise<JournalEvent[]> {
  const seat = present(
    sitting.seats.find((one) => one.number === number),
    'the seat was checked',
  );
  const items = itemsToChair(sitting, seat.id);
  const cause = 'replaces_president' as const;
  await tx
    .withTables<CouncilTables>()
    .insertInto('council.item_chair')
    .values(
      items.map((one) => ({
        item_id: one.id,
        rank: one.chairChanges + 1,
        seat_id: seat.id,
        cause,
        reason: null,
        at,
      })),
    )
    .execute();
  return items.map((one) => sittingEvent(sitting, 'chair.set', { item: one.rank, seat: number, cause }));
}

function* refusalsOf(
  kept: SittingRecord,
  given: { readonly seats: readonly number[]; readonly namings: number },
  adopted: boolean,
): Generator<RecordRefused> {
  const { sitting, presences } = kept;
  if (momentsOf(sitting).openedAt === null) yield { field: null, code: 'SITTING_NOT_OPENED' };
  if (adopted) yield { field: null, code: 'MINUTES_ADOPTED' };
  if (given.namings !== kept.namings) yield { field: null, code: 'NAMED_MEANWHILE' };
  if (given.seats.length === 0) yield { field: 'seats', code: 'SEATS_MISSING' };
  if (new Set(given.seats).size < given.seats.length) yield { field: 'seats', code: 'NAMED_TWICE' };
  const seats = given.seats.map((number) => sitting.seats.find((one) => one.number === number));
  if (seats.includes(undefined)) yield { field: 'seats', code: 'SEAT_UNKNOWN' };
  const came = new Set(presences.map((step) => step.seatId));
  if (seats.some((seat) => seat && !came.has(seat.id)))
    yield { field: 'seats', code: 'SECRETARY_NEVER_CAME' };
}

export interface ItemRecordInput {
  readonly slug: string;
  readonly rank: number;
  readonly report: string;
  readonly summary: string;
  /** The version the writer was shown; 0 when nothing was written yet. */
  readonly version: number;
}

export type SaveItemRefusal =
  | { readonly code: 'MINUTES_ADOPTED' }
  /** A colleague wrote meanwhile: `theirs` is what is kept, and nothing of it was overwritten. */
  | { readonly code: 'STALE'; readonly theirs: ItemWritten | null };

/**
 * Keeps what the secretary writes of an item (L2121-15 CGCT), as one more version: every earlier one stays. Refused when
 * a colleague wrote since the version that was shown. Sending the same text again does nothing.
 */
export async function saveItemRecord(
  ctx: Ctx,
  viewer: Viewer,
  input: ItemRecordInput,
): Promise<Result<number, SaveItemRefusal>> {
  const item = await ownItem(ctx, viewer, input);
  const before = (await readWritten(ctx.db, [item.id])).get(item.id) ?? null;
  if (saysTheSame(before, input)) return ok(before?.version ?? 0);
  const at = ctx.now();
  const version = input.version + 1;
  const saved = await runAction<number, 'STALE' | 'MINUTES_ADOPTED'>(ctx, {
    allowed: those(recordPermissions, 'minutes.write'),
    once: null,
    events: {
      event: 'minutes.item_written',
      subject: `council/sitting/${item.sitting_id}`,
      data: { item: input.rank, version },
      // Nothing of it shows in the hall: open screens of the sitting have no reason to refresh.
      topic: `council/minutes/${item.sitting_id}`,
    },
    work: async (tx) => {
      if ((await readMinutesLife(tx, item.sitting_id)).adoption !== null) return refuse('MINUTES_ADOPTED');
      const now = (await readWritten(tx, [item.id])).get(item.id)?.version ?? 0;
      if (now !== input.version) return refuse('STALE');
      await tx
        .withTables<RecordTables>()
        .insertInto('council.item_record')
        .values({
          item_id: item.id,
          version,
          report: input.report,
          summary: input.summary,
          edited_by: present(viewer.personId, 'a secretariat is a person'),
          edited_at: at,
        })
        .execute();
      return ok(version);
    },
    constraints: { item_record_once: 'STALE' },
  });
  if (saved.ok) return saved;
  if (saved.refusals.includes('MINUTES_ADOPTED')) return refuse({ code: 'MINUTES_ADOPTED' });
  const theirs = (await readWritten(ctx.db, [item.id])).get(item.id) ?? null;
  // The same save sent twice at the same instant lost the race against itself: no conflict.
  if (saysTheSame(theirs, input)) return ok(theirs?.version ?? 0);
  return refuse({ code: 'STALE', theirs });
}

async function ownItem(ctx: Ctx, viewer: Viewer, input: Pick<ItemRecordInput, 'slug' | 'rank'>) {
  const row = await ctx.db
    .withTables<RecordTables>()
    .selectFrom('council.item as item')
    .innerJoin('council.sitting as sitting', 'sitting.id', 'item.sitting_id')
    .innerJoin('council.assembly as assembly', 'assembly.id', 'sitting.assembly_id')
    .select(['item.id', 'item.sitting_id', 'assembly.organisation_id'])
    .where('sitting.slug', '=', input.slug)
    .where('item.rank', '=', input.rank)
    .executeTakeFirst();
  const item = found(row);
  if (!may(viewer, recordPermissions, 'minutes.write', item.organisation_id)) throw new Stop('NOT_FOUND');
  return item;
}

function saysTheSame(before: ItemWritten | null, input: ItemRecordInput): boolean {
  return (before?.report ?? '') === input.report && (before?.summary ?? '') === input.summary;
}

/**
 * Settles the draft of the minutes as one more version: its canonical text in both languages and the print of that text,
 * never changed afterwards. Refused while one of the twelve fields is missing (L2121-15 CGCT), while the sitting lasts,
 * and once a version is adopted.
 */
export function settleMinutes(
  ctx: Ctx,
  viewer: Viewer,
  given: { readonly slug: string; readonly version: number; readonly siteUrl: string; readonly once: string },
): Promise<RecordActed> {
  return inRecord(ctx, viewer, 'minutes.write', given, async (tx, kept, at) => {
    const { sitting } = kept;
    const life = await readMinutesLife(tx, sitting.id);
    const minutes = minutesOf(await readFullRecord(tx, kept));
    const faults = minutesFaults(minutes);
    const refusals: RecordRefused[] = [];
    if (sitting.state !== 'closed') refusals.push({ field: null, code: 'SITTING_NOT_CLOSED' });
    if (life.adoption !== null) refusals.push({ field: null, code: 'MINUTES_ADOPTED' });
    if (life.versions.length !== given.version) refusals.push({ field: null, code: 'SETTLED_MEANWHILE' });
    if (faults.length > 0) refusals.push({ field: null, code: 'MINUTES_INCOMPLETE', faults });
    if (refusals.length > 0) return refuse(...refusals);
    const content = minutesContent(minutes);
    const version = given.version + 1;
    const print = sha256(content);
    await tx
      .withTables<RecordTables>()
      .insertInto('council.minutes_version')
      .values({
        sitting_id: sitting.id,
        version,
        content,
        sha256: print,
        frozen_by: present(viewer.personId, 'a secretariat is a person'),
        frozen_at: at,
        site_url: given.siteUrl,
      })
      .execute();
    return ok([sittingEvent(sitting, 'minutes.settled', { version, sha256: print })]);
  });
}
