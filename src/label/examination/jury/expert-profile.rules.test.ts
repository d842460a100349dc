import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readProfile, typedProfile } from './expert-profile.rules.ts';

const typed = {
  organisation: 'Organisme 1 (fictif)',
  siren: '732 829 320',
  territories: '38, 200040715',
  'expertise-finance': 'yes',
  mandates: 'Minalogic ; 732829320 ; 2019\nUn club',
  funders: '',
  others: '',
};

test('a profile is read, and typed again reads the same', () => {
  const read = readProfile(typed, 'fr');
  assert.ok(read.ok);
  assert.deepEqual(read.value, {
    organisation: 'Organisme 1 (fictif)',
    siren: '732829320',
    territories: ['38', '200040715'],
    expertises: ['finance'],
    ties: [
      { kind: 'past_mandate', name: 'Minalogic', siren: '732829320', until: '2019' },
      { kind: 'past_mandate', name: 'Un club', siren: null, until: null },
    ],
  });
  assert.deepEqual(readProfile(typedProfile(read.value), 'fr'), read);
  const dated = { ...typed, mandates: 'Minalogic ; ; 03/04/2019' };
  const french = readProfile(dated, 'fr');
  assert.equal(french.ok && french.value.ties[0]?.until, '2019-04-03');
  assert.equal(readProfile(dated, 'en').ok, false);
});

test('everything wrong is said at once, each at its field', () => {
  const wrong = { siren: '732829321', territories: '38, 99999', mandates: 'A ; 1', funders: 'B ; ; hier' };
  const read = readProfile(wrong, 'fr');
  assert.ok(!read.ok);
  assert.deepEqual(
    read.refusals.map(({ field, code }) => `${field} ${code}`),
    [
      'organisation ORGANISATION_REQUIRED',
      'siren SIREN_INVALID',
      'territories TERRITORY_UNKNOWN',
      'mandates TIE_INVALID',
      'funders TIE_INVALID',
    ],
  );
});
