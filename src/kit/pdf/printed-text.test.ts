import assert from 'node:assert/strict';
import { test } from 'node:test';
import { printedText } from './printed-text.ts';

test('a sign that is left out joins no words, and one with a meaning keeps it', () => {
  const unshown = new Set([...'🚄🚀👩👧佐藤花子']);
  for (const [typed, printed] of [
    ['10➡️25 emplois', '10➡25 emplois'],
    ['solde ➖5 %', 'solde −5 %'],
    ['✅ ❌', '✓ ✗'],
    ['Paris🚄Lyon', 'Paris Lyon'],
    ['🚀 doubler', ' doubler'],
    ['a 👩\u200d👧 b', 'a b'],
    ['Gérante : 佐藤 花子', 'Gérante : …'],
  ])
    assert.equal(printedText(typed, unshown), printed);
});
