import assert from 'node:assert/strict';
import { test } from 'node:test';
import { glossarySubjects } from '../glossary/subjects.rules.ts';
import { documentOf, indexDocuments, searchItems, searchRanks } from './list-search.rules.ts';
import { markExcerpt, markMatches } from './marks.rules.ts';

const companies = Object.entries({
  'Air Alpin': 'Un réseau de biogaz pour les usines',
  Bravo: 'AI for the recycling of waste',
  Kilo: 'Collecte des déchets',
  Delta: 'Une solution de paiement',
  Tango: 'Payroll for restaurants',
  Foxtrot: 'Drones that inspect real estate',
  Sierra: 'A real wine estate',
  Zulu: 'Indoor location of tools',
  Juliet: 'Location de bateaux',
  Oscar: 'Mobile games',
  Victor: 'Mobilisation des bénévoles',
  Yankee: 'Clean water for farmers',
});
const documents = companies.map(([name, text], at) =>
  documentOf({ names: [name], texts: [text], town: 'Brest' }, at),
);
const names = companies.map(([name]) => name);
const index = indexDocuments(documents);

const searches: readonly (readonly [query: string, full: string[], partial: string[]])[] = [
  ['recyclage des déchets', ['Bravo'], ['Kilo']],
  ['recylage', [], ['Bravo']],
  ['AI', ['Bravo'], ['Air Alpin']],
  ['intelligence artificielle', ['Bravo'], []],
  ['eau', ['Yankee'], []],
  ['paie', ['Tango'], []],
  ['Air AL', ['Air Alpin'], []],
  ['gaz', ['Air Alpin'], []],
  ['farm', ['Yankee'], []],
  ['immobilier', ['Foxtrot'], []],
  ['rental', ['Juliet'], []],
  ['companies that make drones', ['Foxtrot'], []],
  ['je cherche une entreprise qui fabrique des drones', ['Foxtrot'], []],
  ['who can recycle my waste?', ['Bravo'], ['Kilo']],
  ['je cherche la paie pour mon restaurant', ['Tango'], []],
  ['mobilisation', ['Victor'], []],
  ['drones Brest', ['Foxtrot'], []],
  ['foxtrto', [], ['Foxtrot']],
  ['solution zqxw', [], []],
];
for (const [query, full, partial] of searches)
  test(`full and partial matches of « ${query} »`, () =>
    assert.deepEqual(searchItems(names, index, query), { full, partial }));

test('documents that have left the index change no order, and a page is the start of the whole list', () => {
  const many = Array.from({ length: 300 }, (_, at) =>
    documentOf({ names: [], texts: [['boat', 'bateau', 'drone'][at % 3], 'x '.repeat(at % 17)] }, at),
  );
  const gone = many.filter(({ rank }) => rank > 9 && rank % 3 < 2);
  const changed = indexDocuments(many);
  assert.deepEqual(
    searchRanks(changed, 'boat', { limit: 7 }).full,
    searchRanks(changed, 'boat').full.slice(0, 7),
  );
  changed.put(gone.map((one) => ({ ...one, listed: false })));
  const fresh = indexDocuments(many.filter((one) => !gone.includes(one)));
  assert.deepEqual(searchRanks(changed, 'boat drone'), searchRanks(fresh, 'boat drone'));
});

test('translations and phrases are marked, and the text is kept whole', () => {
  const text = 'L’IA <b>& l’air des pompes à chaleur';
  const parts = markMatches(text, 'AI heat pump');
  assert.equal(parts.map((part) => part.text).join(''), text);
  assert.deepEqual(
    parts.filter((part) => part.isMarked).map((part) => part.text),
    ['IA', 'pompes à chaleur'],
  );
});

test('every line of the glossary has both languages', () => {
  const lines = glossarySubjects.flatMap((text) => text.trim().split('\n'));
  assert.deepEqual(
    lines.filter((line) => !/^[^=>]+ = [^=>]+(?: > [^=>]+)?$/.test(line)),
    [],
  );
});

const filler = 'Notre équipe accompagne chaque projet depuis vingt ans. '.repeat(20);

function fullMatches(query: string, ...texts: string[]): number[] {
  return searchRanks(
    indexDocuments(texts.map((text, at) => documentOf({ names: [], texts: [text] }, at))),
    query,
  ).full;
}

test('a stem, the end of another word, or a phrase in pieces is no full match', () => {
  assert.deepEqual(fullMatches('électronique', 'Un faisceau d’électrons', 'Optoélectronique'), [1]);
  assert.deepEqual(fullMatches('santé', 'Une demande croissante', 'La télésanté'), [1]);
  assert.deepEqual(fullMatches('disposition', 'A device'), []);
  assert.deepEqual(
    fullMatches('impression 3D', `Une impression. ${filler} En 3D.`, `${filler} Impression métal en 3D`),
    [1],
  );
});

test('a phrase, a repeated word and an early word come first', () => {
  assert.deepEqual(
    fullMatches('silicon photonics', 'Silicium | Photonique', `${filler} Photonique sur silicium`),
    [1, 0],
  );
  const texts = [`${filler} Vaccin.`, `Vaccin. ${filler}`, `Vaccin. ${filler} Ces vaccins.`];
  assert.deepEqual(fullMatches('vaccine', ...texts), [2, 1, 0]);
});

test('every beginning of a name finds it, as a partial match if it is a known word', () => {
  const all = [
    'STMicroelectronics',
    'Iadys',
    'Série Alpha',
    'Qui Fait Quoi',
    'L’Eau de Là',
    'C.E.A. Tech',
    'Studio 3 60',
    'A&B Labs',
  ];
  const named = indexDocuments(all.map((name, at) => documentOf({ names: [name], texts: [] }, at)));
  const missed = all.flatMap((name, at) =>
    [...name]
      .map((_, end) => name.slice(0, end + 1))
      .filter((typed) => !searchRanks(named, typed).full.includes(at)),
  );
  assert.deepEqual(missed, ['Ia']);
  assert.deepEqual(searchRanks(named, 'Ia').partial, [1]);
});

test('an excerpt is a few lines around the best passage', () => {
  const parts = markExcerpt(
    `Du silicium. ${filler} La photonique sur silicium. ${filler}`,
    'silicon photonics',
  );
  assert.match(parts.map((part) => part.text).join(''), /^….{20,45}photonique sur silicium.{80,130}…$/);
});
