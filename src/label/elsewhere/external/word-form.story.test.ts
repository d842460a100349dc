import assert from 'node:assert/strict';
import { territoryLead } from '../../../../test/harness/territories.ts';
import { paragraph, row, run, table, wordFile } from '../../../../test/harness/word-files.ts';
import { filled as withValues } from '../../../../test/harness/wording.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { findCandidature } from '../../candidature/candidatures/queries.ts';
import { countedLimit } from '../../candidature/dossier/answers/rules.ts';
import { readAnswers } from '../../candidature/dossier/draft.queries.ts';
import { questionsOf } from '../../candidature/dossier/word/headings.rules.ts';
import { wordImportWords } from '../../candidature/dossier/word/messages.ts';
import { stepWords } from '../../candidature/drafting/steps.messages.ts';
import { externalWords as w, wordFormRefusals } from './messages.ts';

const hint = paragraph(run('Dites à qui il sert, et comment.', '<w:i/>'));
const fileOf = (body) => ({ files: new File([wordFile(body)], 'formulaire.docx') });
const formOf = (name, project, ...more) =>
  fileOf(
    table(row(['Nom du projet', name]), row(['Décrivez votre projet', hint + paragraph(project)]), ...more),
  );

onPeople('a blank Word form proposes a call’s questions, and the filled form answers them', async (world) => {
  const lead = await territoryLead(world, 'Iroise', 'iroise@example.org');
  const upload = await lead.follow(await lead.get('/candidatures/externes/nouveau'), w.fromWord);
  const prose = await lead.send(upload.form(w.readWord), fileOf(paragraph('Un texte.')));
  assert.deepEqual(prose.refusals(wordFormRefusals), { files: 'NO_FORM_QUESTION' });
  const proposed = await lead.send(upload.form(w.readWord), formOf('', '', row(['Fax', ''])));
  assert.equal(
    proposed.form(w.create).fields.questions,
    '# Questions\nNom du projet\nDécrivez votre projet\nFax',
  );
  const questions = 'Nom du projet\nVotre projet';
  const untitled = await lead.send(proposed.form(w.create), { questions });
  const details = { title: 'Atelier', callName: 'Tiers-lieux' };
  const slug = (await lead.send(untitled.form(w.create), details)).path.split('/')[2];
  const stored = () => findCandidature(world.ctx, slug);
  const helps = async () => questionsOf((await stored()).call.content).map(({ why }) => why.fr);
  assert.deepEqual(await helps(), ['', 'Dites à qui il sert, et comment.']);

  const dossier = () => lead.get(`/candidatures/${slug}/dossier`);
  const wordButton = '.page-actions a[href$="/dossier/word"]';
  assert.ok((await dossier()).root.querySelector(wordButton));

  const imported = async (file, more = {}) => {
    const page = await lead.get(`/candidatures/${slug}/dossier/word`);
    return lead.send(page.form(wordImportWords.upload), { ...file, ...more });
  };
  const filled = formOf('Atelier', 'Réparer des vélos.', row(['Fax', '']));
  (await imported(filled, { keepsFormText: 'yes' })).shows('Dites à qui il sert');
  await lead.send((await imported(filled)).shows(wordImportWords.formTextLeft).form(wordImportWords.apply));
  const answers = async () =>
    Object.fromEntries(
      (await readAnswers(world.ctx, (await stored()).id)).map((one) => [one.question, one.text]),
    );
  const written = { 'nom-du-projet': 'Atelier', 'votre-projet': 'Réparer des vélos.' };
  assert.deepEqual(await answers(), written);
  const { root } = (await dossier()).shows(withValues(stepWords.inProgress, 2));
  assert.equal(root.querySelector(wordButton), null);

  const again = await lead.follow(await lead.get(`/candidatures/${slug}/externe/appel`), w.fromWord);
  const longer = await lead.send(
    again.form(w.readWord),
    formOf('', '', row(['Budget (1 000 caractères maximum)', ''])),
  );
  await lead.send(longer.form(w.save));
  assert.deepEqual(await helps(), ['', 'Dites à qui il sert, et comment.', '(1 000 caractères maximum)']);
  const editor = (await lead.get(`/candidatures/${slug}/dossier/questions/budget`)).root.querySelector(
    '[data-rich-text]',
  );
  assert.equal(editor?.getAttribute('data-limit'), '1000');
  assert.deepEqual(
    [
      'max. 1,500 characters',
      '200 signes minimum, 800 signes au plus',
      '500 caractères minimum',
      '300 mots maximum',
    ].map(countedLimit),
    [1500, 800, 50_000, 50_000],
  );
  const corrected = await imported(
    formOf('Atelier', 'Réparer des vélos.', row(['Budget (1 000 caractères maximum)', '9 000 €'])),
  );
  await lead.send(corrected.form(wordImportWords.apply));
  assert.deepEqual(await answers(), { ...written, budget: '9 000 €' });
});
