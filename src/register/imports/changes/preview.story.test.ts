import assert from 'node:assert/strict';
import { rowsInSight } from '#kit/imports/folded-rows.tsx';
import { sendFacts } from '../../../../test/harness/fact-steps.ts';
import {
  beginImport,
  checkColumns,
  confirmImport,
  judgeList,
} from '../../../../test/harness/import-steps.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { summaryWords } from './summary.messages.ts';

const names = Array.from({ length: 60 }, (_, rank) => `Atelier ${(rank * 7919 + 50000).toString(36)}`);
const rowsInView = (page) =>
  page.root
    .querySelectorAll('main tbody tr')
    .filter((row) => !row.closest('details:not([open])') && !row.closest('table').querySelector('#headline'));

onPeople('a long preview shows a summary and the doubtful rows, and the rest on request', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const rows = names.map((name, rank) => `${name};PME;${rank % 5 === 0 ? 'Nulle part' : 'Brest'}`);
  const preview = await judgeList(lead, ['Nom;Type;Commune', ...rows].join('\n'));
  assert.equal(rowsInView(preview).length, 0);
  assert.equal(rowsInView(await lead.follow(preview, summaryWords.seeDoubtful)).length, 12);
  assert.equal(rowsInView(await lead.get(`${preview.path}?voir=created&page=9`)).length, 10);
  await confirmImport(lead, preview);

  const sites = names.map((name, rank) => `${name};PME;https://site${rank}.example`);
  assert.equal(rowsInView(await judgeList(lead, ['Nom;Type;Site', ...sites].join('\n'))).length, rowsInSight);

  const headcounts = names.map((name, rank) => `${name};${rank % 4 === 0 ? 'beaucoup' : rank}`);
  const facts = await sendFacts(lead, ['Nom;Effectif 2025', ...headcounts].join('\n'));
  assert.equal(rowsInView(facts).length, rowsInSight);
  assert.equal(rowsInView(await lead.get(`${facts.path}?faits=1`)).length, rowsInSight + 45);
});

onPeople('a changed figure is shown under its whole heading', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await confirmImport(lead, await judgeList(lead, 'Nom;Site\nOrvalys;orvalys.example'));
  const preview = await judgeList(lead, 'Nom;Site;Effectif : 2025\nOrvalys;orvalys.example;12');
  const row = preview.row(summaryWords.willChange, 'Orvalys');
  row.cell(summaryWords.column).is('Effectif : 2025');
  row.cell(summaryWords.after).is('12');
});

onPeople('an older tab replaces the stored choices only when it is sent again', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const tab = await beginImport(lead, 'Nom;Commune\nOrvalys;Brest');
  const { choicesSeen } = tab.form('Aperçu').fields;
  const storedKind = async () => (await lead.get(tab.path)).form('Aperçu').fields['kind'];
  await checkColumns(lead, tab, { kind: 'sme', choicesSeen });
  assert.equal((await checkColumns(lead, tab, { kind: 'sme', choicesSeen })).status, 200, 'the same choices');
  const refused = await checkColumns(lead, tab, { kind: 'startup', choicesSeen });
  assert.deepEqual([refused.status, await storedKind()], [422, 'sme']);
  await lead.submit(refused, 'Aperçu');
  assert.equal(await storedKind(), 'startup');
  await checkColumns(lead, tab, { kind: 'sme', choicesSeen: '' });
  assert.equal(await storedKind(), 'sme', 'a program need not send the field');
});
