import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { countHolders } from '#people/public.ts';
import { companySideWords, requestWords } from '#register/for-companies/introductions/request.messages.ts';
import { submissionWords } from '#register/for-companies/submissions/messages.ts';
import { saveForm } from '../../test/harness/actor-steps.ts';
import { companyWithManager } from '../../test/harness/company-steps.ts';
import { investor, mailedLink } from '../../test/harness/introduction-steps.ts';
import { pdfText } from '../../test/harness/pdf-text.ts';
import { announceMission, missionPlan, openPlaceCall } from '../../test/harness/place-steps.ts';
import { outbox, storedRow } from '../../test/harness/stored.ts';
import type { Visitor } from '../../test/harness/visitor.ts';
import { filled } from '../../test/harness/wording.ts';
import { onPeople, type World } from '../../test/harness/world.ts';
import { checkWords, delegationWords as w } from './missions/delegation.messages.ts';

const mission = '/international/missions/salon-de-lisbonne';

async function present(team: Visitor, answers: Parameters<Visitor['send']>[1]): Promise<void> {
  (await team.send((await team.get(`${mission}/modification?saisie=page`)).form(w.save), answers)).withStatus(
    200,
  );
}

/** Answers the state of the confirmed request. */
async function askToMeet(world: World, slug: string, email: string): Promise<unknown> {
  const buyer = world.visitor();
  const page = await buyer.get(`/en/territoire/mise-en-relation?mission=salon-de-lisbonne&company=${slug}`);
  await buyer.send(page.form(submissionWords.send), { ...investor, email });
  await buyer.send((await buyer.get(await mailedLink(world, { to: email }))).form(requestWords.confirm));
  return (await storedRow(world, 'register.introduction', { email }))['state'];
}

async function toldOfStand(world: World): Promise<number> {
  return (await outbox(world, {})).filter(({ body }) => /Salon de Lisbonne.*2027\n.*B12/.test(body)).length;
}

onPeople('a founder finds her trip, and a buyer’s request reaches her at once', async (world) => {
  const { slug, name, email, manager, team } = await companyWithManager(world);
  const home = () => manager.get('/mon-entreprise');
  await announceMission(team, '/territoire/missions');
  assert.match((await home()).link(w.writeToTeam), /^mailto:/);
  const call = await openPlaceCall(team, '/places', { prize: 'mission:salon-de-lisbonne', places: '2' });
  assert.equal((await home()).link(w.seeCall), call);
  assert.equal(await askToMeet(world, slug, 'early@fund.invalid'), 'waiting', 'it is no delegate yet');

  await team.post(`${mission}/ajout`, { actor: name });
  await present(team, { [`stand-${slug}`]: 'B12', tell: false });
  assert.equal(await askToMeet(world, slug, investor.email), 'forwarded');
  (await home()).shows(w.youGo, filled(w.stand, 'B12'), filled(w.requests, 1));
  await manager.send(
    (await manager.get(await mailedLink(world, { to: email }))).form(companySideWords.accept),
  );
  assert.equal(await toldOfStand(world), 4);
  (await world.visitor().get(mission)).lacks(w.results);
  (await team.get(mission)).shows(w.results).lacks(checkWords.invite);
  world.at('2027-03-08T09:00:00Z');
  assert.equal(await askToMeet(world, slug, 'late@fund.invalid'), 'waiting');
});

onPeople(
  'a mission posted without the choice mails nobody, until its team asks to be told',
  async (world) => {
    const { id, slug, name, team } = await companyWithManager(world);
    const plan = {
      ...missionPlan,
      tie: String((await storedRow(world, 'register.actor', { id }))['territory_id']),
    };
    await team.post('/international/nouvelle-mission', plan);
    await team.post(`${mission}/ajout`, { actor: name });
    await present(team, { [`stand-${slug}`]: 'B12', tell: false });
    assert.equal(await askToMeet(world, slug, 'one@fund.invalid'), 'waiting');
    assert.equal(await toldOfStand(world), 1, 'the buyer’s confirmation');
    await team.post(`${mission}/modification`, { ...plan, requestsTo: 'team' });
    await team.post(`${mission}/modification`, plan);
    assert.equal(await askToMeet(world, slug, 'two@fund.invalid'), 'waiting');
    const members = await countHolders(world.ctx, [plan.tie], ['territory_lead', 'territory_editor']);
    assert.equal(await toldOfStand(world), 2 + members);
  },
);

onPeople(
  'the team is told what the press kit lacks, and its PDF has the picture and no code',
  async (world) => {
    const fields = { summary_en: '🚀 𝗦𝗺𝗮𝗿𝘁 lamps, sold by \u{30000}' };
    const { name, team } = await companyWithManager(world, { fields });
    await announceMission(team, '/territoire/missions');
    await team.post(`${mission}/ajout`, { actor: name });
    await present(team, {
      introFr: 'Au hall 2.',
      introEn: 'In hall 2.',
      files: new File([readFileSync('example/delegation.jpg')], 'logo.jpg'),
    });
    const outdated = filled(checkWords.intro, missionPlan.nameFr);
    (await team.get(mission)).shows(checkWords.pressContact, filled(checkWords.noFont, name)).lacks(outdated);
    (await team.get('/mon-espace')).shows(checkWords.pressContact);
    await present(team, { introFr: 'Au hall 7.' });
    await present(team, {});
    const settings = '/territoire/presse/modifier';
    await saveForm(team, settings, { introFr: 'Dix.', introEn: 'Ten.', email: 'presse@example.org' });
    await saveForm(team, settings, { introFr: 'Onze.' });
    for (const path of [mission, `${mission}/presse`, '/territoire/traductions'])
      (await team.get(path)).shows(outdated, checkWords.pressIntro).lacks(checkWords.pressContact);
    (await world.visitor().get(`${mission}/presse`)).shows(w.delegates).lacks(checkWords.title);
    await present(team, { isEnglishChecked: true });
    await saveForm(team, settings, { introEn: 'Eleven.' });
    (await team.get(mission)).lacks(outdated, checkWords.pressIntro);

    const pdf = await (await world.visitor().raw(`/en${mission}/presse.pdf`)).bytes();
    assert.match(Buffer.from(pdf).toString('latin1'), /\/Subtype ?\/Image/);
    assert.match(pdfText(pdf), /Smart lamps.*presse@example.org/);
    assert.doesNotMatch(pdfText(pdf), /U\+/);
  },
);
