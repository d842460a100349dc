import assert from 'node:assert/strict';
import { test } from 'node:test';
import { defaultPattern, isNumberPattern, nextNumber } from './numbering.rules.ts';

test('the next number follows the highest of its period, whoever typed it', () => {
  assert.equal(nextNumber(defaultPattern, '2026-03-01', []), '2026-001');
  assert.equal(
    nextNumber(defaultPattern, '2026-03-01', ['2026_00045', '2025_300', '2026_2', 'X']),
    '2026-046',
  );
  assert.equal(nextNumber(defaultPattern, '2027-01-04', ['2026_045']), '2027-001');
  assert.equal(nextNumber('DEL{AAAA}{MM}{JJ}-{N}', '2026-03-01', ['DEL20260301_9']), 'DEL20260301-10');
  assert.equal(nextNumber('{NN}/{AAAA}', '2026-03-01', ['07_2026', '30_2025']), '08/2026');
});

test('a pattern has one counter, plain characters, and fits the préfecture’s 15', () => {
  for (const pattern of [defaultPattern, 'DEL{AAAA}{MM}{JJ}-{N}'])
    assert.ok(isNumberPattern(pattern), pattern);
  for (const pattern of ['', '{AAAA}', '{N}-{N}', '{AA}-{N}', '(a+)+{N}', 'DELIBERATION-{AAAA}-{N}'])
    assert.ok(!isNumberPattern(pattern), pattern);
});
