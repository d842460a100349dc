import assert from 'node:assert/strict';
import { createApp } from '#app/app.ts';
import { signUpRefusals, signUpWords } from '#intake/parts.tsx';
import { letterheadWords } from '#people/letterhead/messages.ts';
import { mailsTo } from '../../../../test/harness/applying-steps.ts';
import { correct, linkWith } from '../../../../test/harness/corrections.ts';
import { fills } from '../../../../test/harness/funding-steps.ts';
import { labelCall, publishLabelCall } from '../../../../test/harness/label-call-steps.ts';
import { importAnswering, officeFixture } from '../../../../test/harness/office-past.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { ownProgramme } from '../../../../test/harness/own-programme.ts';
import { canReadPdf, pdfText } from '../../../../test/harness/pdf-text.ts';
import { storedRow, storedRows } from '../../../../test/harness/stored.ts';
import { fileEverything } from '../../../../test/harness/territories.ts';
import { type SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { onEmpty, type World } from '../../../../test/harness/world.ts';
import { callWords } from '../../call/calls/messages.ts';
import { recordRefusals } from '../../corrections/messages.ts';
import { openingWords } from '../candidatures/messages.ts';
import { territorySignUpRefusals, territorySignUpWords as words } from './messages.ts';

const list = `${labelCall}/inscriptions`;
const label = { fr: 'Adhérents', en: 'Members' };
const questionnaire = {
  items: [{ kind: 'question', key: '1', type: 'integer', required: false, label }],
  rules: [],
  lastKey: 1,
};

function asks(who: Visitor, email: string, organisation: string): Promise<SeenPage> {
  return fills(who, `${labelCall}/inscription`, { name: email.split('@')[0] ?? '', email, organisation });
}

async function linkOf(world: World, email: string): Promise<string> {
  return /\/inscriptions\/[\w-]+/.exec((await mailsTo(world, email)).join())?.[0] ?? '';
}

/** What the team gave at the opening is corrected until it submits, then only when the office asks. */
async function filesAndCorrects(world: World, lead: Visitor, office: Visitor, form: SeenPage): Promise<void> {
  const dossier = await lead.send(form.form(openingWords.openDraft), { titleFr: 'Rade', territory: '29019' });
  const file = dossier.path.replace(/\/dossier$/, '');
  const correction = linkWith(await lead.get(file), '/intitule');
  const codes = async (): Promise<unknown[]> =>
    (await storedRows(world, 'label.standing_territory')).map((one) => one['code']);
  assert.equal((await correct(lead, correction, 'save', { territory: 'Zzzz' })).status, 422);
  await correct(lead, correction, 'save', { territory: '29232' });
  await correct(lead, correction, 'save', { titleFr: 'Rade de Brest' });
  assert.deepEqual(await codes(), ['29232']);
  await fileEverything(lead, file);
  const late = await correct(lead, correction, 'save', { territory: '29019' });
  assert.deepEqual(late.refusals(recordRefusals), { _form: 'ALREADY_SUBMITTED' });
  const requests = `${file.replace('candidatures', 'instruction')}/demandes`;
  const asked = await office.post(requests, {
    reason: 'incorrect',
    said: 'Le territoire',
    item: '',
    clock: 'continue',
    due: '2027-06-01',
  });
  assert.equal(asked.status, 200, asked.text);
  await correct(lead, correction, 'save', { territory: '29019', carrier: 'Brest métropole' });
  assert.deepEqual(await codes(), ['29019']);
  assert.partialDeepStrictEqual(await storedRow(world, 'label.candidature'), { carrier: 'Brest métropole' });
  assert.partialDeepStrictEqual(await storedRow(world, 'label.deposit'), {
    content: { carrier: 'BREST Tech' },
  });
}

onEmpty(
  'a territory signs up and applies; a name is never taken over; the office removes a stranger',
  async (world) => {
    const { person } = await ownProgramme(world);
    const office = await person('Olga', ['programme_office', 'office']);
    const [stranger, lea] = [world.visitor(), world.visitor()];
    await publishLabelCall(office, 1, {});
    assert.ok(!(await lea.get(labelCall)).has('link', callWords.apply));
    const fields = { name: 'Léa', email: 'lea@brest.invalid', organisation: 'Brest Tech' };
    assert.equal((await lea.post(`${labelCall}/inscription`, fields)).status, 422);
    await publishLabelCall(office, 2, { selfSignUp: true }, { questionnaire });
    assert.equal((await lea.get(labelCall)).link(callWords.apply), `${labelCall}/inscription`);
    (await lea.get(`${labelCall}/imprimer`)).shows(label);
    if (canReadPdf()) {
      const pdf = await (await lea.raw(`${labelCall}/edition.pdf`)).arrayBuffer();
      assert.match(await pdfText(new Uint8Array(pdf)), /Adhérents/);
    }

    const existing = await asks(stranger, 'tiers@ailleurs.invalid', 'armor  numerique');
    assert.deepEqual(existing.refusals(signUpRefusals), { organisation: 'NAME_TAKEN' });
    await asks(stranger, 'tiers@ailleurs.invalid', 'Brest Tech');
    (await asks(lea, 'lea@brest.invalid', 'BREST Tech')).shows(signUpWords.checkMailText);
    (await office.get(list)).row(words.unconfirmed, 'lea@brest.invalid');
    await fills(stranger, await linkOf(world, 'tiers@ailleurs.invalid'), {});
    const link = await linkOf(world, 'lea@brest.invalid');
    assert.deepEqual((await fills(lea, link, {})).refusals(signUpRefusals), { _form: 'NAME_TAKEN' });
    assert.deepEqual(await storedRows(world, 'people.person', { email: 'lea@brest.invalid' }), []);
    assert.equal((await stranger.get(list)).status, 403);

    const withdrawal = (await office.get(list)).form(words.withdrawNow);
    (await office.send(withdrawal)).row(words.signedUp, 'Brest Tech').shows(words.noAccess);
    assert.notEqual((await stranger.raw('/candidatures/nouvelle')).status, 200);
    await filesAndCorrects(world, lea, office, await fills(lea, link, {}));
    const { id } = await storedRow(world, 'people.organisation', { slug: 'brest-tech-2' });
    const refused = await office.post(list, { act: 'withdraw', territory: String(id) });
    assert.deepEqual(refused.refusals(territorySignUpRefusals), { _form: 'HAS_FILED' });
    const armor = await storedRow(world, 'people.organisation', { slug: 'armor' });
    assert.equal((await office.post(list, { act: 'withdraw', territory: String(armor['id']) })).status, 404);
    assert.equal((await office.get('/journal/verification?format=json')).status, 200);

    // Without a mail server the office confirms. The first territory of a site does not become its main one this way.
    await sqlOn(world, 'delete from people.main_organisation');
    await asks(new Visitor(createApp({ ...world.parts, demo: false })), 'ines@vannes.invalid', 'Vannes');
    (await office.get('/mon-espace')).shows(signUpWords.toApprove);
    const accepted = await office.send((await office.get(list)).form(signUpWords.accept));
    accepted.row(words.signedUp, 'Vannes').shows('ines@vannes.invalid');
    assert.deepEqual(await storedRows(world, 'people.main_organisation'), []);
    assert.equal((await world.visitor().get('/territoires/vannes/acteurs')).status, 200);
  },
);

onEmpty('sign-up gives the office’s address, or says that it has published none', async (world) => {
  const office = await (await ownProgramme(world)).person('Olga', ['programme_office', 'office']);
  await publishLabelCall(office, 1, { selfSignUp: true });
  const signUp = `${labelCall}/inscription`;
  (await world.visitor().get(signUp)).shows(signUpWords.noContact);
  const letterhead = await office.follow(await office.get(list), words.addContact);
  await office.send(letterhead.form(letterheadWords.save), {
    contact: '02 98 00 00 00\nlabel@armor.invalid',
  });
  for (const path of [signUp, `${signUp}?envoi=validation`]) {
    const page = await world.visitor().get(path);
    assert.equal(page.link('label@armor.invalid'), 'mailto:label@armor.invalid');
    page.lacks(signUpWords.noContact);
  }
});

onEmpty('an imported territory signs up as itself, once the office has checked who asks', async (world) => {
  const office = await (await ownProgramme(world)).person('Olga', ['programme_office', 'office']);
  await importAnswering(office, '/labels/imports', officeFixture('labels'));
  await publishLabelCall(office, 1, { selfSignUp: true });
  Object.assign(world.parts, { smtp: true });
  const before = (await storedRows(world, 'people.organisation')).length;
  for (const [slug, name] of [
    ['odon-tech', 'Odon Tech'],
    ['estuaire', 'Estuaire Métropole numérique'],
  ]) {
    const email = `lea@${slug}.invalid`;
    const { id } = await storedRow(world, 'people.organisation', { slug });
    (await asks(world.visitor(), email, name)).shows(signUpWords.awaitsCheckText);
    assert.deepEqual(
      [await mailsTo(world, email), await storedRows(world, 'people.mandate', { organisation_id: id })],
      [[], []],
    );
    await office.send((await office.get(list)).form(signUpWords.accept));
    assert.equal(
      (await storedRow(world, 'people.mandate', { organisation_id: id }))['role'],
      'territory_lead',
    );
    assert.equal((await mailsTo(world, email)).length, 1);
    assert.equal((await world.visitor().get(`/territoires/${slug}/acteurs`)).status, 200);
  }
  assert.equal((await storedRows(world, 'people.organisation')).length, before);
  assert.equal((await world.visitor().get('/territoires')).text.match(/Capitale/g)?.length, 3);
  const taken = await asks(world.visitor(), 'tiers@ailleurs.invalid', 'Estuaire Tech');
  assert.deepEqual(taken.refusals(signUpRefusals), { organisation: 'NAME_TAKEN' });

  await asks(world.visitor(), 'noe@caux.invalid', 'French Tech Caux');
  const page = (await office.get(list)).shows(filled(signUpWords.mayBe, 'Caux Tech'));
  const signUp = page.root.querySelector('[name=signUp]').getAttribute('value');
  const { id } = await storedRow(world, 'people.organisation', { slug: 'estuaire' });
  assert.equal((await office.post(list, { signUp, answer: 'accept', existing: String(id) })).status, 422);
});
