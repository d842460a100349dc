import assert from 'node:assert/strict';
import { test } from 'node:test';
import { shippedField, unknownSizeKind } from '#register/public.ts';
import { measureField } from './field-criteria.rules.ts';
import { parseTestedValues, testedValuesText } from './tested-values.rules.ts';

const town = shippedField('commune');
const [grenoble, meylan] = ['Grenoble (38185)', 'Meylan (38229)'];

function read(text: string, field = town) {
  const parsed = parseTestedValues(field, text, 'fr');
  return parsed.ok ? parsed.value : 'refused';
}

test('a list of towns is read whole, or refused', () => {
  for (const separator of [' ; ', ', ', '/', ' | ', ' et ', ' ou ', ' - ', ' + ', '\n']) {
    assert.deepEqual(read(`Grenoble${separator}Meylan`), [grenoble, meylan], separator);
    assert.equal(read(`Grenoble${separator}Zzyx`), 'refused', separator);
  }
  const unclear = [
    'Grenoble Meylan',
    'Grenoble (Meylan)',
    'Grenoble. Meylan',
    '38000 38240',
    'hors Grenoble',
  ];
  assert.deepEqual(
    unclear.filter((text) => read(text) !== 'refused'),
    [],
  );
});

test('a name or an address is one town, and each value is read back from its text', () => {
  for (const text of ['grenoble', '38000 Grenoble', 'Grenoble, Isère, France', 'Grenoble (38)', '38185'])
    assert.equal(read(text), grenoble, text);
  assert.equal(read('Brié et Angonnes'), 'Brié-et-Angonnes (38059)');
  const places = read('Nantes Métropole ; Isère ; Saint-Denis (974) ; Paris ; St Egrève');
  assert.deepEqual(
    places.map((one) => /\d+/.exec(one)[0]),
    ['244400404', '38', '97411', '75056', '38382'],
  );
  assert.deepEqual(read(testedValuesText(town, places, 'fr')), places);
});

test('a company of unknown size is neither a startup nor excluded from them', () => {
  const kind = shippedField('kind', [unknownSizeKind]);
  const company = { values: { kind: unknownSizeKind.code } };
  const lists = ['PME', 'Start-up, PME', 'Start-up ; PME ; Grande entreprise', 'Entreprise', 'Investisseur'];
  assert.deepEqual(
    lists.map((text) => measureField(kind, company, { op: '=', value: read(text, kind) }).value),
    [null, null, '1', '1', '0'],
  );
});
