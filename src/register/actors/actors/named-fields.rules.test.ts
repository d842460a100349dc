import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fieldsInOrder, standingFields } from './display.rules.ts';

const online = { code: 'commerce.vente-a-distance', name: { fr: 'Vente à distance', en: 'Online sales' } };
const hydrogen = { code: 'energy.hydrogene', name: { fr: 'Hydrogène', en: 'Hydrogen' } };

test('of the fields that an actor was filed under, those that stand are told by name', () => {
  const names = new Map([[online.code, online.name]]);
  const nameOf = (facet: string, value: string) =>
    facet === 'domain' ? (names.get(value) ?? null) : { fr: value, en: value };
  assert.deepEqual(standingFields([hydrogen.code, online.code], nameOf), [online]);
  assert.deepEqual(standingFields([], nameOf), []);
});

test('a field of the territory’s own is read after the one that holds it', () => {
  const fields = fieldsInOrder({ domains: ['energy', 'commerce', 'health'], subdomains: [online, hydrogen] });
  assert.deepEqual(
    fields.map((one) => one.name.fr),
    ['Énergie', 'Hydrogène', 'Commerce', 'Vente à distance', 'Santé'],
  );
});
