import assert from 'node:assert/strict';
import { test } from 'node:test';
import { officialAreas } from '#kit/base/official-areas.ts';
import { frenchCommunes } from '#register/actors/places/communes.rules.ts';
import { epciOf } from '#register/actors/places/epci.rules.ts';
import { communePoint, townsWithin } from '#register/actors/places/gazetteer.rules.ts';
import { type Bounds, isWithin } from '#register/actors/places/geometry.rules.ts';
import { outlinesOf, worldOutline } from '#register/actors/places/outlines.rules.ts';
import { findTerritory, placeOf } from '#register/actors/places/territory-codes.rules.ts';
import { communeKey, frenchTerritories } from '#sirene/public.ts';
import { type CommuneRow, isCurrent, type OfficialEpci } from './communes.ts';
import { outlineTables } from './outlines.ts';
import { townTables } from './towns.ts';

const rows = officialAreas<CommuneRow & { region: string }>('communes');
const current = rows.filter(isCurrent);
const { byCode, byPostcode, byKey, byFormerKey } = frenchCommunes();
const codes = (some: readonly { code: string }[] = []): string => some.map((one) => one.code).join();
const distinct = (texts: readonly (string | undefined)[]): string =>
  [...new Set(texts)].filter(Boolean).join();
const assertSame = (a: unknown, b: unknown): void => assert.equal(JSON.stringify(a), JSON.stringify(b));

test('every commune of the source is found by its code, its postcodes and its names', () => {
  assert.equal(codes(byCode.values()), codes(current));
  for (const { code, nom, departement, codesPostaux = [], population = 0 } of current) {
    assertSame(byCode.get(code), {
      code,
      name: nom,
      department: departement,
      postcodes: codesPostaux,
      population,
    });
    for (const postcode of codesPostaux)
      assert.ok(byPostcode.get(postcode)?.some((one) => one.code === code));
  }
  for (const [key, named] of Map.groupBy(rows, (row) => communeKey(row.nom))) {
    assert.equal(codes(byKey.get(key)), codes(named.filter(isCurrent)));
    assert.equal(codes(byFormerKey.get(key)), distinct(named.map((row) => row.chefLieu)));
    const departments = distinct(named.map((row) => row.departement));
    assert.equal(
      frenchTerritories().departmentOfCommune.get(key),
      departments.includes(',') ? undefined : departments,
    );
  }
});

test('departments and EPCIs have the communes and regions of the source', () => {
  for (const [department, inside] of Map.groupBy(current, (row) => row.departement ?? '')) {
    assert.equal(findTerritory(department)?.communes.join(), codes(inside));
    assert.deepEqual(placeOf(department)?.regions, new Set(inside.map((row) => row.region)));
  }
  for (const { code, nom, membres } of officialAreas<OfficialEpci>('epci')) {
    assert.equal(findTerritory(code)?.communes.join(), codes(membres));
    for (const member of membres) assert.equal(epciOf(member.code)?.name, nom);
  }
});

test('points, towns and outlines equal a fresh calculation from the sources', () => {
  const { points, towns } = townTables();
  for (const { code } of rows) assertSame(communePoint(code), points.get(code) ?? null);
  const ranked = [...towns.values()].flat().sort((a, b) => a.rank - b.rank);
  const [alps, antilles]: [Bounds, Bounds] = [
    [5, 44.5, 6.5, 46],
    [-64, 14, -59, 19],
  ];
  for (const bounds of [alps, antilles])
    assertSame(
      townsWithin(bounds),
      ranked.map((one) => one.town).filter((one) => isWithin(one.centre, bounds)),
    );
  const { outlines, world } = outlineTables();
  for (const [area, expected] of outlines) assertSame(outlinesOf(area), expected);
  assertSame(worldOutline(), world.get('land'));
});

test('a text that is no code finds nothing', () => {
  for (const text of ['', '3', '38999', '__proto__', 'constructor'])
    assert.deepEqual([findTerritory(text), communePoint(text), epciOf(text)], [null, null, null]);
});
