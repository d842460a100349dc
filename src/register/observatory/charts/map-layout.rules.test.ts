import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { communeName, epciOf, perimeterOf } from '#register/actors/places/epci.rules.ts';
import { communePoint } from '#register/actors/places/gazetteer.rules.ts';
import { kilometresBetween } from '#register/actors/places/geometry.rules.ts';
import { type MapView, viewsOf } from '#register/actors/places/views.rules.ts';
import { franceLayout } from './france.rules.ts';
import { layoutOf } from './map-layout.rules.ts';
import { placeDiscs } from './map-marks.rules.ts';
import { overlap } from './placement.rules.ts';

function viewsFor(counts: Readonly<Record<string, number>>, perimeter: string[] = []): MapView[] {
  return viewsOf(
    perimeterOf(Object.keys(counts)).flatMap((code) => {
      const point = communePoint(code);
      const facts = {
        code,
        name: communeName(code) ?? code,
        epci: epciOf(code),
        shape: null,
        inPerimeter: perimeter.includes(code),
      };
      return point ? [{ ...facts, ...point, listed: counts[code] ?? 0 }] : [];
    }),
  );
}

function pairs<T>(all: readonly T[]): [T, T][] {
  return all.flatMap((a, rank) => all.slice(rank + 1).map((b): [T, T] => [a, b]));
}

test('distant actors get their own maps, and the territory keeps its scale', () => {
  const views = viewsFor({ '29019': 9, '2A004': 1, '97411': 2 });
  assert.deepEqual(
    views.map((one) => one.name),
    ['Finistère', null, 'La Réunion'],
  );
  assert.deepEqual(views[0], viewsFor({ '29019': 9 })[0]);
});

test('a company outside the perimeter does not widen the extent of the territory', () => {
  const grenoble = perimeterOf(['38185']);
  const [alone] = viewsFor({ '38185': 9 }, grenoble);
  const [withCrolles, overseas] = viewsFor({ '38185': 9, '38140': 1, '97411': 1 }, grenoble).filter(
    (view) => view.name,
  );
  assert.ok(alone.extent.length > 0 && withCrolles.communes.length > alone.communes.length);
  assert.equal(withCrolles.extent.length, alone.extent.length);
  assert.deepEqual(overseas.extent, []);
});

test('each map names its communes, without overlap, with a true scale and a locator', () => {
  const dense = Object.fromEntries(perimeterOf(['38185']).map((code) => [code, code === '38185' ? 900 : 3]));
  for (const counts of [
    dense,
    { '29019': 9, '29075': 2 },
    { '2A004': 1 },
    { '97411': 2 },
    { '48004': 1 },
    { '98735': 1 },
  ]) {
    const [view] = viewsFor(counts);
    assert.ok(view);
    for (const format of ['wide', 'narrow'] as const) {
      const { discs, names, frame, scale, locator, height, land } = layoutOf(
        view,
        new Map(Object.entries(counts)),
        format,
        'Titre',
      );
      assert.ok(
        names.some(({ wish }) => wish.kind === 'held' && wish.x === discs[0]?.x),
        `${view.name} ${format}`,
      );
      assert.ok(pairs(names).every(([a, b]) => !overlap(a.box, b.box)));
      const drawn = kilometresBetween(
        frame.placeAt([0, height / 2]),
        frame.placeAt([scale.length, height / 2]),
      );
      assert.ok(Math.abs(drawn / scale.kilometres - 1) < 0.01);
      assert.ok(
        land !== '' && locator.land !== '' && locator.window.left > 0 && locator.window.right < locator.width,
      );
    }
  }
});

test('discs never overlap, and count every actor once', async () => {
  const place = fc.record({
    x: fc.integer({ min: 0, max: 200 }),
    y: fc.integer({ min: 0, max: 200 }),
    count: fc.integer({ min: 1, max: 5000 }),
  });
  await fc.assert(
    fc.property(fc.array(place, { maxLength: 60, size: 'max' }), (places) => {
      const counts = places.map((one, rank) => ({ ...one, code: String(rank), name: '' }));
      const discs = placeDiscs(counts, { growth: 16, shift: 21 });
      assert.deepEqual(discs.flatMap((one) => one.codes).sort(), counts.map((one) => one.code).sort());
      for (const { codes, count } of discs)
        assert.equal(
          count,
          codes.reduce((sum, code) => sum + (counts[Number(code)]?.count ?? 0), 0),
        );
      assert.ok(pairs(discs).every(([a, b]) => Math.hypot(a.x - b.x, a.y - b.y) >= a.radius + b.radius));
    }),
    { numRuns: 40 },
  );
});

test('France has every department, and a collectivity once it holds a place', () => {
  const { departments, dots } = franceLayout(
    [
      { name: 'Nouméa', department: '988' },
      { name: 'Ajaccio', department: '2A' },
    ],
    720,
  );
  assert.equal(departments.filter((one) => one.path !== '').length, 102);
  assert.deepEqual(
    dots.map((one) => one.text),
    ['Nouméa', 'Ajaccio'],
  );
});

test('the larger town names a group, unless it has far fewer organisations', () => {
  const names = (count: number) =>
    placeDiscs(
      [
        { code: '35278', name: 'Saint-Grégoire', count: 10, population: 10_000, x: 0, y: 0 },
        { code: '35238', name: 'Rennes', count, population: 220_000, x: 1, y: 1 },
      ],
      { growth: 16, shift: 0 },
    ).map((one) => one.name);
  assert.deepEqual([10, 9, 4].flatMap(names), ['Rennes', 'Rennes', 'Saint-Grégoire']);
});

test('on a narrow map of France, a name touches its point or is left out', () => {
  const places = Object.entries({
    Brest: '29',
    Rennes: '35',
    Nantes: '44',
    Angers: '49',
    Vendée: '85',
    Limoges: '87',
    Périgueux: '24',
    Bordeaux: '33',
    Pau: '64',
    Toulouse: '31',
    Montpellier: '34',
  }).map(([name, department]) => ({ name, department }));
  const { dots, names } = franceLayout(places, 288);
  assert.equal(dots.length, places.length);
  assert.ok(names.length > places.length / 2);
  for (const { box, wish, text } of names) {
    const gap = Math.hypot(
      Math.max(box.left - wish.x, 0, wish.x - box.right),
      Math.max(box.top - wish.y, 0, wish.y - box.bottom),
    );
    assert.ok(gap < wish.radius + 5, text);
  }
});

test('on a narrow France, a long name that would run past other dots is left out', () => {
  const towns = {
    Angers: '49',
    Rennes: '35',
    Nantes: '44',
    Vendée: '85',
    Dijon: '21',
    Limoges: '87',
    Lille: '59',
  };
  const places = Object.entries(towns).map(([town, department]) => ({
    name: `Projet ${town} Tech`,
    department,
  }));
  const shown = franceLayout(places, 288).names.map((one) => one.text);
  assert.ok(!shown.includes('Projet Angers Tech'));
  assert.ok(shown.includes('Projet Lille Tech'));
});
