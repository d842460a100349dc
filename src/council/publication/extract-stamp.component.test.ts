import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ProfileName } from '../law/profile.rules.ts';
import type { Deliberation } from '../model/deliberation.rules.ts';
import { stampOf } from './extract.component.ts';
import { type ActPublicity, publishedUnder } from './publicity.rules.ts';

const act = (standing: Deliberation['standing'], profile: ProfileName = 'common') =>
  ({ standing, assembly: { profile } }) as Deliberation;
const nothing: ActPublicity = {
  sentOn: null,
  receivedOn: null,
  receipt: null,
  publishedAt: null,
  author: null,
  transmissions: 0,
  notedAt: null,
};
const author = { name: 'Prénom Nom', capacity: 'président' };
const online = publishedUnder(nothing, author, new Date('2026-11-26T23:30:00Z'));

test('R2131-1 CGCT: author, capacity and day of putting online; what is not recorded has no line', () => {
  assert.deepEqual(stampOf('fr', act('real'), online), [
    // The civil day of Paris, not that of Greenwich.
    { label: 'Mis en ligne', value: 'le 27 novembre 2026' },
    { label: 'Auteur de l’acte', value: 'Prénom Nom, président' },
  ]);
  assert.deepEqual(stampOf('en', act('real'), { ...online, sentOn: '2026-11-28' })?.at(-1), {
    label: 'In effect',
    value: 'since 28 November 2026 (L2131-1 CGCT)',
  });
  assert.deepEqual(stampOf('en', act('real'), nothing), []);
});

test('no stamp on what an account tells, nor on an act that no préfet receives', () => {
  assert.equal(stampOf('fr', act('historical'), nothing), null);
  assert.equal(stampOf('fr', act('real', 'association'), nothing), null);
});
