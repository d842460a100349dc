import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Frozen } from '../../model/deposit-content.rules.ts';
import { compareVersions, isSameVersion } from './compare-versions.rules.ts';

const piece = (sha256: string) => ({ id: sha256, slot: 'deliberation', filename: 'extrait.pdf', sha256 });
const letter = (structure: string, version: number) => ({
  ...{ id: `${structure}-${version}`, structure, version, signedAt: '2026-11-23T09:00:00.000Z' },
  sha256: `${structure}-${version}`,
});
const one: Frozen = {
  answers: [{ question: 'projet', answer: { given: 'Trois axes' } }],
  figures: [{ indicator: 'emplois', figure: { blank: 'Introuvable' } }],
  pieces: [{ slot: 'deliberation', piece: { given: [piece('aa')] } }],
  ...{ waivers: [], letters: [letter('Minalogic', 1), letter('CCI', 1)], commitments: [] },
};

test('a version compared with itself, whatever the order of its keys, is the same', () => {
  const again = JSON.parse(JSON.stringify(Object.fromEntries(Object.entries(one).reverse())));
  assert.ok(isSameVersion(compareVersions(one, again)));
});

test('a replaced piece shows both hashes, a corrected letter both versions, an answer its words', () => {
  const two: Frozen = {
    ...one,
    answers: [{ question: 'projet', answer: { blank: 'Plus d’actualité' } }],
    pieces: [{ slot: 'deliberation', piece: { given: [piece('bb')] } }],
    letters: [letter('MINALOGIC', 2), letter('Hardis', 1)],
  };
  const found = compareVersions(one, two);
  assert.deepEqual(found.answers[0]?.words, [{ kind: 'removed', text: 'Trois axes' }]);
  assert.deepEqual(found.figures, []);
  assert.deepEqual(found.pieces, [
    { key: 'deliberation', before: { given: [piece('aa')] }, after: { given: [piece('bb')] } },
  ]);
  assert.deepEqual(
    found.letters.map((each) => [each.key, each.before?.version ?? null, each.after?.version ?? null]),
    [
      ['minalogic', 1, 2],
      ['hardis', null, 1],
      ['cci', 1, null],
    ],
  );
});

test('another summary is a difference, and the new wording of a count filed by 0.8 is none', () => {
  const summary = { fr: 'Un port ouvert.', en: '' };
  assert.deepEqual(compareVersions(one, { ...one, summary }).summaries, [
    { key: 'summary', before: null, after: summary },
  ]);
  const counted = (given: object) =>
    ({ ...one, figures: [{ indicator: 'emplois', figure: { given } }] }) as Frozen;
  const count = { value: 440, precision: 'more_than', definition: 'territory_jobs' };
  assert.ok(isSameVersion(compareVersions(counted(count), counted({ ...count, isMinimum: true }))));
});
