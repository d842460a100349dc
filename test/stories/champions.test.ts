import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { checkWords } from '#champions/cohorts/checks.messages.ts';
import { cohortWords } from '#champions/cohorts/messages.ts';
import { overviewWords } from '#champions/overview/messages.ts';
import { showcaseWords } from '#champions/showcase/messages.ts';
import { startWords } from '#champions/starts/messages.ts';
import { formWords } from '#kit/forms/messages.ts';
import { fromTableRefusals, fromTableWords } from '#outreach/from-table/messages.ts';
import { issueCredentials } from '#proof/credentials/actions.ts';
import { championWords } from '#proof/credentials/champion.messages.ts';
import { claimWords } from '#register/actors/updates/claims.messages.ts';
import { invitationWords } from '#register/for-companies/access/messages.ts';
import { completionWords } from '#register/team-table/completion/messages.ts';
import { saveForm } from '../harness/actor-steps.ts';
import { importFacts } from '../harness/fact-steps.ts';
import { checkColumns, confirmImport, judgeList, sendOwnFile } from '../harness/import-steps.ts';
import { pdfText } from '../harness/pdf-text.ts';
import { correctedAfter } from '../harness/sent-mail.ts';
import { outbox, storedRow, storedRows } from '../harness/stored.ts';
import { rowsOf, save } from '../harness/table-steps.ts';
import { territoryLead } from '../harness/territories.ts';
import type { SeenPage, Visitor } from '../harness/visitor.ts';
import { filled } from '../harness/wording.ts';
import { onPeople, type World } from '../harness/world.ts';

const table = '/territoire/acteurs';
const cohortPath = '/champions/cohortes/champions-2026';
const list = `Nom;Type;Commune;Site web;Description
Alpha;Start-up;Grenoble;http://alpha.example;Des capteurs pour les usines de la vallée
Beta *2*;Start-up;Meylan;;Valves for the dams that power the valley and its towns
Gamma;Start-up;Grenoble;;
Omega;Start-up;Grenoble;;
`;

/** Omega is known to the team only. */
async function leadWithCompanies(world: World): Promise<Visitor> {
  const lead = await world.enter('mandate/territory-lead');
  await lead.post('/territoire/perimetre/modifier', { perimeter: '200040715' });
  await confirmImport(lead, await judgeList(lead, list));
  await save(lead, [(await rowsOf(lead))[3], { visibility: 'Équipe seulement' }]);
  return lead;
}

/** Answers the publication's form. */
async function pickTwo(lead: Visitor): Promise<SeenPage> {
  const page = (await lead.get(`${table}/selection/champions?selection=tout`)).shows(
    filled(startWords.leftOut, 'Omega'),
  );
  return lead.send(page.form(startWords.next), { companies: ['alpha', 'beta-2'] });
}

async function namesIn(lead: Visitor, query: string): Promise<unknown[]> {
  return (await rowsOf(lead, query)).map((row) => row.cells['name']);
}

onPeople('ticked companies are completed, published as the team’s choice, and announced', async (world) => {
  const [lead, reader] = [await leadWithCompanies(world), world.visitor()];
  const review = await pickTwo(lead);
  review
    .row(undefined, 'Alpha')
    .shows(checkWords.logo, checkWords.english, checkWords.uncheckedWebsite, checkWords.noHeadcount)
    .lacks(checkWords.french);
  review.row(undefined, 'Beta *2*').shows(checkWords.french);
  const completion = (await lead.follow(review, checkWords.completeAll)).form(completionWords.save);
  for (const answers of [{}, { 'logo-alpha': new File(['text'], 'logo.png'), 'works-alpha': true }])
    assert.equal((await lead.send(completion, answers)).status, 422);
  const completed = await lead.send(completion, {
    'logo-alpha': new File([readFileSync('test/fixtures/logos/clean.svg', 'utf8')], 'logo.svg'),
    'summary_en-alpha': 'Sensors for factories',
    'works-alpha': true,
    'headcount_2025-alpha': '12',
    'summary_fr-beta-2': 'Des vannes pour les barrages',
    'contact_email-alpha': 'contact@alpha.example',
  });
  completed.row(undefined, 'Alpha').shows(checkWords.ready);
  completed.row(undefined, 'Beta *2*').lacks(checkWords.french, checkWords.outdatedEnglish);
  const cohort = await lead.send(completed.form(cohortWords.publish), {
    messageFr: 'Bravo, rendez-vous jeudi.',
  });
  assert.partialDeepStrictEqual(await storedRow(world, 'champions.cohort'), { selected: 2, examined: 2 });
  (await reader.get('/champions')).shows(showcaseWords.pickedLead).lacks(cohortWords.eligibility);
  (await reader.get(cohortPath)).lacks(cohortWords.eligibility, cohortWords.announce, 'Bravo');
  (await reader.get(`${cohortPath}/verification`)).notice('success');

  const announced = await lead.send(
    (await lead.follow(cohort, cohortWords.writeNews)).form(formWords.publish),
    {},
  );
  (await reader.get(`/en${announced.link(cohortWords.newsPublished)}`)).shows(
    'Sensors for factories',
    'Beta *2*',
  );
  await issueCredentials(world.ctx, world.parts.publicUrl);
  const [mail] = await outbox(world, { to: 'contact@alpha.example' });
  assert.match(mail?.body ?? '', /Bravo, rendez-vous jeudi\..*alpha\/champion\.png.*badge\.svg/s);
  await saveForm(lead, '/acteurs/beta-2/contacts/nouveau', { email: 'contact@beta.example' });
  const badges = await lead.follow(cohort, cohortWords.picturesAndBadges);
  await lead.send(badges.form(championWords.send), { members: ['beta-2'], messageFr: 'Plutôt vendredi.' });
  assert.deepEqual(
    (await outbox(world, { body: 'Plutôt vendredi.' })).map((one) => one.to),
    ['contact@beta.example'],
  );

  const invitation = (await lead.follow(cohort, cohortWords.invite)).lacks('Gamma');
  await lead.send(invitation.form(invitationWords.send), {});
  (await lead.get(cohortPath)).lacks(cohortWords.invite);
  (await lead.get('/champions/selections'))
    .shows(overviewWords.teamChoice)
    .lacks(overviewWords.isNotPublished);

  const holder = '/attestations/cohorte_champions-2026_alpha';
  assert.match(
    (await reader.get(holder)).root.querySelector('main')?.innerHTML ?? '',
    /champion\.png.*badge\.svg.*lot\.json/s,
  );
  const pictureStatus = async (slug: string): Promise<number> =>
    (await reader.raw(`${cohortPath}/entreprises/${slug}/champion.png`)).status;
  assert.deepEqual([await pictureStatus('alpha'), await pictureStatus('gamma')], [200, 404]);
  await save(lead, [(await rowsOf(lead))[1], { visibility: 'Équipe seulement' }]);
  assert.equal(await pictureStatus('beta-2'), 404);
  const told = await correctedAfter(world, () => lead.post(`${cohortPath}/retrait`, { reason: 'Erreur' }));
  assert.deepEqual(told, ['contact@alpha.example', 'contact@beta.example']);
  assert.equal(await pictureStatus('alpha'), 404);
  (await reader.get(holder)).lacks(championWords.proof, championWords.download);
});

onPeople('the table adds champions to a mission, new or not, and has a column for each', async (world) => {
  const lead = await leadWithCompanies(world);
  const headings = async (): Promise<string | undefined> =>
    (await lead.get(`${table}.csv`)).body.split(/\r?\n/)[0];
  await importFacts(lead, 'Nom;Effectif 2025\nAlpha;12\n');
  await saveForm(lead, '/acteurs/alpha/contacts/nouveau', { email: 'contact@alpha.example' });
  const before = await headings();
  const cohort = await lead.send((await pickTwo(lead)).form(cohortWords.publish), {});
  const form = (await lead.follow(cohort, cohortWords.takeAbroad)).form(fromTableWords.add);
  const plan = { nameFr: 'Salon', place: 'Cork, Irlande', startsOn: '2027-01-06', endsOn: '2027-01-09' };
  assert.equal((await lead.send(form, { ...plan, endsOn: '2027-01-01' })).status, 422);
  const mission = (await lead.send(form, plan)).shows('Alpha', 'Beta');
  (await lead.follow(mission, cohortWords.invite)).shows('contact@alpha.example').lacks('Gamma');
  const pressKit = await (await lead.raw('/en/international/missions/salon/presse.pdf')).bytes();
  assert.match(pdfText(pressKit), /Champions 2026.*Headcount: 12 \(2025\).*Beta/);
  assert.deepEqual(await namesIn(lead, 'delegation=salon'), ['Alpha', 'Beta *2*']);
  const addAll = async (): Promise<SeenPage> =>
    lead.send((await lead.get(`${table}/selection/mission?selection=tout`)).form(fromTableWords.add), {});
  (await addAll()).shows('Gamma').lacks('Omega');
  assert.deepEqual((await addAll()).refusals(fromTableRefusals), { mission: 'ALL_IN_DELEGATION' });
  assert.deepEqual(await namesIn(lead, 'delegation=salon&champion-vide=oui'), ['Gamma']);
  const [first] = await rowsOf(lead, 'tri=champion&groupe=delegation');
  assert.partialDeepStrictEqual(first?.cells, { champion: 'Champions 2026', delegation: 'Salon' });

  assert.equal(await headings(), `${before},Champion (promotions),Délégation (missions)`);
  const file = (await lead.get(`${table}.csv`)).body;
  assert.match(file, /,Champions 2026,Salon/);
  await confirmImport(
    lead,
    await checkColumns(lead, await sendOwnFile(lead, file.replace('Des capteurs', 'Des sondes'))),
  );
  assert.deepEqual(await storedRows(world, 'register.own_column'), []);

  const neighbour = await territoryLead(world, 'Armor', 'lead@armor.invalid');
  assert.equal((await neighbour.get(`${cohortPath}/annonce`)).status, 404);
  (await neighbour.get('/territoire/pages-a-completer?entreprises=alpha')).shows(
    completionWords.nothingMissing,
  );
  await confirmImport(neighbour, await judgeList(neighbour, 'Nom;Type\nKorrig;Start-up\n'));
  const picks = await neighbour.get(`${table}/selection/champions?selection=tout`);
  const own = await neighbour.send(
    (await neighbour.send(picks.form(startWords.next), {})).form(cohortWords.publish),
    {},
  );
  const announced = await neighbour.send(
    (await neighbour.follow(own, cohortWords.writeNews)).form(formWords.publish),
    {},
  );
  (await neighbour.follow(announced, cohortWords.newsPublished)).shows('Korrig');
  (await neighbour.follow(announced, cohortWords.takeAbroad)).shows('Korrig').lacks('Salon');
  assert.equal(
    (await world.visitor().raw(own.root.querySelector('.champion-picture')?.getAttribute('src') ?? ''))
      .status,
    200,
  );
});

onPeople(
  'in January, rankings use the latest year with data, and publishing shows the doubts',
  async (world) => {
    world.at('2027-01-02T09:00:00Z');
    const lead = await leadWithCompanies(world);
    (await lead.get('/champions/selections/classement')).shows(startWords.noRanking);
    await importFacts(
      lead,
      'Nom;CA 2024;CA 2025;CA 2026;Effectif 2021\nAlpha;1 M€;2 M€;;12\nBeta *2*;;400 k€;1 M€;12\nGamma;100 k€;500 k€;;\n',
    );
    assert.equal(
      (await lead.get('/champions/selections/nouvelle')).form(cohortWords.save).fields['year'],
      '2025',
    );
    const rankings = await lead.follow(await lead.get('/champions/selections'), startWords.openRankings);
    rankings.shows(filled(startWords.coverage, 2, 3), 'Gamma (400 %) · Alpha (100 %)');
    const tie = await lead.send(rankings.form(startWords.next), { ranking: 'jobs', places: '1' });
    (await lead.follow(tie.notice('warning'), 'Alpha')).shows(cohortWords.decideLead, 'Alpha');
    const { path } = await lead.send(rankings.form(startWords.next), { ranking: 'growth' });

    await confirmImport(
      lead,
      await judgeList(lead, 'Nom;Site web;Commune\nAlpha;http://alpha.example;Nantes\n', {
        source: { title: 'Autre liste', mark: 'P' },
      }),
    );
    await save(lead, [(await rowsOf(lead))[1], { name: 'Gamma SAS' }]);
    const review = await lead.get(path);
    assert.match(review.text, /Gamma.*400\s%.*Alpha.*100\s%/s);
    const alpha = review
      .row(undefined, 'Alpha')
      .shows(filled(checkWords.elsewhere, 'Nantes'), filled(checkWords.headcount, 2021));
    assert.match(alpha.link(checkWords.addFigure), /type=headcount$/);
    for (const fix of [checkWords.seeSources, checkWords.addFigure])
      (await lead.follow(alpha, fix)).withStatus(200);
    (await lead.follow(review.row(undefined, 'Gamma'), checkWords.compare)).shows('Gamma SAS');

    const office = await world.enter('mandate/programme-office');
    const national = await office.send(
      (await office.get('/champions/programme/classement')).form(startWords.next),
      { ranking: 'growth' },
    );
    national.shows(checkWords.logo).lacks(checkWords.address, checkWords.completeAll, 'Gamma SAS');
    const published = await office.send(national.form(cohortWords.publish), {});
    for (const link of published.root.querySelectorAll('.champion-steps a'))
      (await office.get(link.getAttribute('href') ?? '')).withStatus(200);
  },
);

onPeople('a contact of another domain gets a claim link, and a stranger the same answer', async (world) => {
  const [lead, visitor] = [await leadWithCompanies(world), world.visitor()];
  const [contact, stranger] = ['founder@mail.example', 'stranger@mail.example'];
  await saveForm(lead, '/acteurs/alpha/contacts/nouveau', { email: contact });
  for (const email of [contact, stranger]) {
    const form = (await visitor.get('/acteurs/alpha/revendication')).form(claimWords.ask);
    (await visitor.send(form, { email })).shows(claimWords.DOMAIN_DIFFERS);
    (await visitor.send(form, { email, known: true })).shows(claimWords.sent);
    assert.equal((await outbox(world, { to: email })).length, email === contact ? 1 : 0);
  }
  assert.equal((await storedRow(world, 'register.claim'))['proof'], 'none');
});
