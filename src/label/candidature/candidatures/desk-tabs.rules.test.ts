import assert from 'node:assert/strict';
import { test } from 'node:test';
import { roomsOf } from './desk-tabs.rules.ts';

test('a file leads to the pages that exist where it stands', () => {
  const always = ['desk', 'completeness', 'requests', 'waivers', 'proposal'];
  const more = (state: Parameters<typeof roomsOf>[0]) =>
    roomsOf(state).filter((one) => !always.includes(one));
  assert.deepEqual(more('filed'), []);
  assert.deepEqual(more('co_construction'), ['visits']);
  assert.deepEqual(more('advised'), ['visits', 'decision']);
  assert.deepEqual(more('in_audit'), ['visits', 'decision', 'audit']);
  assert.deepEqual(more('back_in_play'), ['visits', 'decision', 'audit', 'label']);
});
