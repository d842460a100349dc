import assert from 'node:assert/strict';
import { test } from 'node:test';
import { publicationRefusals } from './engagement-document.rules.ts';

const promise = (fr: string, owner = 'Métropole', publishedAt: Date | null = null) => ({
  id: fr,
  wording: { fr },
  owner,
  publishedAt,
});
const codes = (...args: Parameters<typeof publicationRefusals>) =>
  publicationRefusals(...args).map((one) => one.code);

test('published during the label, with at least one commitment and nobody missing', () => {
  assert.deepEqual(codes('labelled_trial', [promise('a'), promise('b')]), []);
});

test('every fault at once: the state, and each commitment without an owner by its words', () => {
  const refusals = publicationRefusals('expired', [promise('a', ' '), promise('b'), promise('c', '')]);
  assert.deepEqual(refusals, [
    { code: 'NOT_FROM_THIS_STATE' },
    { code: 'NO_OWNER', commitment: 'a', wording: 'a' },
    { code: 'NO_OWNER', commitment: 'c', wording: 'c' },
  ]);
  assert.deepEqual(codes('draft', []), ['NOT_FROM_THIS_STATE', 'NO_COMMITMENT']);
});

test('once more only for what was added since', () => {
  const published = promise('a', 'Métropole', new Date(0));
  assert.deepEqual(codes('labelled_trial', [published]), ['NOTHING_NEW']);
  assert.deepEqual(codes('labelled_trial', [published, promise('b')]), []);
});
