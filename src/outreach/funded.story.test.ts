import assert from 'node:assert/strict';
import { correctionWords } from '#evidence/corrections/messages.ts';
import { fundedMissionWords } from '#funding/awards/missions.messages.ts';
import { rehearsalSirets } from '#funding/example/example.ts';
import { form, request } from '../../test/harness/applying-steps.ts';
import { correct } from '../../test/harness/corrections.ts';
import { anotherFile, events, fills } from '../../test/harness/funding-steps.ts';
import { investor } from '../../test/harness/introduction-steps.ts';
import {
  addCompany,
  bookMeeting,
  funder,
  fundPavilion,
  lisbon,
  mailsOf,
} from '../../test/harness/mission-steps.ts';
import { sqlOn } from '../../test/harness/other-file.ts';
import { missionPlan, openPlaceCall } from '../../test/harness/place-steps.ts';
import { storedRow, storedRows } from '../../test/harness/stored.ts';
import type { Visitor } from '../../test/harness/visitor.ts';
import { filled } from '../../test/harness/wording.ts';
import { onEmpty, story } from '../../test/harness/world.ts';
import { phaseOf } from './calls/call.rules.ts';
import { callWords } from './calls/messages.ts';
import { listCalls } from './calls/queries.ts';
import { refusals, words } from './core/messages.ts';
import { missionMeasures } from './core/outcome.rules.ts';
import { missionSurveyWords } from './mission-survey/messages.ts';
import { callsOfMission } from './missions/calls.queries.ts';
import { checkWords, delegationWords } from './missions/delegation.messages.ts';
import { findFundedMissions } from './missions/funded.component.tsx';
import { missionWords as w } from './missions/messages.ts';
import { newsWords } from './missions/news.messages.ts';
import { findMission } from './missions/queries.ts';
import { missionsHeld } from './public.ts';

const announce = '/international/nouvelle-mission';
const counted = { asOf: '2027-03-10', source: 'Bilan' };

/** The programme's figures of contacts and missions, by key. */
async function programmeFigures(reader: Visitor): Promise<Record<string, number>> {
  const { axes } = JSON.parse((await reader.get('/programme.json')).body);
  const all: { key: string; value: number | null }[] = axes[2].figures;
  return Object.fromEntries(
    all.flatMap(({ key, value }) =>
      /contacts|^missions$/i.test(key) && value !== null ? [[key, value]] : [],
    ),
  );
}

onEmpty(
  'the holder runs the mission that the office announced, and its results count once',
  async (world) => {
    const { office, holder, award, awardId, person, ids } = await fundPavilion(world);
    await office.post(announce, { ...missionPlan, tie: awardId });
    assert.equal((await holder.follow(await holder.get(award), missionPlan.nameFr)).path, lisbon);
    (await holder.get(announce)).shows(w.alreadyFunded);
    await addCompany(world, holder, 'Brassik', 'zoe@brassik.invalid');
    (await holder.post(`${lisbon}/ajout`, { actor: 'Brassik' })).withStatus(200);
    await openPlaceCall(holder, '/places', { prize: 'mission:salon-de-lisbonne', places: '2' });
    (await world.visitor().get(lisbon)).shows('Brassik', funder, 'Pavillon Armor');
    assert.equal((await office.post(`${lisbon}/ajout`, { actor: 'Libra', siren: '000000109' })).status, 200);
    const stranger = await person('Ivan', ['territory_lead', 'iroise']);
    for (const noun of ['modification', 'ajout', 'retrait', 'annulation', 'fusion', 'resultats'])
      assert.equal((await stranger.get(`${lisbon}/${noun}`)).status, 404, noun);
    const taken = await stranger.post(announce, { ...missionPlan, nameFr: 'Autre', tie: awardId });
    assert.equal(taken.status, 422);
    const unused = await office.post(announce, { ...missionPlan, nameFr: 'Erreur', tie: 'real' });
    await correct(office, `${unused.path}/annulation`, 'withdraw');
    assert.equal((await world.visitor().get(unused.path)).status, 404, 'nobody holds a link to it');

    world.at('2027-04-20T09:00:00Z');
    const [lead, manager] = [
      await person('Alix', ['territory_lead', 'armor']),
      await person('Marc', ['fund_manager', 'fund']),
    ];
    (await lead.get(`${award}/rapport`)).shows(fundedMissionWords.notPublished);
    await lead.post(`${lisbon}/resultats`, { ...counted, contacts: '137', investment: '250 000' });
    await lead.post(`${lisbon}/resultats`, { ...counted, act: 'budget', spent: '48 000' });
    (await manager.get('/international')).shows('137', words.fromMissions);
    assert.deepEqual(await programmeFigures(manager), { missions: 1, missionContacts: 137 });
    (await lead.get(`${award}/rapport`)).shows(fundedMissionWords.proposed);
    (await fills(lead, `${award}/rapport`, { kind: 'final', said: 'Fait.' }, 'factures.pdf')).withStatus(200);
    const report = await storedRow(world, 'funding.report');
    assert.deepEqual(report['results'], { contacts: 137, investment: 25_000_000 });
    assert.equal(Number(report['spent_cents']), 4_800_000);
    (await fills(manager, `${award}/examen`, { outcome: 'accepted', reasons: 'Vu.' })).withStatus(200);
    assert.deepEqual(await programmeFigures(manager), { missions: 1, contacts: 137 });
    assert.equal(
      (await missionsHeld(world.ctx, ids.get('armor') ?? '', '2027-01-01', '2027-12-31')).length,
      1,
    );
  },
);

onEmpty('a mission that the holder announces follows its award to another holder', async (world) => {
  const { office, holder, manager, award, person, ids } = await fundPavilion(world);
  const page = await holder.follow(await holder.get(award), fundedMissionWords.announce);
  (await holder.send(page.form(w.create), missionPlan)).shows(funder);
  assert.equal((await office.get(`${lisbon}/ajout`)).status, 404);
  (await office.get('/international')).shows(missionPlan.nameFr);

  const call = await openPlaceCall(holder, '/places', { prize: 'mission:salon-de-lisbonne', places: '2' });
  const phases = async (): Promise<string[]> =>
    (await listCalls(world.ctx)).map((one) => phaseOf(one, world.ctx.now()));
  assert.deepEqual(await phases(), ['open']);

  const next = await person('Ivan', ['territory_lead', 'iroise']);
  (await fills(next, form, { ...request, siret: rehearsalSirets[2] })).withStatus(200);
  const organisation = ids.get('iroise') ?? '';
  const moved = {
    reasons: 'Reprise.',
    organisation,
    beneficiary: 'Iroise',
    siret: rehearsalSirets[2],
    deMinimis: '0',
  };
  (await fills(manager, `${award}/avenant`, moved)).withStatus(200);
  assert.equal((await next.get(`${lisbon}/ajout`)).status, 404, 'the amendment is a draft');
  const second = await person('Marc', ['fund_manager', 'fund']);
  (await fills(second, `${award}/approbation-avenant`, { act: 'Acte 3' }, 'avenant.pdf')).withStatus(200);
  assert.equal((await holder.get(`${lisbon}/ajout`)).status, 404);
  assert.deepEqual(await phases(), ['closed']);
  (await world.visitor().get(call)).shows(callWords.missionLost);
  const moving = await findMission(world.ctx, 'salon-de-lisbonne');
  assert.deepEqual(moving && (await callsOfMission(world.ctx, moving)).map((one) => one.path), [call]);
  assert.equal((await holder.post(`${lisbon}/annulation`, { reason: 'Non' })).status, 404);
  (
    await next.send((await next.get(`${lisbon}/modification`)).form(w.change), { endsOn: '2027-03-06' })
  ).shows(funder);

  (await fills(manager, `${award}/degagement`, { tranche: 'all', act: 'Acte 4' })).withStatus(200);
  assert.equal((await next.get(`${lisbon}/ajout`)).status, 404);
  (await holder.get(lisbon)).shows(w.awardCancelled);
  assert.deepEqual(await phases(), ['open']);
  (await world.visitor().get(lisbon)).lacks(funder, w.awardCancelled);
});

onEmpty('two missions of one trip become one, and the other’s address leads to it', async (world) => {
  const { office, holder, awardId, ids } = await fundPavilion(world);
  const own = '/international/missions/armor-a-lisbonne';
  await office.post(announce, { ...missionPlan, tie: awardId });
  await holder.post(announce, { ...missionPlan, nameFr: 'Armor à Lisbonne', tie: ids.get('armor') ?? '' });
  const slug = await addCompany(world, holder, 'Brassik', 'zoe@brassik.invalid');
  await office.post(`${lisbon}/ajout`, { actor: 'Brassik' });
  await office.post(`${lisbon}/resultats`, {
    act: 'budget',
    planned: '61 000',
    asOf: '2026-11-23',
    source: 'Devis',
  });
  await openPlaceCall(office, '/places', { prize: 'mission:salon-de-lisbonne', places: '2' });
  await bookMeeting(world, slug);
  await holder.post(`${own}/ajout`, { actor: 'Libra', siren: '000000109' });
  assert.equal((await holder.post(`${lisbon}/fusion`, { other: 'armor-a-lisbonne' })).status, 422);

  const alerted = (await holder.get(lisbon)).shows(filled(w.sameTrip, 'Armor à Lisbonne'));
  const merged = await holder.send((await holder.follow(alerted, w.merge)).form(w.merge), {
    other: 'salon-de-lisbonne',
  });
  merged.shows('Brassik', 'Libra', funder, '61 000');
  for (const table of ['outreach.call', 'register.introduction'])
    assert.equal((await storedRow(world, table))['mission'], 'armor-a-lisbonne');
  assert.equal((await world.visitor().get(`${lisbon}/presse`)).path, `${own}/presse`);
  assert.equal((await missionsHeld(world.ctx, ids.get('armor') ?? '', '2027-01-01', '2027-12-31')).length, 1);

  const printed = `/territoire/mise-en-relation?mission=salon-de-lisbonne&company=${slug}`;
  (await world.visitor().get(printed)).shows('Armor à Lisbonne');

  assert.equal((await correct(office, `${lisbon}/annulation`, 'restore')).path, lisbon);
  for (const table of ['outreach.call', 'register.introduction'])
    assert.equal((await storedRow(world, table))['mission'], 'salon-de-lisbonne');
  (await holder.get(own)).shows('Libra').lacks('Brassik', funder);
  assert.deepEqual(
    (await findFundedMissions(world.ctx, awardId)).flatMap((one) => one.results['planned'] ?? []),
    [6_100_000],
  );
  (await correct(office, `${lisbon}/annulation`, 'withdraw')).shows(correctionWords.restore);
  assert.equal((await world.visitor().get(lisbon)).path, lisbon, 'it is no longer merged');
});

onEmpty(
  'a holder does not read the answers that were given before the mission was its own',
  async (world) => {
    const { office, holder, awardId } = await fundPavilion(world);
    const past = { ...missionPlan, startsOn: '2026-10-05', endsOn: '2026-10-08' };
    await office.post(announce, { ...past, tie: 'real' });
    await office.post(`${lisbon}/ajout`, { actor: 'Libra', siren: '000000109' });
    const survey = `${lisbon}/resultats?saisie=entreprises`;
    const answer = `${lisbon}/resultats?saisie=reponse&entreprise=siren:000000109`;
    (await office.post(answer, { contacts: '739' })).shows('739');
    (await office.post(`${lisbon}/modification`, { ...past, tie: awardId })).withStatus(200);

    (await holder.get(survey)).shows(missionSurveyWords.givenToOthers).lacks('739');
    const warning = filled(missionSurveyWords.typedWithheld, missionMeasures.contacts.name.fr);
    (await office.get(`${lisbon}/resultats`)).shows(warning);
    (await holder.get(`${lisbon}/resultats`)).lacks(warning);
    assert.doesNotMatch((await holder.get(answer)).withStatus(200).body, /value="739"/);
    (await office.get(survey)).shows('739').lacks(missionSurveyWords.givenToOthers);
    (await holder.post(answer, { contacts: '857' })).shows('857').lacks(missionSurveyWords.givenToOthers);
    (await office.get(survey)).shows('857');
  },
);

story('a holder that is no territory runs its mission, and two awards are not merged', async (world) => {
  const file = await anotherFile(world, { call: events, until: 'agreed', by: 1 });
  const [holder, other, office] = [
    await world.enter('mandate/beneficiary-1'),
    await world.enter('mandate/beneficiary-2'),
    await world.enter('mandate/programme-office'),
  ];
  const page = await holder.follow(await holder.get(file), fundedMissionWords.announce);
  await holder.send(page.form(w.create), missionPlan);
  (await holder.post(`${lisbon}/ajout`, { actor: 'Libra', siren: '000000109' })).withStatus(200);
  assert.equal((await other.post(`${lisbon}/ajout`, { actor: 'Autre', siren: '000000117' })).status, 404);
  assert.equal((await storedRows(world, 'outreach.company_turn')).length, 1);
  const refused = await office.post(`${lisbon}/fusion`, { other: 'las-vegas-repetition' });
  assert.deepEqual(refused.refusals(refusals), { other: 'OTHER_AWARD' });
});

onEmpty('a holder cannot learn that another territory hides a SIREN', async (world) => {
  const { office, holder, awardId, ids } = await fundPavilion(world);
  await office.post(announce, { ...missionPlan, tie: awardId });
  const company = { actor: 'Libra', siren: '000000109' };
  await office.post(`${lisbon}/ajout`, company);
  const slug = await addCompany(world, holder, 'Discrète', 'zoe@discrete.invalid');
  await sqlOn(
    world,
    `update register.actor set visibility = 'team', siren = $1, siren_source_id = source_id, territory_id = $2 where slug = $3`,
    [company.siren, ids.get('iroise'), slug],
  );
  (await world.visitor().get(lisbon)).lacks('Libra');
  assert.deepEqual((await office.post(`${lisbon}/ajout`, company)).refusals(refusals), {
    siren: 'SIREN_NOT_PUBLIC',
  });
  (await holder.post(`${lisbon}/ajout`, company)).withStatus(200);
  (await world.visitor().get(lisbon)).shows('Libra').lacks('Discrète');
});

onEmpty('the funder is told when the show moves or is cancelled', async (world) => {
  const { office, holder, awardId } = await fundPavilion(world);
  await office.post(announce, { ...missionPlan, tie: awardId });
  for (const [noun, button, answers] of [
    ['modification', w.change, { endsOn: '2027-03-12' }],
    ['annulation', correctionWords.withdraw, { reason: 'Grève' }],
  ] as const) {
    const page = (await holder.get(`${lisbon}/${noun}`)).shows(newsWords.tellAllAndFunder);
    const [mail, ...others] = await mailsOf(world, () => holder.send(page.form(button), answers));
    assert.deepEqual(others, []);
    assert.match(mail?.body ?? '', /Pavillon Armor/);
  }
  (await world.visitor().get(lisbon)).shows('Grève');
});

story('a holder that is no territory is named as the organiser, and gets the replies', async (world) => {
  const file = await anotherFile(world, { call: events, until: 'agreed', by: 1 });
  const [holder, lead] = [
    await world.enter('mandate/beneficiary-1'),
    await world.enter('mandate/territory-lead'),
  ];
  const page = await holder.follow(await holder.get(file), fundedMissionWords.announce);
  await holder.send(page.form(w.create), missionPlan);
  const name = (await findMission(world.ctx, 'salon-de-lisbonne'))?.award?.beneficiary ?? '';
  (await world.visitor().get(lisbon))
    .shows(filled(delegationWords.ledBy, name), filled(delegationWords.askHolder, name))
    .lacks(delegationWords.organiser);
  (await holder.post(`${lisbon}/ajout`, { actor: 'Libra', siren: '000000109' })).shows(
    filled(checkWords.noRequests, 'Libra'),
  );

  await addCompany(world, lead, 'Brassik', 'zoe@brassik.invalid');
  await holder.post(`${lisbon}/ajout`, { actor: 'Brassik' });
  const edit = (await holder.get(`${lisbon}/modification`)).form(w.change);
  await holder.send(edit, { endsOn: '2027-03-12' });
  const news = await storedRow(world, 'people.outbox_message', { recipient: 'zoe@brassik.invalid' });
  assert.equal(news['reply_to'], 'beneficiary-1@exemple.invalid');
  assert.ok(String(news['body']).includes(delegationWords.organisedBy.fr(name)));
});

onEmpty('a mission’s team is told of a request that waits for another territory', async (world) => {
  const { office, holder, manager, award, awardId, person, ids } = await fundPavilion(world);
  const slug = await addCompany(world, holder, 'Brassik', 'zoe@brassik.invalid');
  await office.post(announce, { ...missionPlan, tie: awardId, requestsTo: 'team' });
  await office.post(`${lisbon}/ajout`, { actor: 'Brassik' });
  const siret = rehearsalSirets[2];
  await fills(await person('Ivan', ['territory_lead', 'iroise']), form, { ...request, siret });
  const moved = { reasons: 'Reprise.', beneficiary: 'Iroise', siret, deMinimis: '0' };
  await fills(manager, `${award}/avenant`, { ...moved, organisation: ids.get('iroise') ?? '' });
  const second = await person('Marc', ['fund_manager', 'fund']);
  (await fills(second, `${award}/approbation-avenant`, { act: 'Acte 3' }, 'avenant.pdf')).withStatus(200);

  const mails = await mailsOf(world, () => bookMeeting(world, slug));
  const [alert, ...others] = mails.filter((one) => /^ivan@/i.test(one.to));
  assert.deepEqual(others, []);
  assert.match(alert?.body ?? '', /Brassik/);
  assert.ok(!alert?.body.includes(investor.author));
});
