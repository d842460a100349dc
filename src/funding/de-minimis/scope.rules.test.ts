import assert from 'node:assert/strict';
import { test } from 'node:test';
import { possibleExclusions } from './scope.rules.ts';

test('primary production and aid for going abroad may be outside the general regulation', () => {
  const call = { purpose: 'project', envelope: { axis: 'acceleration' } };
  assert.deepEqual(
    ['01.13', '03.21', '01.61', '02.10', '10.20', null].map((nace) => possibleExclusions(call, nace)),
    [['farming'], ['fishing'], [], [], [], []],
  );
  for (const abroad of [{ purpose: 'event_abroad' }, { envelope: { axis: 'attractiveness' } }])
    assert.deepEqual(possibleExclusions({ ...call, ...abroad }, '01.21'), ['farming', 'export']);
});
