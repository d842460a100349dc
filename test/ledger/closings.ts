// Advances, final reports and corrections of their costs, through the real actions.
import assert from 'node:assert/strict';
import { applicationsById } from '#funding/applications/queries.ts';
import { fileReport } from '#funding/awards/reports.actions.ts';
import { correctCosts, reviewReport } from '#funding/awards/review.actions.ts';
import { type Fields, played, Stage, signedAgreement } from '#funding/example/example.ts';
import type { Application } from '#funding/model/application.rules.ts';
import { awardTotals, tranchesNow } from '#funding/model/application-state.rules.ts';
import { awardCosts, reviewVersion } from '#funding/model/costs.rules.ts';
import { openRecovery } from '#funding/model/recovery.rules.ts';
import { decimalEuros } from '#kit/base/money.ts';
import { present, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Fault } from '#kit/http/form.ts';
import { shownOutcome } from '../harness/shown-outcome.ts';
import { Chance } from './chance.ts';
import { codesOf, crowdVerbs, fileCrowd } from './crowd.ts';

/** Signed awards of 10 €, for 60 % of their costs at most: 7 € on signature, and the rest on the final report. */
export async function signedCrowd(ctx: Ctx, count: number): Promise<Application[]> {
  const [stage, verbs] = [new Stage(ctx), await crowdVerbs(ctx)];
  const ids = await fileCrowd(ctx, count, { call: 'evenements-a-l-etranger-repetition' });
  const terms = {
    'tranche-1-amount': '7',
    'tranche-1-basis': 'signature',
    'tranche-2-amount': '3',
    'tranche-2-basis': 'final',
    'tranche-2-day': stage.day(9),
    'tranche-2-condition': 'Essai',
  };
  for (const [verb, fields] of [
    ['propose', terms],
    ['award', {}],
    ['accept', {}],
  ] as const)
    await Promise.all(
      (await applicationsById(ctx, ids)).map(async (one) => played(await verbs[verb](one, fields))),
    );
  return applicationsById(ctx, ids);
}

export async function fileFinal(ctx: Ctx, { id }: Application, cents: bigint): Promise<Application> {
  const stage = new Stage(ctx);
  const fields = { kind: 'final', said: 'Essai', spent: decimalEuros(cents) };
  await stage.step(fileReport, await stage.hand('beneficiary-1'), id, fields, [await signedAgreement()]);
  return stage.application(id);
}

/** Accepts the last report as it was seen, or corrects it if it was accepted. */
export async function rejectCosts(
  ctx: Ctx,
  seen: Application,
  cents: bigint,
  more: Fields = {},
): Promise<Result<unknown, Fault>> {
  const stage = new Stage(ctx);
  const report = present(seen.reports.at(-1), 'a report was filed');
  const manager = await stage.hand('fund-manager');
  const fields = {
    seen: reviewVersion(report),
    shown: await shownOutcome(manager, seen, cents ? [{ line: 1, cents: `${cents}`, reason: 'Essai' }] : []),
    outcome: 'accepted',
    reasons: 'Essai',
    'why-1': 'Essai',
    ...more,
  };
  const sent = stage.sent({ ...fields, 'rejected-1': decimalEuros(cents) });
  return (report.review ? correctCosts : reviewReport)(manager, seen, sent);
}

/**
 * An advance left at a random stage, a final report, then corrections and payments. After each step the award must hold what plain
 * arithmetic says. Answers what each step came to.
 */
export async function playClosing(ctx: Ctx, signed: Application, seed: number): Promise<string[]> {
  const [stage, chance, verbs] = [new Stage(ctx), new Chance(seed), await crowdVerbs(ctx)];
  const now = (): Promise<Application> => stage.application(signed.id);
  const advance = (['order', 'approve', 'pay'] as const).slice(0, seed % 2 === 0 ? 3 : seed % 3);
  for (const verb of advance) played(await verbs[verb](await now(), verb === 'order' ? { seen: '700' } : {}));
  const claimed = BigInt(chance.pick([1000, 1167, 1501, 1667, 3000]));
  await fileFinal(ctx, signed, claimed);
  let [paid, last] = [advance.length === 3 ? 700n : 0n, -1n];
  const outcomes: string[] = [];
  for (let step = 1; step <= 4; step++) {
    const rejected = chance.pick([0n, 1n, claimed / 4n, claimed / 2n, claimed, claimed + 1n]);
    const where = `seed ${seed}, step ${step}: ${rejected} of ${claimed} rejected, ${paid} paid`;
    const [code = ''] = await codesOf([rejectCosts(ctx, await now(), rejected)]);
    assert.equal(
      code,
      rejected > claimed ? 'OVER_CLAIMED' : rejected === last ? 'COSTS_AS_BEFORE' : 'done',
      where,
    );
    outcomes.push(code);
    if (code !== 'done') continue;
    last = rejected;
    const due = BigInt(Math.min(1000, Math.floor((Number(claimed - rejected) * 3) / 5)));
    const award = await now();
    const owed = due > paid ? due : paid;
    assert.partialDeepStrictEqual(awardTotals(award), { committed: owed, payable: owed, paid }, where);
    assert.equal(awardCosts(award)?.accepted, claimed - rejected, where);
    assert.equal(openRecovery(award)?.cents ?? 0n, owed - due, where);
    outcomes.push(due === paid ? 'nothing' : due > paid ? 'payment' : 'recovery');
    if (due <= 700n) continue;
    assert.equal(tranchesNow(award)[1]?.balances.ordered, due - 700n, where);
    if (chance.below(3) > 0 || award.entries.findLast((one) => one.kind === 'order')?.cents !== due - 700n)
      continue;
    for (const verb of ['approve', 'pay'] as const) played(await verbs[verb](award));
    paid += due - 700n;
    assert.deepEqual(await codesOf([rejectCosts(ctx, await now(), 2n)]), ['NOT_NOW'], where);
    return [...outcomes, 'paid'];
  }
  return outcomes;
}
