import assert from 'node:assert/strict';
import { checkColumns, sendOwnFile } from '../../../../test/harness/import-steps.ts';
import {
  applied,
  headline,
  leadInGrenoble,
  previewed,
  undo,
} from '../../../../test/harness/list-versions.ts';
import { storedRow } from '../../../../test/harness/stored.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { importStepsWords } from '../steps.messages.ts';
import { noList, replacesField } from './replaced.rules.ts';

const names = ['Aérolia', 'Biovanta', 'Cyberlune', 'Datavigne', 'Kinétra', 'Lumirex', 'Optalpe'];

function list(...headcounts: number[]): string {
  const rows = headcounts.map((count, at) => `${names[at]};Start-up;Grenoble;${count}`);
  return ['Nom;Type;Ville;Effectif 2025', ...rows].join('\n');
}

async function imported(lead: Visitor, file: string, name: string, jobs: number): Promise<SeenPage> {
  const done = await applied(lead, await previewed(lead, file, name));
  assert.deepEqual((await headline(lead)).slice(0, 2), [names.length, jobs], name);
  return done;
}

function offersArchiving({ root }: SeenPage): boolean {
  return root.querySelector('main [href*="archiv"], main [action*="archiv"]') !== null;
}

onPeople('a short file, sent as proposed, corrects some figures of a list', async (world) => {
  const lead = await leadInGrenoble(world);
  const first = await imported(lead, list(10, 10, 10, 10, 10, 10, 10), 'liste.csv', 70);
  await imported(lead, 'Nom;Effectif 2025\nAérolia;15\nKinétra;30\nLumirex;', 'trois.csv', 95);
  assert.equal((await lead.get(first.path)).has('button', importStepsWords.undo), false);
  const second = await imported(lead, list(17, 11), 'deux.csv', 98);
  assert.equal(offersArchiving(second), false);
  await undo(lead, second);
  assert.equal((await headline(lead))[1], 95);
  const next = await imported(lead, list(20, 10, 10, 10, 30, 10), 'suivante.csv', 100);
  assert.equal(offersArchiving(next), true);
  await undo(lead, next);
  assert.equal((await headline(lead))[1], 95);
});

onPeople('a different list corrects nothing', async (world) => {
  const lead = await leadInGrenoble(world);
  await imported(lead, list(10, 10, 10, 10, 10, 10, 10), 'liste.csv', 70);
  const columns = await sendOwnFile(lead, 'Nom;Effectif 2025\nAérolia;15', 'autre.csv');
  await applied(lead, await checkColumns(lead, columns, { [replacesField]: noList }));
  assert.equal((await headline(lead))[1], 70);
});

onPeople('a list’s next version suggests the same default type', async (world) => {
  const lead = await leadInGrenoble(world);
  const file = 'Nom;Ville\nAérolia;Grenoble\nBiovanta;Grenoble';
  await applied(lead, await previewed(lead, file, 'liste.csv', { kind: 'startup' }));
  await applied(lead, await previewed(lead, `${file}\nLumirex;Grenoble`, 'suivante.csv'));
  await storedRow(world, 'register.actor', { slug: 'lumirex', kind: 'startup' });
});
