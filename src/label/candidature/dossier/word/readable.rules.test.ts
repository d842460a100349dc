import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withoutMarks } from './readable.rules.ts';

test('a compared text has its words and its links, and none of the syntax', () => {
  const source = [
    '### Budget',
    '',
    '- **Un** [site](https://lilas.invalid/)',
    '2. Deux',
    '',
    '| **Ressources** | << |',
    '| --- | --- |',
    '|  | 120<br>k€ |',
  ];
  assert.deepEqual(withoutMarks(source.join('\n')).split('\n'), [
    'Budget',
    '',
    '• Un site (https://lilas.invalid/)',
    '2. Deux',
    '',
    'Ressources',
    '– | 120 k€',
  ]);
});
