import assert from 'node:assert/strict';
import { writeAnswer } from '../../../../test/harness/dossier-steps.ts';
import { externalDossier, signedPdf, uploadLetter } from '../../../../test/harness/support-steps.ts';
import type { Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { externalWords } from '../../elsewhere/external/messages.ts';
import { outsideVoteWords } from '../team/outside-vote.messages.ts';
import { printWarningWords as words } from './print-warnings.messages.ts';

async function answeredDossier(lead: Visitor, question: string, answer: string): Promise<string> {
  const form = (await lead.get('/candidatures/externes/nouveau')).form(externalWords.create);
  const tasks = await lead.send(form, { ...externalDossier, questions: question });
  const dossier = tasks.path.replace(/\/dossier$/, '');
  await writeAnswer(lead, dossier, /\/dossier\/questions\/([\w-]+)/.exec(tasks.body)?.[1] ?? '', answer);
  return dossier;
}

onPeople('the check quotes what the PDF leaves out of an answer, a question and a vote', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const dossier = await answeredDossier(lead, 'Projet 🚀', 'Avec **深圳** et [東京](https://a.invalid)');
  const form = (await lead.get(`${dossier}/dossier/deliberations`)).form(outsideVoteWords.save);
  const vote = {
    assembly: 'Armor',
    date: '2026-11-02',
    number: '14',
    object: 'Jumelage 青岛',
    outcome: 'adopted',
  };
  await lead.send(form, { ...vote, files: signedPdf('vote') });
  const check = await lead.get(`${dossier}/dossier/verification`);
  assert.deepEqual(
    check.root.querySelectorAll('main q').map((one) => one.text),
    ['深圳 東京', 'Projet 🚀', vote.object],
  );
});

onPeople('the check does not call a dossier ready while one of its PDFs is cut', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const dossier = await answeredDossier(lead, 'Votre projet ?', 'Un port.');
  (await lead.get(`${dossier}/dossier/verification`)).lacks(words.filesStatus);
  await uploadLetter(lead, dossier, 'Jolvex', { files: new File(['%PDF-1.7\n1 0 obj\n'], 'scan.pdf') });
  (await lead.get(`${dossier}/dossier/verification`)).shows(words.filesStatus);
});
