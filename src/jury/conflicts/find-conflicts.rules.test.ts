import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  type CandidatureIdentity,
  type ExpertIdentity,
  findConflicts,
  speaksOfExpert,
} from './find-conflicts.rules.ts';

const expert: ExpertIdentity = {
  name: 'Expert 1 (fictif)',
  organisation: 'Cabinet du Nord (fictif)',
  siren: '732829320',
  territories: ['59350'],
  ties: [],
  served: [{ id: 'jury', name: 'Comité d’experts' }],
};
const candidature: CandidatureIdentity = {
  organisationId: 'digital-grenoble',
  names: ['Grenoble-Alpes Métropole', 'Digital Grenoble'],
  sirens: ['200040715'],
  territories: ['200040715'],
  letters: [{ structure: 'Banque 1 (fictive)', siren: null, promises: true }],
};
const tie = (kind: 'past_mandate' | 'funder' | 'other', name: string, siren: string | null = null) => ({
  ties: [{ kind, name, siren, until: null }],
});

test('strangers have no conflict', () => assert.deepEqual(findConflicts(expert, candidature), []));

// One line per origin (JRY-07), and what looks like one and is none.
const cases: readonly [string, Partial<ExpertIdentity>, string | null][] = [
  [
    'same SIREN under another name',
    { siren: '200040715' },
    'organisation Cabinet du Nord (fictif) (200040715)',
  ],
  [
    'same name, SIREN not known',
    { organisation: 'GRENOBLE ALPES METROPOLE', siren: null },
    'organisation GRENOBLE ALPES METROPOLE',
  ],
  ['lives in a commune of the EPCI', { territories: ['38185'] }, 'territory Grenoble (38185)'],
  [
    'works for the whole department',
    { territories: ['38'] },
    'territory Grenoble-Alpes-Métropole (200040715)',
  ],
  ['the department next door', { territories: ['73'] }, null],
  [
    'held a mandate on the team',
    { served: [{ id: 'digital-grenoble', name: 'Autre nom' }] },
    'past_mandate Autre nom',
  ],
  ['declares a past mandate', tie('past_mandate', 'Digital Grenoble'), 'past_mandate Digital Grenoble'],
  ['their organisation signed a letter', { organisation: 'Banque 1 (fictive)' }, 'letter Banque 1 (fictive)'],
  ['funded by the candidate', tie('funder', 'La Métro', '200040715'), 'funder La Métro (200040715)'],
  ['funded by who promised to support it', tie('funder', 'Banque 1 (fictive)'), 'funder Banque 1 (fictive)'],
  ['a past mandate at a supporter is none', tie('past_mandate', 'Banque 1 (fictive)'), null],
];
for (const [name, change, expected] of cases)
  test(name, () => {
    // Letters and hyphens as the geographic code writes them that year are not the matter here.
    const folded = (text: string) => text.toLowerCase().replace(/[-\s]+/g, ' ');
    const found = findConflicts({ ...expert, ...change }, candidature);
    assert.deepEqual(
      found.map(({ ground, reason }) => folded(`${ground} ${reason}`)),
      expected === null ? [] : [folded(expected)],
    );
  });

test('a candidate names a person or an organisation, with or without its SIREN', () => {
  const named = (name: string, siren: string | null = null) => speaksOfExpert({ name, siren }, expert);
  assert.ok(named('expert 1 (fictif)'));
  assert.ok(named('SAS Cabinet du Nord (fictif)'));
  assert.ok(named('Autrement dit', '732829320'));
  assert.ok(!named('Expert 11 (fictif)'));
});

test('another spelling of an applicant is a conflict, and a doubtful name is none', () => {
  const count = (organisation: string): number =>
    findConflicts({ ...expert, organisation }, { ...candidature, names: ['NeoCime'] }).length;
  assert.deepEqual(['Neo Cime', 'Vélicor (ex-NeoCime)', 'Groupe NeoCime'].map(count), [1, 1, 0]);
});
