import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { AnswerBlock } from '../../../model/rich-answer.rules.ts';
import { storedBlock } from './stored-block.rules.ts';

function chart(items: AnswerBlock['fr']['items'], given: Partial<AnswerBlock> = {}): AnswerBlock {
  const texts = { title: 'Fonds', items, definition: 'Levées.', perimeter: 'Isère', source: 'Annuaire' };
  return { id: 'chart-fonds', kind: 'chart', day: '2026-11-23', fr: texts, en: texts, ...given };
}

test('a stored text is printed as it is, and only a stored unit is a unit', () => {
  const item = { label: '2025', text: 'au moins 3,12 Md€', value: 312_000_000_000, note: '' };
  const stored = chart([item, { ...item, unit: 'cents', precision: 'atLeast' }]);
  const value = { precision: 'stored', amount: item.value, text: item.text };
  assert.partialDeepStrictEqual(storedBlock(stored, 'en'), {
    items: [{ value: { ...value, unit: null } }, { value: { ...value, unit: 'cents' } }],
  });
});

test('a count that is off the scale goes under the chart, and an unknown year stays in it', () => {
  const year = { label: '2025', text: '3', value: 3, note: '' };
  const earlier = { label: 'Before 2025', text: '59', value: null, note: '' };
  const unknown = { ...earlier, label: '2026', unit: 'number', precision: 'unknown' } as const;
  for (const stored of [
    chart([earlier, year, unknown], { id: 'chart-creations' }),
    chart([{ ...earlier, precision: 'exact' }, year, unknown]),
  ]) {
    const block = storedBlock(stored, 'en');
    assert.ok(block.kind === 'chart');
    assert.deepEqual(
      block.items.map(({ value }) => value.precision),
      ['stored', 'unknown'],
    );
    assert.equal(block.caveat, 'Before 2025, not drawn: 59.');
  }
});

test('values that cannot be dots are bars', () => {
  const dots = (...values: number[]): AnswerBlock =>
    chart(
      values.map((value) => ({ label: 'n', text: String(value), value, note: '' })),
      { shape: 'dots' },
    );
  assert.partialDeepStrictEqual(storedBlock(dots(16, 67), 'fr'), { shape: 'dots' });
  for (const stored of [dots(3, 0), dots(-1, 4), dots(5, 4), dots(1, 2.5), dots(1)])
    assert.partialDeepStrictEqual(storedBlock(stored, 'fr'), { shape: 'bars' });
});
