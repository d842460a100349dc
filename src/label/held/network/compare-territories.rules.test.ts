import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type ComparedCell, unlikeness } from './compare-territories.rules.ts';
import { carrierEpci } from './map.rules.ts';

const cell: ComparedCell = { value: 1, unit: 'habitants', perimeter: 'epci', asOf: '2026', edition: 'a' };

test('numbers are read against each other on like perimeters, units, editions and years only (LBL-21)', () => {
  assert.deepEqual(unlikeness([cell, { ...cell, value: 2, asOf: '2026-05' }]), []);
  assert.deepEqual(unlikeness([cell, { ...cell, perimeter: 'ville', asOf: '2024' }]), [
    'PERIMETERS_DIFFER',
    'DATES_DIFFER',
  ]);
  assert.deepEqual(unlikeness([cell, { ...cell, unit: 'emplois', edition: 'b' }]), [
    'UNITS_DIFFER',
    'EDITIONS_DIFFER',
  ]);
});

test('unknown stays unknown: it is no zero, and one number alone compares nothing', () => {
  assert.deepEqual(unlikeness([cell, { ...cell, value: null }]), ['TOO_FEW_KNOWN']);
  assert.deepEqual(unlikeness([cell, { ...cell, value: null, perimeter: 'ville' }, { ...cell, value: 0 }]), [
    'SOME_UNKNOWN',
  ]);
});

test('a carrier is an EPCI by its very name, whatever its hyphens', () => {
  assert.deepEqual(carrierEpci('Grenoble-Alpes Métropole')?.departments, ['38']);
  assert.equal(carrierEpci('Grenoble-Alpes Métropole')?.code, '200040715');
  assert.equal(carrierEpci('Grenoble'), null);
  assert.equal(carrierEpci(''), null);
});
