import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type CommitmentProgress, matchReports } from './commitment-report.rules.ts';

function report(id: string, fr: string): CommitmentProgress {
  return {
    id,
    wording: { fr, en: null },
    owner: 'Métropole',
    due: null,
    isPostponed: false,
    outcome: 'kept',
    happened: '2027',
  };
}

test('a report is found by its id, or else by a wording that no other commitment has', () => {
  const owner = 'METROPOLE';
  const matches = matchReports(
    [
      { id: 'imported', key: 'dossier/1/a', wording_fr: 'Ancien texte', owner },
      { id: 'typed', key: null, wording_fr: 'ouvrir le lieu.', owner },
      { id: 'first', key: null, wording_fr: 'Subvention', owner },
      { id: 'second', key: null, wording_fr: 'Subvention', owner },
    ],
    [report('a', 'Nouveau texte'), report('b', 'Ouvrir le lieu'), report('c', 'Subvention')],
  );
  assert.deepEqual(
    [...matches].map(([id, one]) => `${id} ${one.id}`),
    ['imported a', 'typed b'],
  );
});

test('a report’s owner is compared as an organisation', () => {
  const reported = [{ ...report('a', 'Prêter une salle'), owner: 'Banque du Port' }];
  const count = (...owners: string[]) =>
    matchReports(
      owners.map((owner) => ({ id: owner, key: null, wording_fr: 'Prêter une salle', owner })),
      reported,
    ).size;
  assert.deepEqual(
    [
      count('Banque du Port SAS'),
      count('Portalis (ex-Banque du Port)'),
      count('Banque du Nord'),
      count('Banque du Port', 'Banque du Port SA'),
    ],
    [1, 1, 0, 0],
  );
});
