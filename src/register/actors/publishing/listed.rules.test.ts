import assert from 'node:assert/strict';
import { test } from 'node:test';
import { linesMax, listDigest, listFault } from './listed.rules.ts';

test('a form publishes no more than the lines that it shows', () => {
  const all = Array.from({ length: linesMax + 1 }, (_, rank) => String(rank));
  const shown = all.slice(1);
  assert.equal(listFault(listDigest(shown), shown), null);
  assert.equal(listFault(listDigest(shown), shown.slice(1)), 'LIST_CHANGED');
  assert.equal(listFault(listDigest(all), all), 'LIST_TOO_LONG');
  assert.equal(listFault('', shown), 'LIST_CHANGED');
});
