import { sql } from 'kysely';
import { isId, newId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { found } from '#kit/http/stop.ts';
import { newSubscriber, type Subscriber } from './rules.ts';
import {
  afterUndo,
  type ImportedPerson,
  importsThatSaid,
  knownBefore,
  type PersonStatement,
  withFileValues,
} from './statements.rules.ts';
import { addStatements, statedPeople } from './statements.writes.ts';
import { deleteSubscribers, listedWhere, lockSubscribers, storeSubscribers } from './writes.ts';

type Writer = Pick<Ctx, 'territory' | 'now' | 'data'>;

/** The caller has left out those who were erased, and given no consent to those who refuse. Of several rows with one address, the first counts. */
export async function storeImportedSubscribers(
  tx: Tx,
  ctx: Writer,
  importId: string,
  people: readonly ImportedPerson[],
): Promise<void> {
  if (people.length === 0) return;
  await lockSubscribers(tx);
  const emails = people.map((one) => one.email);
  const stored = await listedWhere(
    tx,
    sql`territory_id = ${found(ctx.territory).id} and email in (select unnest(${emails}::text[]))`,
  );
  const held = new Map<string, Subscriber>(stored.map((row) => [row.email, row]));
  const byEmail = new Map(people.toReversed().map((one) => [one.email, one]));
  const rows = [...new Set(emails)].map((email) => held.get(email) ?? newSubscriber(newId(ctx.now()), email));
  const changed: Subscriber[] = [];
  const added: PersonStatement[] = [];
  for await (const { row, statements } of statedPeople(tx, rows)) {
    const { email, ...said } = found(byEmail.get(row.email));
    if (held.has(email) && statements.length === 0) added.push({ id: row.id, ...knownBefore(row) });
    added.push({ id: row.id, importId, said });
    if (importsThatSaid(statements, said).length === 0) changed.push(withFileValues(row, said));
  }
  await storeSubscribers(tx, ctx, changed);
  await addStatements(tx, added);
}

/** Leaves each person as the other files, the team and they themselves gave them. Answers how many people the file gave. */
export async function undoImportedSubscribers(tx: Tx, ctx: Writer, importId: string): Promise<number> {
  if (!isId(importId)) return 0;
  await lockSubscribers(tx);
  const rows = await listedWhere(
    tx,
    sql`territory_id = ${found(ctx.territory).id}
      and id in (select subscriber_id from register.subscriber_statement where import_id = ${importId})`,
  );
  const ids = rows.map((row) => row.id);
  const isTheirs = sql`subscriber_id in (select unnest(${ids}::uuid[]))`;
  await sql`delete from register.subscriber_statement where import_id = ${importId} and ${isTheirs}`.execute(
    tx,
  );
  const kept: Subscriber[] = [];
  const gone: string[] = [];
  for await (const { row, statements } of statedPeople(tx, rows)) {
    const after = afterUndo(row, statements);
    if (after) kept.push(after);
    else gone.push(row.id);
  }
  await deleteSubscribers(tx, gone);
  await storeSubscribers(tx, ctx, kept);
  await sql`delete from register.subscriber_statement as own where ${isTheirs} and not exists (
    select from register.subscriber_statement where subscriber_id = own.subscriber_id and import_id is not null)`.execute(
    tx,
  );
  return rows.length;
}
