import assert from 'node:assert/strict';
import { strFromU8, unzipSync } from 'fflate';
import { findingWords } from '#register/observatory/findings/messages.ts';
import { findingsPath } from '#register/public.ts';
import { writeAnswer } from '../../../../test/harness/dossier-steps.ts';
import { rehearsalFile as file, fileRehearsal } from '../../../../test/harness/filed-candidature.ts';
import { findingCard } from '../../../../test/harness/finding-steps.ts';
import { hideAllFigures } from '../../../../test/harness/hide-figures.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { pdfPages } from '../../../../test/harness/pdf-text.ts';
import type { SeenPage } from '../../../../test/harness/visitor.ts';
import { story } from '../../../../test/harness/world.ts';
import { overviewWords } from './overview.messages.ts';

const sentence = 'Toute la chaîne, de la recherche aux usages';

function championsOn({ root }: SeenPage): { name: string; funds: string }[] {
  return root.querySelectorAll('.dossier-overview .block-profiles li').map((one) => ({
    name: one.querySelector('strong')?.text ?? '',
    funds: one.querySelector('dd')?.text ?? '',
  }));
}

story('a dossier opens on its findings and champions, and a filed version keeps its copy', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await writeAnswer(lead, file, 'directeur', '![](block:chart-creations)');
  const draft = await lead.get(`${file}/dossier/lecture`);
  const champions = championsOn(draft.shows(sentence));
  const millions = champions
    .flatMap(({ funds }) => /([\d,]+)\sM€/.exec(funds)?.[1]?.replace(',', '.') ?? [])
    .map(Number);
  assert.ok(millions.length > 1);
  assert.deepEqual(
    millions,
    millions.toSorted((a, b) => b - a),
  );
  const number = draft.root.querySelector('.answer-data sup a')?.text;
  assert.match(draft.root.querySelector(`#note-${number}`)?.text ?? '', /Source\s: Annuaire/);
  await fileRehearsal(world);

  const [first = assert.fail(), second = assert.fail()] = champions;
  await sqlOn(world, `update register.actor set visibility = 'team' where name = $1`, [first.name]);
  await hideAllFigures(world, lead, second.name);
  await lead.send(findingCard(await lead.get(findingsPath), sentence).form(findingWords.remove));
  const later = await lead.get(`${file}/dossier/lecture`);
  later.lacks(sentence);
  assert.ok(championsOn(later).every(({ name, funds }) => name !== first.name && funds !== second.funds));
  (await lead.get(`${file}/depots/comparaison`)).shows(overviewWords.title, sentence);

  assert.deepEqual(championsOn((await lead.get(`${file}/depots/1`)).shows(sentence)), champions);
  const [, opening = '', ...others] = pdfPages(await lead.download(`${file}/depots/1/dossier.pdf`));
  const docx = unzipSync(await lead.download(`${file}/depots/1/dossier.docx`))['word/document.xml'];
  const [front = '', ...rest] = strFromU8(docx ?? assert.fail())
    .replace(/<[^>]+>/g, '')
    .split('Sommaire');
  const spaced = (text: string): string => text.replace(/\s+/g, ' ');
  for (const text of [opening, front])
    for (const words of ['Toute la chaîne', first.name, second.funds])
      assert.ok(spaced(text).includes(spaced(words)), words);
  for (const text of [others, rest])
    assert.match(
      spaced(text.join(' ')),
      new RegExp(`Créations par année \\[${number}].*\\[${number}] Organisations publiées`),
    );
});

story('a count of the first page is not said to be missing in its chapter', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  for (const table of ['register.kept_finding', 'label.figure_choice'])
    await sqlOn(world, `delete from ${table}`);
  const text = pdfPages(await lead.download(`${file}/dossier.pdf`))
    .join(' ')
    .replace(/\s+/g, ' ');
  assert.match(text, /Nombre d’entreprises\. Selon l’annuaire : /);
  assert.doesNotMatch(text, /non renseignés :[^.]*Nombre d’entreprises/);
});
