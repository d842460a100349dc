import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formatAmount } from '#kit/base/money.ts';
import { ok } from '#kit/base/result.ts';
import { memberFields } from './fields.rules.ts';

test('dues are shown like any other amount, and what is shown can be typed back', () => {
  const { show, parse } = memberFields.duesCents;
  for (const lang of ['fr', 'en'] as const)
    for (const cents of [30_000n, 120_000n, 120_050n, 85_000_000n, 120_000_000n]) {
      assert.equal(show(String(cents), lang), formatAmount(cents, lang));
      assert.deepEqual(parse(formatAmount(cents, lang), lang), ok(String(cents)));
    }
  for (const doubtful of ['1.200', '1.200 €', '€0,125']) assert.equal(parse(doubtful, 'en').ok, false);
});
