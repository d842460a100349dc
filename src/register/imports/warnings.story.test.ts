import assert from 'node:assert/strict';
import { readRows } from '#kit/imports/rows.ts';
import { judgeList } from '../../../test/harness/import-steps.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { testAmongStories as test } from '../../../test/plan.ts';
import { summaryWords } from './changes/summary.messages.ts';

onPeople('a warning names its companies, at their rows in the spreadsheet', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const rows = [
    'Alpha;PME;"Un\ntexte\nlong";',
    'Beta;PME;;123',
    '',
    'Gamma;PME;"Deux\nlignes";456',
    'Delta;PME;;789',
  ];
  const preview = await judgeList(lead, `Nom;Type;Description;SIREN\n${rows.join('\n')}\n`);
  for (const [name, row] of Object.entries({ Beta: 3, Gamma: 5, Delta: 6 }))
    preview.shows(filled(summaryWords.namedRow, name, row));
});

test('a draft whose header was numbered by the lines of the text loses no row', async () => {
  const head = [
    { line: 1, cells: ['Un\ntitre'] },
    { line: 3, cells: ['Nom', 'Ville'] },
    { line: 4, cells: ['Alpha', 'Gap'] },
  ];
  const file = Buffer.from('"Un\ntitre"\nNom;Ville\nAlpha;Gap\n');
  const target = { name: 'towns', label: { fr: 'Villes', en: 'Towns' }, required: [], fields: [] };
  const rows = await readRows(file, target, { name: '', rowCount: 3, head }, 3);
  assert.deepEqual(rows, [{ line: 3, cells: ['Alpha', 'Gap'] }]);
});
