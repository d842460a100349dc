import assert from 'node:assert/strict';
import { test } from 'node:test';
import { missingInReview, type ReviewLine, readReview, reasonMost, scoreField } from './review-form.rules.ts';

const scale = { min: 0, max: 5, step: 0.5 };
const read = (values: Record<string, string>) => readReview({ values }, ['C1', 'C2'], scale);

test('only the lines that a form carries are read: a grid, or the one line that saves itself', () => {
  const one = read({ 'version-C2': '3', 'score-C2': '3.5', 'reason-C2': 'Solide' });
  const line = { criterion: 'C2', stance: 'score', score: 70, reason: 'Solide', version: 3 };
  assert.deepEqual(one, { ok: true, value: [line] });
});

test('not to pronounce is said, and is no zero; nothing chosen is neither', () => {
  const both = read({ 'version-C1': '0', 'score-C1': 'none', 'version-C2': '0', 'score-C2': '' });
  assert.ok(both.ok);
  assert.deepEqual(
    both.value.map(({ stance, score }) => [stance, score]),
    [
      ['none', null],
      ['score', null],
    ],
  );
  assert.equal(scoreField({ stance: 'score', score: 0 }, scale), '0');
  assert.equal(scoreField({ stance: 'score', score: null }, scale), '');
  assert.equal(scoreField({ stance: 'none', score: null }, scale), 'none');
});

test('a score off the scale and a reason too long are told together, each at its field', () => {
  const refused = read({
    ...{ 'version-C1': '0', 'score-C1': '6', 'version-C2': '0', 'score-C2': '2.25' },
    'reason-C2': 'x'.repeat(reasonMost + 1),
  });
  assert.deepEqual(refused.ok ? [] : refused.refusals, [
    { field: 'score-C1', code: 'OUT_OF_SCALE' },
    { field: 'score-C2', code: 'OUT_OF_SCALE' },
    { field: 'reason-C2', code: 'REASON_TOO_LONG' },
  ]);
});

const line = (over: Partial<ReviewLine>): ReviewLine => ({
  ...{ criterion: 'C1', stance: 'score', score: 60, reason: 'Parce que' },
  ...over,
});

const cases: readonly (readonly [string, ReviewLine[], string[]])[] = [
  ['nothing at all', [], ['C1 SCORE_MISSING', 'C1 REASON_MISSING']],
  ['a reason without a score', [line({ score: null })], ['C1 SCORE_MISSING']],
  ['a score without a reason', [line({ reason: ' \n' })], ['C1 REASON_MISSING']],
  ['a zero is a score', [line({ score: 0 })], []],
  [
    'not to pronounce wants a reason too',
    [line({ stance: 'none', score: null, reason: '' })],
    ['C1 REASON_MISSING'],
  ],
  ['not to pronounce, with why', [line({ stance: 'none', score: null })], []],
];
for (const [name, lines, missing] of cases) {
  test(`an opinion can be given: ${name}`, () => {
    assert.deepEqual(
      missingInReview(['C1'], lines).map((one) => `${one.criterion} ${one.code}`),
      missing,
    );
  });
}
