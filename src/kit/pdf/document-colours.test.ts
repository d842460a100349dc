import assert from 'node:assert/strict';
import { test } from 'node:test';
import { contrast } from '../base/colour.ts';
import { documentColours } from './document-colours.ts';

test('a dark colour is kept as it is, and a pale one is darkened until text and bars can be read', () => {
  assert.partialDeepStrictEqual(documentColours('#7a1f5c'), { deep: '#7a1f5c', bar: '#7a1f5c' });
  for (const colour of ['#ffffff', '#ffe600', '#9fe2bf', '#767676', '#e1000f', '#000000']) {
    const { deep, bar, wash } = documentColours(colour);
    assert.ok(contrast(deep, wash) >= 4.5 && contrast(deep, '#ffffff') >= 4.5, colour);
    assert.ok(contrast(bar, '#ffffff') >= 3, colour);
  }
});
