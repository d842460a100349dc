import assert from 'node:assert/strict';
import { test } from 'node:test';
import { comparedTexts } from './compared.component.ts';
import { wordImportWords as w } from './messages.ts';
import { withoutMarks } from './readable.rules.ts';

test('a compared picture shows what changed, and never its id', () => {
  const plan = (source: string): string => `![Plan](image:${source})`;
  const compared = (before: string, after: string): string[] =>
    comparedTexts(plan(before), plan(after), {
      read: withoutMarks,
      titleOf: ({ label }) => label,
      lang: 'fr',
    });
  const named = (detail: string): string => `[${w.picture.fr}, Plan, ${detail}]`;
  assert.deepEqual(compared('9baaa4--160mm', 'c01dca--160mm'), [w.onlyBefore.fr, w.onlyAfter.fr].map(named));
  assert.deepEqual(compared('9baaa4--160mm', '9baaa4--85mm'), [160, 85].map(w.width.fr).map(named));
});
