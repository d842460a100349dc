import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deadlineText } from './deadline.rules.ts';

test('a survey’s deadline names its last minute and the time zone', () => {
  assert.match(deadlineText('2027-02-02', 'fr'), /2027.*23:59.*Paris/);
});
