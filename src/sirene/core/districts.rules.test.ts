import assert from 'node:assert/strict';
import { test } from 'node:test';
import { officialAreas } from '#kit/base/official-areas.ts';
import { communesByDistrict, foldDistrict } from './districts.rules.ts';

test('the districts are those of INSEE’s list, and no other code changes', () => {
  const areas = officialAreas<{ code: string; nom: string; type: string; commune?: string }>('communes');
  for (const { code, type, commune } of areas)
    assert.equal(foldDistrict(code), type === 'arrondissement-municipal' ? commune : code);
  assert.equal(communesByDistrict.size, 45);
  for (const { code, name } of communesByDistrict.values())
    assert.equal(areas.find((one) => one.code === code)?.nom, name);
  assert.equal(foldDistrict(null), null);
});
