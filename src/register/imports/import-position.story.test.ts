import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parsePosition } from '#register/actors/model/position.rules.ts';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { confirmImport, judgeList } from '../../../test/harness/import-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { onPeople } from '../../../test/harness/world.ts';

test('a position is read in decimal degrees, latitude first', () => {
  for (const text of ['48.39, -4.49', '48.39,-4.49', '48,39 ; -4,49', '48,39 -4,49', '48.39° N, 4.49° O'])
    assert.equal(parsePosition(text), '48.39, -4.49', text);
  for (const text of [
    '-4.49, 48.39',
    '0, 0',
    '91, 5',
    '6458000, 914000',
    '45,18',
    '45.1, 5.7, 210',
    '5.7 E, 45.1 N',
  ])
    assert.equal(parsePosition(text), null, text);
});

onPeople(
  'latitude and longitude columns give an actor a position, which the team can edit',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const positions = (): Promise<unknown> =>
      sqlOn(world, 'select latitude, longitude from register.actor_position');
    const preview = await judgeList(
      lead,
      'Nom;Latitude;Longitude\nAlpha;45,188;5,7245\nGouttelette;5,72;45,18\nMistral;45,2;\n',
    );
    assert.match(preview.text, /45\.188, 5\.7245.*position laissée de côté.*position laissée de côté/);
    await confirmImport(lead, preview);
    assert.deepEqual(await positions(), [{ latitude: 45.188, longitude: 5.7245 }]);

    (await saveForm(lead, '/acteurs/alpha/modifier', { summary_fr: 'Des puces.' })).withStatus(200);
    assert.deepEqual(await positions(), [{ latitude: 45.188, longitude: 5.7245 }]);
    await saveForm(lead, '/acteurs/alpha/modifier', { position: '45.2, 5.8' });
    assert.deepEqual(await positions(), [{ latitude: 45.2, longitude: 5.8 }]);
    await saveForm(lead, '/acteurs/alpha/modifier', { position: '' });
    assert.deepEqual(await positions(), []);
  },
);
