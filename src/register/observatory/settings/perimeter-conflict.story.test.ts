import assert from 'node:assert/strict';
import { onPeople } from '../../../../test/harness/world.ts';

onPeople('an open form does not put back the perimeter that a colleague has changed', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const path = '/territoire/perimetre/modifier';
  const open = async () => (await lead.get(path)).form('Enregistrer');
  const [mine, theirs] = [await open(), await open()];
  await lead.send(theirs, { perimeter: '69' });
  const { perimeter } = (await open()).fields;
  assert.notEqual(perimeter, mine.fields['perimeter']);
  assert.equal((await lead.send(mine, {})).status, 409);
  assert.equal((await open()).fields['perimeter'], perimeter);
});
