import assert from 'node:assert/strict';
import { callWords } from '#funding/calls/messages.ts';
import { colleagueWords, signUpWords } from '#intake/parts.tsx';
import { registrationRefusals } from '#kit/fields/registration.messages.ts';
import { frameWords } from '#kit/http/messages.ts';
import { editorRefusals, editorWords } from '#kit/questionnaire/editor/messages.ts';
import { fillingWords } from '#kit/questionnaire/messages.ts';
import { applicationWords } from '#outreach/applications/messages.ts';
import { reviewWords } from '#outreach/review/messages.ts';
import { winnerWords } from '#outreach/winners/messages.ts';
import { questionnaireWords } from '#register/for-companies/survey/messages.ts';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { call as grant, form as grantForm, openCall, request } from '../../../test/harness/applying-steps.ts';
import { publishEvent } from '../../../test/harness/community-steps.ts';
import {
  addColleague,
  companyWithManager,
  followSignInLink,
  openPerson,
  signInAs,
} from '../../../test/harness/company-steps.ts';
import { acceptCorrection } from '../../../test/harness/inbox-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { draftCall, nameOf, openPlaceCall, signUpFor, siretOf } from '../../../test/harness/place-steps.ts';
import { outbox, storedRow, storedRows } from '../../../test/harness/stored.ts';
import { createSurvey, downloadLinks } from '../../../test/harness/survey-steps.ts';
import type { SeenPage, Visitor } from '../../../test/harness/visitor.ts';
import { filled } from '../../../test/harness/wording.ts';
import type { World } from '../../../test/harness/world.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { peopleWords } from '../people/messages.ts';
import { homeWords } from './messages.ts';

const siret = siretOf(1);
const website = 'https://brassik.example';
const fields = { siren: siret.slice(0, 9), website, commune: 'Grenoble' };
const places = { places: '2', prize: 'list' };
const tied = { labelFr: 'Votre site', type: 'link', companyField: 'website', required: false };

async function addQuestion(team: Visitor, call: string, answers: typeof tied): Promise<SeenPage> {
  return team.send((await team.get(`${call}/questionnaire?ajout=question`)).form(editorWords.save), answers);
}

/** Its question `reply2` is tied to the website. */
async function tiedPlaceCall(team: Visitor): Promise<string> {
  const { path } = await draftCall(team, '/places', places);
  const refused = await addQuestion(team, path, { ...tied, type: 'long' });
  assert.deepEqual(refused.refusals(editorRefusals), { companyField: 'COMPANY_FIELD_TYPE' });
  await addQuestion(team, path, tied);
  return (await team.send((await team.get(path)).form(winnerWords.publishCall))).path;
}

onPeople(
  'a company applies to a place and a grant with one account, and types nothing twice',
  async (world) => {
    const { id, name, manager, team } = await companyWithManager(world, { fields });
    const place = await tiedPlaceCall(team);
    const choice = await manager.follow(await manager.get(place), reviewWords.signUp);
    const opened = await manager.send(choice.form(filled(signUpWords.applyFor, name)));
    opened.shows(fillingWords.tiedToCompany);
    opened.lacks(frameWords.recorded);
    const form = opened.form(applicationWords.submit);
    assert.partialDeepStrictEqual(form.fields, { name, reply2: website });
    const moved = 'https://brassik-bieres.example';
    await manager.send(form, { siret, reply1: 'Exporter', reply2: moved });
    assert.partialDeepStrictEqual(await storedRow(world, 'outreach.application'), {
      state: 'filed',
      actor_id: id,
    });
    assert.partialDeepStrictEqual(await storedRow(world, 'register.correction_field'), {
      field: 'website',
      after: moved,
    });
    assert.equal((await storedRow(world, 'register.actor', { id }))['website'], website);

    const { manager: funder } = await openCall(world);
    await addQuestion(funder, grant, tied);
    await addQuestion(funder, grant, { ...tied, labelFr: 'Pitch', type: 'long', companyField: 'summary_fr' });
    await funder.send((await funder.get(`${grant}/questionnaire?vue=publication`)).form(editorWords.publish));
    const second = (await manager.follow(await manager.get(grant), callWords.apply)).form(callWords.apply);
    const known = { siret, beneficiary: name, territory: 'Grenoble', reply13: moved };
    assert.partialDeepStrictEqual(second.fields, known);
    await acceptCorrection(team);
    assert.equal((await storedRow(world, 'register.actor', { id }))['website'], moved);
    await manager.send(second, { ...request, attests: true, reply14: 'Des bières au pain invendu.' });
    const { organisation_id } = await storedRow(world, 'register.applicant_link', { state: 'confirmed' });
    await storedRow(world, 'funding.application', { organisation_id, siret });
    const proposed = await storedRows(world, 'register.correction_field');
    assert.deepEqual(proposed.map((one) => one['field']).sort(), ['summary_fr', 'website']);
  },
);

onPeople(
  'a typed SIRET fills in only what is public, and proposes nothing for that company',
  async (world) => {
    const { id, slug, team } = await companyWithManager(world, { fields });
    const place = await tiedPlaceCall(team);
    await openCall(world);
    const { visitor, page } = await signUpFor(world, place, 1);
    page.lacks(fillingWords.unknownSiret, fillingWords.tiedToCompany, frameWords.recorded);
    assert.equal(page.form(applicationWords.submit).fields['reply2'], '');
    const asked = (await visitor.get(grantForm)).form(callWords.apply);
    assert.partialDeepStrictEqual(asked.fields, { siret, beneficiary: nameOf(1), territory: 'Grenoble' });
    await visitor.send(page.form(applicationWords.submit), {
      reply1: 'Rien',
      reply2: 'https://faux.example/',
    });
    assert.deepEqual(await storedRows(world, 'register.correction'), []);
    assert.equal((await visitor.post(`${place}/inscription?entreprise=${slug}`, {})).status, 404);

    await sqlOn(world, `update register.actor set visibility = 'team' where id = '${id}'`);
    const hidden = await visitor.get(grantForm);
    hidden.shows(fillingWords.unknownSiret);
    assert.doesNotMatch(hidden.body, /Brassik|Grenoble/);
  },
);

onPeople(
  'a person of two companies chooses which one applies, and each has its own account',
  async (world) => {
    const { team, email, ...first } = await companyWithManager(world);
    const second = await companyWithManager(world, { name: 'Lezia (fictive)', email, team });
    const place = await openPlaceCall(team, '/places', places);
    const { visitor } = await signInAs(world, email);
    for (const { name } of [first, second, first]) {
      const choice = await visitor.follow(await visitor.get(place), reviewWords.signUp);
      const opened = await visitor.send(choice.form(filled(signUpWords.applyFor, name)));
      assert.equal(opened.form(applicationWords.submit).fields['name'], name);
    }
    assert.equal((await storedRows(world, 'register.applicant_link')).length, 2);
    const choice = await visitor.get(`${place}/inscription`);
    (await visitor.follow(choice, signUpWords.otherOrganisation)).field('siret');
  },
);

onPeople(
  'an event’s registration and the survey come filled in for the company’s people only',
  async (world) => {
    const { name, email, manager, team } = await companyWithManager(world);
    const other = await companyWithManager(world, {
      name: 'Thau (fictive)',
      email: 'ana@thau.invalid',
      team,
    });
    const event = await manager.get(`/agenda/${await publishEvent(team, { title: 'Apéro' })}`);
    assert.deepEqual(
      ['name', 'email', 'organisation'].flatMap((field) => event.field(field).values),
      ['Zoé Martin (fictive)', email, name],
    );
    await createSurvey(team);
    const link =
      (await downloadLinks(team, '/territoire/acteurs/selection/enquete?selection=tout&q=Brassik')).get(
        name,
      ) ?? assert.fail('no link');
    const respondent = async (who: Visitor): Promise<unknown> => {
      const held = (await who.get(link)).form(questionnaireWords.send).fields;
      return [held['author'], held['email']];
    };
    assert.deepEqual(await respondent(manager), ['Zoé Martin (fictive)', email]);
    for (const who of [other.manager, world.visitor()])
      assert.deepEqual(await respondent(who), ['Zoé Martin (fictive)', ''], 'the link’s addressee');
  },
);

const [home, people] = ['/mon-entreprise', '/mon-entreprise/equipe'];
const zoe = 'Zoé Martin (fictive)';
const linksTo = (page: SeenPage, path: string): boolean =>
  page.root.querySelector(`main a[href="${path}"]`) !== null;

/** The first has applied for a place and for a grant. */
async function twoManagers(world: World) {
  const company = await companyWithManager(world, { fields });
  const { manager, team, name } = company;
  await addColleague(manager, {
    name: 'Léo (fictif)',
    email: 'leo@brassik.invalid',
    access: 'company_manager',
  });
  const { visitor: leo } = await followSignInLink(world, 'leo@brassik.invalid');
  const place = await openPlaceCall(team, '/places', places);
  const { manager: funder } = await openCall(world);
  const opened = await manager.send(
    (await manager.get(`${place}/inscription`)).form(filled(signUpWords.applyFor, name)),
  );
  const filed = await manager.send(opened.form(applicationWords.submit), { siret, reply1: 'Exporter' });
  const asked = await manager.send((await manager.get(grantForm)).form(callWords.apply), {
    ...request,
    attests: true,
  });
  const [placeFile = '', grantFile = ''] = [filed, asked].map((page) => page.path.split('?')[0]);
  return { ...company, leo, funder, place, placeFile, grantFile };
}

onPeople('a manager knows of a colleague’s applications, and a second one is warned of', async (world) => {
  const { name, manager, leo, team, funder, place, placeFile, grantFile } = await twoManagers(world);
  const handled = filled(colleagueWords.handledBy, zoe);
  const first = await leo.get(home);
  first.find('region', homeWords.ongoing).shows(handled);
  first.lacks(request.title);
  for (const call of [place, grant]) assert.ok(!linksTo(first, call));
  for (const path of [placeFile, grantFile]) assert.ok((await leo.get(path)).status >= 403);
  await addColleague(manager, { name: 'Max (fictif)', email: 'max@brassik.invalid' });
  (await followSignInLink(world, 'max@brassik.invalid')).home.lacks(handled);

  const choice = await leo.get(`${place}/inscription`);
  const opened = await leo.send(choice.form(filled(signUpWords.applyFor, name)));
  const second = await leo.get(grantForm);
  for (const page of [choice, opened, second]) page.shows(colleagueWords.alreadyApplied, handled);
  await leo.send(opened.form(applicationWords.submit), { siret: siretOf(2), reply1: 'Aussi' });
  await leo.send(second.form(callWords.apply), { ...request, attests: true });
  for (const list of [await team.get(`${place}/dossiers`), await funder.get('/financements/dossiers')])
    assert.equal(list.text.split(colleagueWords.sameCompany.fr).length, 3);

  // As an upgrade leaves them.
  await sqlOn(world, 'delete from intake.company_application');
  for (const path of [home, people, grantForm]) (await leo.get(path)).lacks(handled);
});

onPeople('a manager asks the organiser or a colleague for access, and either may refuse', async (world) => {
  const { manager, leo, team, placeFile, grantFile } = await twoManagers(world);
  const presses = async (button: { fr: string; en: string }): Promise<SeenPage> => {
    const [row] = (await leo.get(people)).find('region', peopleWords.colleagues).all('listitem');
    return leo.send((row ?? assert.fail()).form(button));
  };
  const hasTask = async () => linksTo(await team.get('/mon-espace'), placeFile);
  await presses(peopleWords.askOrganiser);
  await presses(peopleWords.withdrawRequest);
  for (const answer of [colleagueWords.decline, colleagueWords.give]) {
    assert.ok(!(await hasTask()) && (await leo.get(placeFile)).status >= 403);
    await presses(peopleWords.askOrganiser);
    assert.ok(await hasTask());
    await team.send((await team.get(placeFile)).form(answer));
  }
  for (const who of [leo, manager]) assert.equal((await who.get(placeFile)).status, 200);

  for (const answer of [colleagueWords.decline, colleagueWords.give]) {
    assert.equal((await leo.get(grantFile)).status, 404, 'a place’s organiser does not open the grant');
    await presses(peopleWords.askColleague);
    await manager.send((await manager.follow(await manager.get(home), peopleWords.review)).form(answer));
  }
  assert.ok(linksTo(await leo.get(home), grantFile));
  assert.equal((await team.get('/journal/verification?format=json')).status, 200);
});

onPeople(
  'an application that loses its contact is its organiser’s task; a new form has the new name',
  async (world) => {
    const { slug, name, leo, team, funder, placeFile, grantFile } = await twoManagers(world);
    (await funder.get('/mon-espace')).lacks(colleagueWords.lost);
    const leaving = await leo.follow(await openPerson(leo, await leo.get(people), zoe), peopleWords.remove);
    const successor = leaving.root.querySelector('[name=successor]')?.getAttribute('value') ?? '';
    await leo.send(leaving.form(peopleWords.remove), { successor, anyway: true });
    const invitation = await funder.follow(await funder.get(grantFile), callWords.invite);
    assert.deepEqual(invitation.field('existing').values, [
      (await storedRow(world, 'funding.application'))['organisation_id'],
    ]);
    for (const [organiser, path] of [
      [team, placeFile],
      [funder, grantFile],
    ] as const) {
      (await organiser.get('/mon-espace')).shows(colleagueWords.lost);
      await organiser.send((await organiser.get(path)).form(colleagueWords.give));
      (await organiser.get('/mon-espace')).lacks(colleagueWords.lost);
      assert.ok(linksTo(await leo.get(home), path));
    }

    await saveForm(team, `/acteurs/${slug}/modifier`, { name: 'Maltéo (fictive)' });
    const form = await leo.get(`${grant}/inscription`);
    assert.deepEqual(form.field('beneficiary').values, ['Maltéo (fictive)']);
    assert.ok(!form.body.includes(name));
    await storedRow(world, 'funding.application', { beneficiary: name });
  },
);

onPeople('a company of Papeete applies for a place with its own number, and types it once', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  const place = await openPlaceCall(team, '/places', places);
  await openCall(world);
  const [visitor, email] = [world.visitor(), 'maeva@moanalab.invalid'];
  const number = { country: 'PF', registration: 'Z90003001' };
  const blank = (await visitor.get(`${place}/inscription`)).form(signUpWords.signUp);
  const refused = await visitor.send(blank, {
    name: 'Maeva (fictive)',
    email,
    organisation: 'Moanalab',
    siret,
    ...number,
  });
  assert.deepEqual(refused.refusals(registrationRefusals), { siret: 'SIRET_AND_COUNTRY' });
  await visitor.send(refused.form(signUpWords.signUp), { siret: '' });
  const link = /\/inscriptions\/[\w-]+/.exec((await outbox(world, { to: email }))[0]?.body ?? '')?.[0] ?? '';
  const opened = await visitor.send((await visitor.get(link)).form(signUpWords.confirm));
  const filed = await visitor.send(opened.form(applicationWords.submit), { reply1: 'Exporter' });
  assert.partialDeepStrictEqual(await storedRow(world, 'outreach.application'), {
    state: 'filed',
    siret: null,
    ...number,
  });
  assert.match((await team.get(`${place}/dossiers.csv`)).body, /PF.Z90003001\s*$/);
  assert.partialDeepStrictEqual((await visitor.get(grantForm)).form(callWords.apply).fields, number);

  const correction = (await visitor.follow(filed, applicationWords.correct)).form(
    applicationWords.saveCorrection,
  );
  assert.equal((await visitor.send(correction, { country: '', registration: '' })).status, 422);
  (await visitor.send(correction, { registration: 'Z90003002' })).shows('Z90003001', 'Z90003002');
});

onPeople('a listed company of Papeete finds its country chosen', async (world) => {
  const { name, manager, team } = await companyWithManager(world, { fields: { commune: 'Papeete' } });
  const place = await openPlaceCall(team, '/places', places);
  await openCall(world);
  const choice = await manager.get(`${place}/inscription`);
  const opened = await manager.send(choice.form(filled(signUpWords.applyFor, name)));
  assert.partialDeepStrictEqual((await manager.get(grantForm)).form(callWords.apply).fields, {
    country: 'PF',
  });
  await manager.send(opened.form(applicationWords.submit), { registration: 'Z90003001', reply1: 'Exporter' });
  await storedRow(world, 'outreach.application', { state: 'filed', country: 'PF' });
});
