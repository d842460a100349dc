import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isDeclaration } from '#register/actors/core/actor.rules.ts';
import { withBuiltIn } from '#register/actors/figures/built-in.rules.ts';
import { countDifferent } from '#register/actors/figures/data/agreement.rules.ts';
import { combineFigures } from '#register/actors/figures/data/figures.rules.ts';
import { whyShown } from '#register/actors/figures/data/why-shown.rules.ts';
import { isHeadline } from '#register/actors/figures/headline.rules.ts';
import { latestKnownTotal } from '#register/actors/figures/latest.rules.ts';
import { defaultYear, quoted, totalsOf } from '#register/actors/figures/totals.rules.ts';
import { headlineOf, headlineText } from '#register/directory/profile/company-figures.rules.ts';
import { keyFigures } from '#register/directory/profile/key-figures.rules.ts';
import { leadingSectors } from './leading-sectors.rules.ts';

const indicators = withBuiltIn([]);
const source = { slug: 'list', title: 'List', publisher: 'Team' };

/** A text is a figure in words. */
function company(headcounts: Record<number, number | string>, activeUntil: string | null = null) {
  const figures = Object.entries(headcounts).map(([period, value], rank) => ({
    id: period,
    code: 'effectif',
    type: 'headcount',
    period,
    content:
      typeof value === 'number' ? { is: 'number', number: String(value) } : { is: 'words', words: value },
    source,
    mark: 'S',
    readOn: '2026-01-01',
    rank,
  }));
  return { ...combineFigures([], figures), figures, activeUntil };
}

test('a company counts once, at its exact headcount or at the lower end of its bracket', () => {
  const cases = [
    [company({ 2025: '11-50 employees' }), null, '11'],
    [company({ 2024: '51-200', 2025: 23 }), '23', '23'],
    [company({ 2024: 23, 2025: '11-50' }), '23', '23'],
    [company({ 2020: 5, 2025: '51-200' }), '5', '51'],
    [company({ 2020: 300, 2025: '11-50' }), '300', '11'],
    [company({ 2024: '10 à 19', 2025: 'env. 40' }), null, '10'],
    [company({ 2024: '11-50' }, '2025'), null, null],
    [company({ 2027: '11-50' }), null, null],
  ];
  for (const [one, exact, atLeast] of cases) {
    const total = latestKnownTotal([one], indicators[0], 2026);
    assert.deepEqual([total.sum, quoted(total).sum], [exact, atLeast]);
  }
});

test('a later year with three figures does not replace one with three hundred brackets', () => {
  const many = Array.from({ length: 300 }, () => company({ 2025: '2-10' }));
  for (const year of [2026, 2029]) {
    const totals = totalsOf([...many, ...[1, 2, 3].map((count) => company({ [year]: count }))], indicators);
    assert.partialDeepStrictEqual(totals[0], { sum: null, withBrackets: { sum: '600', inBrackets: 300 } });
    assert.equal(defaultYear(totals, indicators, year), 2025);
  }
});

test('a key figure covers a fifth of the companies; rounds, a hundredth or thirty', () => {
  const cases = [
    ['headcount', 200, 1000],
    ['round', 10, 1000],
    ['round', 30, 100_000],
  ];
  for (const [type, known, companies] of cases) {
    assert.equal(isHeadline(type, { known, companies }), true);
    assert.equal(isHeadline(type, { known: known - 1, companies }), false);
  }
});

test('small sectors are grouped, and an organisation counts once among them', () => {
  const counts = { a: 1, b: 2, c: 4, 'c.big': 3, 'c.small': 1, d: 1, e: 1, f: 1 };
  const lines = Object.entries(counts).map(([key, count]) => ({ key, count, label: { fr: key, en: key } }));
  const rows = [['a', 'd', 'e'], ['f', 'c'], ['b']].map((codes) => ({ codes, count: 2 }));
  const { leading, others } = leadingSectors(lines, rows);
  assert.deepEqual([leading.map((one) => one.key), others.count], [['c', 'c.big', 'b'], 4]);
  assert.equal(leadingSectors(lines.slice(0, 5), rows).others, null);
});

test('cards and profiles show the headcount that the total counts', () => {
  const cases = [
    [{ 2024: 2, 2025: '11-50' }, '11–50', '2025'],
    [{ 2025: '250 et plus', 2024: '11-50' }, '250+', '2025'],
    [{ 2024: 23, 2025: '11-50' }, '23', '2024'],
    [{ 2024: '51-200', 2025: 23 }, '23', '2025'],
    [{ 2025: 2, 2027: '11-50' }, '2', '2025'],
  ];
  for (const [headcounts, value, note] of cases) {
    const one = company(headcounts);
    const headline = headlineOf(one.facts, 'headcount', '2026-06-01');
    assert.partialDeepStrictEqual(headlineText(headline, 'fr'), { value, note, growth: null });
    assert.equal(keyFigures(one.facts, [], '2026-06-01', 'fr')[0].value, value);
    assert.equal(String(headline.quantity), quoted(latestKnownTotal([one], indicators[0], 2026)).sum);
  }
});

test('headcounts disagree only if no number fits both', () => {
  const cases = [
    [[23, '11-50'], 1],
    [['11-50 employees', '11 à 50 salariés'], 1],
    [['10-19', '11-50'], 1],
    [[62, '11-50', '11 à 50'], 2],
    [['2-10', '11-50'], 2],
    [[23, '11-50', 24], 2],
  ];
  for (const [values, different] of cases) {
    const figures = values.map((value, rank) => ({
      ...company({ 2025: value }).figures[0],
      id: String(rank),
      rank,
    }));
    const { years } = combineFigures([], figures);
    const [total] = totalsOf([{ years, activeUntil: null }], indicators);
    assert.equal(quoted(total).contested, different - 1);
    assert.equal(countDifferent(figures, 'headcount'), different);
    assert.equal(whyShown(years[0].shown[0], years[0].competing, 'headcount') === 'agreed', different === 1);
  }
});

test('a company’s accepted correction is no disagreement, until a later source differs', () => {
  const [listed] = company({ 2025: 23 }).figures;
  const [told] = company({ 2025: 30 }).figures;
  const source = { ...told.source, [isDeclaration]: true };
  const own = { ...told, id: 'own', mark: 'S', readOn: '2026-06-01', source };
  for (const [readOn, contested, because] of [
    ['2026-01-01', 0, 'declared'],
    ['2026-09-01', 1, 'mark'],
  ]) {
    const { years } = combineFigures([], [{ ...listed, mark: 'P', readOn }, own]);
    assert.equal(quoted(totalsOf([{ years, activeUntil: null }], indicators)[0]).contested, contested);
    assert.equal(whyShown(years[0].shown[0], years[0].competing, 'headcount'), because);
  }
});
