import assert from 'node:assert/strict';
import { test } from 'node:test';
import { percentageFault } from './percentage.rules.ts';

const said = (text) => ({ fr: text, en: text });

test('a share is from 0 to 100, a change has no limit, and another percentage is asked about', () => {
  for (const [name, unit, value, expected] of [
    ['Part des femmes', '%', 100, null],
    ['Part des femmes', '%', 100.5, 'SHARE_OUT_OF_RANGE'],
    ['Part des femmes', '% des emplois', -1, 'SHARE_OUT_OF_RANGE'],
    ['Part des femmes (en %)', '', 150, 'SHARE_OUT_OF_RANGE'],
    ['Part de la croissance due aux start-up', 'pour cent', 150, 'SHARE_OUT_OF_RANGE'],
    ['Évolution de la part de marché', '%', 150, null],
    ['Taux de croissance', '%', 150, null],
    ['Revenue growth', '%', -20, null],
    ['Départs en formation', '%', 150, 'PERCENTAGE_UNCONFIRMED'],
    ['Marge', '%', -20, null],
    ['Parts sociales', 'parts', 150, null],
  ]) {
    const indicator = { name: said(name), definition: said(''), unit: said(unit) };
    assert.equal(percentageFault(indicator, value, null), expected, `${name}: ${value}`);
  }
});

test('the definition tells when the name does not, and the source’s own unit comes first', () => {
  const indicator = { name: said('Femmes'), definition: said('Proportion de femmes.'), unit: said('%') };
  assert.equal(percentageFault(indicator, 150, null), 'SHARE_OUT_OF_RANGE');
  assert.equal(percentageFault(indicator, 150, said('personnes')), null);
});
