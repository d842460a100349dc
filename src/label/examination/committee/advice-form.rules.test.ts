import assert from 'node:assert/strict';
import { test } from 'node:test';
import { adviceWords } from './advice.messages.ts';
import { adviceValues, pointMax, readAdvice } from './advice-form.rules.ts';

const read = (typed: Readonly<Record<string, string>>) =>
  readAdvice((field) => typed[field] ?? '', ['C1', 'C2']);

test('an empty form is an empty draft: no score is no zero', () => {
  const empty = { reason: '', score: null, toArbitrate: 'no' };
  assert.deepEqual(read({}), {
    ok: true,
    value: {
      basedOn: 0,
      text: {
        outcome: null,
        synthesis: '',
        points: [
          { criterion: 'C1', ...empty },
          { criterion: 'C2', ...empty },
        ],
      },
    },
  });
});

test('what is typed is read, and shown again as it was', () => {
  const typed = {
    outcome: 'favourable',
    synthesis: 'Oui.',
    'reason-C1': 'Solide.',
    'score-C1': '0',
    'arbitrate-C1': 'yes',
    'reason-C2': '',
    'score-C2': '100',
    version: '3',
  };
  const done = read(typed);
  assert.ok(done.ok);
  assert.equal(done.value.basedOn, 3);
  assert.equal(done.value.text.points[0]?.score, 0);
  const { version: _, ...shown } = typed;
  assert.deepEqual(adviceValues(done.value.text), shown);
});

test('every fault at once, each at its field', () => {
  const done = read({ 'score-C1': '101', 'score-C2': '7,5', 'reason-C2': 'x'.repeat(pointMax + 1) });
  assert.deepEqual(done.ok ? [] : done.refusals.map((one) => `${one.field} ${one.code}`), [
    'score-C1 SCORE_INVALID',
    'reason-C2 TEXT_TOO_LONG',
    'score-C2 SCORE_INVALID',
  ]);
});

test('a gap of one point is singular', () => {
  assert.deepEqual(
    [adviceWords.gap.fr(1), adviceWords.gap.en(1)],
    ['Écart de 1 point.', 'The scores differ by 1 point.'],
  );
});
