import assert from 'node:assert/strict';
import { test } from 'node:test';
import { paymentKind } from './rules.ts';

test('a later payment is the balance only if it leaves nothing to pay', () => {
  const earlier = [{ rank: 1, cents: 700_000, paidOn: '2026-03-02', mandate: null }];
  assert.equal(paymentKind({ awardedCents: 1_000_000, earlier: [] }, 700_000n), 'first');
  assert.equal(paymentKind({ awardedCents: 1_000_000, earlier }, 299_999n), 'later');
  assert.equal(paymentKind({ awardedCents: 1_000_000, earlier }, 300_000n), 'last');
});
