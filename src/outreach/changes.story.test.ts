import assert from 'node:assert/strict';
import { correctionWords } from '#evidence/corrections/messages.ts';
import { followUpCounts } from '#register/for-companies/introductions/funnel.queries.ts';
import { askForOutcomes } from '#register/for-companies/introductions/outcome-mail.actions.ts';
import { requestWords, showWords } from '#register/for-companies/introductions/request.messages.ts';
import { fills } from '../../test/harness/funding-steps.ts';
import { investor, mailedLink } from '../../test/harness/introduction-steps.ts';
import { addCompany, bookMeeting, linksIn, lisbon, mailsOf } from '../../test/harness/mission-steps.ts';
import { sqlOn } from '../../test/harness/other-file.ts';
import {
  announceMission,
  applyFor,
  decide,
  emailOf,
  missionPlan,
  nameOf,
  openPlaceCall,
} from '../../test/harness/place-steps.ts';
import type { Answers } from '../../test/harness/seen-form.ts';
import { storedRow } from '../../test/harness/stored.ts';
import type { Visitor } from '../../test/harness/visitor.ts';
import { filled, type Wording } from '../../test/harness/wording.ts';
import { onPeople, type World } from '../../test/harness/world.ts';
import { applicationWords } from './applications/messages.ts';
import { callWords } from './calls/messages.ts';
import { delegationWords } from './missions/delegation.messages.ts';
import { missionWords as w } from './missions/messages.ts';
import { newsWords } from './missions/news.messages.ts';
import { winnerWords } from './winners/messages.ts';

const zoe = 'zoe@brassik.invalid';
const buyer = investor.email;

/** Sends a form as proposed, and answers whom it mailed. Each mail must name the show and its town, and each link must open. */
async function told(
  world: World,
  who: Visitor,
  path: string,
  button: Wording,
  answers: Answers = {},
): Promise<string[]> {
  const mails = await mailsOf(world, async () =>
    (await who.send((await who.get(path)).form(button), answers)).withStatus(200),
  );
  for (const mail of mails) {
    assert.match(mail.body, /Salon de \w+ · (Lisbon|Porto).*2027/, mail.subject);
    for (const link of linksIn(mail)) assert.equal((await world.visitor().get(link)).status, 200, link);
  }
  return mails.map((one) => one.to).sort();
}

/** Brassik goes to Lisbon, and has accepted a buyer's request. */
async function plannedTrip(world: World): Promise<{ team: Visitor; slug: string }> {
  const team = await world.enter('mandate/territory-lead');
  await announceMission(team, '/territoire/missions');
  const slug = await addCompany(world, team, 'Brassik', zoe);
  assert.deepEqual(await told(world, team, `${lisbon}/ajout`, w.join, { actor: 'Brassik' }), [zoe]);
  await bookMeeting(world, slug, zoe);
  return { team, slug };
}

onPeople(
  'each change of a mission offers to tell its delegates and buyers, and leaves no dead link',
  async (world) => {
    const { team, slug } = await plannedTrip(world);
    const change = (answers: Answers) => told(world, team, `${lisbon}/modification`, w.change, answers);
    for (const answers of [
      { endsOn: '2027-03-12' },
      { place: 'Porto, Portugal' },
      { nameFr: 'Salon de Porto' },
    ])
      assert.deepEqual(await change(answers), [buyer, zoe]);
    assert.deepEqual(await change({ requestsTo: 'team' }), []);
    assert.deepEqual(await change({ endsOn: '2027-03-13', tell: false }), []);
    const tie = String((await storedRow(world, 'outreach.mission'))['owner_id']);
    const oldPosts = async (): Promise<void> => {
      (await team.post(`${lisbon}/modification`, { ...missionPlan, tie })).withStatus(200);
      for (const act of ['withdrawn', 'restored'])
        (await team.post(`${lisbon}/annulation`, { act, reason: 'Erreur' })).withStatus(200);
    };
    assert.deepEqual(await mailsOf(world, oldPosts), []);

    const stand = { [`stand-${slug}`]: 'B12' };
    assert.deepEqual(
      await told(world, team, `${lisbon}/modification?saisie=page`, delegationWords.save, stand),
      [buyer, zoe],
    );
    const reason = { reason: 'Grève des transports' };
    assert.deepEqual(await told(world, team, `${lisbon}/annulation`, correctionWords.withdraw, reason), [
      buyer,
      zoe,
    ]);
    const visitor = world.visitor();
    for (const path of [
      lisbon,
      `${lisbon}/presse`,
      `${lisbon}/livret.pdf`,
      '/integrer/missions/salon-de-lisbonne',
    ])
      (await visitor.get(path)).shows(reason.reason).lacks('Brassik');
    (await visitor.get(await mailedLink(world, { to: buyer }))).shows(newsWords.cancelled);
    const printed = `/territoire/mise-en-relation?mission=salon-de-lisbonne&company=${slug}`;
    (await visitor.get(printed)).shows(filled(showWords.cancelled, missionPlan.nameFr));
    assert.deepEqual(await told(world, team, `${lisbon}/annulation`, correctionWords.restore, reason), [
      buyer,
      zoe,
    ]);
    assert.deepEqual(await told(world, team, `${lisbon}/retrait`, w.leave, { actor: slug }), [buyer, zoe]);
    (await visitor.get(await mailedLink(world, { to: buyer }))).shows(showWords.notInDelegation);
    const absent = filled(showWords.absent, missionPlan.nameFr, ['Brassik']);
    (await visitor.get(printed)).shows(absent).lacks(requestWords.meeting);
    const other = await addCompany(world, team, 'Libra', 'lou@libra.invalid');
    await told(world, team, `${lisbon}/ajout`, w.join, { actor: 'Libra' });
    (await visitor.get(`${printed}&company=${other}`)).shows(absent, requestWords.meeting, 'Libra');
  },
);

onPeople(
  'nobody is asked what came of a meeting before its show, even a moved or cancelled one',
  async (world) => {
    const { slug } = await plannedTrip(world);
    const territory = {
      id: String((await storedRow(world, 'outreach.mission'))['owner_id']),
      slug: '',
      main: true,
    };
    const askedOn = async (day: string): Promise<[string[], number]> => {
      world.at(`${day}T09:00:00Z`);
      const mails = await mailsOf(world, () => askForOutcomes(world.ctx, 'https://totem.invalid'));
      return [
        mails.map((one) => one.to).sort(),
        (await followUpCounts({ ...world.ctx, territory })).withoutOutcome,
      ];
    };
    const post = async (noun: string, fields: Record<string, string>) =>
      (await fills(await world.enter('mandate/territory-lead'), `${lisbon}/${noun}`, fields)).withStatus(200);
    assert.deepEqual(await askedOn('2027-02-01'), [[], 0]);
    for (const to of [buyer, zoe])
      (await world.visitor().get(await mailedLink(world, { to })))
        .shows(missionPlan.nameFr)
        .lacks(requestWords.whatCame);
    await post('modification', { startsOn: '2027-05-02', endsOn: '2027-05-05' });
    assert.deepEqual(await askedOn('2027-04-01'), [[], 0]);
    await post('annulation', { reason: 'Grève' });
    assert.deepEqual(await askedOn('2027-06-01'), [[], 0]);
    await post('annulation', { reason: 'Erreur' });
    assert.deepEqual(await askedOn('2027-06-02'), [[buyer, zoe], 1]);
    (await world.visitor().get(await mailedLink(world, { to: buyer }))).shows(requestWords.whatCame);
    (await world.visitor().get(lisbon)).shows(delegationWords.meetAfter).lacks(delegationWords.meet);
    (await world.visitor().get(`/territoire/mise-en-relation?mission=salon-de-lisbonne&company=${slug}`))
      .shows(filled(showWords.ended, missionPlan.nameFr))
      .lacks(requestWords.meeting);
  },
);

onPeople('an archived delegate gives its team a task that tells its buyers', async (world) => {
  const { team, slug } = await plannedTrip(world);
  await sqlOn(world, `update register.actor set state = 'withdrawn', withdrawn_at = now() where slug = $1`, [
    slug,
  ]);
  await addCompany(world, team, 'Libra', 'lia@libra.invalid');
  const task = filled(w.tellOfArchived, missionPlan.nameFr);
  (await team.get('/mon-espace')).shows(task);
  (await team.get(lisbon)).shows(filled(w.archived, 'Brassik'));
  assert.deepEqual(await told(world, team, `${lisbon}/retrait`, w.leave, { actor: slug }), [buyer]);
  (await team.get('/mon-espace')).lacks(task);
});

onPeople('applicants learn where and when, and a winner’s buyers that it is not going', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  await announceMission(team, '/territoire/missions');
  await team.post('/international/nouvelle-mission', {
    ...missionPlan,
    nameFr: 'Salon de Porto',
    tie: String((await storedRow(world, 'outreach.mission'))['owner_id']),
  });
  const call = await openPlaceCall(team, '/places', { prize: 'mission:salon-de-porto', places: '1' });
  const [winner, loser] = [await applyFor(world, call, 1), await applyFor(world, call, 2)];
  const both = [emailOf(1), emailOf(2)];
  assert.deepEqual(
    await told(world, team, `${call}/edition`, callWords.save, { prize: 'mission:salon-de-lisbonne' }),
    both,
  );
  assert.deepEqual(
    await told(world, team, `${lisbon}/modification`, w.change, { endsOn: '2027-03-06' }),
    both,
  );
  await decide(team, call, { [winner.id]: 'chosen', [loser.id]: 'refused' });
  assert.deepEqual(await told(world, team, `${lisbon}/modification`, w.change, { endsOn: '2027-03-07' }), [
    emailOf(1),
  ]);
  assert.deepEqual(await told(world, team, call, winnerWords.publish, { kind: 'startup' }), [emailOf(1)]);
  await bookMeeting(world, String((await storedRow(world, 'register.actor', { name: nameOf(1) }))['slug']));

  const concerned = [buyer, emailOf(1)];
  assert.deepEqual(await told(world, team, call, winnerWords.cancel, { reason: 'Budget' }), concerned);
  assert.deepEqual(await told(world, team, call, winnerWords.restore), concerned);
  assert.deepEqual(await told(world, team, call, winnerWords.unpublish), concerned);
  assert.deepEqual(await told(world, team, call, winnerWords.publish), concerned);
  assert.deepEqual(
    await told(world, team, `${call}/dossiers/${winner.id}`, applicationWords.renounce),
    concerned,
  );
});
