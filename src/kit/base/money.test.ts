import assert from 'node:assert/strict';
import { test } from 'node:test';
import { decimalEuros, formatAmount, readAmount } from './money.ts';

test('an amount is read as French and English people type it', () => {
  for (const typed of [
    '1 234,5',
    '1234.50',
    '1,234.50',
    '1.234,50',
    '1\u202f234,50 €',
    '€1,234.50',
    '1234,50 EUR',
    '1234,5 euros',
    '1,2345 k€',
  ])
    assert.deepEqual(readAmount(typed), { ok: true, value: 123_450n }, typed);
  assert.deepEqual(readAmount('1,200,000'), { ok: true, value: 120_000_000n });
  assert.deepEqual(readAmount(' '), { ok: true, value: null });
});

test('what could be read in two ways is refused, with its reason', () => {
  for (const [reason, all] of Object.entries({
    AMOUNT_DECIMALS: ['1,234', '12.000', '1 000,005', '0,0001'],
    AMOUNT_NEGATIVE: ['-5', '−5 €', '(5)', '5-'],
    AMOUNT_CURRENCY: ['$5', '5 USD', '5 £', 'chf 5'],
    AMOUNT_INVALID: ['douze', '1e3', '12 50', '12€50', '1,2 T€', '1,234,56', '€', '9'.repeat(14)],
  }))
    for (const typed of all) assert.deepEqual(readAmount(typed), { ok: false, refusals: [reason] }, typed);
});

test('less than a euro keeps its sign', () => {
  assert.equal(decimalEuros(-5n), '-0.05');
  assert.equal(formatAmount(-50n, 'en'), '-€0.50');
});
