import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parsePerimeter, perimeterText } from './perimeter.rules.ts';
import { everyTerritory } from './territory-codes.rules.ts';

function codes(text: string): string[] {
  const read = parsePerimeter(text);
  return (read.ok ? read.value : read.refusals).map((one) => one.code);
}

test('a perimeter is read from the names people use, overseas included', () => {
  assert.deepEqual(codes('rennes metropole, Lannion-Trégor Communauté; St Malo\r\nBrest\n29019'), [
    '243500139',
    '200065928',
    '35288',
    '29019',
  ]);
  assert.deepEqual(codes('Saint-Denis (974), CINOR, Nouméa, Papeete, Mamoudzou, Guadeloupe'), [
    '97411',
    '249740119',
    '98818',
    '98735',
    '97611',
    '971',
  ]);
  assert.deepEqual(codes(' \n'), []);
});

test('an EPCI is read without the word for its kind, unless a commune has that name', () => {
  assert.deepEqual(codes('Nice Côte d’Azur, Lannion Trégor, Aix-Marseille-Provence, Rennes'), [
    '200030195',
    '200065928',
    '200054807',
    '35238',
  ]);
  assert.deepEqual(codes('Mans'), ['PLACE_NEAR']);
});

test('a district of Paris, Lyon or Marseille stands for its commune', () => {
  assert.deepEqual(codes('75112, 75056, Lyon (69383), 13202'), ['75056', '69123', '13055']);
});

test('unknown, partial and ambiguous names are refused, with the possible places', () => {
  assert.deepEqual(codes('Zzyzx, Lannion Trég, Saint-Denis, Brest (35)'), [
    'PLACE_UNKNOWN',
    'PLACE_NEAR',
    'PLACE_AMBIGUOUS',
    'PLACE_NEAR',
  ]);
  assert.match(JSON.stringify(parsePerimeter('Saint-Denis')), /Saint-Denis \(97411\)/);
});

test('every place of France is read back from the text of the form', () => {
  const places = everyTerritory();
  assert.deepEqual(
    codes(perimeterText(places)),
    places.map((one) => one.code),
  );
});
