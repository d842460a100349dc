import assert from 'node:assert/strict';
import { test } from 'node:test';
import { everyActor } from '#register/actors/model/filters.rules.ts';
import { type LandscapeRow, landscapeBands } from './landscape.rules.ts';

const companies = (count: number, ...domains: string[]): LandscapeRow[] =>
  Array(count).fill({ kind: 'startup', layer: null, domains, subdomains: [] });

function boxes(rows: readonly LandscapeRow[], kept: readonly string[] = []): string[] {
  const [band] = landscapeBands(rows, everyActor, (code) => ({ fr: code, en: code }), kept);
  return band?.boxes.map(({ code, count }) => `${code} ${count}`) ?? [];
}

test('a large sector has a box, even if a larger one has all its companies', () => {
  const rows = [...companies(79, 'software', 'ai'), ...companies(100, 'software'), ...companies(6, 'food')];
  assert.deepEqual(boxes(rows), ['ai 79', 'software 100', 'food 6']);
});

test('a company is in its largest sector, unless a kept finding is about another', () => {
  const rows = [...companies(4, 'security', 'space'), ...companies(20, 'security'), ...companies(6, 'space')];
  assert.deepEqual(boxes(rows), ['security 24', 'space 6']);
  assert.deepEqual(boxes(rows, ['space']), ['space 10', 'security 20']);
});
