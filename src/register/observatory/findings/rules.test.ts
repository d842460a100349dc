import assert from 'node:assert/strict';
import { test } from 'node:test';
import { present } from '#kit/base/result.ts';
import { type ChainCounts, chainFinding } from './chain.rules.ts';
import { championsFinding } from './champions.rules.ts';
import { cooperationFinding } from './cooperation.rules.ts';
import { growthFinding } from './growth.rules.ts';
import { bestThree, checkKept } from './kept.rules.ts';
import { type Finding, sentenceOf } from './model/finding.rules.ts';
import { dotsOf } from './model/shown.rules.ts';
import { type Rewording, rewordingOf } from './rewording.rules.ts';

const counted = { day: '2026-11-23', perimeter: { fr: 'Ici', en: 'Here' } };
const only = ([finding]: Finding[]): Finding => present(finding, 'a finding is proposed');
const plain = (text: string | undefined): string | undefined => text?.replace(/\s/g, ' ');
const said = (findings: Finding[]): (string | undefined)[] =>
  findings.map((one) => plain(sentenceOf(one, 'en')));
const spinOffs = (count: number, total: number): Finding =>
  only(cooperationFinding('research', count, total, counted));

function jobs(champions: (number | null)[], others: (number | null)[], isSelected = true): Finding[] {
  const companies = [
    ...champions.map((value) => ({ isChampion: true, value })),
    ...others.map((value) => ({ isChampion: false, value })),
  ];
  return championsFinding('jobs', companies, isSelected ? { fr: 'Top', en: 'Top' } : null, counted);
}

test('champions’ share needs most figures, and more weight than their number', () => {
  assert.deepEqual(said(jobs([20, 20, 20], [10, 10, 10, 10])), ['3 champions hold 60% of known jobs']);
  assert.deepEqual(jobs([10, 10, 10], [10, 10, 10, 10]), []);
  assert.deepEqual(jobs([20, 20, 20], [10, 10, 10, ...Array(6).fill(null)]), []);
  assert.deepEqual(jobs([20, 20, 20, null, null, null], Array(9).fill(1)), []);
  assert.deepEqual(jobs([50, 50], Array(9).fill(1)), []);
  assert.deepEqual(jobs([0, 0, 0], [0, 0, 0]), []);
});

test('without a selection, nobody is called a champion', () => {
  assert.deepEqual(said(jobs([], [...Array(5).fill(15), ...Array(5).fill(5)], false)), [
    'The 5 largest employers in the directory hold 75% of known jobs',
  ]);
  assert.deepEqual(jobs([], [9, 8, 7, 6, 5, 4, 3, 2, 1], false), []);
});

test('a sum says when one company makes over a third of it, and how many are unknown', () => {
  assert.equal(only(jobs([20, 20, 20], [10, 10, 10, 10])).caveat, null);
  assert.equal(
    only(jobs([50, 10, 10], [10, 10, 10, null])).caveat?.en,
    'One company accounts for 50% of these jobs. Known for 6 companies out of 7.',
  );
});

test('growth compares the same companies, in years that the result does not choose', () => {
  const series = (count: number, byYear: Record<number, number>): Map<number, number>[] =>
    Array(count).fill(new Map(Object.entries(byYear).map(([year, value]) => [Number(year), value])));
  const rising = series(5, { 2023: 10, 2025: 12 });
  assert.deepEqual(said(growthFinding([...rising, ...series(1, { 2025: 900 })], counted)), [
    'Jobs at the same 5 companies grew by 20% between 2023 and 2025',
  ]);
  assert.deepEqual(growthFinding(rising.slice(1), counted), []);
  assert.deepEqual(growthFinding(series(5, { 2022: 10, 2023: 20, 2024: 5, 2025: 9 }), counted), []);
  const carried = growthFinding(
    [...series(4, { 2024: 10, 2025: 9 }), ...series(1, { 2024: 10, 2025: 30 })],
    counted,
  );
  assert.match(only(carried).caveat?.en ?? '', /^One company accounts for more than all of the increase/);
});

test('the whole chain is claimed only with three companies in each layer', () => {
  const counts: ChainCounts = {
    companies: 12,
    research: 1,
    support: 0,
    hardware: 3,
    software: 4,
    domain: 3,
    sectors: {},
  };
  const chain = (changes: Partial<ChainCounts>) => said(chainFinding({ ...counts, ...changes }, counted));
  assert.deepEqual(chain({}), ['The whole chain, from research to applications']);
  assert.deepEqual(chain({ research: 0 }), ['The whole chain, from hardware to applications']);
  assert.deepEqual(chain({ domain: 2 }), ['3 companies make hardware and 4 make software']);
  assert.deepEqual(chain({ domain: 2, software: 2 }), []);
});

test('a dot is lit for a small share, and one is not for a large one', () => {
  assert.deepEqual(dotsOf({ count: 16, total: 67 }), { lit: 16, all: 67 });
  assert.deepEqual(
    [3, 999].map((count) => dotsOf({ count, total: 1000 }).lit),
    [1, 99],
  );
});

function wording(fr: string): Rewording | null {
  const read = rewordingOf(spinOffs(10, 40), { fr, en: '' });
  assert.ok(read.ok);
  return read.value;
}

function today(rewording: Rewording | null, ...proposals: Finding[]): string | undefined {
  const row = { key: 'cooperation-research', lastRead: { fr: '', en: '' }, rewording };
  const { finding, withdrawal } = checkKept(row, proposals);
  return withdrawal ?? plain(sentenceOf(present(finding, 'it holds'), 'fr'));
}

test('a reworded sentence follows its figures until its claim changes', () => {
  const own = wording('10 jeunes pousses sur 40, soit 25%, sortent des labos');
  assert.equal(today(own, spinOffs(11, 41)), '11 jeunes pousses sur 41, soit 27 %, sortent des labos');
  assert.equal(today(own, spinOffs(5, 41)), 'changed');
  const elsewhere = { ...spinOffs(10, 40).note, perimeter: { fr: 'Ailleurs', en: 'Elsewhere' } };
  assert.equal(today(own, { ...spinOffs(10, 40), note: elsewhere }), 'changed');
});

test('a quantity in words holds only while no figure changes', () => {
  const own = wording('Un quart sortent des labos');
  assert.equal(today(own, spinOffs(10, 40)), 'Un quart sortent des labos');
  assert.equal(today(own, spinOffs(10, 41)), 'changed');
});

test('a number that the finding does not give is refused, and Totem’s words are no rewording', () => {
  const read = rewordingOf(spinOffs(10, 40), { fr: '10 sur 40', en: '100 spin-offs' });
  assert.deepEqual(!read.ok && read.refusals, [{ lang: 'en', number: '100' }]);
  const ranked = { ...spinOffs(10, 40), sentence: { fr: 'Au 2e rang', en: 'Ranked 2nd' } };
  const first = rewordingOf(ranked, { fr: 'La 1re de France', en: '1st in France' });
  assert.deepEqual(!first.ok && first.refusals.map(({ number }) => number), ['1re', '1st']);
  assert.ok(rewordingOf(ranked, { fr: 'La 2ème de France', en: '' }).ok);
  assert.equal(wording(sentenceOf(spinOffs(10, 40), 'fr')), null);
  assert.equal(wording(''), null);
});

test('a finding that is no longer proposed, or became private, is withdrawn', () => {
  assert.equal(today(null), 'unsupported');
  assert.equal(today(null, { ...spinOffs(10, 40), isPublishable: false }), 'private');
});

test('the first three are publishable, and not all of one kind', () => {
  const of = (key: string, kind: Finding['kind'], isPublishable = true): Finding => ({
    ...spinOffs(3, 4),
    ...{ key, kind, isPublishable },
  });
  const all = [of('a', 'rank', false), of('b', 'rank'), of('c', 'rank'), of('d', 'rank'), of('e', 'chain')];
  assert.deepEqual(
    bestThree(all).map((one) => one.key),
    ['b', 'c', 'e'],
  );
});
