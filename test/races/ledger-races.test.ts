import assert from 'node:assert/strict';
import { test } from 'node:test';
import { awardApplication } from '#funding/awards/award.actions.ts';
import { rehearseCalls, rehearseProject, Stage } from '#funding/example/example.ts';
import { balancesOn } from '#funding/ledger/entries.queries.ts';
import { sign } from '#funding/ledger/locking.queries.ts';
import { insertEntries } from '#funding/ledger/record.actions.ts';
import type { Posting } from '#funding/model/entry.rules.ts';
import { isId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { assertIntact, freshLedger } from '../ledger/fresh-ledger.ts';
import {
  approve,
  closeThrough,
  type Ids,
  orderersHand,
  posting,
  runSql,
  someBooks,
} from '../ledger/some-books.ts';
import { startPoster } from '../ledger/start-poster.ts';
import { ways } from '../ledger/ways.ts';
import { race } from './server-world.ts';

const wayOf = (index: number) => (['raw', 'recordAct'] as const)[index] ?? 'postEntry';
const refusalsOf = (answers: string[]) => [...new Set(answers.filter((one) => !isId(one)))].sort();
const everyWay = (ctx: Ctx, count: number, make: (index: number) => Posting) =>
  race(count, (index) => ways[wayOf(index % 3)](ctx, make(index)));

/** Each begins with 5,000 cents authorised. */
const races: Record<string, (ctx: Ctx, ids: Ids, url: string) => Promise<void>> = {
  async '10,000 commitments from three processes take the last cent and not one more'(ctx, ids, url) {
    const posters = await race(3, () => startPoster(url));
    const answers: string[] = [];
    let taken = 0n;
    // Clients draw from one heap, so that all three ways are still at it when the money runs out.
    const heap = Array.from({ length: 10_000 }, (_, n) =>
      posting(ids, 'commitment', 1 + (n % 3), ids.tranches[n % 4]),
    ).values();
    const clients = posters.map((poster) =>
      race(60, async (client) => {
        for (const one of heap) {
          const answer = await poster.post(wayOf(client), one);
          answers.push(answer);
          if (isId(answer)) taken += one.cents;
        }
      }),
    );
    await Promise.all(clients).finally(() => Promise.all(posters.map((one) => one.kill())));
    const { available, committed } = (await balancesOn(ctx, [ids.envelopeId], '2026-01-01'))(ids.envelopeId);
    assert.deepEqual([answers.length, taken, committed, available], [10_000, 5000n, 5000n, 0n]);
    assert.deepEqual(refusalsOf(answers), ['OVER_ENVELOPE', 'never_overdrawn']);
  },

  async 'bare inserts cannot overdraw a past day between them'(ctx, ids) {
    await ways.raw(ctx, posting(ids, 'authorisation', 1e6, { day: '2025-06-01' }));
    const answers = await race(40, () => ways.raw(ctx, posting(ids, 'commitment', 500)));
    assert.deepEqual([answers.filter(isId).length, refusalsOf(answers)], [10, ['OVERDRAWN_THAT_DAY']]);
  },

  async 'opposite transfers all pass, and verifying meanwhile raises no alarm'(ctx, ids) {
    await ways.raw(ctx, posting(ids, 'authorisation_transfer', 2500));
    let verified = false;
    const transfers = race(6, async (index) => {
      const from = { envelopeId: index % 2 ? ids.envelopeId : ids.otherId };
      while (!verified)
        assert.ok(isId(await ways[wayOf(index % 3)](ctx, posting(ids, 'authorisation_transfer', 1, from))));
    });
    const verifying = assertIntact(ctx).finally(() => {
      verified = true;
    });
    await Promise.all([transfers, verifying]);
  },

  async 'an order is paid or voided once, and a key posts once'(ctx, ids) {
    for (const kind of ['appropriation', 'commitment', 'validation'] as const)
      await ways.raw(ctx, posting(ids, kind, 5000));
    await ways.raw(ctx, posting(ids, 'order', 4000));
    const order = posting(ids, 'order', 10);
    const [resolves = '', ...others] = new Set(await race(20, () => ways.postEntry(ctx, order)));
    assert.deepEqual(others, []);
    await approve(ctx, resolves);
    const answers = await everyWay(ctx, 30, (n) =>
      posting(ids, n % 2 ? 'void' : 'payment', 10, { resolves }),
    );
    assert.deepEqual([answers.filter(isId).length, refusalsOf(answers)], [1, ['ORDER_SETTLED']]);
  },

  async 'nothing slips into a period while it closes, even from an older snapshot'(ctx, ids) {
    const late = ctx.writer.transaction().execute(async (tx) => {
      await runSql({ ...ctx, writer: tx }, 'set transaction isolation level repeatable read; select 1');
      assert.ok(await closeThrough(ctx, ids.otherId, '2025-12-31'));
      await insertEntries(tx, [
        sign(orderersHand(ctx), posting(ids, 'authorisation', 1, { envelopeId: ids.otherId })),
      ]);
    });
    await assert.rejects(late, /READ_COMMITTED_ONLY/);
    const answers = race(6, async (index) => {
      for (;;) {
        const answer = await ways[wayOf(index % 3)](ctx, posting(ids, 'commitment', 1));
        if (!isId(answer)) return answer;
      }
    });
    assert.ok(await closeThrough(ctx, ids.envelopeId, '2025-12-31'));
    assert.deepEqual(refusalsOf(await answers), ['PERIOD_CLOSED']);
  },

  async 'four awards of 300,000 € on a million, each decided twice at once: three pass, whole'(ctx) {
    const stage = new Stage(ctx);
    await rehearseCalls(stage);
    const terms = {
      call: 'premiers-tickets-repetition',
      title: 'Essai',
      instrument: 'loan',
      tranches: [50_000, 250_000],
      days: -30,
    };
    const projects = ([1, 2, 3, 4] as const).map((by) =>
      rehearseProject(stage, { ...terms, by, key: `race-${by}`, until: 'proposed' }),
    );
    const seen = await Promise.all(projects.map(async (id) => stage.application(await id)));
    const hand = await stage.hand('fund-manager');
    const done = await Promise.all(
      [...seen, ...seen].map((one) =>
        awardApplication(
          hand,
          one,
          stage.sent({ seen: one.proposal?.id ?? '', act: 'Essai', reasons: 'Essai' }),
        ),
      ),
    );
    const refusals = done.flatMap((one) => (one.ok ? [] : one.refusals.map(({ code }) => code)));
    assert.deepEqual(refusals.sort(), [
      'OVER_ENVELOPE',
      'OVER_ENVELOPE',
      'WAS_AWARDED',
      'WAS_AWARDED',
      'WAS_AWARDED',
    ]);
    const id = seen[0]?.call.envelope.id ?? '';
    assert.equal((await balancesOn(ctx, [id], hand.today))(id).committed, 90_000_000n);
  },
};

test('races on the ledger leave books that verify', async (t) => {
  await using ledger = await freshLedger('PostgreSQL');
  if (!ledger) return t.skip('no PostgreSQL server here');
  for (const [name, run] of Object.entries(races)) {
    const ids = await someBooks(ledger.ctx, 1e6);
    await ways.raw(ledger.ctx, posting(ids, 'authorisation', 5000));
    await t.test(name, () => run(ledger.ctx, ids, ledger.home));
  }
  await assertIntact(ledger.ctx);
});
