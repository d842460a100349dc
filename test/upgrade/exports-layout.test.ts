import assert from 'node:assert/strict';
import { test } from 'node:test';
import { jsonLayout, type Layout, layoutBreaks } from './exports/layout.ts';

test('only an addition at the end of a list passes', () => {
  const layout = (keys: string, en = 'Jobs'): Layout =>
    jsonLayout({ figures: [...keys].map((key) => ({ key, definition: { en } })) });
  const passes = (today: Layout): boolean => layoutBreaks(layout('ab'), today).length === 0;
  assert.deepEqual(
    ['ab', 'abc', 'acb', 'ba', 'a'].filter((keys) => passes(layout(keys))),
    ['ab', 'abc'],
  );
  assert.equal(passes(layout('ab', 'Local jobs')), false);
});
