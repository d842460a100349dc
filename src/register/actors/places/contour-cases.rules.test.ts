import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { caseBytes } from '../../../../test/harness/cases.ts';
import { readContours } from './contours.rules.ts';

const textOf = (name: string): string => Buffer.from(caseBytes(`contours/${name}.geojson`)).toString();

/** The codes placed, or the faults. */
function read(text: string): string[] {
  const contours = readContours(text, () => true);
  return contours.ok
    ? contours.value.places.map((one) => one.code)
    : contours.refusals.map((one) => one.code);
}

const point = (properties: object, coordinates: readonly number[]): string =>
  JSON.stringify({ type: 'Feature', properties, geometry: { type: 'Point', coordinates } });

test('a commune is found under the codes that publishers use, in a collection or alone', () => {
  assert.deepEqual(read(textOf('clean')), ['38185', '38151']);
  for (const name of ['code-as-number', 'cadastre-id', 'single-feature'])
    assert.deepEqual(read(textOf(name)), ['38185'], name);
  assert.deepEqual(read(point({ Code_INSEE: 1004 }, [5.3, 45.9])), ['01004']);
  assert.deepEqual(read(point({ com_code: ['2a004'] }, [8.7, 41.9])), ['2A004']);
  assert.deepEqual(read(point({ id: 38185 }, [5.7, 45.2])), ['NO_CODE']);
});

test('latitude before longitude is refused by name, overseas too', () => {
  assert.deepEqual(read(textOf('latitude-first')), ['LATITUDE_FIRST']);
  for (const [code, longitude, latitude] of [
    ['97411', 55.4, -20.9],
    ['97105', -61.7, 16],
    ['97302', -52.3, 4.9],
    ['97611', 45.2, -12.8],
    ['97502', -56.2, 46.8],
    ['98818', 166.4, -22.3],
  ] as const) {
    assert.deepEqual(read(point({ code }, [longitude, latitude])), [code]);
    assert.deepEqual(read(point({ code }, [latitude, longitude])), ['LATITUDE_FIRST']);
  }
});

test('a mutated file gives communes or named faults', async () => {
  const text = textOf('clean');
  const piece = fc.constantFrom('', '[', ']', '[]', 'null', '1e999', '-', '"', ',', '0');
  const property = fc.property(fc.nat(text.length), fc.nat(6), piece, (at, cut, added) => {
    assert.match(read(text.slice(0, at) + added + text.slice(at + cut)).join(), /^[\dA-Z_,]+$/);
  });
  await fc.assert(property, { seed: 20_261_225, numRuns: 500 });
});
