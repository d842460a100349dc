import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { fundPeople, invest, openFund } from '../../../test/harness/accelerator-steps.ts';
import { importDeclared, importLabels, programmeIn } from '../../../test/harness/office-past.ts';
import { ownProgramme } from '../../../test/harness/own-programme.ts';
import { onEmpty } from '../../../test/harness/world.ts';
import { figureWords } from '../core/figures.messages.ts';

// The record is what release 0.7 answers to these steps.
onEmpty('the released figures keep their order and their definitions', async (world) => {
  const programme = await ownProgramme(world);
  const people = await fundPeople(programme);
  await openFund(people, programme);
  await invest(people, 'ruche', 2_000_000);
  const office = await programme.person('Bruno', ['programme_office', 'office']);
  await importLabels(office, ['Causses;2014;2018;48', 'Causses;2019;2035;48']);
  await importDeclared(office, ['Causses;2014;4000', 'Causses;2025;6000', 'Landes;2025;50']);
  const { axes, territories, elsewhere, total } = await programmeIn(world, 2026);
  const own = await (await office.raw('/programme/territoires/causses-2019?format=json')).json();
  const lists = [...[...axes, ...territories, own].map((one) => one.figures), elsewhere, total];
  const keys = lists.map((figures) => figures.map((one) => one.key));
  const released = JSON.parse(readFileSync('test/fixtures/office/released-figures.json', 'utf8'));
  assert.deepEqual(
    keys.map((list, rank) => list.slice(0, released.keys[rank].length)),
    released.keys,
  );
  for (const [key, definition] of Object.entries(released.definitions))
    assert.deepEqual(figureWords[key].definition, definition);
});
