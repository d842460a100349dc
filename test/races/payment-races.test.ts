import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readOrders } from '#funding/applications/orders.queries.ts';
import { applicationsById } from '#funding/applications/queries.ts';
import { changeAccount } from '#funding/awards/award.actions.ts';
import { type Fields, rehearseCalls, Stage } from '#funding/example/example.ts';
import type { Application } from '#funding/model/application.rules.ts';
import { accountInForce, type Order } from '#funding/model/order.rules.ts';
import { approveOrder, confirmPayment, prepareOrder } from '#funding/payments/orders.actions.ts';
import { type RowJob, type RowResult, runRows } from '#funding/selections/actions.ts';
import { fictitiousIban } from '../harness/fictitious-numbers.ts';
import { codesOf, fileCrowd, readyTo } from '../ledger/crowd.ts';
import { assertIntact, freshLedger } from '../ledger/fresh-ledger.ts';
import { openLedger } from '../ledger/open-ledger.ts';

const codeOf = ({ refusals }: RowResult): string => refusals[0]?.code ?? 'saved';
const tally = (results: readonly RowResult[][]): Record<string, number> =>
  Object.fromEntries([...Map.groupBy(results.flat(), codeOf)].map(([code, all]) => [code, all.length]));

function orderJobs(orders: readonly Order[], action: typeof approveOrder, more: Fields = {}): RowJob[] {
  return orders.map((order) => ({
    line: { key: order.id, award: order.award },
    action: (hand, sent) => action(hand, order, sent),
    fields: { seen: order.account.id, unsigned: 'yes', ...more },
  }));
}

test('selections and changes of account from two programs pay each order once, to the account that was seen', async (t) => {
  await using ledger = await freshLedger('PostgreSQL');
  if (!ledger) return t.skip('no PostgreSQL server here');
  const { ctx } = ledger;
  const other = await openLedger(ledger.home);
  t.after(() => other.source.close());
  const stage = new Stage(ctx);
  await rehearseCalls(stage);
  const [manager, operator] = [await stage.hand('fund-manager'), await stage.hand('operator')];
  const holder = { ...(await stage.hand('beneficiary-1')), ctx: other.ctx };
  const ordersOf = async (awards: readonly Application[]): Promise<Order[]> =>
    readOrders(
      ctx,
      await applicationsById(
        ctx,
        awards.map((one) => one.id),
      ),
    );
  const paying = { day: manager.today, bankReference: 'REMISE' };
  /** Half of the changes leave before the selection, and half a moment after it. */
  const changeAll = (awards: readonly Application[], first: number) =>
    codesOf(
      awards.map(async (award, rank) => {
        if (rank % 2) await new Promise((resolve) => setTimeout(resolve, rank * 2));
        return changeAccount(holder, award, stage.sent({ iban: fictitiousIban(first + rank) }));
      }),
    );

  await t.test('overlapping selections order, approve and pay each row once', async () => {
    const awards = await readyTo(ctx, 'order', await fileCrowd(ctx, 30));
    const twice = (hand: typeof manager, jobs: readonly RowJob[]) =>
      Promise.all([
        runRows(hand, jobs.slice(0, 20), stage.sent({})),
        runRows({ ...hand, ctx: other.ctx }, jobs.slice(10).toReversed(), stage.sent({})),
      ]);
    const ordering = awards.map((award): RowJob => {
      const key = `${award.proposal?.tranches[0]?.id}`;
      return {
        line: { key, award },
        fields: { seen: '1000' },
        action: (hand, sent) => prepareOrder(hand, award, key, sent),
      };
    });
    assert.deepEqual(tally(await twice(manager, ordering)), { saved: 30, ALREADY_ORDERED: 10 });
    const orders = await ordersOf(awards);
    const approving = orderJobs(orders, approveOrder);
    assert.deepEqual(tally(await twice(manager, approving)), { FOUR_EYES: 40 });
    assert.deepEqual(tally(await twice(operator, approving)), { saved: 30, ALREADY_APPROVED: 10 });
    // A double click that reaches both programs.
    const [sent, jobs] = [stage.sent({}), orderJobs(orders, confirmPayment, paying)];
    const clicks = await Promise.all(
      [ctx, other.ctx].map((from) => runRows({ ...operator, ctx: from }, jobs, sent)),
    );
    assert.deepEqual(tally(clicks), { saved: 60 });
    for (const { award } of await ordersOf(awards))
      assert.equal(award.entries.filter((one) => one.kind === 'payment').length, 1);
  });

  await t.test('an account that changes during its approval is never the one approved', async () => {
    const awards = await readyTo(ctx, 'approve', await fileCrowd(ctx, 20));
    const seen = await ordersOf(awards);
    const [changes, results] = await Promise.all([
      changeAll(awards, 500_000),
      runRows(operator, orderJobs(seen, approveOrder), stage.sent({})),
    ]);
    assert.deepEqual(new Set(changes), new Set(['done']));
    for (const [rank, order] of (await ordersOf(awards)).entries()) {
      const code = results[rank] && codeOf(results[rank]);
      assert.deepEqual(
        [order.state, order.approval?.accountId, code],
        code === 'saved'
          ? ['blocked', seen[rank]?.account.id, code]
          : ['prepared', undefined, 'CHANGED_MEANWHILE'],
      );
    }
  });

  await t.test('a payment is recorded before a change of account, or not at all', async () => {
    const awards = await readyTo(ctx, 'pay', await fileCrowd(ctx, 20));
    const seen = await ordersOf(awards);
    const [, results] = await Promise.all([
      changeAll(awards, 600_000),
      runRows(operator, orderJobs(seen, confirmPayment, paying), stage.sent({})),
    ]);
    for (const [rank, order] of (await ordersOf(awards)).entries()) {
      const code = results[rank] && codeOf(results[rank]);
      assert.deepEqual(
        [order.state, code],
        code === 'saved' ? ['paid', code] : ['blocked', 'ACCOUNT_REPLACED'],
      );
      assert.equal(order.account.id, seen[rank]?.account.id);
      assert.notEqual(accountInForce(order.award).id, order.account.id);
    }
  });
  await assertIntact(ctx);
});
