// Loaded before a built test or benchmark: Totem's V8 settings, its places, and what these scripts use that an older Node lacks.
import assert from 'node:assert/strict';
import { inspect, isDeepStrictEqual } from 'node:util';
import './engine.mjs';
import { preparePlaces } from './prepare-places.mjs';

await preparePlaces();

if (Number.parseInt(process.versions.node, 10) < 22) {
  await import('./polyfills.mjs');
  await import('core-js/modules/es.array.from-async.js');
}

assert.partialDeepStrictEqual ??= (actual, expected, message) => {
  const shown = (value) => inspect(value, { depth: 6 });
  assert.ok(contains(actual, expected), message ?? `${shown(actual)}\ndoes not contain\n${shown(expected)}`);
};

/**
 * As Node 22 compares: an object has at least the expected properties, and an array the expected items in their order.
 * @type {(actual: unknown, expected: unknown) => boolean}
 */
function contains(actual, expected) {
  if (Array.isArray(expected)) {
    if (!Array.isArray(actual)) return false;
    let found = 0;
    for (const item of actual) if (found < expected.length && contains(item, expected[found])) found += 1;
    return found === expected.length;
  }
  if (Object.prototype.toString.call(expected) !== '[object Object]')
    return isDeepStrictEqual(actual, expected);
  if (typeof actual !== 'object' || actual === null) return false;
  return Object.entries(expected).every(([key, value]) => key in actual && contains(actual[key], value));
}
