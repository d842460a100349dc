import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { OfficeApplication } from '../../model/office-application.rules.ts';
import { type HomeDossier, latestDossier, matchApplications } from './office-record.rules.ts';

const name = { fr: 'Capitales', en: 'Capitals' };

function dossier(id: string, more: Partial<HomeDossier> = {}): HomeDossier {
  return {
    candidature_id: id,
    callName: name,
    call_slug: null,
    renews: null,
    isDeleted: false,
    office_slug: null,
    office_record: null,
    decision: null,
    decided_on: null,
    label_from: null,
    label_until: null,
    ...more,
  };
}

function application(slug: string, more: Partial<OfficeApplication> = {}): OfficeApplication {
  return {
    slug,
    title: name,
    call: { slug: 'capitales', name },
    renews: null,
    homeId: null,
    state: 'filed',
    decision: null,
    decidedOn: null,
    until: null,
    steps: [],
    ...more,
  };
}

function pairs(dossiers: HomeDossier[], applications: OfficeApplication[]): string[] {
  return [...matchApplications(dossiers, applications, 'https://office.example')].map(
    ([one, { slug }]) => `${one.candidature_id} ${slug}`,
  );
}

test('of two dossiers for one call, only the uploaded one is chosen', () => {
  const two = [dossier('a'), dossier('b')];
  assert.deepEqual(pairs(two, [application('label')]), []);
  assert.deepEqual(pairs(two, [application('label', { homeId: 'b' })]), ['b label']);
});

test('a label and its renewal each get their dossier', () => {
  const dossiers = [dossier('b', { renews: 'a' }), dossier('a', { decision: 'awarded' })];
  assert.deepEqual(pairs(dossiers, [application('again', { renews: 'label' }), application('label')]), [
    'a label',
    'b again',
  ]);
});

test('a dossier that is deleted, unlinked or for another call is left alone', () => {
  for (const more of [{ isDeleted: true }, { office_slug: '' }, { call_slug: 'autre' }])
    assert.deepEqual(pairs([dossier('a', more)], [application('label')]), []);
});

test('a label’s latest dossier is its last renewal that was neither deleted nor refused', () => {
  const label = dossier('a', { decision: 'awarded' });
  const latest = (more: Partial<HomeDossier>): string =>
    latestDossier(label, [
      dossier('c', { renews: 'b', ...more }),
      dossier('b', { renews: 'a', decision: 'awarded' }),
    ]).candidature_id;
  assert.deepEqual(
    [latest({}), latest({ isDeleted: true }), latest({ decision: 'refused' })],
    ['c', 'b', 'b'],
  );
});
