import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readDocumentOptions } from '#funding/agreements/documents.actions.ts';
import { approveAmendment, draftAmendment } from '#funding/amendments/actions.ts';
import { applicationsById } from '#funding/applications/queries.ts';
import type { StepAction } from '#funding/applications/step.actions.ts';
import { recordReturn } from '#funding/awards/investment.actions.ts';
import { decideBulk } from '#funding/decisions/bulk.actions.ts';
import { findBulkDecision } from '#funding/decisions/queries.ts';
import { type Fields, rehearseCalls, Stage } from '#funding/example/example.ts';
import { balancesOn } from '#funding/ledger/entries.queries.ts';
import { findEnvelope } from '#funding/ledger/envelopes.queries.ts';
import type { Application } from '#funding/model/application.rules.ts';
import { awardTotals } from '#funding/model/application-state.rules.ts';
import { sendOrders } from '#funding/payments/orders.actions.ts';
import { sendableOrders } from '#funding/payments/queries.ts';
import { abandonRecovery, issueClaim, notifyRecovery } from '#funding/recoveries/actions.ts';
import type { LetterKind } from '#intake/public.ts';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { fileFinal, rejectCosts, signedCrowd } from '../ledger/closings.ts';
import { codesOf, crowdVerbs, fileCrowd, readyTo } from '../ledger/crowd.ts';
import { assertIntact, freshLedger } from '../ledger/fresh-ledger.ts';
import { openLedger } from '../ledger/open-ledger.ts';
import { runSql } from '../ledger/some-books.ts';

const tally = async (acts: Parameters<typeof codesOf>[0]) =>
  Object.fromEntries([...Map.groupBy(await codesOf(acts), String)].map(([code, all]) => [code, all.length]));

test('whole acts from two programs, each with its own lines, leave books that verify', async (t) => {
  await using ledger = await freshLedger('PostgreSQL');
  if (!ledger) return t.skip('no PostgreSQL server here');
  const { ctx } = ledger;
  const other = await openLedger(ledger.home);
  t.after(() => other.source.close());
  const stage = new Stage(ctx);
  await rehearseCalls(stage);
  const envelope = present(await findEnvelope(ctx, 'acceleration-repetition'), 'it was opened');
  const [here, there] = [await crowdVerbs(ctx), await crowdVerbs(other.ctx)];

  await t.test('a tranche is ordered once', async () => {
    const seen = await readyTo(ctx, 'order', await fileCrowd(ctx, 20));
    assert.deepEqual(await tally(seen.flatMap((one) => [here.order(one), there.order(one)])), {
      done: 20,
      ALREADY_ORDERED: 20,
    });
  });

  await t.test('an order goes to the bank in one file, and is paid or voided once', async () => {
    const seen = await readyTo(ctx, 'pay', await fileCrowd(ctx, 20));
    const hand = await stage.hand('operator');
    const shown = { seen: (await sendableOrders(ctx, hand, envelope)).map((one) => one.id).join() };
    const files = [ctx, other.ctx].map((ctx) => sendOrders({ ...hand, ctx }, envelope, stage.sent(shown)));
    assert.equal((await tally(files))['done'], 1);
    const answers = seen.flatMap((one) => [
      here.pay(one),
      there.void(one, { notExecuted: 'yes' }),
      there.pay(one),
    ]);
    assert.deepEqual(await tally(answers), { done: 20, ORDER_SETTLED: 40 });
  });

  await t.test('two envelopes do not pass a beneficiary’s de minimis ceiling between them', async () => {
    for (let unit = 0; unit < 10; unit++) {
      const asked = { siret: `00000090${unit}00000`, declared: 299_985 };
      const ids = [
        ...(await fileCrowd(ctx, 1, asked)),
        ...(await fileCrowd(ctx, 1, { ...asked, call: 'evenements-a-l-etranger-repetition' })),
      ];
      const seen = await readyTo(ctx, 'award', ids);
      assert.deepEqual(await tally(seen.map((one) => here.award(one))), { done: 1, OVER_DE_MINIMIS: 1 });
    }
  });

  await t.test('of two managers who decide the same applications, the second is told', async () => {
    const seen = await applicationsById(ctx, await fileCrowd(ctx, 40));
    const hand = await stage.hand('fund-manager');
    const day = stage.day(30);
    const fields = { act: 'Essai', reasons: 'Essai', condition: 'Essai', eligible: 'yes' };
    const repayment = { interestRate: '0 %', repaidBy: stage.day(720), repayment: 'Essai' };
    const decide = async (ctx: Ctx, kind: LetterKind, part: readonly Application[]) => {
      const sent = stage.sent({ ...fields, ...repayment, dueOn: day, finalReportOn: day });
      const options = await readDocumentOptions({ db: ctx.db, hand, form: sent.form }, kind);
      assert.ok(options.ok);
      const lines = part.map((application) => ({ application, proposalId: '', cents: 1000n }));
      const done = await decideBulk(
        { ...hand, ctx },
        { lines, form: sent.form, options: options.value },
        sent,
      );
      assert.ok(done.ok);
      return present(await findBulkDecision(hand, done.value), 'it was saved').results;
    };
    const results = await Promise.all([
      decide(ctx, 'award', seen.slice(0, 30)),
      decide(other.ctx, 'refusal', seen.slice(10)),
      decide(other.ctx, 'award', seen),
    ]);
    const done = results.flat().filter((one) => !one.fault);
    for (const { fault } of results.flat()) if (fault) assert.match(fault.en, /already (awarded|refused)/);
    assert.deepEqual(done.map((one) => one.id).sort(), seen.map((one) => one.id).sort());
    const awards = await readyTo(ctx, 'award', await fileCrowd(ctx, 10));
    assert.deepEqual(await tally(awards.flatMap((one) => [here.award(one), there.award(one)])), {
      done: 10,
      WAS_AWARDED: 10,
    });
  });

  const manager = await stage.hand('fund-manager');
  const take = (action: StepAction, seen: Application, fields: Fields, from = ctx) =>
    action({ ...manager, ctx: from }, seen, stage.sent(fields));
  const again = (seen: readonly Application[]) =>
    applicationsById(
      ctx,
      seen.map((one) => one.id),
    );

  await t.test('a reduction is approved once, unless the whole tranche became payable first', async () => {
    const reported = await readyTo(ctx, 'review', await fileCrowd(ctx, 20));
    const terms = {
      'tranche-1-amount': '4',
      'tranche-1-day': stage.day(1),
      'tranche-1-condition': 'Essai',
      finalReportOn: stage.day(9),
      reasons: 'Essai',
    };
    const drafts = reported.map((one) => {
      const holder = {
        organisation: one.organisationId,
        beneficiary: one.beneficiary,
        siret: `${one.siret}`,
      };
      return take(draftAmendment, one, { ...terms, ...holder, seen: `${one.proposal?.id}` });
    });
    assert.deepEqual(await tally(drafts), { done: 20 });
    for (const [rank, one] of (await again(reported)).entries()) {
      const fields = { act: 'Essai', seen: `${one.amendments[0]?.terms.id}` };
      const acts = [
        () => take(approveAmendment, one, fields),
        () => take(approveAmendment, one, fields, other.ctx),
        () => there.review(one),
      ];
      const { done, ...refused } = await tally((rank % 2 ? acts : acts.toReversed()).map((act) => act()));
      assert.equal(done, 1);
      assert.match(Object.keys(refused).sort().join(), /^(NOT_NOW,OVER_BALANCE|UNDER_PAYABLE)$/);
    }
  });

  await t.test('one notice is sent, and receipts never pass the claim', async () => {
    const paid = await readyTo(ctx, 'pay', await fileCrowd(ctx, 10));
    await tally(paid.map((one) => here.pay(one)));
    const both = [ctx, other.ctx];
    const notice = { amount: '6', grounds: 'Essai', replyUntil: stage.day(30) };
    const notices = paid.flatMap((one) => both.map((from) => take(notifyRecovery, one, notice, from)));
    assert.deepEqual(await tally(notices), { done: 10, NOT_NOW: 10 });
    const claim = {
      ...notice,
      reply: 'Oui',
      reference: 'T',
      calculation: 'C',
      appeal: 'A',
      capacity: 'Q',
      dueOn: stage.day(30),
    };
    for (const one of await again(paid)) {
      const id = `${one.recoveries[0]?.id}`;
      assert.ok((await take(issueClaim, one, { ...claim, seen: `${id}/0/0` })).ok);
      const receipt = { kind: 'repayment', amount: '4', day: stage.day(0), act: 'Essai', claim: id };
      const receipts = both.map((from, rank) =>
        take(recordReturn, one, { ...receipt, bankReference: `R${rank}` }, from),
      );
      assert.deepEqual(await tally(receipts), { done: 1, OVER_CLAIM: 1 });
    }
  });

  await t.test('a notice is repaid or abandoned, never both, and repayments never pass it', async () => {
    const paid = await readyTo(ctx, 'pay', await fileCrowd(ctx, 6));
    await tally(paid.map((one) => here.pay(one)));
    const notice = { amount: '6', grounds: 'Essai', replyUntil: stage.day(30) };
    await tally(paid.map((one) => take(notifyRecovery, one, notice)));
    for (const [rank, one] of (await again(paid)).entries()) {
      const id = `${one.recoveries[0]?.id}`;
      const receipt = { kind: 'repayment', amount: '4', day: stage.day(0), act: 'Essai', claim: id };
      const acts = [
        () => take(recordReturn, one, { ...receipt, bankReference: 'R1' }),
        () => take(recordReturn, one, { ...receipt, bankReference: 'R2' }, other.ctx),
        () => take(abandonRecovery, one, { reasons: 'Essai', seen: `${id}/0/0` }, other.ctx),
      ];
      const { done, ...refused } = await tally((rank % 2 ? acts : acts.toReversed()).map((act) => act()));
      assert.equal(done, 1);
      assert.match(Object.keys(refused).sort().join(), /^(NOT_NOW,OVER_CLAIM|CHANGED_MEANWHILE)$/);
    }
  });

  await t.test(
    'a final report is accepted once, and its costs are corrected or paid on, never both',
    async () => {
      const reported = await Promise.all(
        (await signedCrowd(ctx, 10)).map((one) => fileFinal(ctx, one, 1500n)),
      );
      const both = [ctx, other.ctx];
      const reviews = reported.flatMap((one) => both.map((from) => rejectCosts(from, one, 0n)));
      assert.deepEqual(await tally(reviews), { done: 10, NOT_NOW: 10 });
      assert.deepEqual(await tally((await again(reported)).map((one) => here.approve(one))), { done: 10 });
      for (const [rank, one] of (await again(reported)).entries()) {
        const acts = [() => there.pay(one), ...both.map((from) => () => rejectCosts(from, one, 100n))];
        assert.equal((await tally((rank % 2 ? acts : acts.toReversed()).map((act) => act())))['done'], 1);
      }
      for (const one of await again(reported)) {
        const { committed, paid } = awardTotals(one);
        assert.equal(committed, paid === 0n ? 840n : 900n);
      }
    },
  );

  await t.test('300 awards take what is left, and those refused leave no decision', async () => {
    const seen = await readyTo(ctx, 'award', await fileCrowd(ctx, 300, { euros: 5000 }));
    assert.deepEqual(await tally(seen.map((one, rank) => (rank % 2 ? here : there).award(one))), {
      done: 199,
      OVER_ENVELOPE: 101,
    });
    assert.ok((await balancesOn(ctx, [envelope.id], stage.day(0)))(envelope.id).available < 500_000n);
    const bare = await runSql(
      ctx,
      `select application_id from funding.decision where outcome = 'awarded' except select award_id from funding.entry`,
    );
    assert.deepEqual(bare.rows, []);
  });
  await assertIntact(ctx);
});
