// Writes memberships from the table's cells, in the table's transaction.

import type { Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { type CellValue, sameValue } from '#kit/fields/field.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import type { ChangedCell } from '#register/actors/fields/change.rules.ts';
import { type FieldEdit, storedActors } from '#register/actors/fields/queries.ts';
import { keepImportedTerms, lockMemberships, storeMemberships } from './actions.ts';
import { isDuesKey, membershipCells, membershipKeys, membershipKeyYear } from './cells.rules.ts';
import { memberRefusals } from './messages.ts';
import { noteMailedReceipts } from './outdated-receipts.actions.ts';
import { countedPayments, withStanding } from './payments/balance.rules.ts';
import {
  isPartTooLarge,
  markedPaidAgain,
  markedUnpaid,
  settlingPayment,
  withDues,
} from './payments/changes.rules.ts';
import { isAbsurd } from './payments/limits.rules.ts';
import { lineText } from './payments/lines.rules.ts';
import { paymentWords } from './payments/messages.ts';
import { readDeletedMemberships, readMemberships } from './queries.ts';
import { MemberIndex, type Membership, withoutDuplicates } from './rules.ts';

type Writer = Reader &
  Pick<Ctx, 'data'> & {
    readonly db: Tx;
    readonly at: Date;
    readonly isSilent?: boolean;
    readonly isUndo?: boolean;
    now(): Date;
  };

/** A year's memberships by the id of their row in the table: their own, and for an organisation's first one that counts, the organisation's. */
function byRow(all: readonly Membership[], year: number): Map<string, Membership> {
  const rows = all.filter((row) => row.year === year);
  const shown = withoutDuplicates(rows).toReversed();
  return new Map([
    ...rows.map((row) => [row.id, row] as const),
    ...shown.map((row) => [row.actorId ?? row.id, row] as const),
  ]);
}

async function namesOf(ctx: Reader, edits: readonly FieldEdit[]): Promise<Map<string, string>> {
  const actors = await storedActors(ctx, { ids: [...new Set(edits.map((one) => one.actorId))] });
  return new Map(actors.map((actor) => [actor.id, String(actor.values['name'])]));
}

/** A cell can take back a tick, but not a payment that was recorded with its own amount. */
function moneyFault(row: Membership | undefined, { key, value }: FieldEdit): Said | null {
  if (isDuesKey(key)) {
    const cents = centsIn(value);
    if (cents !== row?.duesCents && isAbsurd(cents)) return memberRefusals.AMOUNT_ABSURD;
    return row && !row.paid && isPartTooLarge(row, withDues(row, cents))
      ? memberRefusals.PART_TOO_LARGE
      : null;
  }
  const payment = row && key === membershipKeys(row.year).paid && value !== 'yes' && settlingPayment(row);
  if (!payment || payment.isBalance) return null;
  const { fr, en } = paymentWords.usePage;
  return { fr: fr(lineText(payment, 'fr')), en: en(lineText(payment, 'en')) };
}

/** Refuses a wrong change to money, and a member whose name has a membership already, outside the directory. */
export async function membershipFaults<Edit extends FieldEdit>(
  writer: Writer,
  edits: readonly Edit[],
): Promise<[Edit, Said][]> {
  const own = edits.filter(({ key }) => membershipKeyYear(key) !== null);
  if (own.length === 0) return [];
  await lockMemberships(writer.db, writer);
  const [all, names] = [await readMemberships(writer), await namesOf(writer, own)];
  const index = new MemberIndex(all);
  const years = [...new Set(own.flatMap(({ key }) => membershipKeyYear(key) ?? []))];
  const held = new Map(years.map((year) => [year, byRow(all, year)]));
  return own.flatMap((edit): [Edit, Said][] => {
    const { actorId, key } = edit;
    const fault = moneyFault(held.get(membershipKeyYear(key) ?? 0)?.get(actorId), edit);
    if (fault) return [[edit, fault]];
    const organisation = names.get(actorId) ?? null;
    const known = index.find({ actorId, organisation, name: null, email: null });
    const ofYear = known.filter((one) => one.year === membershipKeyYear(key));
    const isSecond = ofYear.length > 0 && ofYear.every((one) => one.actorId !== actorId);
    return isSecond ? [[edit, memberRefusals.ALREADY_MEMBER]] : [];
  });
}

function centsIn(value: CellValue | undefined): bigint | null {
  return value === null || value === undefined ? null : BigInt(value.toString());
}

/** The membership after these cells of its row; undefined when it is no member. `before` is undefined for a new or deleted one. */
function rowAfter(
  row: Membership,
  before: Membership | undefined,
  cells: readonly ChangedCell[],
  isUndo: boolean,
): Membership | undefined {
  const keys = membershipKeys(row.year);
  const values = {
    ...membershipCells(row.year, before),
    ...Object.fromEntries(cells.map((one) => [one.key, one.value])),
  };
  // A payment cell that only followed another cell records and removes nothing when it is undone.
  const tick = cells.find(({ key, isImplied }) => key === keys.paid && !isImplied);
  const isUnticked = tick ? tick.value !== 'yes' : !before && !isUndo;
  // Undoing a tick only removes the payment that a tick recorded.
  const removes = isUnticked && (!isUndo || countedPayments(row).some((one) => one.isBalance));
  const terms = withDues(
    { ...(removes ? markedUnpaid(row) : row), category: values[keys.category]?.toString() ?? null },
    centsIn(values[keys.dues]),
  );
  const after = tick?.value === 'yes' ? markedPaidAgain(terms, isUndo) : terms;
  const removal = cells.find(({ key, value }) => key === keys.member && value === null);
  // Undoing the cell that created a membership leaves it if something else was entered since.
  const isKept =
    removal?.isImplied &&
    (after.category !== null || after.duesCents !== null || countedPayments(after).length > 0);
  if (removal && !isKept) return undefined;
  return before || cells.some(({ value }) => value !== null) ? after : undefined;
}

/**
 * Any value makes a member of its row, and emptying « Adhérent » deletes the membership. Returns every cell that changed as a result,
 * so that an undo brings all of them back.
 */
export async function writeMembershipCells(
  writer: Writer,
  year: number,
  cells: readonly ChangedCell[],
): Promise<ChangedCell[]> {
  const { db: tx, at } = writer;
  await lockMemberships(tx, writer);
  const [all, names] = [await readMemberships(writer), await namesOf(writer, cells)];
  const [index, held] = [new MemberIndex(all), byRow(all, year)];
  const deleted = byRow(await readDeletedMemberships(writer, year), year);
  const added = (id: string): Membership | undefined => {
    const member = deleted.get(id) ?? {
      actorId: id,
      organisation: names.get(id) ?? null,
      name: null,
      email: null,
    };
    const known = index.find(member);
    if (member.organisation === null && member.name === null) return undefined;
    if (known.some((row) => row.year === year)) return undefined;
    const { holder = newId(at), name = null, email = null } = known[0] ?? {};
    return (
      deleted.get(id) ??
      withStanding({
        ...member,
        category: null,
        duesCents: null,
        payments: [],
        id: newId(at),
        slug: null,
        year,
        holder,
        name,
        email,
      })
    );
  };
  const rows: (Membership & { deleted?: true })[] = [];
  const changed: ChangedCell[] = [];
  for (const [actorId, own] of Map.groupBy(cells, (one) => one.actorId)) {
    const before = held.get(actorId);
    const row = before ?? added(actorId);
    const after = row && rowAfter(row, before, own, writer.isUndo ?? false);
    if (after) rows.push(after);
    else if (before) rows.push({ ...before, deleted: true });
    else continue;
    const was: Record<string, CellValue> = membershipCells(year, before);
    for (const [key, value] of Object.entries(membershipCells(year, after))) {
      const cell = { actorId, key, before: was[key] ?? null, value };
      if (!sameValue(cell.before, value))
        changed.push(own.some((one) => one.key === key) ? cell : { ...cell, isImplied: true });
    }
  }
  await keepImportedTerms(
    tx,
    rows.map((row) => row.id),
  );
  await storeMemberships(tx, writer, rows, newId(at), {
    isAnnounced: writer.isSilent ?? false,
    keepsPayment: true,
  });
  if (!writer.isSilent)
    await noteMailedReceipts(
      tx,
      writer,
      rows.map((row) => row.id),
    );
  return changed;
}
