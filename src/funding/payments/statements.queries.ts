import { sql } from 'kysely';
import { requireRoom } from '#kit/base/memory-room.ts';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { idArray } from '#kit/db/parameters.ts';
import { readOrders } from '../applications/orders.queries.ts';
import { applicationsById } from '../applications/queries.ts';
import { type Award, isAward } from '../model/application.rules.ts';
import type { Standing } from '../model/envelope.rules.ts';
import { bankId } from '../model/order.rules.ts';
import { markRepeats } from './overlap.rules.ts';
import { reconcile } from './reconcile.rules.ts';
import type { Movement } from './statement.rules.ts';
import type { BankTables } from './tables.ts';

/** The latest first. */
export function selectStatements(ctx: Pick<Ctx, 'db'>) {
  return ctx.db
    .withTables<BankTables>()
    .selectFrom('funding.statement')
    .select(['id', 'iban', 'standing', 'reference', 'closes_on as closesOn', 'file_sha256 as sha256'])
    .select(['opening_cents as opening', 'closing_cents as closing', 'format'])
    .orderBy('closes_on', 'desc')
    .orderBy('at', 'desc')
    .orderBy('reference', 'desc');
}

/** In the order they were recorded. */
export function selectBankLines(ctx: Pick<Ctx, 'db'>) {
  return ctx.db
    .withTables<BankTables>()
    .selectFrom('funding.statement_line as line')
    .innerJoin('funding.statement as statement', 'statement.id', 'line.statement_id')
    .leftJoin('funding.explanation as explanation', 'explanation.line_id', 'line.id')
    .select(['line.id', 'statement_id as statementId', 'iban', 'standing', 'cents', 'on_day as day', 'label'])
    .select(['end_to_end_id as endToEndId', 'bank_references as references', 'said as explanation'])
    .orderBy('seq');
}

/** What reconciling keeps beside a line that was read. */
const bytesPerLine = 600;

/** The lines of these books, each movement counted under one of them. */
async function countedLines(ctx: Pick<Ctx, 'db'>, standing: Standing) {
  const lines = await selectBankLines(ctx).where('standing', '=', standing).execute();
  if (lines.length === 0) return [];
  requireRoom(lines.length, bytesPerLine);
  return markRepeats(await selectStatements(ctx).where('standing', '=', standing).execute(), lines);
}

/** The debits that name a transfer and that nobody has explained away. `endToEndId`: only those that name this one. */
export async function unexplainedDebits(ctx: Pick<Ctx, 'db'>, endToEndId?: string): Promise<Movement[]> {
  const debits = await selectBankLines(ctx)
    .where('end_to_end_id', endToEndId ? '=' : 'is not', endToEndId ?? null)
    .where('cents', '<', 0n)
    .execute();
  const open = debits.filter((one) => one.explanation === null);
  // Whether a line repeats another matters only once one of them is explained.
  const explained = new Set(debits.filter((one) => one.explanation !== null).map((one) => one.endToEndId));
  const doubtful = open.filter((one) => explained.has(one.endToEndId));
  const repeated = new Set<string>();
  for (const standing of new Set(doubtful.map((one) => one.standing)))
    for (const line of await countedLines(ctx, standing)) if (line.repeats) repeated.add(line.id);
  return open.filter((one) => !repeated.has(one.id));
}

/** A line by which the bank says that it paid this order, and that nobody has explained away. */
export async function unexplainedDebit(ctx: Pick<Ctx, 'db'>, orderId: string): Promise<Movement | undefined> {
  return (await unexplainedDebits(ctx, bankId(orderId)))[0];
}

/** The awards that have an order or a bank reference named by these lines. It may find more than `reconcile` accepts. */
async function awardsNamedBy(ctx: Pick<Ctx, 'db'>, lines: readonly Movement[]): Promise<Award[]> {
  if (lines.length === 0) return [];
  const orders = lines.map((one) => one.endToEndId ?? '').filter((id) => /^[0-9A-F]{32}$/.test(id));
  const references = new Set(
    lines.flatMap((one) => one.references).map((one) => one.replace(/[^A-Za-z0-9]/g, '').toUpperCase()),
  );
  const { rows } = await sql<{ id: string }>`
    select award_id as id from funding.entry where id = any (${idArray(orders)}) and award_id is not null
    union
    select award_id from funding.entry where bank_reference is not null and award_id is not null
      and upper(regexp_replace(bank_reference, '[^A-Za-z0-9]', '', 'g'))
        = any ((select string_to_array(${`${[...references].join()},`}, ','))::text[])`.execute(ctx.db);
  const ids = rows.map((one) => one.id);
  return (await applicationsById(ctx, ids)).filter(isAward);
}

export type ReconciledLine = Awaited<ReturnType<typeof reconciledLines>>[number];

/** Every line of these books, beside the ledger as it is now. One that repeats another has that line's finding. */
export async function reconciledLines(ctx: Pick<Ctx, 'db'>, standing: Standing) {
  const lines = await countedLines(ctx, standing);
  const movements = lines.filter((one) => !one.repeats);
  const awards = (await awardsNamedBy(ctx, movements)).filter(
    (one) => one.call.envelope.standing === standing,
  );
  const orders = awards.length > 0 ? await readOrders(ctx, awards) : [];
  const found = new Map(reconcile(movements, awards, orders).map((one) => [one.id, one]));
  const explained = new Map(
    lines.flatMap((one) => (one.explanation ? [[one.repeats?.id, one.explanation]] : [])),
  );
  return lines.map((line) => {
    const { finding, order, entries } = present(found.get((line.repeats ?? line).id), 'it is counted');
    // Explaining an order's debit lets the order be voided: « listed twice », said of a repeat, must not do that.
    const explanation = line.explanation ?? (order ? null : (explained.get(line.id) ?? null));
    return { ...line, finding, order, entries, explanation };
  });
}
