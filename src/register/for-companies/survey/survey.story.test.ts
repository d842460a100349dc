import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { type Mail, MailError } from '#kit/context/mail.ts';
import { editorWords } from '#kit/questionnaire/editor/messages.ts';
import { deliverOutbox } from '#people/outbox/delivery.actions.ts';
import { unsubscribeWords } from '#people/outbox/mailing.messages.ts';
import { countMentions } from '#people/privacy/mentions.queries.ts';
import { storedActors } from '#register/actors/fields/queries.ts';
import { readFacts } from '#register/actors/figures/data/figures.queries.ts';
import { actorLogos } from '#register/actors/logos/queries.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { companies, emailOf } from '../../../../test/harness/company-names.ts';
import { importFacts } from '../../../../test/harness/fact-steps.ts';
import {
  checkColumns,
  confirmImport,
  judgeList,
  sendOwnFile,
} from '../../../../test/harness/import-steps.ts';
import { exported, mailedTo, openMail, sendMail } from '../../../../test/harness/list-steps.ts';
import { runTask } from '../../../../test/harness/scheduler.ts';
import { storedRow } from '../../../../test/harness/stored.ts';
import {
  addSurveyQuestions,
  answerSurvey,
  createSurvey,
  downloadLinks,
  respondent,
} from '../../../../test/harness/survey-steps.ts';
import { tablesWith } from '../../../../test/harness/tables-with.ts';
import { territoryLead } from '../../../../test/harness/territories.ts';
import type { Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import {
  answerStates,
  answerWords,
  campaignWords,
  invitationStates,
  invitationWords,
  surveyRefusals,
} from './messages.ts';
import { readInvitations } from './queries.ts';
import { surveyResults } from './results.queries.ts';

const inviteAll = '/territoire/acteurs/selection/enquete?selection=tout';
const dates = { year: '2026', closesOn: '2027-02-28' };

async function start(world: World, other = false) {
  world.at('2027-01-15T10:00:00Z');
  const lead = await (other
    ? territoryLead(world, 'Armor', 'lead@armor.invalid')
    : world.enter('mandate/territory-lead'));
  await confirmImport(lead, await judgeList(lead, 'Nom,Type\nAlgolab,PME\nBioxa,PME\nCryo,PME\n'));
  return lead;
}

async function press(lead: Visitor, path: string, button: string) {
  return lead.submit(await lead.get(path), button);
}

/** Delivers the outbox to a mail server that knows no `typo@`. */
async function deliver(world: World): Promise<Mail[]> {
  const mails: Mail[] = [];
  await deliverOutbox(world.ctx, {
    send: async (mail) => {
      if (mail.to.startsWith('typo@')) throw new MailError('550 5.1.1 unknown user', 'permanent');
      mails.push(mail);
    },
  });
  return mails;
}

const linkIn = (mail?: Mail) =>
  /\/territoire\/questionnaire\/[\w-]+/.exec(mail?.text ?? '')?.[0] ?? assert.fail('no link');

async function figures(world: World, audience: 'public' | 'team') {
  const all = [...(await readFacts(world.ctx, audience, 'all')).values()].flatMap((one) =>
    Object.values(one).flat(),
  );
  return all.map((one) => `${one.type} ${one.date} ${one.number ?? one.euroCents}`).sort();
}

onPeople(
  'a company answers on one page; the team accepts, undoes and exports; nothing confidential is shown',
  async (world) => {
    const lead = await start(world);
    await lead.post('/territoire/colonnes/nouvelle', {
      nameFr: 'Stade',
      type: 'choice',
      choices: 'Amorçage\nCroissance',
    });
    const survey = await createSurvey(lead, dates);
    await addSurveyQuestions(lead, survey, { 'Votre stade': 'text', 'Embauches prévues': 'number' });
    await lead.post(`${survey}/questionnaire`, { act: 'columns', question_13: 'col_1', once: 'link-stage' });
    const links = await downloadLinks(lead, inviteAll);
    const [algolab = '', bioxa = ''] = links.values();
    const company = world.visitor();
    assert.equal((await answerSurvey(company, algolab, { headcount: 'douze' })).status, 422);
    const files = new File(
      [await readFile(new URL('../../../../test/fixtures/logos/clean.svg', import.meta.url), 'utf8')],
      'logo.svg',
    );
    const typed = {
      website: 'algolab.example',
      headcount: '12',
      turnover: '987 654',
      raised: '0,5 M€',
      files,
    };
    const confidential = ['turnover', 'question_14'];
    const saved = await answerSurvey(company, algolab, {
      ...typed,
      reply13: 'c16',
      reply14: '4321',
      confidential,
    });
    assert.equal(saved.status, 303);
    const forwarded = await world.visitor().get(algolab);
    assert.doesNotMatch(forwarded.body, /987.?654|"4321"|zqmark/);
    await answerSurvey(company, algolab, { headcount: '13', confidential: [] });
    await answerSurvey(company, bioxa, { headcount: '5' });
    const stale = await lead.get(`${survey}/reponses/decision?selection=tout`);
    await answerSurvey(company, bioxa, {
      headcount: '6',
      author: 'Léo (fictif)',
      email: 'leo@exemple.invalid',
    });
    assert.equal((await lead.submit(stale, answerWords.accept.fr)).status, 422);
    assert.match((await lead.get(`${survey}/reponses`)).text, /Plusieurs réponses pour : Bioxa/);
    assert.deepEqual(await figures(world, 'team'), []);

    const accepted = await press(lead, `${survey}/reponses/decision?selection=tout`, answerWords.accept.fr);
    const open = ['headcount 2026 13', 'headcount 2026 6', 'round 2026 50000000'];
    assert.deepEqual(await figures(world, 'public'), open);
    assert.deepEqual(await figures(world, 'team'), [...open, 'turnover 2026 98765400']);
    const profile = async () => {
      const [{ values } = assert.fail()] = await storedActors(world.ctx, { slugs: ['algolab'] });
      return [values['website'] !== null, values['col_1'], (await actorLogos(world.ctx, ['algolab'])).size];
    };
    assert.deepEqual(await profile(), [true, 'choice_2', 1]);
    assert.match((await company.get('/acteurs/algolab/faits')).text, /Enquête annuelle 2026/);
    assert.ok((await company.get(algolab)).text.includes(surveyRefusals.ACCEPTED.fr));
    const results = (await surveyResults(world.ctx, 2026)) ?? assert.fail();
    assert.deepEqual([results.invited, results.answered, results.accepted], [3, 2, 2]);
    assert.deepEqual(
      results.questions.map((one) =>
        one.answers.map((own) => `${own.value}${own.confidential ? '*' : ''}`).join(),
      ),
      ['13,6', '98765400*', '50000000', 'c16', '4321*'],
    );
    assert.deepEqual(
      (await exported(lead, accepted, 'csv')).map((row) => [
        row[invitationWords.state.fr],
        row['Effectif 2026'],
      ]),
      [
        [answerStates.accepted.fr, '13'],
        [answerStates.accepted.fr, '6'],
        [answerStates.replaced.fr, '5'],
      ],
    );
    assert.equal((await saveForm(lead, `${survey}/modifier`, { year: '2025' })).status, 422);
    const edit = async (fields: Record<string, string>) =>
      (await lead.post(`${survey}/questionnaire`, { ...fields, once: `edit-${fields['act']}` })).status;
    assert.equal(await edit({ act: 'remove', key: '14' }), 422);
    assert.equal(await edit({ act: 'paste', list: '# Remarques', type: 'text' }), 200);
    assert.equal(await edit({ act: 'columns', question_13: 'col_1' }), 200);
    const question = await lead.get(`${survey}/questionnaire?question=14`);
    const asked = await lead.send(question.form(editorWords.save), { labelFr: 'Stages', required: false });
    assert.equal(asked.status, 422);
    (await lead.send(asked.form(editorWords.save))).withStatus(200).shows('Embauches prévues', 'Stages');
    assert.equal((await press(lead, `${survey}/suppression`, campaignWords.delete.fr)).status, 422);

    const detail = await lead.get(accepted.root.querySelector('tbody a')?.attributes['href'] ?? '');
    assert.match(detail.text, /Embauches prévues 4 ?321 \(confidentiel\) 4 ?321/);
    await lead.submit(detail, answerWords.undoAll.fr(2));
    assert.deepEqual([await figures(world, 'team'), await profile()], [[], [false, undefined, 0]]);
    await answerSurvey(company, bioxa, { headcount: '7', turnover: '100', confidential: ['headcount'] });
    await press(lead, `${survey}/reponses/decision?selection=tout&q=Algolab`, answerWords.refuse.fr);
    await press(lead, `${survey}/reponses/decision?selection=tout`, answerWords.accept.fr);
    const invitations = await lead.get(`${survey}/invitations?q=Bioxa`);
    const reissue = invitations.root.querySelector('tbody a')?.attributes['href'] ?? '';
    const [again = ''] = (await downloadLinks(lead, reissue)).values();
    assert.equal((await company.get(bioxa)).status, 404);
    await answerSurvey(company, again, { headcount: '8', turnover: '200', confidential: [] });
    const corrected = await press(lead, `${survey}/reponses/decision?selection=tout`, answerWords.accept.fr);
    assert.deepEqual(await figures(world, 'public'), ['turnover 2026 20000']);
    assert.equal((await surveyResults(world.ctx, 2026))?.questions[0]?.answers[0]?.confidential, true);
    await lead.post('/acteurs/bioxa/archiver', {});
    await lead.submit(corrected, answerWords.undo.fr);
    await lead.post('/acteurs/bioxa/restaurer', {});
    assert.deepEqual(await figures(world, 'team'), ['headcount 2026 7', 'turnover 2026 10000']);

    const copy = await createSurvey(lead, {}, `?copie=${survey.split('/').at(-1)}`);
    assert.equal((await surveyResults(world.ctx, 2027))?.questions[4]?.label.fr, 'Embauches prévues');
    const surveys = await lead.get('/territoire/enquetes');
    surveys.shows(campaignWords.yearAhead.fr(2028));
    const next = await lead.follow(surveys, campaignWords.create);
    assert.deepEqual(next.field('year').values, ['2025']);
    (await lead.send(next.form(campaignWords.save), { year: '2028' })).shows(
      campaignWords.yearAhead.fr(2028),
    );
    await press(lead, `${copy}/suppression`, campaignWords.delete.fr);
    const administrator = await world.enter('mandate/administrator');
    const found = await administrator.get(`/donnees-personnelles?q=${respondent['email']}`);
    await administrator.post(`${found.root.querySelector('tbody a')?.attributes['href']}/effacement`, {
      confirm: 'yes',
    });
    assert.deepEqual(await tablesWith(world, 'zqmark'), []);
    assert.deepEqual(await tablesWith(world, again.split('/').at(-1) ?? ''), []);
    world.at('2030-03-02T00:00:00Z');
    await runTask(world, 'retention.survey-answers');
    assert.deepEqual(await tablesWith(world, 'leo@exemple'), []);
    assert.equal((await surveyResults(world.ctx, 2026))?.accepted, 1);
  },
);

onPeople(
  'links are mailed, reminded, corrected, revoked and expire; an unsubscribed address gets no more bulk mail',
  async (world) => {
    const lead = await start(world, true);
    await deliver(world);
    for (const [slug, email] of [
      ['algolab', 'a@exemple.invalid'],
      ['bioxa', 'b@exemple.invalid'],
      ['cryo', 'typo@exemple.invalid'],
    ] as const)
      await saveForm(lead, `/acteurs/${slug}/contacts/nouveau`, { email });
    const survey = await createSurvey(lead, dates);
    assert.match(survey, /^\/territoires\/armor\//);
    assert.equal((await saveForm(lead, '/territoire/enquetes/nouvelle', dates)).status, 422);
    await press(lead, '/territoire/contacts/selection/enquete?selection=tout', invitationWords.send.fr);
    assert.equal((await press(lead, inviteAll, invitationWords.send.fr)).status, 422);
    world.at('2027-01-15T10:01:00Z');
    await world.visitor().post('/connexion', { email: 'lead@armor.invalid' });
    const [signIn, ...mails] = await deliver(world);
    assert.deepEqual(
      [signIn?.to, signIn?.unsubscribeUrl, mails.length],
      ['lead@armor.invalid', undefined, 2],
    );
    const [a, b] = mails.toSorted((one, other) => one.to.localeCompare(other.to));
    const company = world.visitor();
    assert.equal((await company.get(linkIn(a))).status, 404);
    const link = `/territoires/armor${linkIn(a)}`;
    assert.ok(a?.text.includes(link));
    await answerSurvey(company, link, { headcount: '480', turnover: '1,2 M€' });
    await importFacts(lead, 'Nom;Effectif 2025;CA 2025\nAlgolab;45;1 M€\n');
    const review = await lead.get(`${survey}/reponses/decision?selection=tout`);
    assert.match(review.text, /à vérifier : Algolab.*\(en 2025 : 45\) 480 \(écart important/s);
    assert.match(review.text, /\(en 2025 : 1 000 000 €\) 1 200 000 € \(confidentiel\)(?! \(écart)/);

    const unsubscribe = new URL(b?.unsubscribeUrl ?? '').pathname;
    assert.equal((await company.get(unsubscribe)).form(unsubscribeWords.title.fr).action, unsubscribe);
    const body = new FormData();
    body.set('List-Unsubscribe', 'One-Click');
    assert.equal((await company.raw(unsubscribe, { method: 'POST', body })).status, 200);
    const states = async () =>
      (await exported(lead, await lead.get(`${survey}/invitations`), 'csv')).map(
        (row) => row[invitationWords.state.fr],
      );
    assert.deepEqual(await states(), [
      invitationStates.answered.fr,
      invitationStates.unsubscribed.fr,
      invitationStates.failed.fr,
    ]);
    const failed = await lead.get(`${survey}/invitations?etat=failed`);
    const form = await lead.get(failed.root.querySelector('tbody a')?.attributes['href'] ?? '');
    await lead.submit(form, invitationWords.send.fr, { 'Adresse électronique': 'c@exemple.invalid' });
    await press(lead, `${survey}/invitations/relance?selection=tout`, invitationWords.send.fr);
    await sendMail(lead, await openMail(lead, await lead.get('/territoire/contacts'), 'tout'));
    const later = await deliver(world);
    assert.deepEqual(later.map((one) => one.to[0]).sort(), ['a', 'c', 'c', 'c']);
    assert.ok(later.every((one) => one.unsubscribeUrl?.includes('/desabonnement/')));
    await press(company, unsubscribe, unsubscribeWords.subscribe.fr);
    await press(lead, `${survey}/invitations/desactivation?selection=tout&q=Cryo`, invitationWords.revoke.fr);
    assert.deepEqual((await states()).slice(1), [invitationStates.sent.fr, invitationStates.revoked.fr]);
    const revoked = linkIn(later.find((one) => one.subject.startsWith('Rappel')));
    assert.equal((await company.get(`/territoires/armor${revoked}`)).status, 404);
    assert.equal(
      (
        await (
          await world.enter('mandate/territory-lead')
        ).get(`${survey.replace('/territoires/armor', '')}/reponses`)
      ).status,
      404,
    );

    const opened = await company.get(link);
    await saveForm(lead, `${survey}/modifier`, { closesOn: '2027-01-14' });
    assert.ok((await company.get(link)).text.includes(surveyRefusals.EXPIRED.fr));
    const late = await answerSurvey(company, link, { headcount: '4242' }, opened);
    assert.deepEqual([late.status, (await late.text()).includes('4242')], [410, true]);
  },
);

onPeople(
  'a campaign of several batches invites everybody once, and a form sent twice mails nothing more',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const rows = companies.map((name, rank) => `${name};PME;${rank < 100 ? '' : emailOf(name)}`);
    const columns = await sendOwnFile(lead, ['Nom;Type;E-mail', ...rows].join('\n'));
    await confirmImport(lead, await checkColumns(lead, columns));
    const survey = await createSurvey(lead);
    for (const [path, subject] of [
      [inviteAll, 'Enquête annuelle 2026'],
      [`${survey}/invitations/relance?selection=tout`, 'Rappel : Enquête annuelle 2026'],
    ] as const) {
      const form = await lead.get(path);
      for (const _ of [1, 2]) await lead.submit(form, invitationWords.send.fr);
      assert.deepEqual(await mailedTo(world, subject), companies.slice(100).map(emailOf));
    }
    assert.equal((await readInvitations(world.ctx, survey.split('/').at(-1) ?? '')).length, 200);
    assert.equal((await downloadLinks(lead, inviteAll)).size, 200);
    const [first] = await readInvitations(world.ctx, survey.split('/').at(-1) ?? '');
    await saveForm(lead, `/acteurs/${first?.slug}/contacts/nouveau`, { name: 'Maël Fictif' });
    assert.match((await press(lead, inviteAll, invitationWords.download.fr)).body, /Maël Fictif/);
  },
);

onPeople(
  'a waiting reminder is dropped once its company has answered, or the survey has closed',
  async (world) => {
    const lead = await start(world);
    for (const slug of ['algolab', 'bioxa'])
      await saveForm(lead, `/acteurs/${slug}/contacts/nouveau`, { email: `${slug}@exemple.invalid` });
    const survey = await createSurvey(lead, { ...dates, message: 'Merci de **répondre**.' });
    await press(lead, inviteAll, invitationWords.send.fr);
    const first = (await deliver(world)).find((one) => one.to.startsWith('algolab'));
    assert.match(first?.html ?? '', /<strong>répondre</);
    const remind = () => press(lead, `${survey}/invitations/relance?selection=tout`, invitationWords.send.fr);
    await remind();
    await answerSurvey(world.visitor(), linkIn(first), { headcount: '4' });
    assert.deepEqual(
      (await deliver(world)).map((one) => one.to),
      ['bioxa@exemple.invalid'],
    );
    assert.equal((await remind()).status, 200);
    world.at('2028-01-01T10:00:00Z');
    assert.deepEqual(await deliver(world), []);
  },
);

onPeople('the addressee of a link need not type their address, which the page never shows', async (world) => {
  const [lead, company] = [await start(world), world.visitor()];
  const contact = { name: 'Ana (fictive)', email: 'ana@algolab.invalid' };
  await saveForm(lead, '/acteurs/algolab/contacts/nouveau', contact);
  await createSurvey(lead, dates);
  await press(lead, inviteAll, invitationWords.send.fr);
  const link = linkIn((await deliver(world))[0]);
  assert.equal((await answerSurvey(company, link, { author: 'Léo (fictif)', email: '' })).status, 422);
  await answerSurvey(company, link, { author: contact.name, email: '' });
  const { id } = await storedRow(world, 'register.survey_answer', contact);
  assert.ok(!(await company.get(link)).body.includes(contact.email));
  const elsewhere = {
    id: String(id),
    personId: null,
    name: contact.name,
    email: 'ana@home.invalid',
    erasedAt: null,
  };
  const mentions = (await countMentions(world.ctx, elsewhere)).flatMap((one) => one.paths);
  assert.ok(
    mentions.some((path) => path.endsWith(`/reponses/detail/${id}`)),
    'an erasure links the answer',
  );
});
