import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isHeldDuring } from './public-team.rules.ts';

test('an application names the roles of its own years', () => {
  const undated = { starts: null, ends: null, attested: null };
  const isNamed = (role: object): boolean => isHeldDuring({ ...undated, ...role }, ['2014-06', '2016']);
  assert.deepEqual([{}, { ends: '2014' }, { starts: '2016-12-31' }].map(isNamed), [true, true, true]);
  assert.deepEqual([{ ends: '2014-05' }, { starts: '2017' }, { attested: '2020' }].filter(isNamed), []);
});
