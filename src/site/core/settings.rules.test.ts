import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isOffered, isRoleOffered } from '#kit/context/areas.ts';
import { areasOffOf } from './settings.rules.ts';

test('the areas of a programme are off with it', () => {
  assert.deepEqual(areasOffOf({ runs: ['territory', 'council'], unticked: ['events'] }), [
    'programme',
    'labels',
    'funding',
    'international',
    'events',
  ]);
});

test('an upgraded instance keeps an unticked activity that it uses, until it chooses its areas', () => {
  assert.deepEqual(areasOffOf({ runs: ['territory'] }, ['programme', 'council']), []);
  assert.deepEqual(areasOffOf({ runs: ['programme'], unticked: [] }, ['council']), ['council']);
});

test('a path belongs to the areas of its longest root', () => {
  const state = { areasOff: ['events', 'labels', 'council'] } as const;
  const cases = {
    '/agenda': false,
    '/agenda.ics': false,
    '/territoires/armor/agenda/12?vue=mois#haut': false,
    '/agendas': true,
    '/candidatures/nouvelle': false,
    '/candidatures/armor/dossier': true,
    '/conseil/seances/comite-1': true,
    '/conseil/deliberations.csv': false,
    '/acteurs/agenda': true,
  };
  for (const [path, expected] of Object.entries(cases))
    assert.equal(isOffered(state, { path }), expected, path);
});

test('a committee keeps its roles without a council', () => {
  assert.equal(isRoleOffered({ areasOff: ['council', 'labels'] }, 'council_member'), true);
  assert.equal(isRoleOffered({ areasOff: ['council', 'labels', 'funding'] }, 'council_member'), false);
});
