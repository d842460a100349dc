import assert from 'node:assert/strict';
import { test } from 'node:test';
import { territoryCount } from './succession.rules.ts';

test('a territory counts once, until the day another succeeds it', () => {
  const starts = [
    { slug: 'bocage', territoryId: 'a', since: '2014', succeededOn: '2019-04-01' },
    { slug: 'gave-2014', territoryId: 'b', since: '2014' },
    { slug: 'gave-2016', territoryId: 'b', since: '2016' },
    { slug: 'unlinked', territoryId: null, since: '2014' },
  ];
  assert.equal(territoryCount(starts, starts, '2019-03-31'), 3);
  assert.equal(territoryCount(starts, starts, '2019-04-01'), 2);
});
