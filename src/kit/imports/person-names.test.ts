import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fullName, isFullerName, isSamePerson, nameKey, namesIn } from './person-names.ts';

test('a name is read with its first name first, once, and without a title', () => {
  for (const [first, name, expected] of [
    ['Lise', 'Orvanne', 'Lise Orvanne'],
    ['Lise', 'Lise Orvanne', 'Lise Orvanne'],
    ['Lise', 'ORVANNE Lise', 'Lise ORVANNE'],
    ['Inès', 'Tessandier, Ines', 'Inès Tessandier'],
    ['Anne Marie', 'Mme Anne Marie Le Gall', 'Anne Marie Le Gall'],
    ['Martin', 'Saint-Martin', 'Martin Saint-Martin'],
    ['Martin', 'Saint Martin', 'Martin Saint Martin'],
    ['Martin', 'Martin', 'Martin Martin'],
    ['Jean', 'Jean-Louis', 'Jean Jean-Louis'],
    ['', 'LE GALL Anne-Marie', 'Anne-Marie LE GALL'],
    ['', 'Tessandier, Inès', 'Inès Tessandier'],
    ['', 'M. Malo Brécourt', 'Malo Brécourt'],
    ['', 'M. Brécourt', 'M. Brécourt'],
    ['', 'Martin Saint-Martin', 'Martin Saint-Martin'],
    ['', 'LISE ORVANNE', 'LISE ORVANNE'],
    ['Lise', '', 'Lise'],
  ] as const)
    assert.equal(fullName(first, name), expected);
});

test('names are compared whatever their order, case, accents and title', () => {
  assert.equal(nameKey('LEBOEUF Laetitia'), nameKey('Lætitia Lebœuf'));
  assert.equal(nameKey('Mme TESSANDIER, Ines'), nameKey('Inès Tessandier'));
  assert.ok(isFullerName('Lise Orvanne', 'ORVANNE-ESTIVAL Lise'));
  assert.ok(!isFullerName('Lise Orvanne', 'Malo Orvanne'));
  assert.ok(!isFullerName('Lise', 'Lise Orvanne'));
});

test('a cell may name several people', () => {
  assert.deepEqual(namesIn('Lise Orvanne, Malo Brécourt'), ['Lise Orvanne', 'Malo Brécourt']);
  assert.deepEqual(namesIn('Lise et Malo Orvanne'), ['Lise Orvanne', 'Malo Orvanne']);
  assert.deepEqual(namesIn('Orvanne, Lise; Brécourt, Malo'), ['Lise Orvanne', 'Malo Brécourt']);
  assert.deepEqual(namesIn('Le Gall, Inès'), ['Le Gall, Inès']);
});

test('a wrong letter is a typing mistake, and another number is another person', () => {
  assert.ok(isSamePerson('Signatare 11', 'Signataire 11'));
  assert.ok(!isSamePerson('Signataire 11', 'Signataire 12'));
});
