import { judgeList } from '../../../test/harness/import-steps.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { summaryWords } from './changes/summary.messages.ts';

onPeople('a warning names its companies, at their lines in the file', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const rows = [
    'Alpha;PME;"Un\ntexte\nlong";',
    'Beta;PME;;123',
    '',
    'Gamma;PME;"Deux\nlignes";456',
    'Delta;PME;;789',
  ];
  const preview = await judgeList(lead, `Nom;Type;Description;SIREN\n${rows.join('\n')}\n`);
  for (const [name, row] of Object.entries({ Beta: 5, Gamma: 7, Delta: 9 }))
    preview.shows(filled(summaryWords.namedRow, name, row));
});
