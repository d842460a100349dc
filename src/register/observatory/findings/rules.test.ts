import assert from 'node:assert/strict';
import { test } from 'node:test';
import { present } from '#kit/base/result.ts';
import { dotsOf } from '#kit/blocks/dots.ts';
import { type ChainCounts, chainFinding } from './chain.rules.ts';
import { championsFinding } from './champions.rules.ts';
import { cooperationFinding } from './cooperation.rules.ts';
import { growthFinding } from './growth.rules.ts';
import { bestThree, checkKept, figuresOf, saysOtherwise } from './kept.rules.ts';
import { type Finding, sentenceOf } from './model/finding.rules.ts';
import { remarkText } from './model/shown.rules.ts';
import { type Title, titleFaults, titleOf } from './title.rules.ts';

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

test('naming the leading companies as champions is no change, unless a figure moves', () => {
  const leading = Array(5).fill(15);
  const others = Array(5).fill(5);
  const unnamed = only(jobs([], [...leading, ...others], false));
  const lastRead = {
    fr: sentenceOf(unnamed, 'fr'),
    en: sentenceOf(unnamed, 'en'),
    figures: figuresOf(unnamed),
  };
  assert.equal(saysOtherwise(only(jobs(leading, others)), lastRead, 'fr'), false);
  assert.equal(saysOtherwise(only(jobs(leading, [...others, 5])), lastRead, 'fr'), true);
});

test('a sum says when one company makes over a third of it, and how many are unknown', () => {
  assert.equal(only(jobs([20, 20, 20], [10, 10, 10, 10])).caveat, null);
  assert.equal(
    only(jobs([50, 10, 10], [10, 10, 10, null])).caveat?.en,
    'One company accounts for 50% of the total of 100. Known for 6 companies out of 7.',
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

const titled = (fr: string): Title => present(titleOf(spinOffs(10, 40), { fr, en: '' }), 'it is typed');

function today(title: Title | null, proposal?: Finding, typed = ''): string | undefined {
  const row = { key: 'cooperation-research', lastRead: { fr: typed, en: '' }, title };
  const { finding, withdrawal } = checkKept(row, proposal ? [proposal] : []);
  return withdrawal ?? plain(sentenceOf(present(finding, 'it holds'), 'fr'));
}

const statement = (count: number): string =>
  `${count} entreprises sont issues d’un laboratoire ou d’une école`;

test('a title follows its inserted figures until the claim changes, and then the statement is alone', () => {
  const own = titled('{count} jeunes pousses sur {total}, soit {share}');
  assert.equal(today(own, spinOffs(11, 41)), '11 jeunes pousses sur 41, soit 27 %');
  assert.equal(today(own, spinOffs(5, 41)), statement(5));
  const elsewhere = { ...spinOffs(10, 40).note, perimeter: { fr: 'Ailleurs', en: 'Elsewhere' } };
  assert.equal(today(own, { ...spinOffs(10, 40), note: elsewhere }), statement(10));
});

test('the statement and its caveat follow a title, in the language that has one', () => {
  const row = { key: 'cooperation-research', lastRead: { fr: '', en: '' }, title: titled('Nos labos') };
  const finding = present(checkKept(row, [spinOffs(10, 40)]).finding, 'it holds');
  assert.match(remarkText(finding, 'fr'), /^10 entreprises sont issues .*\. Soit 25.*C’est un minimum/);
  assert.equal(remarkText(finding, 'en'), remarkText(spinOffs(10, 40), 'en'));
});

test('a quantity in words holds only while no figure changes', () => {
  const own = titled('Un quart sortent des labos');
  assert.equal(today(own, spinOffs(10, 40)), 'Un quart sortent des labos');
  assert.equal(today(own, spinOffs(10, 41)), statement(10));
});

test('a typed number is refused, even one that the finding gives, and so is an unknown name', () => {
  const faults = (fr: string): string[] =>
    titleFaults(spinOffs(10, 40), { fr, en: '' }).map(({ code, text }) => `${code} ${text}`);
  assert.deepEqual(['dans 10 pays', '85,8 Md€', '€45.4bn', 'La 1re', '{count}0'].flatMap(faults), [
    'TYPED_NUMBER 10',
    'TYPED_NUMBER 85,8',
    'TYPED_NUMBER 45.4bn',
    'TYPED_NUMBER 1re',
    'TYPED_NUMBER 0',
  ]);
  assert.deepEqual(['{rank}', '{constructor}', '{count'].flatMap(faults), [
    'UNKNOWN_FIGURE {rank}',
    'UNKNOWN_FIGURE {constructor}',
    'UNKNOWN_FIGURE {',
  ]);
  assert.deepEqual(faults('{count} pépites du Next40'), []);
  assert.equal(titleOf(spinOffs(10, 40), { fr: ' ', en: '' }), null);
});

test('a sentence reworded in release 0.11 is a title only while it reads as it was typed', () => {
  const stored = (fr: string): Title => ({
    sentence: { fr, en: null },
    isFixed: false,
    basis: '["2","Ici",false]',
  });
  const guessed = stored('{count} pépites, dans {count} pays');
  const typed = '10 pépites, dans 10 pays';
  assert.equal(today(guessed, spinOffs(10, 41), typed), typed);
  assert.equal(today(guessed, spinOffs(11, 41), typed), statement(11));
  assert.equal(today(stored('40 Md€ levés'), spinOffs(10, 40), '40 Md€ levés'), statement(10));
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
