import assert from 'node:assert/strict';
import { strFromU8, unzipSync } from 'fflate';
import { findingWords } from '#register/observatory/findings/messages.ts';
import { findingsPath } from '#register/public.ts';
import { rehearsalFile as file, fileRehearsal } from '../../../../test/harness/filed-candidature.ts';
import { findingCard } from '../../../../test/harness/finding-steps.ts';
import { pdfText } from '../../../../test/harness/pdf-text.ts';
import { storedRow } from '../../../../test/harness/stored.ts';
import { story } from '../../../../test/harness/world.ts';
import { embedWords as w } from './messages.ts';

const question = `${file}/dossier/questions/directeur`;
const sentence = 'Toute la chaîne, de la recherche aux usages';
const caption = 'Organisations en activité, selon leur place dans la chaîne';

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
  (await lead.get(draft)).shows(w.missingBlock).lacks(sentence);
  (await lead.get(`${file}/depots/1`)).shows(sentence, caption);
  const both = new RegExp(`${sentence}.*${caption}`, 's');
  assert.match(pdfText(await lead.download(`${file}/depots/1/dossier.pdf`)), both);
  const docx = unzipSync(await lead.download(`${file}/depots/1/dossier.docx`));
  assert.match(strFromU8(docx['word/document.xml']), both);
});
