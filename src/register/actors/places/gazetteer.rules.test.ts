import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { sharedData } from '../../../../test/harness/shared-data.ts';
import { frenchCommunes } from './communes.rules.ts';
import { type Position, readContours } from './contours.rules.ts';
import { communePoint } from './gazetteer.rules.ts';
import { boundsOf, isWithin, kilometresBetween, padded } from './geometry.rules.ts';
import { areaOf, mainland, outlinesOf } from './outlines.rules.ts';
import { townsIn } from './search-areas.rules.ts';

const communes = [...frenchCommunes().byCode.values()];

test('every commune is placed, but for a few remote islands', (t) => {
  const groups = Map.groupBy(communes, ({ code }) => communePoint(code)?.approximate);
  const [exact, approximate, absent] = [false, true, undefined].map((key) => groups.get(key) ?? []);
  t.diagnostic(
    `${communes.length} communes: ${exact?.length} from GeoNames, ${approximate?.length} approximate, ${absent?.length} not placed`,
  );
  assert.ok((exact?.length ?? 0) > 8500);
  assert.deepEqual(new Set(absent?.map((one) => one.department)), new Set(['984', '987', '989']));
  assert.ok((absent?.length ?? 0) <= 31);
  assert.equal(communePoint('99999'), null);
});

test('namesakes, merged communes and overseas ones are where they belong', () => {
  const known: Readonly<Record<string, Position>> = {
    '29019': [-4.49, 48.39], // Brest
    '2A004': [8.74, 41.92], // Ajaccio
    '93066': [2.36, 48.94], // Saint-Denis
    '97411': [55.45, -20.88], // Saint-Denis, La Réunion
    '59183': [2.38, 51.03], // Dunkerque
    '50129': [-1.62, 49.64], // Cherbourg-en-Cotentin
    '97701': [-62.85, 17.9], // Saint-Barthélemy
    '98714': [-151.75, -16.51], // Bora-Bora
  };
  for (const [code, place] of Object.entries(known)) {
    const point = communePoint(code);
    assert.ok(point && !point.approximate && kilometresBetween(point.centre, place) < 4, code);
  }
  const district = communePoint('75111');
  assert.ok(district?.approximate && kilometresBetween(district.centre, [2.35, 48.86]) < 3);
});

test('no commune is placed far from its department', () => {
  const bounds = new Map(
    outlinesOf(mainland).departments.map(({ code, rings }) => [code, padded(boundsOf(rings.flat()), 15)]),
  );
  assert.equal(bounds.size, 96);
  const astray = communes.filter(({ code, department }) => {
    const [point, within] = [communePoint(code), bounds.get(department)];
    return areaOf(code) === mainland && !(point && within && isWithin(point.centre, within));
  });
  assert.deepEqual(astray, []);
});

function shared(name: string, work: (text: string, say: (text: string) => void) => void): void {
  const path = sharedData(`geo_isere/${name}.geojson`);
  test(`compared with IGN's ${name}`, { skip: path === null && `${name} is not here` }, (t) =>
    work(readFileSync(path ?? '', 'utf8'), (text) => t.diagnostic(text)),
  );
}

const quantile = (values: readonly number[], share: number): number =>
  values.toSorted((a, b) => a - b)[Math.floor(values.length * share)] ?? Number.NaN;

shared('communes-38-isere_2018', (text, say) => {
  const read = readContours(text, (code) => frenchCommunes().byCode.has(code));
  assert.ok(read.ok);
  for (const [approximate, median, worst] of [
    [false, 1, 3],
    [true, 7, 20],
  ] as const) {
    const errors = read.value.places.flatMap(({ code, centre }) => {
      const point = communePoint(code);
      return point?.approximate === approximate ? [kilometresBetween(point.centre, centre)] : [];
    });
    const [half, most] = [quantile(errors, 0.5), quantile(errors, 0.95)];
    say(
      `${errors.length} ${approximate ? 'approximate' : 'from GeoNames'}: median ${half.toFixed(1)} km, 95% ${most.toFixed(1)} km`,
    );
    assert.ok(half < median && most < worst);
  }
  const real = new Map(read.value.places.map(({ code, centre }) => [code, centre]));
  const codes = [...real.keys()];
  for (const [code, centre] of real) {
    const [near, maybe] = ['near', 'maybe'].map((kind) => townsIn(`${kind}-${code}`, codes, new Map()));
    for (const [town, other] of real) {
      const distance = kilometresBetween(centre, other);
      if (communePoint(town)?.approximate && town !== code) assert.ok(!near?.includes(town), town);
      if (distance < 15 && [code, town].some((one) => communePoint(one)?.approximate) && town !== code)
        assert.ok(maybe?.includes(town), `${code} ${town}`);
    }
  }
});

shared('departements-france-simplifies', (text) => {
  const { features } = JSON.parse(text) as {
    features: { properties: { code: string }; geometry: { type: string; coordinates: Position[][] } }[];
  };
  const errors = features.map(({ properties, geometry }) => {
    const points = geometry.coordinates.flat();
    const real = boundsOf(geometry.type === 'Polygon' ? points : (points.flat() as unknown as Position[]));
    const drawn = boundsOf(
      outlinesOf(mainland)
        .departments.find((one) => one.code === properties.code)
        ?.rings.flat() ?? [],
    );
    return kilometresBetween([real[0], real[3]], [drawn[0], drawn[3]]);
  });
  assert.ok(quantile(errors, 0.5) < 0.5 && quantile(errors, 0.99) < 10);
});
