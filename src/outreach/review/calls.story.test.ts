import assert from 'node:assert/strict';
import { completenessWords, documentWords, signUpWords, threadWords } from '#intake/parts.tsx';
import { callMailSubject } from '#intake/public.ts';
import { juryWords } from '#jury/panels/messages.ts';
import { editorWords } from '#kit/questionnaire/editor/messages.ts';
import { issueCredentials } from '#proof/credentials/actions.ts';
import { listIssued, statusBits } from '#proof/credentials/queries.ts';
import { closureWords } from '#register/public.ts';
import { smallPdf } from '../../../test/browser/walk.ts';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { fills } from '../../../test/harness/funding-steps.ts';
import { criteria, promised, sirenOf } from '../../../test/harness/grant-jury-steps.ts';
import { assertStaysAsIssued } from '../../../test/harness/issued.ts';
import { exported, mailedTo, sendMail } from '../../../test/harness/list-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import {
  announceMission,
  applyFor,
  decide,
  draftCall,
  emailOf,
  nameOf,
  openPlaceCall,
  signUpFor,
  siretOf,
} from '../../../test/harness/place-steps.ts';
import { correctedAfter, deliveredMail } from '../../../test/harness/sent-mail.ts';
import { leadOfNewTerritory } from '../../../test/harness/site-steps.ts';
import { lastEntry, outbox, storedMail, storedRow, storedRows } from '../../../test/harness/stored.ts';
import type { SeenPage, Visitor } from '../../../test/harness/visitor.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onEmpty, onPeople, type World } from '../../../test/harness/world.ts';
import { applicationMails, applicationRefusals, applicationWords } from '../applications/messages.ts';
import { callMails, callWords, stateNames } from '../calls/messages.ts';
import { words } from '../core/messages.ts';
import { missionMeasures } from '../core/outcome.rules.ts';
import { missionWords } from '../missions/messages.ts';
import { decisionSubject, winnerMails, winnerWords } from '../winners/messages.ts';
import { reviewWords, taskWords } from './messages.ts';

const w = applicationWords;
const mission = '/international/missions/salon-de-lisbonne';

async function press(
  who: Visitor,
  path: string,
  button: { fr: string; en: string },
  answers = {},
): Promise<SeenPage> {
  return who.send((await who.get(path)).form(button), answers);
}

const refusalsOf = (page: SeenPage): Record<string, string> => page.refusals(applicationRefusals);
const stateOf = async (world: World, id: string): Promise<unknown> =>
  (await storedRow(world, 'outreach.application', { id }))['state'];
const numbersIn = ({ text }: SeenPage): number[] =>
  [...new Set([...text.matchAll(/Société (\d\d)/g)].map(([, number]) => Number(number)))].sort();

async function statuses(who: Visitor, paths: readonly string[]): Promise<number[]> {
  const all = [];
  for (const path of paths) all.push((await who.raw(path)).status);
  return [...new Set(all)];
}

onEmpty('a territory’s call fills its mission, and follows a company that gives up', async (world) => {
  const other = await leadOfNewTerritory(world, 'Trégor');
  world.at('2026-11-23T10:00:00Z');
  const team = await leadOfNewTerritory(world, 'Armor');
  const [citizen, site] = [world.visitor(), '/territoires/armor'];
  await saveForm(team, `${site}/acteurs/nouveau`, { name: nameOf(1), kind: 'startup', siren: sirenOf(1) });
  await saveForm(team, `${site}/acteurs/nouveau`, { name: nameOf(2), kind: 'startup' });
  await saveForm(team, `${site}/acteurs/nouveau`, { name: nameOf(5), kind: 'sme' });
  await announceMission(team, `${site}/territoire/missions`);
  const draft = await draftCall(team, `${site}/places`, { prize: 'mission:salon-de-lisbonne', places: '2' });
  const call = draft.path;
  assert.equal(call, `${site}/places/cap-sur-lisbonne`);
  for (const stranger of [citizen, other]) {
    assert.deepEqual(await statuses(stranger, [call, `${call}/inscription`]), [404]);
    (await stranger.get(`${site}/places`)).lacks('Cap sur Lisbonne');
  }
  await team.send(draft.form(winnerWords.publishCall));

  const [one, two, three, four] = [
    await applyFor(world, call, 1),
    await applyFor(world, call, 2),
    await applyFor(world, call, 3),
    await applyFor(world, call, 4),
  ];
  await storedMail(world, { to: emailOf(3), body: 'sous le numéro 3' });
  assert.equal(
    (await one.visitor.raw(one.page.link(w.receiptPdf))).headers.get('content-type'),
    'application/pdf',
  );
  const paper = await team.follow(await team.get(`${call}/dossiers`), w.fileFor);
  const twice = await team.send(paper.form(w.submit), { actor: nameOf(1), reply1: 'Reçu par courrier' });
  assert.deepEqual(refusalsOf(twice), { actor: 'HAS_APPLIED' });
  const five = await team.send(twice.form(w.submit), { actor: nameOf(5), contact: emailOf(5) });
  const fiveId = /dossiers\/([\w-]+)/.exec(five.path)?.[1] ?? '';
  const rows = await exported(team, await team.get(`${call}/dossiers`));
  assert.deepEqual(
    rows.map((row) => [row[reviewWords.directory.fr], row['Vos objectifs']]),
    [
      [w.linked.fr, 'Objectif 1'],
      [w.toConfirm.fr, 'Objectif 2'],
      [w.outside.fr, 'Objectif 3'],
      [w.outside.fr, 'Objectif 4'],
      [w.linked.fr, 'Reçu par courrier'],
    ],
  );
  const namesake = String((await storedRow(world, 'register.actor', { name: nameOf(2) }))['id']);

  const jury = '/jurys/places/cap-sur-lisbonne';
  await press(team, jury, juryWords.invite, { ...criteria, jurors: 'ana@jury.invalid' });
  const juror = await promised(world, 'ana@jury.invalid');
  const read = await juror.visitor.get(`${juror.path}/${one.id}`);
  read.shows('Objectif 1');
  assert.doesNotMatch(read.body, /candidat\.invalid/);
  await juror.score(one.id, { 'score-C1': '4', 'score-C2': '4' });

  const own = `${call}/dossiers/${one.id}`;
  await assertStaysAsIssued(world, team, {
    path: `${own}?recepisse=pdf`,
    pageWords: { applicationWords, stateNames },
  });
  const inside = [own, `${own}?recepisse=pdf`, `${own}?vue=pieces`, `${call}/candidature?dossier=${one.id}`];
  const desk = ['', '.xlsx', '.zip'].map((end) => `${call}/dossiers${end}`);
  const unprefixed = [...inside, ...desk].map((path) => path.replace(site, ''));
  for (const stranger of [two.visitor, other, juror.visitor]) {
    const answered = await statuses(stranger, [
      ...inside,
      ...desk,
      ...unprefixed,
      `${jury}/classement`,
      `${jury}/decision`,
    ]);
    assert.deepEqual(
      answered.filter((status) => ![303, 403, 404].includes(status)),
      [],
    );
  }
  assert.deepEqual(await statuses(other, [`${mission}/ajout`, `${mission}/resultats?saisie=budget`]), [404]);

  await decide(team, call, {
    [one.id]: 'chosen',
    [three.id]: 'chosen',
    [two.id]: 'waiting',
    [four.id]: 'refused',
  });
  assert.deepEqual(refusalsOf(await press(team, call, winnerWords.publish)), { _form: 'SOME_UNDECIDED' });
  await decide(team, call, { [fiveId]: 'refused' });
  await storedMail(world, { to: emailOf(1), body: filled(winnerMails.chosen, { text: nameOf(1) }) });
  await storedMail(world, { to: emailOf(2), body: filled(winnerMails.waiting, { text: nameOf(2) }) });
  await storedMail(world, { to: emailOf(5), body: 'Trop peu de places.' });
  const shown = async (): Promise<number[][]> => [
    numbersIn(await citizen.get(call)),
    numbersIn(await citizen.get(mission)),
    numbersIn(await citizen.get(`${mission}/presse`)),
  ];
  const everywhere = (...numbers: number[]): number[][] => [numbers, numbers, numbers];
  assert.deepEqual(await shown(), everywhere());
  await press(team, call, winnerWords.publish, { kind: 'startup' });
  assert.deepEqual(await shown(), everywhere(1, 3));
  await storedRow(world, 'register.contact', { email: emailOf(3) });
  (await team.get(call)).shows(winnerWords.incomplete);
  assert.equal((await citizen.get(mission)).link('Cap sur Lisbonne'), call);
  assert.deepEqual(numbersIn(await citizen.get('/journal')), []);

  assert.equal((await citizen.get(mission)).root.querySelectorAll('.delegate').length, 2);
  assert.match((await citizen.get(mission)).link(nameOf(3)), /acteurs\/societe-03/);
  await press(one.visitor, own, w.renounce);
  assert.deepEqual(await shown(), everywhere(3));
  (await team.get('/mon-espace')).shows(taskWords.takeNext);
  await decide(team, call, { [two.id]: 'chosen' });
  assert.deepEqual(await shown(), everywhere(3), 'a doubtful link is confirmed first');
  const link = (answers: object) => press(team, `${call}/dossiers/${two.id}`, w.saveLink, answers);
  assert.deepEqual(refusalsOf(await link({ link: 'other', actor: 'Inconnue' })), { actor: 'ACTOR_UNKNOWN' });
  await link({ link: 'other', actor: nameOf(2) });
  assert.partialDeepStrictEqual(await storedRow(world, 'outreach.application', { id: two.id }), {
    actor_id: namesake,
  });
  await link({ link: 'none' });
  await storedRow(world, 'outreach.application', { id: two.id, is_outside: true });
  await link({ link: namesake });
  (await team.get(`${site}/acteurs/societe-02-fictive`)).shows('Cap sur Lisbonne', stateNames.waiting);
  await decide(team, call, { [two.id]: 'chosen' });
  assert.deepEqual(await shown(), everywhere(2, 3));
  await press(team, `${call}/dossiers/${three.id}`, w.reopen);
  assert.deepEqual([await stateOf(world, three.id), await shown()], ['filed', everywhere(2)]);
  await press(team, `${call}/dossiers/${four.id}`, w.reopen);
  await decide(team, call, { [four.id]: 'chosen', [three.id]: 'later' });
  assert.match((await citizen.get(mission)).link(nameOf(4)), /acteurs\/societe-04/);
  await press(team, `${call}/dossiers/${four.id}`, w.renounce);

  await press(team, call, winnerWords.cancel, { reason: 'Le salon est reporté.' });
  assert.deepEqual(await shown(), everywhere());
  await storedMail(world, { to: emailOf(2), body: 'Le salon est reporté.' });
  await press(team, call, winnerWords.restore);
  assert.deepEqual(await shown(), everywhere(2));
  await press(team, call, winnerWords.unpublish);
  assert.deepEqual(await shown(), everywhere());

  const budget = await team.follow(await team.get(mission), missionWords.recordBudget);
  const source = { asOf: '2026-11-23', source: 'Budget voté' };
  const planned = await team.send(budget.form(missionWords.recordBudget), { ...source, planned: '30 000' });
  assert.equal(planned.rows(missionWords.budget).length, 1, 'the unknown spending has no row');
  await team.post(`${mission}/modification`, {
    ...(await team.get(`${mission}/modification`)).form(missionWords.change).fields,
    startsOn: '2026-11-20',
    endsOn: '2026-11-21',
  });
  (await team.get('/mon-espace')).shows(missionWords.record);
  await fills(team, `${mission}/resultats`, { ...source, contacts: '40' });
  await team.send(budget.form(missionWords.recordBudget), { ...source, spent: '28 000' });
  (await citizen.get(mission))
    .row(missionWords.results, missionMeasures.contacts.name)
    .cell(words.cost)
    .is('700 €');
  (await citizen.get(mission)).shows(filled(missionWords.withinBudget, '2 000 €'));

  const blank = await team.get(`${site}/places/nouveau/edition`);
  const copy = await team.get(
    blank.body.match(/href="([^"]*copie=[^"]*)"/)?.[1]?.replaceAll('&amp;', '&') ?? '',
  );
  const next = await team.send(copy.form(callWords.saveDraft), { prize: 'list', closesOn: '2027-01-31' });
  assert.partialDeepStrictEqual(await storedRow(world, 'outreach.call', { state: 'draft' }), { places: 2 });
  (await team.get(`${next.path}/questionnaire`)).shows('Vos objectifs');
});

onPeople(
  'a draft stays private, follows the questions, and is filed, checked and corrected',
  async (world) => {
    world.at('2026-11-23T22:00:00Z');
    const team = await world.enter('mandate/territory-lead');
    const unwanted = await draftCall(team, '/places', { prize: 'list', places: '1' });
    await team.send(unwanted.form(winnerWords.deleteDraft));
    assert.deepEqual(await storedRows(world, 'outreach.call'), []);
    const call = await openPlaceCall(team, '/places', { prize: 'list', places: '1', textFr: 'Un prix.' });
    const { visitor: company, page: form } = await signUpFor(world, call, 1);
    const saved = await company.send(form.form(callWords.saveDraft), { reply1: 'Projet confidentiel' });
    const id = String((await storedRow(world, 'outreach.application'))['id']);
    const own = `${call}/dossiers/${id}`;
    assert.deepEqual(await statuses(team, [own, `${own}?vue=pieces`, saved.path]), [404]);
    assert.deepEqual(
      [numbersIn(await team.get(`${call}/dossiers`)), numbersIn(await team.get(call))],
      [[], []],
    );
    (await company.get('/mon-espace')).shows(taskWords.finish);

    const editor = `${call}/questionnaire`;
    await press(team, `${editor}?ajout=question`, editorWords.save, {
      labelFr: 'Plaquette',
      type: 'file',
      required: true,
    });
    await press(team, `${editor}?vue=publication`, editorWords.publish);
    assert.deepEqual(Object.keys(refusalsOf(await company.send(saved.form(w.submit)))), ['_form', 'reply2']);
    const files = await company.send((await company.get(saved.path)).form(w.saveAndAttach));
    const pdf = new File([new Uint8Array(smallPdf())], 'plaquette.pdf');
    const attached = await company.send(files.form(documentWords.attach), { files: pdf });
    const filed = await company.send((await company.follow(attached, w.backToForm)).form(w.submit));
    filed.shows('Projet confidentiel');
    assert.partialDeepStrictEqual(await lastEntry(world), {
      event: 'place_application.filed',
      role: 'beneficiary',
    });
    assert.equal((await team.raw(filed.link('plaquette.pdf'))).status, 200);
    assert.deepEqual(refusalsOf(await press(company, `${own}?vue=pieces`, documentWords.remove)), {
      _form: 'LAST_FILE',
    });

    await press(company, own, w.withdraw);
    assert.equal(await stateOf(world, id), 'withdrawn');
    await company.send((await company.follow(await company.get(own), w.submitAgain)).form(w.submit));
    await press(team, `${call}/edition`, callWords.save, { closesOn: '2026-11-23' });
    await storedMail(world, { to: emailOf(1), body: filled(callMails.newDate, { day: '2026-11-23' }) });
    const late = await signUpFor(world, call, 2);
    const stale = (await company.follow(await company.get(own), w.correct)).form(w.saveCorrection);
    world.at('2026-11-23T23:00:00Z');
    assert.deepEqual(refusalsOf(await company.send(stale, { reply1: 'Autre' })), { _form: 'NO_CORRECTION' });
    const refused = await late.visitor.send(late.page.form(w.submit), { reply1: 'Trop tard' });
    assert.deepEqual(
      [refusalsOf(refused), refused.field('reply1').values],
      [{ _form: 'CALL_NOT_OPEN' }, ['Trop tard']],
    );
    await late.visitor.send(refused.form(w.deleteDraft));

    const check = await team.follow(await team.get(own), completenessWords.check);
    await team.send(check.form(completenessWords.save), { outcome: 'incomplete', others: 'Vos pays cibles' });
    await storedMail(world, { to: emailOf(1), body: 'Vos pays cibles' });
    assert.equal((await team.post(own, { act: 'answer', said: '' })).status, 404, 'whatever its fields hold');
    await press(company, own, threadWords.answer, { said: 'Nous complétons.' });
    const other = new File([new Uint8Array([...smallPdf(), 10])], 'plaquette-2.pdf');
    await press(company, `${own}?vue=pieces`, documentWords.attach, { files: other, slot: 'document-q2' });
    const both = await company.get(`${own}?vue=pieces`);
    await company.send(both.form(`${documentWords.remove.fr}, plaquette.pdf`));
    const correction = await company.follow(await company.get(own), w.correct);
    await company.send(correction.form(w.saveCorrection), { reply1: 'Portugal', siret: siretOf(9) });
    await storedMail(world, {
      to: emailOf(1),
      body: filled(applicationMails.corrected, { text: nameOf(1) }),
    });
    (await team.get('/mon-espace')).shows(taskWords.readAnswers, taskWords.decide);
    const examined = await team.get(own);
    examined.row(w.lastCorrection, 'Vos objectifs').shows('Projet confidentiel', 'Portugal');
    await team.send(examined.form(threadWords.close));
    assert.partialDeepStrictEqual(await storedRow(world, 'intake.request'), { resolution: 'modification' });

    await team.post(`${own}/notes`, { note: 'Note interne', once: 'note' });
    const note = String((await storedRow(world, 'intake.note', { said: 'Note interne' }))['id']);
    await fills(team, `${own}/notes/${note}`, { said: 'Note interne relue', reason: 'Relecture' });
    (await team.get(`${call}/dossiers?fiche=${id}`)).shows('Note interne relue', 'Portugal');
    (await company.get(own)).lacks('Note interne');
    await sendMail(team, await team.get(`${call}/dossiers/selection/courriel?selection=tout`));
    assert.deepEqual(await mailedTo(world), [emailOf(1)]);
  },
);

onPeople(
  'the office’s call forms a cohort, which keeps its address when its winners change',
  async (world) => {
    const [office, team] = [
      await world.enter('mandate/programme-office'),
      await world.enter('mandate/territory-lead'),
    ];
    for (const number of [1, 2, 3])
      await saveForm(team, '/acteurs/nouveau', {
        name: nameOf(number),
        kind: 'startup',
        siren: sirenOf(number),
      });
    const contact = 'contact@societe-3.invalid';
    await saveForm(team, '/acteurs/societe-03-fictive/contacts/nouveau', { email: contact });
    const call = await openPlaceCall(office, '/places', { prize: 'cohort', places: '2' });
    const [one, two, three] = [
      await applyFor(world, call, 1),
      await applyFor(world, call, 2),
      await applyFor(world, call, 3),
    ];
    const asked = {
      name: 'Porteur',
      email: 'porteur@ailleurs.example',
      organisation: nameOf(4),
      siret: siretOf(4),
    };
    await fills(world.visitor(), `${call}/inscription`, asked);
    (await office.get('/mon-espace')).shows(taskWords.approve);
    await press(office, call, signUpWords.accept);
    assert.partialDeepStrictEqual(await storedRow(world, 'outreach.application', { name: nameOf(4) }), {
      state: 'draft',
    });

    await decide(office, call, { [one.id]: 'chosen', [two.id]: 'chosen', [three.id]: 'waiting' });
    assert.deepEqual(refusalsOf(await press(office, `${call}/edition`, callWords.save, { places: '1' })), {
      places: 'FEWER_THAN_CHOSEN',
    });
    (await team.get('/acteurs/societe-01-fictive')).lacks('Cap sur Lisbonne');
    await press(office, call, winnerWords.publish);
    (await team.get('/acteurs/societe-01-fictive')).shows('Cap sur Lisbonne', stateNames.chosen);
    (await team.get('/acteurs/societe-03-fictive')).lacks('Cap sur Lisbonne');
    assert.deepEqual(
      await statuses(team, [`${call}/dossiers`, `${call}/dossiers/${three.id}`, `${call}/edition`]),
      [404],
    );
    const citizen = world.visitor();
    const cohort = async (): Promise<SeenPage> => citizen.follow(await citizen.get(call), callWords.cohort);
    assert.deepEqual(numbersIn(await cohort()), [1, 2]);
    const { path: address } = await cohort();
    const revoked = async (): Promise<Record<string, boolean>> => {
      await issueCredentials(world.ctx, 'https://label.example');
      const { revocation } = await statusBits(world.ctx, 1);
      const issued = await listIssued(world.ctx);
      return Object.fromEntries(
        issued.map((row) => [
          `${/societe-(\d+)/.exec(row.holder)?.[1]}.${row.step}`,
          revocation.includes(row.status_index),
        ]),
      );
    };
    assert.deepEqual(await revoked(), { '01.0': false, '02.0': false });

    await press(office, `${call}/dossiers/${one.id}`, w.renounce);
    await decide(office, call, { [three.id]: 'chosen' });
    const latest = await cohort();
    assert.deepEqual(
      [numbersIn(latest), numbersIn(await citizen.get('/champions'))],
      [
        [2, 3],
        [2, 3],
      ],
    );
    (await citizen.get(`${latest.path}/verification`)).notice('success');
    assert.equal(latest.path, address);
    assert.deepEqual(await revoked(), { '01.0': true, '02.0': false, '03.2': false });
    for (const path of [address, '/champions'])
      assert.equal((await citizen.get(path)).link('Cap sur Lisbonne'), call);
    (await citizen.get('/en/champions')).lacks('Lauréat');
    for (const purpose of ['signUp', 'application'] as const) {
      const subject = callMailSubject(purpose, { fr: 'Cap sur Lisbonne', en: 'Cap sur Lisbonne' });
      assert.equal((await outbox(world, { to: emailOf(3), subject })).length, 1, purpose);
    }
    const subject = filled(decisionSubject, { text: 'Cap sur Lisbonne' }).fr;
    assert.equal((await outbox(world, { to: emailOf(3), subject })).length, 2);

    const reopen = () => press(office, `${call}/dossiers/${three.id}`, w.reopen);
    assert.deepEqual(await correctedAfter(world, reopen), [contact]);
    await decide(office, call, { [three.id]: 'refused' });
    world.at(new Date(world.ctx.now().getTime() + 1000).toISOString());
    await reopen();
    assert.deepEqual(
      (await deliveredMail(world)).map((one) => one.subject === subject),
      [false],
    );
    await decide(office, call, { [three.id]: 'chosen' });
    assert.deepEqual(await revoked(), { '01.0': true, '02.0': false, '03.2': true, '03.4': false });
    await press(office, call, winnerWords.unpublish);
    assert.ok(Object.values(await revoked()).every(Boolean));
  },
);

onPeople('a team-only winner is not published, and the office’s call does not find it', async (world) => {
  const [office, team] = [
    await world.enter('mandate/programme-office'),
    await world.enter('mandate/territory-lead'),
  ];
  for (const [number, visibility] of [
    [1, 'public'],
    [2, 'team'],
  ] as const)
    await saveForm(team, '/acteurs/nouveau', {
      name: nameOf(number),
      kind: 'startup',
      siren: sirenOf(number),
      visibility,
    });
  const call = await openPlaceCall(team, '/places', { prize: 'cohort', places: '2' });
  const [one, two] = [await applyFor(world, call, 1), await applyFor(world, call, 2)];
  await decide(team, call, { [one.id]: 'chosen', [two.id]: 'chosen' });
  (await team.get(call)).shows(winnerWords.teamOnly);
  await press(team, call, winnerWords.publish);
  const citizen = world.visitor();
  const results = await citizen.get(call);
  assert.deepEqual(
    [numbersIn(results), numbersIn(await citizen.follow(results, callWords.cohort))],
    [[1], [1]],
  );

  await saveForm(team, '/acteurs/nouveau', {
    name: nameOf(3),
    kind: 'startup',
    siren: sirenOf(3),
    visibility: 'team',
  });
  const national = await openPlaceCall(office, '/places', {
    titleFr: 'Cap sur Porto',
    prize: 'cohort',
    places: '2',
  });
  const { id } = await applyFor(world, national, 3);
  assert.partialDeepStrictEqual(await storedRow(world, 'outreach.application', { id }), { actor_id: null });
});

onPeople('winners whose profiles share a SIREN take one place in the cohort', async (world) => {
  world.at('2026-11-23T10:00:00Z');
  const team = await world.enter('mandate/territory-lead');
  for (const number of [1, 2])
    await saveForm(team, '/acteurs/nouveau', {
      name: nameOf(number),
      kind: 'startup',
      siren: sirenOf(number),
    });
  const call = await openPlaceCall(team, '/places', { prize: 'cohort', places: '2' });
  const [one, two] = [await applyFor(world, call, 1), await applyFor(world, call, 2)];
  await sqlOn(world, 'update register.actor set siren = $1', [sirenOf(1)]);
  await decide(team, call, { [one.id]: 'chosen', [two.id]: 'chosen' });
  await press(team, call, winnerWords.publish);
  const citizen = world.visitor();
  assert.deepEqual(numbersIn(await citizen.follow(await citizen.get(call), callWords.cohort)), [1]);
});

onPeople('an application shows its company’s present name and its closure', async (world) => {
  world.at('2026-11-23T10:00:00Z');
  const team = await world.enter('mandate/territory-lead');
  await saveForm(team, '/acteurs/nouveau', { name: nameOf(1), kind: 'startup', siren: sirenOf(1) });
  const call = await openPlaceCall(team, '/places', { prize: 'list', places: '1' });
  const { id } = await applyFor(world, call, 1);
  await sqlOn(world, 'update outreach.application set actor_id = (select id from register.actor)');
  const { slug } = await storedRow(world, 'register.actor', {});
  await saveForm(team, `/acteurs/${slug}/modifier`, { name: 'Orvanne', active_until: '2025' });
  (await team.get(`${call}/dossiers/${id}`)).shows('Orvanne', filled(w.filedAs, { text: nameOf(1) }));
  const list = (await team.get(`${call}/dossiers?q=societe`)).shows('Orvanne', closureWords.closed);
  assert.equal(Object.values((await exported(team, list))[0] ?? {})[0], nameOf(1));
});
