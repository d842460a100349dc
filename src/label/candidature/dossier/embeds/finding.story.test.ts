import assert from 'node:assert/strict';
import { strFromU8, unzipSync } from 'fflate';
import { listCohorts } from '#champions/public.ts';
import { findingWords } from '#register/observatory/findings/messages.ts';
import { findingsPath } from '#register/public.ts';
import { rehearsalFile as file, fileRehearsal } from '../../../../../test/harness/filed-candidature.ts';
import { findingCard } from '../../../../../test/harness/finding-steps.ts';
import { pdfText } from '../../../../../test/harness/pdf-text.ts';
import { storedRow } from '../../../../../test/harness/stored.ts';
import { story } from '../../../../../test/harness/world.ts';
import { championsWords } from './champions.queries.ts';
import { embedWords as w } from './messages.ts';

const question = `${file}/dossier/questions/directeur`;
const sentence = 'Toute la chaîne, de la recherche aux usages';
const caption = 'Organisations en activité, par rôle ou par type de produit';

story('a dossier takes a kept finding, and a filed version keeps its copy', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  // The candidature has places of its own, about which these words were not written.
  const card = findingCard(await lead.get(findingsPath), sentence);
  await lead.send(card.form(findingWords.save), { fr: 'Une ville complète' });
  const inserting = await lead.send((await lead.get(question)).form(w.saveAndInsert), { text: 'Voici.' });
  await lead.send(inserting.form(w.insert), { block: 'finding-chain' });
  // A caption would keep the sentence's figures after they have changed.
  const { text } = await storedRow(world, 'label.answer', { question: 'directeur' });
  assert.equal(text, 'Voici.\n\n![](block:finding-chain)');
  const draft = `${file}/dossier/blocs/finding-chain`;
  (await lead.get(draft)).shows(sentence, caption);
  await fileRehearsal(world);

  await lead.send(findingCard(await lead.get(findingsPath), 'Une ville complète').form(findingWords.remove));
  (await lead.get(draft)).shows(w.missingBlock, findingWords.notKept).lacks(sentence);
  (await lead.get(`${file}/depots/1`)).shows(sentence, caption);
  const both = new RegExp(`${sentence}.*${caption}`, 's');
  assert.match(pdfText(await lead.download(`${file}/depots/1/dossier.pdf`)), both);
  const docx = unzipSync(await lead.download(`${file}/depots/1/dossier.docx`));
  assert.match(strFromU8(docx['word/document.xml']), both);
});

story('the check names an empty block and its cause, and absent champions are not offered', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const text = 'Voici.\n\n![](block:finding-chain)\n\n![](block:champions)';
  const inserting = await lead.send((await lead.get(question)).form(w.saveAndInsert), { text });
  inserting.shows(championsWords.title);
  await lead.send(findingCard(await lead.get(findingsPath), sentence).form(findingWords.remove));
  for (const { slug } of await listCohorts(world.ctx))
    await lead.post(`/champions/cohortes/${slug}/retrait`, { reason: 'Erreur' });
  (await lead.get(inserting.path)).lacks(championsWords.title);
  const check = await lead.get(`${file}/dossier/verification`);
  check.shows(sentence, findingWords.notKept, championsWords.title, w.publishChampions);
});
