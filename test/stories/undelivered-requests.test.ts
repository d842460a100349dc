// A request whose mail is refused is not shown as awaiting an answer. Letters and events' invitations have their own stories.
import assert from 'node:assert/strict';
import { applicantWords } from '#funding/applicants/messages.ts';
import { setupWords } from '#jury/setup/messages.ts';
import { juryWords } from '#label/examination/jury/messages.ts';
import { missionSurveyWords } from '#outreach/mission-survey/messages.ts';
import { mailWords } from '#register/for-companies/introductions/mail.messages.ts';
import { companySideWords, stageNames } from '#register/for-companies/introductions/request.messages.ts';
import { holdWarnings } from '#register/for-companies/introductions/team.messages.ts';
import { saveForm } from '../harness/actor-steps.ts';
import { call, openCall, signUp } from '../harness/applying-steps.ts';
import { apply, jury, setUp } from '../harness/grant-jury-steps.ts';
import { decide, openItem } from '../harness/inbox-steps.ts';
import { askAndConfirm, investor, mailedLink } from '../harness/introduction-steps.ts';
import { expertId, session } from '../harness/jury-steps.ts';
import { addCompany, bookMeeting, lisbon } from '../harness/mission-steps.ts';
import { sqlOn } from '../harness/other-file.ts';
import { announceMission } from '../harness/place-steps.ts';
import { runTask } from '../harness/scheduler.ts';
import { deliverLetterMail } from '../harness/signatory-steps.ts';
import { outbox, storedRow } from '../harness/stored.ts';
import type { Visitor } from '../harness/visitor.ts';
import { onEmpty, onPeople, story, type World } from '../harness/world.ts';

/** The mail server of `deliverLetterMail` refuses it. */
const unknown = 'inconnu@brassik.invalid';

async function delegate(world: World): Promise<{ team: Visitor; slug: string }> {
  const team = await world.enter('mandate/territory-lead');
  await announceMission(team, '/territoire/missions');
  const slug = await addCompany(world, team, 'Brassik', unknown);
  await team.post(`${lisbon}/ajout`, { actor: 'Brassik' });
  return { team, slug };
}

/** Answers the state of the only introduction, once its mail has been tried. */
async function stateAfterDelivery(world: World): Promise<unknown> {
  await deliverLetterMail(world);
  await runTask(world, 'introductions');
  return (await storedRow(world, 'register.introduction'))['state'];
}

onPeople(
  'a request for a meeting returns to the team, which forwards it to another address',
  async (world) => {
    const { team, slug } = await delegate(world);
    await bookMeeting(world, slug);
    const link = await mailedLink(world, { to: investor.email });
    await runTask(world, 'introductions');
    (await world.visitor().get(link)).shows(stageNames.company);

    assert.equal(await stateAfterDelivery(world), 'waiting');
    (await world.visitor().get(link)).shows(stageNames.team).lacks(stageNames.company);
    const [alert] = await outbox(world, { to: 'territory-lead@exemple.invalid' });
    assert.ok(alert.subject.startsWith(mailWords.waitsSubject.fr));
    const item = (await openItem(team, 'mises-en-relation')).shows(holdWarnings.undelivered);
    await decide(team, item, 'accept');
    assert.equal(await stateAfterDelivery(world), 'waiting', 'the address is still the same');

    const zoe = 'zoe@brassik.invalid';
    await saveForm(team, `/acteurs/${slug}/contacts/nouveau`, { email: zoe });
    const contact = String((await storedRow(world, 'register.contact', { email: zoe }))['id']);
    await decide(team, await openItem(team, 'mises-en-relation'), 'amend', { contact });
    const answer = await mailedLink(world, { to: zoe });
    assert.equal(await stateAfterDelivery(world), 'forwarded');
    (await world.visitor().get(answer)).shows(companySideWords.accept);
  },
);

onPeople('an introduction that the team approved returns to it', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  await askAndConfirm(world, [await addCompany(world, team, 'Brassik', unknown)]);
  await decide(team, await openItem(team, 'mises-en-relation'), 'accept');
  assert.equal(await stateAfterDelivery(world), 'waiting');
  (await openItem(team, 'mises-en-relation')).shows(holdWarnings.undelivered);
});

onPeople('a delegate’s questionnaire shows as not delivered', async (world) => {
  await delegate(world);
  world.at('2027-04-01T09:00:00Z');
  const team = await world.enter('mandate/territory-lead');
  const survey = `${lisbon}/resultats?saisie=entreprises`;
  const sent = await team.send((await team.get(survey)).form(missionSurveyWords.send));
  sent.lacks(missionSurveyWords.undelivered);
  await deliverLetterMail(world);
  (await team.get(survey)).shows(missionSurveyWords.undelivered);
});

onEmpty('the invitations of a juror and of an applicant’s colleague show as not delivered', async (world) => {
  const { manager } = await openCall(world);
  await apply(world, 1);
  await setUp(manager, { jurors: `${unknown}, ana@jury.invalid` });
  const lea = await signUp(world, 'lea@ondine.invalid');
  const form = (await lea.get(`${call}/equipe`)).form(applicantWords.sendInvitation);
  (await lea.send(form, { name: 'Sam', email: 'inconnu@ondine.invalid' })).shows(applicantWords.pending);
  await deliverLetterMail(world);
  (await lea.get(`${call}/equipe`)).shows(applicantWords.undelivered).lacks(applicantWords.pending);
  const jurors = await manager.get(jury);
  jurors.row(setupWords.jurors, unknown).shows(setupWords.undelivered);
  jurors.row(setupWords.jurors, 'ana@jury.invalid').shows(setupWords.invited).lacks(setupWords.undelivered);
});

story('an expert’s invitation shows as not delivered, and the office can withdraw it', async (world) => {
  await sqlOn(world, 'update people.person set email = $1 where id = $2', [unknown, expertId(7)]);
  const office = await world.enter('mandate/programme-office');
  await office.submit(await office.get(session), 'Inviter, Expert 7 (fictif)');
  const row = async () => (await office.get(session)).row(juryWords.experts, 'Expert 7 (fictif)');
  (await row()).shows(juryWords.invited);
  await deliverLetterMail(world);
  (await row()).shows(juryWords.undelivered, juryWords.remove).lacks(juryWords.invited);
});
