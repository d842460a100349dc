import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { attachmentWords } from '#kit/questionnaire/attachments.messages.ts';
import { claimWords } from '#register/actors/updates/claims.messages.ts';
import { requestWords } from '#register/for-companies/introductions/request.messages.ts';
import { settingsWords } from '#site/settings/messages.ts';
import { saveForm } from '../../test/harness/actor-steps.ts';
import { apiAs } from '../../test/harness/api-client.ts';
import { correct, linkWith } from '../../test/harness/corrections.ts';
import { fills } from '../../test/harness/funding-steps.ts';
import { sirenOf } from '../../test/harness/grant-jury-steps.ts';
import { decideAll, decide as decideItem, openItem } from '../../test/harness/inbox-steps.ts';
import { pdfText } from '../../test/harness/pdf-text.ts';
import {
  announceMission,
  callDetails,
  decide,
  emailOf,
  missionPlan,
  nameOf,
  signUpFor,
} from '../../test/harness/place-steps.ts';
import { outbox, storedRow, storedRows } from '../../test/harness/stored.ts';
import type { Visitor } from '../../test/harness/visitor.ts';
import { filled } from '../../test/harness/wording.ts';
import { onPeople, story, type World } from '../../test/harness/world.ts';
import { logo } from '../../test/journey/site.ts';
import { applicationWords } from './applications/messages.ts';
import { callWords } from './calls/messages.ts';
import { pressPath } from './core/access.rules.ts';
import { refusals } from './core/messages.ts';
import { missionSurveyRefusals, missionSurveyWords as w } from './mission-survey/messages.ts';
import { delegationWords } from './missions/delegation.messages.ts';
import { missionWords, pressWords } from './missions/messages.ts';
import { winnerWords } from './winners/messages.ts';
import { profileRefusals, profileWords } from './winners/profiles.messages.ts';

const mission = '/international/missions/salon-de-lisbonne';
const survey = `${mission}/resultats?saisie=entreprises`;
const slugOf = (number: number): string => `societe-0${number}-fictive`;
const meeting = `/territoire/mise-en-relation?mission=salon-de-lisbonne&company=${slugOf(1)}`;

async function apply(world: World, path: string, number: number): Promise<Visitor> {
  const { visitor, page } = await signUpFor(world, path, number);
  const file = { 'attachment.11': new File([readFileSync('example/delegation.jpg')], 'logo.jpg') };
  const form =
    number === 3 ? await visitor.send(page.form(`${attachmentWords.attach.fr}, Logo`), file) : page;
  await visitor.send(form.form(applicationWords.submit), {
    reply1: 'Des capteurs pour la vigne.',
    reply2: 'Dix clients',
    reply3: 'Exporter',
    reply4: `https://societe-${number}.example`,
    reply6: '437',
    ...(number === 3 && {
      reply9: 'health',
      reply10: 'Meylan',
    }),
    reply8:
      number === 4
        ? 'Write to sales@vine.example for the sensors.'
        : `Sensors for the vineyard, model ${number}.`,
  });
  return visitor;
}

/** Answers the call's path. */
async function chooseWinners(world: World, team: Visitor, numbers: readonly number[]): Promise<string> {
  await announceMission(team, '/territoire/missions');
  const form = (await team.get('/places/nouveau/edition?modele=1')).form(callWords.saveDraft);
  const draft = await team.send(form, { ...callDetails, prize: 'mission:salon-de-lisbonne', places: '4' });
  const { path } = await team.send(draft.form(winnerWords.publishCall));
  for (const number of numbers) await apply(world, path, number);
  const rows = await storedRows(world, 'outreach.application');
  await decide(team, path, Object.fromEntries(rows.map((row) => [row['id'], 'chosen'])));
  return path;
}

async function completeProfiles(world: World, team: Visitor, call: string): Promise<void> {
  const published = await team.send((await team.get(call)).form(winnerWords.publish), { kind: 'startup' });
  published.shows(profileWords.title);
  const bare = (await team.get(mission)).shows(filled(delegationWords.withoutEnglish, 4));
  const offered = await team.follow(bare, profileWords.title);
  offered.shows(
    'Sensors for the vineyard, model 2.',
    emailOf(2),
    'sales@vine.example',
    claimWords.CONTACT_IN_SUMMARY,
  );
  await saveForm(team, `/acteurs/${slugOf(2)}/modifier`, { summary_en: 'Written by the team.' });
  const stale = await team.send(offered.form(profileWords.save));
  assert.deepEqual(stale.refusals(profileRefusals), { _form: 'OFFER_CHANGED' });
  (await team.send(stale.form(profileWords.save))).withStatus(200);
  const untranslated = (await team.get(mission)).shows(filled(delegationWords.withoutEnglish, 1));
  (await team.follow(untranslated, delegationWords.translate)).shows(nameOf(4));
  (await world.visitor().get(mission)).lacks(filled(delegationWords.withoutEnglish, 1));
  await saveForm(team, `/acteurs/${slugOf(4)}/modifier`, { summary_en: 'Sensors.' });
  (await team.get(call)).lacks(profileWords.title);
  const profile = await world.visitor().get(`/en/acteurs/${slugOf(1)}`);
  profile.shows('Sensors for the vineyard, model 1.', 'societe-1.example').lacks('437', 'Dix clients');
  await storedRow(world, 'register.actor', { slug: slugOf(2), summary_en: 'Written by the team.' });
  const card = await storedRow(world, 'register.actor', { slug: slugOf(3), commune: 'Meylan' });
  assert.deepEqual(card['domains'], ['health']);
  await storedRow(world, 'register.logo', { actor_id: card['id'] });
  assert.equal((await storedRows(world, 'register.company_fact', { confidential: true })).length, 4);
  assert.equal((await storedRows(world, 'people.mandate', { role: 'company_manager' })).length, 4);
}

async function showDelegation(world: World, team: Visitor): Promise<void> {
  const form = await team.follow(await team.get(mission), delegationWords.present);
  await team.send(form.form(delegationWords.save), {
    introFr: 'Au pavillon.',
    [`stand-${slugOf(1)}`]: 'Stand B12',
  });
  await team.send((await team.get(`${mission}/modification`)).form(missionWords.change), {
    endsOn: '2027-03-06',
  });
  const visitor = world.visitor();
  for (const path of [mission, '/integrer/missions/salon-de-lisbonne'])
    (await visitor.get(path))
      .shows('Au pavillon.', 'Stand B12')
      .lacks('Stand Stand', delegationWords.results);
  for (const path of ['/', '/agenda', '/international', `/acteurs/${slugOf(1)}`])
    assert.ok((await visitor.get(path)).root.querySelector(`main a[href="${mission}"]`), path);
  const plain = (await visitor.get(`${mission}/livret.pdf`)).body;
  assert.match(plain, /^%PDF/);
  const identity = (await team.get('/territoire/identite')).form(settingsWords.save);
  await team.send(identity, { name: 'Armor', files: new File([logo.bytes], logo.name) });
  const branded = (await visitor.get(`${mission}/livret.pdf`)).body;
  const pictures = (pdf: string): number => pdf.match(/\/Subtype ?\/Image/g)?.length ?? 0;
  assert.ok(pictures(plain) > 0, 'a winner’s logo');
  assert.ok(pictures(branded) > pictures(plain), 'the site’s logo');
  (await visitor.get(`/en${mission}`)).shows('Lisbon, Portugal');
  (await visitor.get('/en/recherche?q=Lisbon')).shows('Lisbon, Portugal');
  (await visitor.get(meeting)).shows(filled(requestWords.meetAt, missionPlan.nameFr));
  (await visitor.get(pressPath)).lacks(pressWords.recentMission);
}

async function withdrawTotal(team: Visitor, visitor: Visitor): Promise<void> {
  const page = (await team.get(survey)).shows('665', '610', w.outdated, delegationWords.publishedOnce);
  const path = linkWith(page, '/resultats/');
  (await team.get(path)).shows(delegationWords.publishedOnce);
  await correct(team, path, 'withdraw');
  (await team.get(survey)).shows(w.withdrawn).lacks('610', w.publish);
  (await visitor.get(mission)).lacks('610', '665');
  await correct(team, path, 'restore');
}

async function readPressKits(visitor: Visitor): Promise<void> {
  const pdf = async (path: string): Promise<string> =>
    pdfText(await (await visitor.raw(`/en${path}.pdf`)).bytes());
  (await visitor.get(`${mission}/presse`)).shows('610', 'Stand B12');
  (await visitor.get(pressPath)).shows(pressWords.recentMission, missionPlan.nameFr);
  assert.match(await pdf(`${mission}/presse`), /Lisbon, Portugal.*610.*Stand B12/);
  assert.match(await pdf(pressPath), /Salon de Lisbonne.*610/);
}

async function linkOf(world: World, number: number): Promise<string> {
  const mails = await outbox(world, { to: emailOf(number) });
  return (
    /\/international\/\S+\/bilan\/[\w-]+/.exec(mails.map((one) => one.body).join(' '))?.[0] ??
    assert.fail('no link')
  );
}

onPeople(
  'winners get a profile, a stand and a questionnaire whose totals reveal no answer',
  async (world) => {
    const before = await world.enter('mandate/territory-lead');
    await completeProfiles(world, before, await chooseWinners(world, before, [1, 2, 3, 4]));
    await showDelegation(world, before);

    world.at('2027-04-01T09:00:00Z');
    const [team, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
    (await visitor.get('/agenda')).lacks(missionPlan.nameFr);
    assert.ok((await team.get('/mon-espace')).root.querySelector(`a[href="${survey}"]`));
    (await team.send((await team.get(survey)).form(w.send))).lacks(w.remind);
    const answer = async (number: number, fields: Record<string, string>): Promise<void> => {
      const form = (await visitor.get(await linkOf(world, number))).form(w.save);
      (await visitor.send(form, fields)).shows(w.thanks);
    };
    await answer(1, { contacts: '100', investment: '900000', contracts: '1' });
    const saved = (await visitor.get(await linkOf(world, 1))).form(w.save);
    assert.equal(saved.fields['investment'], '900\u202f000');
    await answer(2, { contacts: '200', investment: '1000', contracts: '0' });
    (await team.get(survey)).lacks(w.publish);
    await answer(3, { contacts: '300', investment: '1000', contracts: '1' });
    const seen = (await team.get(survey)).form(w.publish);
    await answer(3, { contacts: '310' });
    assert.deepEqual((await team.send(seen)).refusals(missionSurveyRefusals), { totals: 'TOTALS_CHANGED' });
    await team.send((await team.get(survey)).form(w.publish));
    assert.partialDeepStrictEqual(await storedRow(world, 'outreach.mission_result', {}), {
      measure: 'contacts',
      answered: 3,
      delegates: 4,
    });

    const typed = await team.get(`${mission}/resultats?saisie=reponse&entreprise=${slugOf(4)}`);
    (await team.send(typed.form(w.save), { contacts: '55' })).shows('665').lacks(w.publish);
    (await visitor.get(`/en${mission}`))
      .shows('610', filled(delegationWords.coverage, 3, 4))
      .lacks('665', '902');
    await withdrawTotal(team, visitor);
    (await visitor.get(meeting)).shows(filled(requestWords.meetAfter, missionPlan.nameFr));
    await fills(team, `${mission}/retrait`, { actor: slugOf(2) });
    assert.equal((await visitor.get(await linkOf(world, 2))).status, 404);
    await readPressKits(visitor);
  },
);

onPeople(
  'a winner that resembles a profile is linked first, and what is unticked stays out',
  async (world) => {
    const team = await world.enter('mandate/territory-lead');
    await saveForm(team, '/acteurs/nouveau', { name: nameOf(1), kind: 'startup' });
    const call = await chooseWinners(world, team, [1]);
    const { id } = await storedRow(world, 'outreach.application', {});
    const actor = await storedRow(world, 'register.actor', { slug: slugOf(1) });
    const asked = await team.get(`${call}/edition?act=profiles&ligne=${id}`);
    const offered = await team.send(asked.form(profileWords.save), { [`link-${id}`]: String(actor['id']) });
    await team.send(offered.form(profileWords.save), { [`website-${id}`]: false });
    const again = await team.follow(await team.get(`${call}/dossiers/${id}`), profileWords.title);
    assert.equal(again.root.querySelectorAll('main input[checked]').length, 0, 'it now has a manager');
    assert.partialDeepStrictEqual(await storedRow(world, 'register.actor', { slug: slugOf(1) }), {
      website: null,
      summary_fr: 'Des capteurs pour la vigne.',
    });
  },
);

onPeople('a winner of the programme’s call sends its own answers to its profile', async (world) => {
  const [team, office] = [
    await world.enter('mandate/territory-lead'),
    await world.enter('mandate/programme-office'),
  ];
  const summary_fr = 'Écrit par l’équipe.';
  await saveForm(team, '/acteurs/nouveau', {
    name: nameOf(1),
    kind: 'startup',
    siren: sirenOf(1),
    summary_fr,
  });
  await office.post('/international/nouvelle-mission', { ...missionPlan, tie: 'real' });
  const form = (await office.get('/places/nouveau/edition?modele=1')).form(callWords.saveDraft);
  const draft = await office.send(form, { ...callDetails, prize: 'mission:salon-de-lisbonne', places: '1' });
  const call = (await office.send(draft.form(winnerWords.publishCall))).path;
  const winner = await apply(world, call, 1);
  const { id } = await storedRow(world, 'outreach.application', {});
  const application = `${call}/dossiers/${id}`;
  await decide(office, call, { [String(id)]: 'chosen' });
  (await winner.get(application)).lacks(profileWords.ownSave);

  await decideItem(team, await openItem(team, 'acces'), 'accept', { invites: true });
  (await office.get(application)).lacks(profileWords.ownSave);
  const offered = (await winner.get(application)).form(profileWords.ownSave);
  const sent = await winner.send(offered, { [`website-${id}`]: false });
  assert.equal(sent.shows(profileWords.ownSent).root.querySelectorAll('main input[checked]').length, 1);
  await decideAll(team, '', 'accept');
  assert.partialDeepStrictEqual(await storedRow(world, 'register.actor', { slug: slugOf(1) }), {
    website: null,
    summary_fr,
    summary_en: 'Sensors for the vineyard, model 1.',
  });
  await storedRow(world, 'register.company_fact', { confidential: true });
  (await world.visitor().get(`/acteurs/${slugOf(1)}`)).lacks('437');
});

story(
  'the programme’s missions reach its third axis, less what their award already counts',
  async (world) => {
    const office = await world.enter('mandate/programme-office');
    const told = { asOf: '2026-11-23', source: 'Bilan' };
    await office.post('/international/nouvelle-mission', {
      ...missionPlan,
      startsOn: '2025-12-01',
      endsOn: '2025-12-03',
      tie: 'real',
    });
    for (const path of [mission, '/international/missions/las-vegas-repetition']) {
      await office.post(`${path}/resultats`, { ...told, contacts: '737' });
      await office.post(`${path}/resultats`, { ...told, act: 'budget', spent: '73700' });
    }
    const figures = async (query: string): Promise<string[]> => {
      const all: { key: string; value: number; fictitious: boolean }[] = JSON.parse(
        (await office.get(`/programme.json${query}`)).body,
      ).axes[2].figures;
      return all
        .filter((one) => /^mission[A-Z]/.test(one.key))
        .map((one) => `${one.key} ${one.value} ${one.fictitious}`);
    };
    // The rehearsal's award paid 12,000 € and reported 64 contacts.
    assert.deepEqual(await figures(''), [
      'missionSpent 7370000 false',
      'missionContacts 737 false',
      'missionSpent 6170000 true',
      'missionContacts 673 true',
    ]);
    assert.deepEqual(await figures('?annee=2025'), []);
    (await office.get('/programme')).shows('737');
  },
);

onPeople('a delegate added by SIREN takes its profile, and is hidden with it', async (world) => {
  const [api, team] = [await apiAs(world, 'territory-lead'), await world.enter('mandate/territory-lead')];
  await announceMission(team, '/territoire/missions');
  const siren = sirenOf(1);
  await fills(team, `${mission}/ajout`, { actor: 'Libra', siren });
  const { id, slug } = await api.done('POST', '/actors', { name: 'Libra Labs', kind: 'startup', siren });
  (await world.visitor().get(mission)).shows('Libra Labs');
  await api.done('PATCH', `/actors/${id}`, { visibility: 'team' });
  (await world.visitor().get(mission)).lacks('Libra', siren);
  for (const typed of [{ actor: 'libra labs' }, { actor: 'Autre nom', siren }])
    assert.deepEqual((await team.post(`${mission}/ajout`, typed)).refusals(refusals), {
      actor: 'ACTOR_TEAM_ONLY',
    });
  await api.done('PATCH', `/actors/${id}`, { visibility: 'public' });
  await fills(team, `${mission}/retrait`, { actor: slug });
  (await world.visitor().get(mission)).lacks('Libra');
});

onPeople('a stranger who applied with a company’s SIRET is not ticked', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  await saveForm(team, '/acteurs/nouveau', { name: nameOf(1), kind: 'startup', siren: sirenOf(1) });
  await saveForm(team, `/acteurs/${slugOf(1)}/contacts/nouveau`, {
    name: 'Zoé Fanal',
    email: 'zoe@fanal.invalid',
  });
  const call = await chooseWinners(world, team, [1]);
  const offered = await team.get(`${call}/edition?act=profiles&selection=tout`);
  await team.send(offered.shows('zoe@fanal.invalid', profileWords.stranger).form(profileWords.save));
  assert.deepEqual(await storedRows(world, 'people.mandate', { role: 'company_manager' }), []);
  await storedRow(world, 'register.actor', { slug: slugOf(1), website: null });
});
