import { newId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import type { ImportPlan } from '#kit/imports/spec.ts';
import { storeMemberships } from '../actions.ts';
import { storeRepeats } from '../payments/repeats.actions.ts';
import { type ImportedMembership, newPrefix } from './entries.rules.ts';

/** Writes a plan under the id that undoes it. The caller has held the memberships' lock since it was made. */
export async function storeImportedMemberships(
  tx: Tx,
  ctx: Ctx,
  importId: string,
  { items, repeated = [] }: Pick<ImportPlan<ImportedMembership>, 'items' | 'repeated'>,
): Promise<void> {
  const planned = new Set(items.flatMap((row) => [row.id, row.holder]));
  const ids = new Map([...planned].map((one) => [one, one.startsWith(newPrefix) ? newId(ctx.now()) : one]));
  const rows = items.map((row) => ({
    ...row,
    id: ids.get(row.id) ?? row.id,
    holder: ids.get(row.holder) ?? row.holder,
  }));
  await storeMemberships(tx, ctx, rows, importId);
  await storeRepeats(tx, importId, repeated);
}
