import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stemOf } from './french-stem.rules.ts';
import { relatedStems } from './related-words.rules.ts';

test('a word finds its twin in the other language, and the name of a field finds its subject', () => {
  const pairs =
    'robotics robotique, robotique robots, robots robotics, robotics robotises, optics optiques, mobility mobilite, semiconducteurs semiconductor';
  for (const [typed = '', text = ''] of pairs.split(', ').map((pair) => pair.split(' ')))
    assert.ok(relatedStems(typed).has(stemOf(text)), `${typed} finds ${text}`);
});

test('a shared beginning is not enough', () => {
  const pairs = 'informatique information, organic organisation, clinique clin, energetique energie';
  for (const [typed = '', text = ''] of pairs.split(', ').map((pair) => pair.split(' ')))
    assert.ok(!relatedStems(typed).has(stemOf(text)), `${typed} does not find ${text}`);
});
