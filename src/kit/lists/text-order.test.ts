import assert from 'node:assert/strict';
import { test } from 'node:test';
import { textsInOrder } from './text-order.ts';

test('texts are in the same order whatever was sorted before under that name', () => {
  const texts = Array.from({ length: 3000 }, (_one, at) => `${at % 2 ? 'É' : 'e'}tage ${at}`);
  const turns = [
    texts.slice(100),
    texts.filter((_one, at) => at % 3 === 0),
    texts.slice(99),
    texts.slice(0, 600),
    texts,
    texts.slice(0, 12),
  ];
  for (const wanted of turns) {
    const present = new Map(wanted.toReversed().map((text) => [text, null]));
    assert.deepEqual(textsInOrder(present, 'fr', 'floor'), wanted);
  }
});
