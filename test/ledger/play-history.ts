import assert from 'node:assert/strict';
import { balancesOn } from '#funding/ledger/entries.queries.ts';
import { totalsOf } from '#funding/model/accounts.rules.ts';
import { isId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { Chance } from './chance.ts';
import { playAmendment, playRecovery } from './follow-ups.ts';
import { figures, Model } from './model.ts';
import { approve, closeThrough, someBooks } from './some-books.ts';
import { ways } from './ways.ts';

/** Thirty random postings, which the database must take or refuse as the model does. Answers each one's kind or refusal.
 * After the first 24 seeds, amendments and a recovery come between them. */
export async function playHistory(
  ctx: Ctx,
  seed: number,
  lastCheck?: (ctx: Ctx, model: Model, seed: number) => Promise<string[]>,
): Promise<string[]> {
  const [chance, model] = [new Chance(seed), new Model(await someBooks(ctx))];
  const envelopes = [model.ids.envelopeId, model.ids.otherId];
  const outcomes: string[] = [];
  for (let step = 1; step <= 30; step++) {
    const one = chance.posting(model);
    const way = chance.pick([ways.raw, ways.raw, ways.postEntry, ways.recordAct]);
    // The program copies an order's amount, so it has no refusal for a payment of another.
    const uneven = model.list.some(({ id, cents }) => id === one.resolves && cents !== one.cents);
    const answer = await (uneven ? ways.raw : way)(ctx, one);
    const where = `seed ${seed}, step ${step}: ${one.kind} of ${one.cents} on ${one.day} answered ${answer}`;
    assert.equal(isId(answer), model.accepts(one), where);
    outcomes.push(isId(answer) ? one.kind : answer);
    if (isId(answer)) model.list.push({ ...one, id: answer });
    if (outcomes.at(-1) === 'order' && chance.below(6) > 0) {
      await approve(ctx, answer);
      model.approved.add(answer);
    }
    if (seed > 24 && step % 5 === 0) outcomes.push(await playAmendment(ctx, chance, model));
    if (seed > 24 && step > 15 && step % 3 === 0) outcomes.push(...(await playRecovery(ctx, chance, model)));
    if (step % 6 > 0) continue;
    const day = chance.day(70);
    const balances = await balancesOn(ctx, envelopes, day);
    for (const id of envelopes)
      assert.deepEqual(totalsOf(balances(id)), figures(model.list, id, day), `${where}; balances on ${day}`);
    if (step !== 18) continue;
    const closing = [chance.pick(envelopes), chance.day(25)] as const;
    assert.ok(await closeThrough(ctx, ...closing), where);
    model.closed.set(...closing);
  }
  return [...outcomes, ...((await lastCheck?.(ctx, model, seed)) ?? [])];
}
