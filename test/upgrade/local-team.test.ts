import assert from 'node:assert/strict';
import { test } from 'node:test';
import { exampleId } from '#kit/base/ids.ts';
import { teamWords } from '#label/candidature/plan/team/messages.ts';
import { readTeamAndPlace } from '#label/candidature/plan/team/queries.ts';
import { filesFolder } from '../harness/files-folder.ts';
import { storedRow } from '../harness/stored.ts';
import { openInThread } from '../harness/test-database.ts';
import { onInstance } from './instance.ts';
import { fixture, readSnapshot } from './snapshot.ts';
import { releasedTables } from './upgraded.ts';

test('the leader and the building that release 0.11 stored are the plan’s, and stay on their page', async () => {
  const snapshot = readSnapshot(fixture('b9f855037-example.json.br'));
  // No fixture of that release names its leader. The name is not sealed.
  const name = 'Camille Fictive';
  const table = snapshot.tables.find((one) => one.name === 'label.local_team') ?? assert.fail();
  table.rows[0][table.columns.findIndex((column) => column.name === 'leader_name')] = name;
  const source = await openInThread(await releasedTables(snapshot));
  await onInstance({ source, snapshot, folder: filesFolder() }, async ({ world }) => {
    const base = '/candidatures/digital-grenoble-2014';
    const id = exampleId('candidature/digital-grenoble-2014');
    const title = 'CEO de la mission d’animation, poste prévu par l’engagement du conseil';
    const building = 'Totem de Digital Grenoble';
    const shown = [name, title, building, 'Pourquoi Digital Grenoble'];
    (await world.visitor().get(`${base}/suivi`)).shows(...shown);
    assert.partialDeepStrictEqual(await readTeamAndPlace(world.ctx, id), {
      posts: [{ name, title, isFilled: true }],
      place: { name: building },
    });

    const lead = await world.enter('mandate/territory-lead');
    await lead.send((await lead.get(`${base}/dossier/plan/equipe/${id}`)).form(teamWords.save));
    (await world.visitor().get(`${base}/suivi`)).shows(...shown);
    assert.partialDeepStrictEqual(await storedRow(world, 'label.local_team'), {
      leader_name: null,
      building_slug: 'totem-grenoble',
    });
  });
});
