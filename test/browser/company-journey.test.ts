// A founder's dealings with her territory, on a phone and by links alone, from an empty instance to her departure.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { companyWords } from '#company/core/messages.ts';
import { homeWords } from '#company/home/messages.ts';
import { peopleWords } from '#company/people/messages.ts';
import { agendaWords } from '#events/agenda/messages.ts';
import { callWords as grantWords } from '#funding/calls/messages.ts';
import { signUpWords } from '#intake/parts.tsx';
import { applicationWords } from '#outreach/applications/messages.ts';
import { reviewWords } from '#outreach/review/messages.ts';
import { joiningWords } from '#register/for-companies/joining/messages.ts';
import { ownPageWords } from '#register/for-companies/own-page/messages.ts';
import { questionnaireWords } from '#register/for-companies/survey/messages.ts';
import { visitorAt } from '../harness/http-visitor.ts';
import { acceptCorrection } from '../harness/inbox-steps.ts';
import { siretOf } from '../harness/place-steps.ts';
import { outbox, storedRow, storedRows } from '../harness/stored.ts';
import { filled } from '../harness/wording.ts';
import * as staff from './company-journey-staff.ts';
import {
  acceptsInvitation,
  answers,
  complaints,
  follows,
  goesHome,
  leavesBy,
  moveClock,
  presses,
  typed,
  url,
  world,
} from './company-phone.ts';
import type { Walker } from './walk.ts';

const siret = siretOf(1);
const company = { name: 'Brassik (fictive)', commune: 'Brest', siren: siret.slice(0, 9) };
const zoe = { name: 'Zoé Martin (fictive)', email: 'zoe@brassik.invalid' };
const leo = { name: 'Léo Petit (fictif)', email: 'leo@brassik.invalid' };
const summary = 'Des bières brassées avec du pain invendu.';
const website = 'https://brassik.example';
const project = 'Seconde cuve';

// What the team typed of her and her company.
typed.push(...Object.values(company), ...Object.values(zoe));

async function editsPage(founder: Walker): Promise<void> {
  await follows(founder, companyWords.page);
  await answers(founder, { name: company.name, commune: company.commune, summary_fr: summary, website });
  await presses(founder, ownPageWords.showPreview);
  (await founder.seen()).find('region', ownPageWords.preview).shows(summary);
  await presses(founder, ownPageWords.save);
}

async function addsColleague(founder: Walker): Promise<void> {
  await follows(founder, companyWords.people);
  await follows(founder, peopleWords.add);
  await answers(founder, leo);
  await presses(founder, peopleWords.add);
}

async function joins(founder: Walker): Promise<void> {
  await follows(founder, companyWords.membership);
  await presses(founder, joiningWords.join);
  await follows(founder, companyWords.home);
  const todo = (await founder.seen()).find('region', homeWords.todo);
  todo.link(joiningWords.pay);
  todo.lacks(joiningWords.renew);
}

async function registers(founder: Walker): Promise<void> {
  await follows(founder, staff.titles.event);
  await answers(founder, { ...zoe, organisation: company.name });
  await presses(founder, agendaWords.register);
  await goesHome(founder);
}

async function answersSurvey(founder: Walker): Promise<void> {
  await leavesBy(founder, founder.part(homeWords.todo).getByRole('button', { name: 'Enquête 2026' }));
  await answers(founder, {
    ...company,
    website,
    summary_fr: summary,
    headcount: '7',
    author: zoe.name,
    email: zoe.email,
  });
  await presses(founder, questionnaireWords.send);
  await goesHome(founder);
}

async function appliesToMission(founder: Walker): Promise<void> {
  await follows(founder, staff.titles.mission);
  await follows(founder, reviewWords.signUp);
  await presses(founder, filled(signUpWords.applyFor, company.name));
  await answers(founder, {
    siret,
    name: company.name,
    reply1: summary,
    reply2: 'Quarante cavistes.',
    reply3: 'Trouver un distributeur.',
    reply4: website,
  });
  await presses(founder, applicationWords.submit);
  await goesHome(founder);
}

async function appliesToGrant(founder: Walker): Promise<void> {
  await follows(founder, staff.titles.grant);
  await follows(founder, grantWords.apply);
  await answers(founder, {
    siret,
    beneficiary: company.name,
    territory: company.commune,
    title: project,
    description: 'Doubler la production.',
    cost: '40 000',
    asked: '10 000',
    reply101: 'Un tiers de malt en moins.',
    reply102: 'Les bars et les épiceries.',
    reply103: 'Notre maître brasseur.',
    reply104: 'Commande en mars, mise en service en juin.',
  });
  await founder.fills({ attests: true });
  await presses(founder, grantWords.apply);
  await goesHome(founder);
}

async function handsOver(founder: Walker): Promise<void> {
  await follows(founder, companyWords.people);
  await follows(founder, (lang) => `${peopleWords.edit[lang]} (${zoe.name})`);
  await follows(founder, peopleWords.leave);
  await founder.ticks(`${leo.name} (${leo.email})`);
  await presses(founder, peopleWords.leave);
}

async function assertListsApplications(who: Walker): Promise<void> {
  const ongoing = (await who.seen()).find('region', homeWords.ongoing);
  assert.match(ongoing.link(staff.titles.mission), /^\/places\/.+\/dossiers\//);
  assert.match(ongoing.link(project), /^\/financements\/dossiers\//);
}

/** Who in the company gets mail from this step. */
async function recipientsOf(step: () => Promise<void>): Promise<string[]> {
  const before = (await outbox(world)).length;
  moveClock();
  await step();
  const recipients = (await outbox(world)).slice(before).map((mail) => mail.to);
  return recipients.filter((to) => to.endsWith('@brassik.invalid'));
}

test('a founder does everything with one account, types no fact twice, and hands over', async () => {
  const team = visitorAt(url);
  await staff.setUpSite(world, team);
  await staff.addAndInvite(world, team, company, zoe);
  assert.deepEqual(await recipientsOf(() => staff.sendSurvey(team, 'Enquête 2026', '2026')), [zoe.email]);

  // Her edit waits in the inbox until she has left, which must not make her type it again.
  const founder = await acceptsInvitation(zoe.email, company.name);
  for (const step of [
    editsPage,
    addsColleague,
    joins,
    registers,
    answersSurvey,
    appliesToMission,
    appliesToGrant,
  ])
    await step(founder);
  await assertListsApplications(founder);
  await follows(founder, companyWords.history);
  (await founder.seen()).shows(...Object.values(staff.titles));
  assert.deepEqual(
    typed.filter((text, rank) => typed.indexOf(text) < rank),
    [],
    'typed twice',
  );

  const accounts = (await storedRows(world, 'people.person')).map((person) => person['email']);
  assert.deepEqual(accounts.sort(), ['anna@armor.invalid', leo.email, zoe.email]);
  const { id: personId } = await storedRow(world, 'people.person', { email: zoe.email });
  await storedRow(world, 'people.session', { person_id: String(personId) });
  const { id, slug } = await storedRow(world, 'register.actor');
  const link = await storedRow(world, 'register.applicant_link', {
    actor_id: String(id),
    state: 'confirmed',
  });
  for (const table of ['outreach.application', 'funding.application'])
    await storedRow(world, table, { organisation_id: String(link['organisation_id']), siret });
  await storedRow(world, 'events.registration', { ...zoe, state: 'registered' });
  const { answers: answered } = await storedRow(world, 'register.survey_answer');
  assert.deepEqual(Object.keys(answered ?? {}), ['headcount'], 'her edit is not proposed again');
  await storedRow(world, 'register.correction');

  await handsOver(founder);
  await acceptCorrection(team);
  (await visitorAt(url).get(`/acteurs/${slug}`)).shows(summary);
  const laterMail = {
    survey: () => staff.sendSurvey(team, 'Enquête 2025', '2025'),
    dues: () => staff.remindOfDues(team),
    introduction: () => staff.forwardIntroduction(world, team, String(slug)),
    mission: () => staff.askAboutMission(world, team),
    grant: () => staff.askAboutGrant(world, team),
  };
  for (const [about, step] of Object.entries(laterMail))
    assert.deepEqual(await recipientsOf(step), [leo.email], about);
  await assertListsApplications(await acceptsInvitation(leo.email, company.name));
  assert.deepEqual(complaints, []);
});
