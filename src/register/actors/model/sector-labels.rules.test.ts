import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fileLabel, fileLabels } from './sector-filing.rules.ts';
import { namesSector, sectorKey } from './sector-labels.rules.ts';
import { sectorNames, typedSector } from './sector-names.rules.ts';

test('spellings of one sector have one key, and other sectors another', () => {
  const groups = [
    ['FoodTech', 'Food Tech', 'FOOD-TECH', 'foodtechs'],
    ['Sports Tech', 'SportsTech', 'Sportech'],
    ['Réseaux sociaux', 'reseau social'],
    ['Vins & spiritueux', 'Vin et spiritueux'],
    ['Smart cities', 'SmartCity'],
    ['EdTech', 'Education Tech'],
    ['AdTech'],
  ];
  for (const group of groups) assert.equal(new Set(group.map(sectorKey)).size, 1, group[0]);
  assert.equal(new Set(groups.flat().map(sectorKey)).size, groups.length);
});

test('a label is a shipped sector, a new one, or none', () => {
  for (const [text, codes, parent, isDoubtful] of [
    ['PropTech & Real Estate', ['real_estate'], null, false],
    ['Energy/Power', ['energy'], null, false],
    ['Culture et médias', ['culture', 'media'], null, false],
    ['Insurance & Legal', [], 'finance', false],
    ['Logiciel de paie', [], 'hr', false],
    ['Food industry', [], 'food', false],
    ['Assurance santé', [], 'finance', true],
    ['Deep Tech', [], 'other', false],
    ['Office space', [], 'other', true],
    ['Startups', [], null, false],
    ['Autres secteurs', [], null, false],
    ['Non renseigné', [], null, false],
  ] as const)
    assert.deepEqual(fileLabel(text), { codes, parent, isDoubtful }, text);
});

test('among many tags, a rare one gives only its shipped sector', () => {
  const tags = Array.from({ length: 50 }, (_, at) => ({ text: `Santé ${at}`, count: at === 0 ? 9 : 1 }));
  assert.partialDeepStrictEqual(fileLabels(tags, new Map()).slice(0, 2), [
    { parent: 'health' },
    { codes: ['health'], parent: null },
  ]);
});

test('a typed name finds a stored sector before a shipped one', () => {
  const own = (code: string, fr: string) => ({ code, label: { fr, en: fr } });
  const names = sectorNames(
    [own('food.foodtech', 'FoodTech'), own('industry.robotique', 'Robotique')],
    [{ ...own('other.lutherie', 'Lutherie'), into: 'culture' }],
  );
  assert.deepEqual(
    ['food tech', 'Robotique', 'lutheries', 'Recrutement', 'Vannerie'].map((text) =>
      typedSector(text, names),
    ),
    ['food.foodtech', 'industry.robotique', 'culture', 'hr', null],
  );
});

test('a sentence, an address or a business model names no sector', () => {
  const cells = [
    'SaaS, Santé',
    'We sell energy to small firms',
    'https://energy.example',
    'B2B',
    'Nantes',
    '',
  ];
  assert.deepEqual(cells.filter(namesSector), ['SaaS, Santé']);
});
