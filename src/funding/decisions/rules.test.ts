import assert from 'node:assert/strict';
import { test } from 'node:test';
import { mergedLetter, unknownPlaceholders } from '#intake/public.ts';
import { scaled } from './rules.ts';

test('scaled instalments add up to the amount, and the last one takes the rounding', () => {
  assert.deepEqual(scaled([100n, 100n, 100n], 200n), [66n, 66n, 68n]);
  assert.deepEqual(scaled([5n], 3n), [3n]);
});

test('a letter takes fields in either language, and never merges what a value contains', () => {
  const template = { kind: 'award', body: '{Bénéficiaire} : {amount}, {projet}' };
  const values = { beneficiary: '{montant}', amount: '10 €', project: '$& $1' };
  assert.equal(mergedLetter(template as never, values as never), '{montant} : 10 €, $& $1');
  assert.deepEqual(unknownPlaceholders('{montant} {nom} {nom} {motifs} {constructor}', 'refusal'), [
    '{montant}',
    '{nom}',
    '{constructor}',
  ]);
});
