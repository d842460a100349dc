import assert from 'node:assert/strict';
import { templateWords } from '#funding/decisions/messages.ts';
import { letterRefusals } from '#intake/parts.tsx';
import { letterWords, templatesPath } from '#intake/public.ts';
import {
  bringToAdvice,
  decided,
  handOn,
  refuseIt,
  teamDecision,
} from '../../../../test/harness/decision-steps.ts';
import { fills } from '../../../../test/harness/funding-steps.ts';
import { storedMail, storedRow, storedRows } from '../../../../test/harness/stored.ts';
import { story } from '../../../../test/harness/world.ts';
import { decisionLetterWords } from './letter.messages.ts';
import { decisionWords, writeDecisionWords } from './messages.ts';

const lead = 'territory-lead@exemple.invalid';

story('a label is notified with the template that its approvers previewed', async (world) => {
  await bringToAdvice(world);
  const office = await world.enter('mandate/programme-office');
  const list = await office.follow(await office.get(`${decided}/projet`), letterWords.templates);
  const editor = await office.follow(list, templateWords.award);
  await office.send(editor.form(templateWords.save), { title: 'Bravo', body: 'Bravo pour {montant}' });
  const awardTemplate = String((await storedRow(world, 'funding.letter_template'))['id']);
  const refused = await handOn(world, 'labelled', { awardTemplate });
  assert.deepEqual(refused.page.refusals(letterRefusals), { awardTemplate: 'FIELD_NOT_IN_CALL' });

  const edit = (body: string) => fills(office, `${templatesPath}/${awardTemplate}`, { body });
  await edit('Bonjour,\n\nBravo pour « {appel} ».');
  const greeting = 'Bravo pour « Métropoles French Tech, appel permanent ».';
  await handOn(world, 'labelled', { awardTemplate, refusalTemplate: 'fr-score', act: 'save' });
  const form = (await office.get(`${decided}/projet`)).form(writeDecisionWords.handOn);
  assert.equal(form.fields['awardTemplate'], awardTemplate);
  await office.send(form);
  await edit('Un autre texte');
  const authority = await world.enter('mandate/deciding-authority');
  const page = await authority.get(decided);
  page.shows(greeting);
  await authority.send(page.form(decisionWords.decide));
  const { body } = await storedMail(world, { to: lead, body: greeting });
  assert.match(body, /Un écosystème dense.*Décideur 1.*23 novembre 2027.*L411-2/s);

  const team = await world.enter('mandate/territory-lead');
  const address = (await team.get(teamDecision)).link(decisionLetterWords.download);
  const bytes = async () => Buffer.from(await (await team.raw(address)).arrayBuffer());
  const first = await bytes();
  assert.equal(first.subarray(0, 5).toString(), '%PDF-');
  await office.post(`${templatesPath}/${awardTemplate}/suppression`, {});
  assert.deepEqual(await storedRows(world, 'funding.letter_template'), []);
  assert.ok(first.equals(await bytes()));
  assert.equal((await (await world.enter('mandate/beneficiary-1')).raw(address)).status, 404);
});

story('a refusal without a template names its signatory, and has no letter', async (world) => {
  await bringToAdvice(world);
  await refuseIt(world);
  await storedMail(world, { to: lead, body: 'Décideur 1' });
  const team = await world.enter('mandate/territory-lead');
  (await team.get(teamDecision)).lacks(decisionLetterWords.download);
});
