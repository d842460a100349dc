import assert from 'node:assert/strict';
import { test } from 'node:test';
import { describeField } from './describe.ts';

const label = { fr: 'Texte', en: 'Text' };

/** The numbers that the refusal states, or null for an accepted text. */
function refusal(type: 'long' | 'markdown', text: string): number[] | null {
  const read = describeField({ key: 'text', type, label, max: 10 }).parseAnswer(text, 'fr');
  return read.ok ? null : read.refusals[0].message.fr.match(/\d+/g).map(Number);
}

test('a refusal gives the limit and the length, which for Markdown is what a reader sees', () => {
  assert.deepEqual(refusal('long', '**dix signes**'), [10, 14]);
  assert.equal(refusal('markdown', '**dix signes**'), null);
  assert.deepEqual(refusal('markdown', '**onze signes**'), [10, 11]);
});

test('an address cannot make a stored text of any size', () => {
  assert.deepEqual(refusal('markdown', `[a](/${'b'.repeat(5000)})`), [10, 5006]);
});
