import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ActorClues, KnownActor } from './known-actor.rules.ts';
import { ActorIndex } from './name-index.rules.ts';

function actor(slug: string, name: string, more: Partial<KnownActor> = {}): KnownActor {
  const names = [name, ...(more.names ?? [])];
  return {
    id: slug,
    slug,
    state: 'listed',
    name,
    sirens: [],
    aliases: [],
    communeCode: null,
    ...more,
    names,
  };
}

const index = new ActorIndex([
  actor('orvalys', 'Orvalys', {
    names: ['Capteurs du Vercors'],
    sirens: ['997130018'],
    websites: ['https://www.orvalys.example/fr'],
  }),
  actor('talvenor', 'Talvenor', { websites: ['https://talvenor.example'] }),
  actor('talvenor-2', 'Talvenor', { websites: ['https://www.linkedin.com/company/talvenor'] }),
  actor('bremontel', 'Brémontel SAS', { websites: ['https://gmail.com'] }),
  actor('bremontel-2', 'Brémontel SARL'),
  actor('labo', 'Labo Arvelle', { websites: ['https://campus.example/labos/arvelle'] }),
  actor('ancienne', 'Ancienne', { state: 'archived', websites: ['https://ancienne.example'] }),
]);
const contacts = new Map([
  ['lise@gmail.com', ['orvalys']],
  ['malo@gmail.com', ['orvalys', 'labo']],
]);

/** The slug, or the candidates after a question mark. */
const cases: readonly (readonly [ActorClues, string])[] = [
  [{ name: 'ORVALYS sas' }, 'orvalys'],
  [{ name: 'capteurs du vercors' }, 'orvalys'],
  [{ name: 'Autre nom', siren: '997 130 018' }, 'orvalys'],
  [{ name: '997130018' }, 'orvalys'],
  [{ name: 'Autre nom', website: 'orvalys.example' }, 'orvalys'],
  [{ name: 'https://orvalys.example' }, 'orvalys'],
  [{ email: 'Lise@gmail.com' }, 'orvalys'],
  [{ name: 'Orvalys Industrie', email: 'paul@orvalys.example' }, 'orvalys'],
  [{ name: 'Sans rapport', email: 'paul@orvalys.example' }, '? orvalys'],
  [{ name: 'Orvalys', siren: '997130026' }, '? orvalys'],
  [{ email: 'malo@gmail.com' }, '? labo orvalys'],
  [{ name: 'Talvenor' }, '? talvenor talvenor-2'],
  [{ name: 'talvenor' }, '? talvenor talvenor-2'],
  [{ name: 'Talvenor', email: 'zoe@talvenor.example' }, 'talvenor'],
  [{ name: 'Talvenor (/acteurs/talvenor-2)' }, 'talvenor-2'],
  [{ name: 'Brémontel' }, '? bremontel bremontel-2'],
  [{ name: 'bremontel sarl' }, 'bremontel-2'],
  [{ website: 'campus.example/labos/arvelle/' }, 'labo'],
  [{ email: 'zoe@campus.example' }, '?'],
  [{ email: 'zoe@gmail.com' }, '?'],
  [{ website: 'https://www.linkedin.com/company/autre' }, '?'],
  [{ name: 'Ancienne', website: 'ancienne.example' }, '?'],
  [{}, '?'],
];

test('an organisation is found by any clue that is its alone, and several give a question', () => {
  for (const [clues, expected] of cases) {
    const { actor: found, candidates } = index.find(clues, contacts);
    const said = found?.slug ?? ['?', ...candidates.map(({ slug }) => slug)].join(' ');
    assert.equal(said, expected, JSON.stringify(clues));
  }
});
