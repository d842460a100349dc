import assert from 'node:assert/strict';
import { test } from 'node:test';
import { lostWords } from './lost-words.ts';

test('the compiler says which words would lose a character', async () => {
  const printed = ['œuvre', 'Łódź', 'привет', 'ﬁn', '→', 'm²', '©️', 'ok✅', '10➡️25'];
  const lost = ['🚀', 'Paris🚄Lyon', '中文', '\uf0d8', '\u{1f86a}'];
  assert.deepEqual(await lostWords([printed.join(' '), lost.join('\n')]), new Set(lost));
});
