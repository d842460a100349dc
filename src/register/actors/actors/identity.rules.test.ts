import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readWebsite } from '#kit/base/web-address.ts';
import { isNoName, splitFormerNames } from '#sirene/public.ts';
import { scoreIdentityPairs } from '../../../../bench/identity-pairs.ts';
import { sharedData } from '../../../../test/harness/shared-data.ts';
import {
  compareIdentities,
  compareOrganisations,
  type Identity,
  identityKeys,
  identityOf,
  soughtKeys,
} from './identity.rules.ts';
import { SiteBearers } from './site-bearers.rules.ts';

/** From `name;website;town;SIREN`. */
function identity(text: string): Identity {
  const [name = '', website = '', town, siren] = text.split(';');
  return identityOf({
    name,
    names: [],
    websites: [website],
    communeCode: town || null,
    sirens: siren ? [siren] : [],
  });
}

const verdicts = [
  ['Orvalys;a.example;Sète;1', 'ORVALYS;b.example;Agde;1', 'same SIREN'],
  ['Orvalys;;;1', 'Talvenor;;;1', 'ask SHARED_SIREN'],
  ['Orvalys;a.example;;1', 'Orvalys;a.example;;2', 'ask OTHER_SIREN'],
  ['Orvalys;;Sète;1', 'Orvalys;;Agde;2', 'different OTHER_SIREN'],
  ['Orvalys;fr.a.example;Sète', 'Orvalys Group;http://www.a.example/en/?utm_source=x;Agde', 'same WEBSITE'],
  ['Orvalys;app.a.example', 'Orvalys;a.example/produits', 'same WEBSITE'],
  ['Orvalys;a.example', 'Talvenor;a.example', 'ask WEBSITE_ONLY'],
  ['Orvalys;a.example;Sète', 'Orvalys;b.example;Sète', 'ask OTHER_WEBSITE'],
  ['Orvalys;a.example', 'Orvalys Group;b.example', 'different OTHER_WEBSITE'],
  ['Orvalys;a.host.example', 'Talvenor;b.host.example', 'different OTHER_WEBSITE'],
  ['Orvalys;a.example', 'Orvalys SAS;linkedin.com/company/a;Sète', 'same NAME'],
  ['Orvalys;a.example', 'Orvalys;fair.example/a', 'same NAME'],
  ['Orvalys;fair.example', 'Talvenor;fair.example', 'different NOTHING_SHARED'],
  ['Orvalys;a.example;Sète', 'Orvalys;;Agde', 'ask OTHER_TOWN'],
  ['Orvalys (ex-Talvenor)', 'Talvenor', 'same NAME'],
  ['Orvalys;;Sète', 'Talvenor;orvalys.example;Agde', 'ask NAME_IS_DOMAIN'],
  ['Orvalys.ai;a.example', 'Orvalys Technologies SAS;a.example', 'same WEBSITE'],
  ['Orvalys;a.example', 'Orvalys Santé;a.example', 'ask WEBSITE_ONLY'],
  ['Orvalys', 'Orvalys+', 'ask CORE_NAME'],
  ['Orvalys;orvalys.example;34301', 'Orvalys;;34003', 'same NAME'],
  ['Orvalys;orvalys.example;DE', 'Orvalys;;34003', 'ask OTHER_TOWN'],
  ['Orva;orva.example;34301', 'Orva;;34003', 'ask OTHER_TOWN'],
  ['Lyon Orvalys', 'Orvalys Lyon', 'ask CORE_NAME'],
  ['CHU de Sète', 'Centre hospitalier universitaire de Sète', 'ask CORE_NAME'],
  ['Sète INP', 'Institut national polytechnique de Sète', 'ask CORE_NAME'],
  ['CEA Sète', 'Commissariat à l’énergie atomique et aux énergies alternatives - Sète', 'ask CORE_NAME'],
  ['CHU d’Agde', 'Centre hospitalier universitaire de Sète', 'different NOTHING_SHARED'],
  ['OCM', 'Orvalys Capteurs Marins', 'different NOTHING_SHARED'],
  ['Orvalys', 'Orvalys.ai', 'ask CORE_NAME'],
  ['Orvalys', 'Orvalys - Capteurs marins', 'ask CORE_NAME'],
  ['Orvalys;;Sète', 'Orvalys Labs;;Agde', 'different NOTHING_SHARED'],
  ['Orvalys Santé', 'Orvalys Énergie', 'different NOTHING_SHARED'],
  ['Orvalys;;Sète', 'Orvalis;;Sète', 'different NOTHING_SHARED'],
  ['GeodAlsics;;Sète', 'Geodaisics;a.example;Sète', 'ask SPELLING'],
  ['Talvenorique;;Sète', 'Alvenorique;;Sète', 'ask SPELLING'],
  ['Talvenor;;Sète', 'Talvennor SAS;;Sète', 'ask SPELLING'],
  ['GeodAlsics;;Sète', 'Geodaisics;;Agde', 'different NOTHING_SHARED'],
  ['GeodAlsics', 'Geodaisics', 'different NOTHING_SHARED'],
  ['Farnibel;;Sète', 'Farnybel;;Sète', 'ask SPELLING'],
  ['Farnibel;;Sète', 'Farnidel;;Sète', 'different NOTHING_SHARED'],
  ['Talvenor B;;Sète', 'Talvenor C;;Sète', 'different NOTHING_SHARED'],
  ['Talvenor 2030;;Sète', 'Talvenor 2031;;Sète', 'different NOTHING_SHARED'],
] as const;

test('SIREN decides, then website, then name, in either order; an index finds each pair', () => {
  const bearers = new SiteBearers();
  for (const name of ['Un', 'Deux', 'Trois', 'Quatre']) {
    bearers.add(identity(`${name};fair.example/${name}`));
    bearers.add(identity('Orvalys;a.example'));
  }
  const context = { isShared: (address: string) => bearers.isShared(address), sirenBearers: () => 2 };
  for (const [first, second, expected] of verdicts) {
    const [a, b] = [identity(first), identity(second)];
    const { is, reason } = compareIdentities(a, b, context);
    assert.equal(`${is} ${reason}`, expected, `${first} / ${second}`);
    assert.deepEqual(compareIdentities(b, a, context), { is, reason });
    const sought = identityKeys(a).flatMap(soughtKeys);
    assert.ok(is === 'different' || identityKeys(b).some((key) => sought.includes(key)), first);
  }
});

test('a cell gives a former name only where it says so', () => {
  const endings = [
    '(Formerly Talvenor )',
    ' (EX Talvenor)',
    ' ex-Talvenor',
    ', anciennement Talvenor',
    ' - ex Talvenor',
    ' [fka Talvenor]',
  ];
  for (const cell of [...endings.map((ending) => `Orvalys${ending}`), 'Talvenor (devenue Orvalys)'])
    assert.deepEqual(splitFormerNames(cell), { name: 'Orvalys', formerNames: ['Talvenor'] }, cell);
  for (const name of [
    'Deus Ex Orvalys',
    'Ex-Libris',
    'Orvalys (Export)',
    'Flex-Orvalys',
    'Club des ex-mineurs',
  ])
    assert.deepEqual(splitFormerNames(name), { name, formerNames: [] });
});

test('a website loses its tracking parameters and keeps the others', () => {
  assert.equal(readWebsite('a.example?ref=12&source=x&via=y'), 'https://a.example');
  assert.equal(readWebsite('a.example/p?ref=listing&reference=x'), 'https://a.example/p?reference=x');
  assert.equal(readWebsite('a.example/p?ref=A12&from=x'), 'https://a.example/p?ref=A12');
  assert.equal(readWebsite('a.example/?utm_source=x&gclid=1'), 'https://a.example');
  assert.equal(readWebsite('a.example/p?fbclid=1&id=a%20b&UTM_medium=y'), 'https://a.example/p?id=a%20b');
});

const pairs = sharedData('startup_lists/pairs.csv');

test('model-labelled pairs: 90 % precision at 88 % recall', { skip: pairs === null }, () => {
  const scores = scoreIdentityPairs(pairs ?? '');
  assert.ok(scores.precision >= 0.9 && scores.recall >= 0.88, JSON.stringify(scores));
});

test('names alone are compared in any script', () => {
  const pairs = {
    same: [
      'Brelune;BRELUNE SAS',
      'NeoCime;Neo Cime',
      'Cœur Alpin;Coeur Alpin',
      'Dorsane;Vélicor (ex-Dorsane)',
      'Łódka;LODKA',
      '青葉ＡＩ株式会社;青葉 AI',
      'ООО Заря;ЗАРЯ',
    ],
    ask: ['Tarvelo;Groupe Tarvelo', 'Orvalys;Orvalys Technologies', 'Kerlum;Kerlum.ai', 'Aoba (青葉);Aoba'],
    different: [
      '青葉AI株式会社;若松AI研究所',
      'HB한빛벤처스;HB누리증권',
      'Nova 青葉;Nova',
      'バンク;パンク',
      'صندوق النور;صندوق الفجر',
    ],
  };
  for (const [verdict, some] of Object.entries(pairs))
    for (const pair of some) {
      const [name = '', other = ''] = pair.split(';');
      assert.deepEqual([compareOrganisations(name, other), isNoName(name)], [verdict, false], pair);
    }
  assert.equal(compareOrganisations('', ''), 'different');
});
