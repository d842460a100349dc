// What every change of the table shares: its permission, its lock, its line in the history and its journal entry.

import { type Repeated, runAction } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Gate } from '#kit/http/route.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { holdValues } from '#register/actors/actors/values.queries.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { type Counts, countsOf, placeKey } from '#register/actors/fields/change.rules.ts';
import { storeChange } from '#register/actors/fields/history.actions.ts';
import type { FieldAuthor, writeChanges, writeFields } from '#register/actors/fields/values.actions.ts';
import { needKindOf } from '#register/actors/needs/cells.rules.ts';
import { storeNeeds } from '#register/actors/needs/store.actions.ts';
import { writeContactCells } from '#register/community/contacts/cells.actions.ts';
import { isContactKey } from '#register/community/contacts/cells.rules.ts';
import { writeMembershipCells } from '#register/community/memberships/cells.actions.ts';
import { membershipKeyYear } from '#register/community/memberships/cells.rules.ts';
import { writeAmounts } from './amounts/actions.ts';
import { yearlyAmountOf } from './amounts/rules.ts';
import type { ChangedCell } from './change.rules.ts';
import { linkedKeys } from './columns.rules.ts';
import { writeHeadcounts } from './headcount.actions.ts';
import { headcountYear } from './headcount.rules.ts';
import { writeLinkCells } from './links/actions.ts';
import type { TableReader } from './rows.queries.ts';

export const editors: Gate = those(registerPermissions, 'actor.edit');

export interface Requester {
  readonly ctx: Ctx;
  readonly viewer: Viewer;
}

/** A writing transaction, which also reads the territory's register. */
export interface Writer extends TableReader, FieldAuthor, Pick<Ctx, 'data'> {
  readonly db: Tx;
  /** For an import or an undo: no company is told of the memberships that it writes. */
  readonly isSilent?: boolean;
  readonly isUndo?: boolean;
}

export function actingOf({ ctx, viewer }: Requester): NonNullable<Viewer['acting']> {
  if (!may(viewer, registerPermissions, 'actor.edit', found(ctx.territory).id)) throw new Stop('NOT_FOUND');
  return found(viewer.acting);
}

export async function openWriter(tx: Tx, requester: Requester): Promise<Writer> {
  const { ctx } = requester;
  const acting = actingOf(requester);
  await holdValues(tx);
  return {
    db: tx,
    territory: ctx.territory,
    now: () => ctx.now(),
    at: ctx.now(),
    acting,
    data: ctx.data,
    live: ctx.live,
  };
}

export interface Saved<Detail> {
  /** Null when nothing changed: nothing is then written, in the journal either. */
  readonly changeId: string | null;
  readonly counts: Counts;
  readonly detail: Detail;
}

/** Runs `work` and keeps the cells that it changed. The journal gets only their number. */
export async function runChange<Detail>(
  requester: Requester,
  once: string,
  work: (writer: Writer) => Promise<{ readonly cells: readonly ChangedCell[]; readonly detail: Detail }>,
): Promise<Result<Saved<Detail>, Repeated>> {
  const done = await runAction<Saved<Detail>, Saved<Detail>>(requester.ctx, {
    allowed: editors,
    once,
    events: ({ changeId, counts }) => ({
      event: 'actors.changed',
      subject: `register/change/${changeId}`,
      data: counts,
    }),
    work: async (tx) => {
      const writer = await openWriter(tx, requester);
      const { cells, detail } = await work(writer);
      const changeId = await storeChange(tx, writer, cells, writer);
      const saved = { changeId, counts: countsOf(cells), detail };
      return changeId === null ? refuse(saved) : ok(saved);
    },
  });
  if (done.ok) return done;
  const [refusal] = done.refusals;
  return refusal && 'detail' in refusal ? ok(refusal) : refuse({ field: null, code: 'ALREADY_DONE' });
}

/** Refuses a bulk action whose selection is no longer the one shown, unless that is its own effect and it was sent twice. */
export function refuseStaleSelection(
  { ctx }: Requester,
  once: string,
): Promise<Result<never, Repeated<'ALREADY_DONE' | 'SELECTION_CHANGED'>>> {
  return runAction<never, Repeated<'SELECTION_CHANGED'>>(ctx, {
    allowed: editors,
    once,
    events: [],
    work: async () => refuse({ field: null, code: 'SELECTION_CHANGED' }),
  });
}

/** Gives these cells their `value`, wherever it is stored. Returns them as the history keeps them. */
export async function writeCells(
  writer: Writer,
  cells: readonly ChangedCell[],
  write: typeof writeChanges | typeof writeFields,
): Promise<ChangedCell[]> {
  const byYear = (yearOf: (key: string) => number | null): [number, ChangedCell[]][] =>
    [...Map.groupBy(cells, (one) => yearOf(one.key))].flatMap(([year, some]) =>
      year === null ? [] : [[year, some]],
    );
  const fields = cells.filter(({ key }) => linkedKeys(key).length === 0);
  const contacts = cells.filter(({ key }) => isContactKey(key));
  if (fields.length > 0) await write(writer.db, writer, fields, writer);
  const written = [fields];
  for (const [year, some] of byYear(headcountYear)) written.push(await writeHeadcounts(writer, year, some));
  for (const [key, some] of Map.groupBy(cells, (one) => one.key)) {
    const amount = yearlyAmountOf(key);
    if (amount) written.push(await writeAmounts(writer, amount, some));
  }
  if (contacts.length > 0) written.push(await writeContactCells(writer, contacts));
  for (const [year, some] of byYear(membershipKeyYear))
    written.push(await writeMembershipCells(writer, year, some));
  written.push(await writeLinkCells(writer, cells));
  const needs = cells.filter(({ key }) => needKindOf(key) !== null);
  written.push(await storeNeeds(writer.db, needs, { mandateId: writer.acting.id, at: writer.at }));
  const ranks = new Map(cells.map((cell, rank) => [placeKey(cell), rank]));
  const rankOf = (cell: ChangedCell): number => ranks.get(placeKey(cell)) ?? cells.length;
  return written.flat().sort((a, b) => rankOf(a) - rankOf(b));
}
