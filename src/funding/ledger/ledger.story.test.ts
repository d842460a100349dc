// What the database refuses by itself: entries come by bare inserts, past every rule of the program.

import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { playClosing, signedCrowd } from '../../../test/ledger/closings.ts';
import { assertDrawnParts } from '../../../test/ledger/drawn-parts.ts';
import { assertIntact } from '../../../test/ledger/fresh-ledger.ts';
import { paidBooks } from '../../../test/ledger/paid-books.ts';
import { playHistory } from '../../../test/ledger/play-history.ts';
import {
  approval,
  closeThrough,
  orderer,
  payee,
  posting,
  runSealed,
  runSql,
  someBooks,
} from '../../../test/ledger/some-books.ts';
import { ways } from '../../../test/ledger/ways.ts';
import { rehearseCalls, Stage } from '../example/example.ts';
import { moves } from '../model/entry.rules.ts';
import { verifyBooks } from '../public.ts';

const [before, between, later] = [{ day: '2025-03-09' }, { day: '2025-03-15' }, { day: '2025-04-01' }];
const refused = (ctx: Ctx, text: string, why: RegExp) =>
  assert.rejects(
    ctx.writer.transaction().execute((writer) => runSql({ ...ctx, writer }, text)),
    why,
    text,
  );

onPeople(
  'FND-11: nothing in the ledger is changed or removed, and no balance is written by hand',
  async ({ ctx }) => {
    await paidBooks(ctx);
    const columns = {
      entry: 'cents',
      approval: 'at',
      closing: 'at',
      balance: 'cents',
      turnover: 'cents',
      move: 'debit',
      account: 'scope',
    };
    for (const [table, column] of Object.entries(columns))
      for (const text of [`update % set ${column} = ${column}`, 'delete from %', 'truncate % cascade'])
        await refused(ctx, text.replace('%', `funding.${table}`), /ROWS_ARE_ONLY_ADDED/);
    await refused(
      ctx,
      `insert into funding.balance values ('${payee}', 'available', 1)`,
      /ROWS_ARE_ONLY_ADDED/,
    );
  },
);

onPeople(
  'FND-08: a payment needs an accepted report, an order, other eyes and a bank reference',
  async ({ ctx }) => {
    const { ids, raw, post, pending: resolves, commitment } = await paidBooks(ctx);
    await post('commitment', 10, ids.unmet);
    assert.equal(await raw('validation', 10, ids.unmet), 'CONDITION_NOT_MET');
    assert.equal(await raw('order', 10, ids.unmet), 'never_overdrawn');
    assert.equal(await raw('payment', 40), 'entry_resolves_an_order');
    assert.equal(await raw('payment', 40, { resolves }), 'FOUR_EYES');
    for (const text of [approval(resolves, orderer), approval(resolves, payee), approval(commitment)])
      await refused(ctx, text, /FOUR_EYES/);
    await runSealed(ctx, approval(resolves));
    assert.equal(await raw('payment', 40, { resolves, bankReference: null }), 'entry_bank_reference');
    assert.equal(await raw('payment', 39, { resolves }), 'NOT_ITS_MIRROR');
    assert.equal(await raw('payment', 40, { resolves, ...before }), 'BEFORE_ITS_CAUSE');
    await post('payment', 40, { resolves });
  },
);

onPeople(
  'an order is settled once on any day; a reversal mirrors its entry, once, for good',
  async ({ ctx }) => {
    const { raw, post, order: resolves, pending, payment, commitment } = await paidBooks(ctx);
    for (const kind of ['payment', 'void'] as const)
      assert.equal(await raw(kind, 40, { resolves }), 'ORDER_SETTLED');
    assert.equal(await raw('commitment', 100, { reverses: commitment }), 'never_overdrawn');
    assert.equal(await raw('order', 40, { reverses: pending }), 'entry_order_is_voided');
    const mirror = { resolves, reverses: payment, ...later };
    assert.equal(await raw('payment', 39, mirror), 'NOT_ITS_MIRROR');
    const reverses = await post('payment', 40, mirror);
    assert.equal(await raw('payment', 40, mirror), 'entry_reversed_once');
    assert.equal(await raw('payment', 40, { ...mirror, reverses }), 'REVERSAL_OF_REVERSAL');
    assert.equal(await raw('payment', 40, { resolves, ...between }), 'ORDER_SETTLED');
    await post('payment', 40, { resolves, ...later });
  },
);

onPeople('not a cent over an envelope or a tranche, today or on a past day', async ({ ctx }) => {
  const { ids, raw, post } = await paidBooks(ctx);
  for (const [kind, cents] of [
    ['authorisation_transfer', 151],
    ['order', 11],
    ['repayment', 41],
  ] as const)
    assert.equal(await raw(kind, cents), 'never_overdrawn');
  for (const cents of [0, -1]) assert.equal(await raw('authorisation', cents), 'cents_check');
  assert.equal(await raw('commitment', 1), 'OVER_TRANCHE');
  assert.equal(await raw('commitment', 1, { trancheId: ids.unmet.trancheId }), 'OVER_TRANCHE');
  assert.equal(await raw('commitment', 1, { ...ids.unmet, ...before }), 'OVERDRAWN_THAT_DAY');
  assert.equal(await raw('repayment', 1, before), 'OVERDRAWN_THAT_DAY');
  await post('commitment', 100, ids.unmet);
  await post('decommitment', 100, { ...ids.unmet, ...later });
  assert.equal(await raw('authorisation_transfer', 51, between), 'OVERDRAWN_THAT_DAY');
  assert.equal(await raw('commitment', 1, { ...ids.unmet, ...between }), 'OVERDRAWN_THAT_DAY');
});

onPeople('an award gains no tranche, and real books take nothing from a rehearsal', async ({ ctx }) => {
  const { ids, raw } = await paidBooks(ctx);
  const id = exampleId('intruder');
  await refused(
    ctx,
    `insert into funding.tranche values ('${id}', '${ids.unmet.awardId}', 9, 1, now(), '')`,
    /OVER_TERMS/,
  );
  await runSql(
    ctx,
    `insert into funding.envelope
    select '${id}', 'real', name, axis, year, 'real', '', funder_siret, '', null, null, at from funding.envelope limit 1`,
  );
  assert.equal(await raw('authorisation_transfer', 1, { counterpartId: id }), 'OTHER_BOOKS');
});

onPeople(
  'a closed period takes no entry, from either side of a transfer, and never reopens',
  async ({ ctx }) => {
    const { ids, raw, post } = await paidBooks(ctx);
    assert.ok(await closeThrough(ctx, ids.otherId, '2025-03-10'));
    assert.equal(await raw('authorisation', 1, { envelopeId: ids.otherId }), 'PERIOD_CLOSED');
    assert.equal(await raw('authorisation_transfer', 1), 'PERIOD_CLOSED');
    await refused(
      ctx,
      `insert into funding.closing values ('${ids.otherId}', '${before.day}', '', now())`,
      /PERIOD_CLOSED/,
    );
    await post('authorisation_transfer', 1, { day: '2025-03-11' });
  },
);

onPeople(
  'FND-10: one key, one entry; other content fails; a refusal does not spend the key',
  async ({ ctx }) => {
    const ids = await someBooks(ctx);
    const [one, act] = [posting(ids, 'commitment', 5), posting(ids, 'authorisation', 5)];
    assert.equal(await ways.postEntry(ctx, one), 'OVER_ENVELOPE');
    await ways.recordAct(ctx, act);
    assert.equal(await ways.recordAct(ctx, act), 'ALREADY_DONE');
    assert.equal(await ways.recordAct(ctx, { ...act, cents: 4n }), 'KEY_REUSED');
    assert.equal(await ways.postEntry(ctx, one), await ways.postEntry(ctx, one));
    assert.equal(await ways.postEntry(ctx, { ...one, cents: 4n }), 'KEY_REUSED');
    assert.equal(await ways.raw(ctx, one), 'entry_key_once');
    assert.deepEqual(await verifyBooks(ctx), { intact: true, entries: 2 });
  },
);

onPeople('FND-09: 24 random histories go as an independent model says', async ({ ctx }) => {
  const seen: string[] = [];
  for (let seed = 1; seed <= 24; seed++) seen.push(...(await playHistory(ctx, seed, assertDrawnParts)));
  // Only an import posts a past payment: see past.story.test.ts.
  const kinds = Object.keys(moves).filter((one) => one !== 'past_payment');
  for (const one of [...kinds, 'OVERDRAWN_THAT_DAY', 'PERIOD_CLOSED', 'ORDER_SETTLED'])
    assert.ok(seen.includes(one), `no history came to ${one}`);
  await assertIntact(ctx);
});

onPeople('random histories with amendments and recoveries go as the model says', async ({ ctx }) => {
  const seen: string[] = [];
  for (let seed = 25; seed <= 40; seed++) seen.push(...(await playHistory(ctx, seed, assertDrawnParts)));
  const refusals = [
    'AMENDMENT_NOT_BOOKED',
    'AMENDMENT_OUT_OF_ORDER',
    'AMENDED_SINCE',
    'OVER_NOTICE',
    'OVER_CLAIM',
  ];
  assert.deepEqual(
    ['amendment', 'receipt', 'cancelled', ...refusals].filter((one) => !seen.includes(one)),
    [],
  );
  await assertIntact(ctx);
});

onPeople(
  'random histories of advances, final reports and corrected costs go as plain arithmetic says',
  async ({ ctx }) => {
    await rehearseCalls(new Stage(ctx));
    const seen: string[] = [];
    for (const [rank, award] of (await signedCrowd(ctx, 12)).entries())
      seen.push(...(await playClosing(ctx, award, rank + 1)));
    const outcomes = ['payment', 'nothing', 'recovery', 'paid', 'OVER_CLAIMED', 'COSTS_AS_BEFORE'];
    assert.deepEqual(
      outcomes.filter((one) => !seen.includes(one)),
      [],
    );
    await assertIntact(ctx);
  },
);

onPeople(
  'a tranche without a report is validated only by an accepted final report, whose rejections stay within its claim',
  async ({ ctx }) => {
    const ids = await someBooks(ctx);
    const { awardId } = ids.unmet;
    for (const kind of ['authorisation', 'commitment'] as const)
      await ways.raw(ctx, posting(ids, kind, 100, ids.unmet));
    const validate = (): Promise<string> => ways.raw(ctx, posting(ids, 'validation', 50, ids.unmet));
    const dated = `'2015-01-01', now()`;
    await runSealed(
      ctx,
      `insert into funding.report values ('${awardId}', default, '${awardId}', 'final', null, '', 100, '{}', ${dated})`,
    );
    assert.equal(await validate(), 'CONDITION_NOT_MET');
    await runSealed(ctx, `insert into funding.report_review values ('${awardId}', 'accepted', '', ${dated})`);
    assert.match(await validate(), /^[\da-f-]{36}$/);
    await refused(
      ctx,
      `insert into funding.cost_review values ('${awardId}', 1, '[{"cents": 60}, {"cents": 41}]', '', '', null, ${dated})`,
      /OVER_CLAIMED/,
    );
  },
);
