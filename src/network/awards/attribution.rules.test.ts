import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inGroups } from '../model/size.rules.ts';
import {
  type AwardFacts,
  attribute,
  type LabelledTerritory,
  type StoredAttribution,
} from './attribution.rules.ts';
import { communesMeant } from './place.rules.ts';

function label(slug: string, communes: string[], more: Partial<LabelledTerritory> = {}): LabelledTerritory {
  const title = { fr: `Tech ${slug}, 2026`, en: `Tech ${slug}, 2026` };
  return {
    slug,
    title,
    teamId: slug,
    lastDay: null,
    isThematic: false,
    communes: new Set(communes),
    ...more,
  };
}

const labels = [
  label('alpes', ['38185', '26362']),
  label('alpes-first', ['38185'], { teamId: 'alpes', lastDay: '2020-12-31' }),
  label('armor', ['22113']),
  label('health', ['22113'], { isThematic: true }),
  label('ended', ['59350'], { lastDay: '2024-06-30' }),
];

/** The label, then a question mark for a doubt. */
function outcome(
  listedBy: string[],
  place: string,
  more: Partial<AwardFacts> = {},
  stored: StoredAttribution | null = null,
): string {
  const facts = {
    day: '2026-03-01',
    applicantId: 'company',
    listedBy: new Set(listedBy),
    communes: communesMeant(place, labels),
  };
  const { labelSlug, isDoubtful } = attribute({ ...facts, ...more }, labels, stored);
  return `${labelSlug}${isDoubtful ? '?' : ''}`;
}

test('the applicant comes first, then the SIREN, then the commune', () => {
  assert.equal(outcome(['armor'], 'Lannion', { applicantId: 'alpes' }), 'alpes');
  assert.equal(outcome(['armor'], 'Grenoble'), 'armor');
  assert.equal(outcome([], 'Lannion'), 'armor');
  for (const place of ['GRENOBLE', '38000 Grenoble', 'Grenoble (38)', 'Tech Alpes'])
    assert.equal(outcome([], place), 'alpes', place);
  for (const place of ['Nantes', 'Non renseigné', 'Berlin', ''])
    assert.equal(outcome([], place), 'null', place);
});

test('two directories, namesakes and a wider area are doubts', () => {
  assert.equal(outcome(['armor', 'alpes'], 'Grenoble'), 'null?');
  for (const place of ['Valence', 'Isère', 'Grenoble-Alpes Métropole'])
    assert.equal(outcome([], place), 'null?', place);
});

test('a label takes no award made after its end', () => {
  assert.equal(outcome(['ended'], 'Lille'), 'null');
  assert.equal(outcome(['ended'], 'Lille', { day: '2024-06-30' }), 'ended');
  assert.equal(outcome(['alpes'], '', { day: '2019-01-01' }), 'alpes-first');
});

test('a stored result outlasts a move, and gives way to a stronger basis', () => {
  const bySiren = { labelSlug: 'armor', basis: 'siren' } as const;
  assert.equal(outcome([], 'Grenoble', {}, bySiren), 'armor');
  assert.equal(outcome(['alpes'], '', {}, bySiren), 'armor');
  assert.equal(outcome(['alpes', 'armor'], '', {}, bySiren), 'armor?');
  assert.equal(outcome(['alpes'], '', {}, { labelSlug: 'armor', basis: 'commune' }), 'alpes');
  assert.equal(outcome(['alpes', 'armor'], '', {}, { labelSlug: null, basis: 'office' }), 'null');
  assert.equal(outcome(['alpes'], '', {}, { labelSlug: 'withdrawn', basis: 'office' }), 'alpes');
});

test('what is published is cut by its size in bytes, and by its count', () => {
  assert.deepEqual(inGroups(['é', 'é', 'a', 'a'], 9), [['é'], ['é', 'a'], ['a']]);
  assert.deepEqual(inGroups([1, 2, 3], 100, 2), [[1, 2], [3]]);
});
