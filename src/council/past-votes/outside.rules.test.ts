import assert from 'node:assert/strict';
import { test } from 'node:test';
import { citedOutsideVote } from './outside.rules.ts';

test('an outside vote is cited by its number only if it has one', () => {
  const content = { outcome: 'adopted', for: null, against: null, abstain: null };
  const wording = (number) => citedOutsideVote({ id: '1', content: { ...content, number } }).wording;
  assert.deepEqual(wording(''), { fr: 'délibération adoptée', en: 'resolution adopted' });
  assert.equal(wording('D-41').en, 'resolution no. D-41, adopted');
});
