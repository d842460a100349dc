import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { shippedField } from './describe.rules.ts';
import { comparable, readVersion, rowVersion } from './version.rules.ts';

test('a version recognises its cells, whatever their spaces and accents', async () => {
  const fields = [shippedField('name'), shippedField('other_names')];
  const text = fc.string({ unit: fc.constantFrom(...'ae  é’«東\n\u00a0\u0301'), maxLength: 5 });
  const property = fc.property(text, fc.array(text, { maxLength: 2 }), (name, others) => {
    const actor = { id: '', slug: 'orvalys', rank: 1, values: { name, other_names: others } };
    const version = readVersion(actor.slug, rowVersion(actor, fields));
    assert.equal(comparable(name), name.normalize('NFC').replace(/\s+/g, ' ').trim());
    assert.ok(version?.held('name', name) && version.held('other_names', others));
  });
  await fc.assert(property, { seed: 7, numRuns: 300 });
});
