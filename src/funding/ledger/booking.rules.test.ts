import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Chance } from '../../../test/ledger/chance.ts';
import { figures, Model } from '../../../test/ledger/model.ts';
import { someIds } from '../../../test/ledger/some-books.ts';
import { balancesOf, totalsOf } from '../model/accounts.rules.ts';
import { linesOf, moves } from '../model/entry.rules.ts';
import { bookEntries } from './booking.rules.ts';

test('FND-09, FND-12: in 2,000 random histories the rules decide as the model does, and the books sum to zero', () => {
  const kinds = new Set<string>();
  for (let seed = 1; seed <= 2000; seed++) {
    const [chance, model] = [new Chance(seed), new Model(someIds())];
    const envelopes = [model.ids.envelopeId, model.ids.otherId];
    const books = { balances: new Map<string, bigint>(), closedThrough: model.closed };
    for (let step = 1; step <= 30; step++) {
      if (step === 18) model.closed.set(chance.pick(envelopes), chance.day(25));
      const one = chance.posting(model);
      if (!model.follows(one)) continue;
      const taken = bookEntries(books, [one]).length === 0;
      assert.equal(taken, model.affords(one), `seed ${seed}, step ${step}`);
      if (!taken) continue;
      model.list.push({ ...one, id: one.key });
      model.approved.add(one.key);
      kinds.add(one.kind);
    }
    for (const id of envelopes) {
      const balances = balancesOf(model.list.flatMap(linesOf).filter((line) => line.envelopeId === id));
      const [is, where] = [totalsOf(balances), `seed ${seed}`];
      assert.deepEqual(is, figures(model.list, id), where);
      assert.ok(is.authorised >= is.committed && is.committed >= is.payable && is.payable >= is.paid, where);
      assert.ok(Object.values(balances).reduce((sum, cents) => sum + cents) === 0n, where);
      for (const [account, cents] of Object.entries(balances))
        assert.equal(books.balances.get(`${id} ${account}`) ?? 0n, cents, where);
    }
  }
  // Only an import posts a past payment: see past.story.test.ts.
  assert.equal(kinds.add('past_payment').size, Object.keys(moves).length);
});
