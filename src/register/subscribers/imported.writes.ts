import { sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { found } from '#kit/http/stop.ts';
import { withImported, withoutImported } from './imported.rules.ts';
import type { Subscriber, SubscriberValues } from './rules.ts';
import { deleteSubscribers, listedWhere, lockSubscribers, storeSubscribers } from './writes.ts';

type Writer = Pick<Ctx, 'territory' | 'now' | 'data'>;

/** The caller has left out those who were erased, and given no consent to those who refuse. */
export async function storeImportedSubscribers(
  tx: Tx,
  ctx: Writer,
  importId: string,
  people: readonly SubscriberValues[],
): Promise<void> {
  if (people.length === 0) return;
  await lockSubscribers(tx);
  const emails = people.map((one) => one.email);
  const stored = await listedWhere(
    tx,
    sql`territory_id = ${found(ctx.territory).id} and email in (select unnest(${emails}::text[]))`,
  );
  const held = new Map<string, Subscriber>(stored.map((row) => [row.email, row]));
  const changed = new Map<string, Subscriber>();
  for (const given of people) {
    const before = changed.get(given.email) ?? held.get(given.email);
    const row = withImported(before, given, importId, newId(ctx.now()));
    if (row) changed.set(row.email, row);
  }
  await storeSubscribers(tx, ctx, [...changed.values()]);
}

/** Somebody who has confirmed their address or was edited since is left alone. Answers how many people changed. */
export async function undoImportedSubscribers(tx: Tx, ctx: Writer, importId: string): Promise<number> {
  await lockSubscribers(tx);
  const rows = await listedWhere(
    tx,
    sql`territory_id = ${found(ctx.territory).id} and imported -> ${importId}::text is not null`,
  );
  const undone = rows.map((row) => ({ id: row.id, after: withoutImported(row, importId) }));
  await deleteSubscribers(
    tx,
    undone.flatMap(({ id, after }) => (after ? [] : id)),
  );
  await storeSubscribers(
    tx,
    ctx,
    undone.flatMap(({ after }) => after ?? []),
  );
  return rows.length;
}
