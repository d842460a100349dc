import assert from 'node:assert/strict';
import { test } from 'node:test';
import { blockTable } from '#kit/blocks/text.ts';
import { valueText } from '#kit/blocks/value.ts';
import { ruledTables } from '#kit/pdf/rich-text-blocks.ts';
import { inThousands, sampleAction, sampleLine, samplePlan } from '../../../../test/harness/sample-plan.ts';
import { planBlock } from './blocks.rules.ts';
import { publicPlan } from './public.rules.ts';
import { planSums } from './sums.rules.ts';

const plain = (text) => text.replace(/\s/g, ' ');

function budgetRows(plan) {
  const { rows } = planBlock('shortBudget', plan, 'fr');
  const text = (cell) => (cell === null ? '–' : typeof cell === 'string' ? cell : valueText(cell, 'fr'));
  return rows.map(({ cells }) => plain(cells.map(text).join(' | ')));
}

test('the budget balances each year, and keeps contributions in kind apart', () => {
  assert.deepEqual(budgetRows(samplePlan), [
    '5 actions | 530 k€ | 960 k€ | 910 k€ | 2,4 M€',
    'Équipe d’animation | 300 k€ | 300 k€ | 300 k€ | 900 k€',
    'Dépenses | 830 k€ | 1,26 M€ | 1,21 M€ | 3,3 M€',
    'La Métropole (à voter) | 300 k€ | 300 k€ | 300 k€ | 900 k€',
    'Entreprises partenaires (promis) | 170 k€ | 380 k€ | 250 k€ | 800 k€',
    'La Région (voté) | 200 k€ | 250 k€ | 250 k€ | 700 k€',
    'L’État (demandé) | 100 k€ | 200 k€ | 200 k€ | 500 k€',
    'Cotisations (prévu) | 60 k€ | 130 k€ | 90 k€ | 280 k€',
    'Financements | 830 k€ | 1,26 M€ | 1,09 M€ | 3,18 M€',
    'Reste à trouver | – | – | 120 k€ | 120 k€',
  ]);
  const { title, caveat } = planBlock('budget', samplePlan, 'fr');
  assert.equal(plain(title), '45 % du budget est promis ou voté');
  assert.match(plain(caveat), /Prêter la Halle des Cimes \(La Métropole, 540 k€, à voter\)/);
  assert.equal(planSums(samplePlan).othersPerEuro?.toFixed(2), '2.53');
});

test('a pledge without a figure is not zero, and leaves no ratio', () => {
  const plan = { ...samplePlan, funding: [...samplePlan.funding, sampleLine('La Ville')] };
  assert.deepEqual(budgetRows(plan).slice(-3), [
    'La Ville (prévu) | – | – | – | non connu',
    'Financements | au moins 830 k€ | au moins 1,26 M€ | au moins 1,09 M€ | au moins 3,18 M€',
    'Reste à trouver | – | – | au plus 120 k€ | au plus 120 k€',
  ]);
  assert.partialDeepStrictEqual(planSums(plan), {
    securedShare: null,
    councilShare: null,
    othersPerEuro: null,
  });
});

test('an amount without years is not spread over them, and a surplus is shown', () => {
  const actions = [sampleAction('Une action', { cost: inThousands(100, 100) })];
  const funding = [sampleLine('La Ville', { amount: { totalCents: 25_000_000, byYear: {} } })];
  assert.deepEqual(budgetRows({ ...samplePlan, years: [2027, 2028], actions, funding }).slice(2), [
    'La Ville (prévu) | – | – | 250 k€ | 250 k€',
    'Financements | non connu | non connu | – | 250 k€',
    'Reste à trouver | au plus 100 k€ | au plus 100 k€ | – | –',
    'Excédent | – | – | – | 50 k€',
  ]);
});

test('the public plan has the same sums, and names no funder who has not promised', () => {
  const shown = publicPlan(samplePlan);
  assert.deepEqual(planSums(shown), planSums(samplePlan));
  assert.doesNotMatch(JSON.stringify(shown.funding), /État|Métropole|Halle/);
  assert.equal(shown.place.provider, null);
});

test('the public plan quotes no finding', () => {
  const finding = { key: 'champions-funds', title: 'Brume a levé 12 M€', isAnswered: false };
  const shown = publicPlan({ ...samplePlan, actions: [sampleAction('Salon', { finding })] });
  assert.doesNotMatch(JSON.stringify(shown), /Brume/);
});

test('many contributions in kind are counted under the budget, and a wide budget keeps readable type', () => {
  const years = Array.from({ length: 10 }, (_, rank) => 2027 + rank);
  const actions = [sampleAction('Une action', { cost: inThousands(...years.map(() => 1200)) })];
  const funding = years.map((year) =>
    sampleLine(`Ville ${year}`, { kind: 'in_kind', amount: inThousands(10) }),
  );
  const block = planBlock('budget', { ...samplePlan, years, actions, funding }, 'fr');
  assert.equal(plain(block.caveat), 'En nature, à part : 10 apports (100 k€).');
  const tables = ruledTables(blockTable(block, 'fr'));
  assert.ok(tables.every(({ fontSize }) => fontSize >= 8.5));
  const heads = tables.flatMap(({ cells }) => cells.filter(({ x, y }) => x > 0 && y === 0));
  assert.deepEqual(
    heads.map(({ runs }) => runs[0].text),
    [...years.map(String), 'Total'],
  );
});

test('an action without dates runs over the years of its costs', () => {
  const actions = [sampleAction('Salon', { cost: inThousands(0, 10, 10) }), sampleAction('Idée')];
  const { items } = planBlock('timeline', { ...samplePlan, actions }, 'fr');
  assert.deepEqual(
    items.map(({ start, end }) => [start, end]),
    [
      ['2028', '2029'],
      [null, null],
    ],
  );
});

test('only money that is said to be secured rests on the team’s word', () => {
  const funding = ['toVote', 'voted'].map((state) => sampleLine(state, { state, isStatedByTeam: true }));
  const { items } = planBlock('funders', { ...samplePlan, funding }, 'fr');
  assert.deepEqual(
    items.slice(0, 2).map(({ note }) => note),
    ['à voter', 'voté, selon l’équipe'],
  );
});
