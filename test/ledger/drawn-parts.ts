import assert from 'node:assert/strict';
import { applicationsById } from '#funding/applications/queries.ts';
import { balancesOn } from '#funding/ledger/entries.queries.ts';
import { moneyParts } from '#funding/ledger/money.component.tsx';
import { partNames, paymentSchedule } from '#funding/ledger/money.rules.ts';
import { totalsOf } from '#funding/model/accounts.rules.ts';
import { isAward } from '#funding/model/application.rules.ts';
import { stateOf } from '#funding/model/application-state.rules.ts';
import { awardsAsOf } from '#funding/model/position.rules.ts';
import { sumCents } from '#kit/base/money.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { figures, type Model } from './model.ts';

/** On each day of a history and on its eve, a fund's bar and its chart equal the model. Answers the awards' states that it met. */
export async function assertDrawnParts(ctx: Ctx, model: Model, seed: number): Promise<string[]> {
  const { envelopeId, otherId, tranches } = model.ids;
  const all = (await applicationsById(ctx, [...new Set(tranches.map((one) => one.awardId))])).filter(isAward);
  const states: string[] = [];
  for (const day of new Set(model.list.flatMap((one) => [addDays(one.day, -1), one.day]))) {
    const balances = await balancesOn(ctx, [envelopeId, otherId], day);
    for (const id of [envelopeId, otherId]) {
      const where = `seed ${seed}, ${day}`;
      const { authorised, committed, payable, paid } = figures(model.list, id, day);
      const expected = [paid, payable - paid, committed - payable, authorised - committed];
      const bar = moneyParts({ lang: 'fr', totals: totalsOf(balances(id)), of: 'fund' });
      assert.deepEqual(
        bar.map(({ value }) => BigInt(value)),
        expected,
        where,
      );
      assert.ok(Math.min(...bar.map(({ value }) => value)) >= 0, where);

      const awards = awardsAsOf(all, day).filter((one) => one.call.envelope.id === id);
      const { periods, undated } = paymentSchedule(awards, day);
      const drawn = partNames.map((name) => sumCents(periods.map((one) => one[name])));
      assert.deepEqual([...drawn, undated], [...expected.slice(0, 3), 0n], where);
      states.push(...awards.map(stateOf));
    }
  }
  return states;
}
