import assert from 'node:assert/strict';
import { test } from 'node:test';
import { shortened } from './text.rules.ts';

test('an excerpt is cut after a word', () => {
  assert.equal(shortened('un deux\ntrois quatre', 15), 'un deux trois…');
});
