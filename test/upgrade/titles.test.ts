import { test } from 'node:test';
import { findingsPath, publicFindingPath } from '#register/observatory/findings/kept.rules.ts';
import { findingWords } from '#register/observatory/findings/messages.ts';
import { filesFolder } from '../harness/files-folder.ts';
import { importLines } from '../harness/link-steps.ts';
import { openInThread } from '../harness/test-database.ts';
import { onInstance } from './instance.ts';
import { fixture, readSnapshot } from './snapshot.ts';
import { releasedTables } from './upgraded.ts';

test('a sentence reworded in release 0.11 is a title, until a number in it would change', async () => {
  const snapshot = readSnapshot(fixture('b9f855037-people-3.json.br'));
  const source = await openInThread(await releasedTables(snapshot));
  await onInstance({ source, snapshot, folder: filesFolder() }, async ({ world }) => {
    const path = publicFindingPath('champions-jobs');
    (await world.visitor().get(path)).shows(
      'présents dans 5 pays',
      'Les 5 premiers employeurs de l’annuaire',
    );

    const lead = await world.enter('mandate/territory-lead');
    const names = 'Alvea Borel Cirra Dunea Elmis Fovea Galix Helio Ixora Jonka'.split(' ');
    await importLines(lead, [
      'Nom;Type;Ville;Effectif 2025',
      ...names.map((one) => `${one};Start-up;Rennes;20`),
    ]);
    (await world.visitor().get(path))
      .shows('Les 10 premiers employeurs de l’annuaire')
      .lacks('présents dans');
    (await lead.get(findingsPath)).shows(findingWords.staleTitle);
  });
});
