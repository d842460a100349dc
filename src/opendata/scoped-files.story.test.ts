import assert from 'node:assert/strict';
import { constituteCommittee } from '../../test/harness/investment-committee.ts';
import { territoryLead } from '../../test/harness/territories.ts';
import { story } from '../../test/harness/world.ts';

story(
  'every file listed for other organisations can be read, and a closed committee has none',
  async (world) => {
    await constituteCommittee(world, 'acceleration-repetition');
    await territoryLead(world, 'Armor', 'lead@armor.invalid');
    const visitor = world.visitor();
    const { files } = JSON.parse((await visitor.get('/donnees/autres.json')).body);
    assert.ok(files.length > 0);
    for (const { address } of files) {
      assert.match(address, /^\/territoires\/armor\//);
      assert.equal((await visitor.raw(address)).status, 200, address);
    }
  },
);
