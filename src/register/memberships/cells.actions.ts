// Writes memberships from the table's cells, in the table's transaction.

import { newId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { type CellValue, sameValue } from '#kit/fields/field.ts';
import type { Reader } from '../core/territory.queries.ts';
import type { ChangedCell } from '../fields/change.rules.ts';
import { type FieldEdit, storedActors } from '../fields/queries.ts';
import { keepImportedTerms, lockMemberships, storeMemberships } from './actions.ts';
import { membershipCells, membershipKeys, membershipKeyYear } from './cells.rules.ts';
import { noPayment } from './payment.rules.ts';
import { readDeletedMemberships, readMemberships } from './queries.ts';
import { MemberIndex, type Membership, type Terms, withoutDuplicates } from './rules.ts';

type Writer = Reader &
  Pick<Ctx, 'data'> & { readonly db: Tx; readonly at: Date; readonly isSilent?: boolean; now(): Date };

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

/** The edits that would make a member of an organisation whose name has a membership already, outside the directory. */
export async function secondMemberships<Edit extends FieldEdit>(
  writer: Writer,
  edits: readonly Edit[],
): Promise<Edit[]> {
  const own = edits.filter(({ key }) => membershipKeyYear(key) !== null);
  if (own.length === 0) return [];
  await lockMemberships(writer.db, writer);
  const [all, names] = [await readMemberships(writer), await namesOf(writer, own)];
  const index = new MemberIndex(all);
  return own.filter(({ actorId, key }) => {
    const organisation = names.get(actorId) ?? null;
    const known = index.find({ actorId, organisation, name: null, email: null });
    const ofYear = known.filter((row) => row.year === membershipKeyYear(key));
    return ofYear.length > 0 && ofYear.every((row) => row.actorId !== actorId);
  });
}

/** The terms after these cells of one row; undefined when it is no member. */
function termsAfter(
  year: number,
  before: Terms | undefined,
  cells: readonly ChangedCell[],
): Terms | undefined {
  const keys = membershipKeys(year);
  const values = {
    ...membershipCells(year, before),
    ...Object.fromEntries(cells.map((one) => [one.key, one.value])),
  };
  const text = (key: string): string | null => values[key]?.toString() ?? null;
  const dues = text(keys.dues);
  const terms = {
    category: text(keys.category),
    duesCents: dues === null ? null : BigInt(dues),
    paid: text(keys.paid) === 'yes',
  };
  const removal = cells.find(({ key, value }) => key === keys.member && value === null);
  // Undoing the cell that created a membership leaves it if something else was entered since.
  const isKept = removal?.isImplied && (terms.category !== null || terms.duesCents !== null || terms.paid);
  if (removal && !isKept) return undefined;
  return before || cells.some(({ value }) => value !== null) ? terms : undefined;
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
  const added = (id: string): Omit<Membership, keyof Terms> | undefined => {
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
      deleted.get(id) ?? {
        ...member,
        ...noPayment,
        partPaidCents: null,
        id: newId(at),
        slug: null,
        year,
        holder,
        name,
        email,
      }
    );
  };
  const rows: (Membership & { deleted?: true })[] = [];
  const changed: ChangedCell[] = [];
  for (const [actorId, own] of Map.groupBy(cells, (one) => one.actorId)) {
    const before = held.get(actorId);
    const after = termsAfter(year, before, own);
    const row = before ?? added(actorId);
    if (after && row) rows.push({ ...row, ...after });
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
  return changed;
}
