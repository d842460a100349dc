// A territory without a programme picks 15 of 40 companies for a trade show, from an empty instance and by links alone.

import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { sql } from 'kysely';
import { contextOf } from '#app/app.ts';
import { callPageWords, signUpWords } from '#intake/parts.tsx';
import { decidingWords } from '#jury/deciding/messages.ts';
import { juryWords } from '#jury/panels/messages.ts';
import { scoringWords } from '#jury/scoring/messages.ts';
import { nobody } from '#kit/context/viewer.ts';
import { sections } from '#kit/http/workspace-sections.ts';
import { applicationWords } from '#outreach/applications/messages.ts';
import { callWords, stateNames } from '#outreach/calls/messages.ts';
import { readyQuestionnaire } from '#outreach/calls/ready-forms.messages.ts';
import { words } from '#outreach/core/messages.ts';
import { missionWords, pressWords } from '#outreach/missions/messages.ts';
import { reviewWords, taskWords } from '#outreach/review/messages.ts';
import { winnerWords } from '#outreach/winners/messages.ts';
import { settingsWords } from '#site/settings/messages.ts';
import { issueSetUpLink } from '#site/settings/set-up.actions.ts';
import { fills } from '../harness/funding-steps.ts';
import { visitorAt } from '../harness/http-visitor.ts';
import { canReadPdf, pdfText } from '../harness/pdf-text.ts';
import { callDetails, emailOf, missionPlan, nameOf, siretOf } from '../harness/place-steps.ts';
import { axeViolations, launchChromium } from './chromium.ts';
import { startPeople } from './start-people.ts';
import { streetOf, type Walker, wordsOf } from './walk.ts';

let clock = Date.parse('2026-11-23T09:00:00Z');
const now = (): Date => {
  clock += 5;
  return new Date(clock);
};
const app = await startPeople(async () => ({ demo: false, example: false, smtp: true, now }));
const browser = await launchChromium();
const complaints: string[] = [];
const street = streetOf(browser, app.url, complaints);
after(async () => {
  await browser.close();
  await app.stop();
});

const ctx = {
  ...contextOf(app.parts, nobody),
  author: { kind: 'system', id: 'command', mandateId: null },
} as const;
const phone = { viewport: { width: 320, height: 720 } };
const range = (first: number, last: number): number[] =>
  Array.from({ length: last - first + 1 }, (_, rank) => first + rank);
const numbersIn = (text: string): number[] =>
  [...new Set([...text.matchAll(/Société (\d\d)/g)].map(([, number]) => Number(number)))].sort(
    (a, b) => a - b,
  );

async function mailedLink(email: string, pattern: RegExp): Promise<string> {
  const { rows } = await sql<{
    body: string;
  }>`select body from people.outbox_message where recipient = ${email}`.execute(ctx.db);
  return pattern.exec(rows.map((row) => row.body).join())?.[0] ?? assert.fail(`no link for ${email}`);
}

async function isAccessible({ page }: Walker): Promise<void> {
  assert.deepEqual(await axeViolations(page), [], page.url());
  assert.equal(
    await page.evaluate(() => document.documentElement.scrollWidth),
    page.viewportSize()?.width,
    page.url(),
  );
}

/** An entry's name is followed by how many things wait there. */
async function goTo(team: Walker, entry: string): Promise<void> {
  await team.follows(new RegExp(`^${entry}`), team.page.locator('.shell-menu'));
}

async function openCall(team: Walker): Promise<void> {
  await team.opens((await issueSetUpLink(ctx)) ?? '');
  await team.writes(settingsWords.personName, 'Anna (fictive)');
  await team.writes(settingsWords.email, 'anna@exemple.invalid');
  await team.writes(settingsWords.name, 'Armor');
  await team.fills({ territory: true });
  await team.sends(settingsWords.create);
  await goTo(team, sections.events.label.fr);
  await team.follows(words.ownMissions);
  await team.follows(missionWords.create);
  await team.fills(missionPlan);
  await team.sends(missionWords.create);
  await team.heading(missionPlan.nameFr);
  await goTo(team, callWords.calls.fr);
  await team.follows(callPageWords.newCall);
  await team.follows(reviewWords.placePrize);
  await team.fills({ ...callDetails, prize: 'mission:salon-de-lisbonne', places: '15' });
  await team.sends(callWords.saveDraft);
  await team.follows(callPageWords.questionnaire);
  await team.reads(readyQuestionnaire.items[0]?.label ?? '');
  await team.find('link', callDetails.titleFr).first().click();
  await team.sends(winnerWords.publishCall);
}

const replies = { reply1: 'Des capteurs', reply2: 'Dix clients', reply3: 'Exporter' };
const signUpOf = (number: number): Record<string, string> => ({
  name: `Porteur ${number}`,
  email: emailOf(number),
  organisation: nameOf(number),
  siret: siretOf(number),
});
const signUpLink = (number: number): Promise<string> => mailedLink(emailOf(number), /\/inscriptions\/[\w-]+/);

async function apply(company: Walker): Promise<void> {
  await company.opens('/');
  await company.follows(callDetails.titleFr);
  await company.follows(reviewWords.signUp);
  await company.fills(signUpOf(1));
  await company.sends(signUpWords.signUp);
  await company.opens(await signUpLink(1));
  await company.sends(signUpWords.confirm);
  await company.fills({ ...replies, reply3: 'Trouver un distributeur' });
  await company.sends(applicationWords.submit);
  await company.reads(applicationWords.received);
  await isAccessible(company);
}

async function applyOverHttp(call: string, number: number): Promise<void> {
  const visitor = visitorAt(app.url);
  await fills(visitor, `${call}/inscription`, signUpOf(number));
  const form = await fills(visitor, await signUpLink(number), {});
  assert.equal((await visitor.send(form.form(applicationWords.submit), replies)).status, 200);
}

/** The first 15 companies get 5, the next one 4, four more 3, and the others 1. */
function scoresOf(number: number): Record<string, string> {
  const rest = number === 16 ? '4' : number <= 20 ? '3' : '1';
  const given = number <= 15 ? '5' : rest;
  return { 'score-C1': given, 'score-C2': given, 'score-C3': given };
}

async function score(juror: Walker): Promise<void> {
  const link = await mailedLink('jure@jury.invalid', /\/evaluation\/[\w-]+/);
  await juror.opens(link);
  await juror.ticks(scoringWords.promise);
  await juror.sends(scoringWords.start);
  await juror.follows(nameOf(1));
  await juror.reads('Trouver un distributeur');
  for (const [name, value] of Object.entries(scoresOf(1)))
    await juror.page.locator(`[name="${name}"][value="${value}"]`).check({ force: true });
  await juror.sends(scoringWords.saveAndNext);
  const visitor = visitorAt(app.url);
  const desk = await visitor.get(link);
  for (const number of range(2, 40))
    await visitor.send(
      (await visitor.follow(desk, nameOf(number))).form(scoringWords.saveAndNext),
      scoresOf(number),
    );
}

async function confirmDecisions(team: Walker): Promise<void> {
  if ((await team.page.locator('[name="lineOpen"]').count()) > 0) await team.fills({ lineOpen: true });
  await team.presses(decidingWords.preview);
  await team.heading(decidingWords.preview);
  await team.sends(decidingWords.confirm);
  await team.reads(decidingWords.done);
}

/** From the call's public page to the mission, its press kit and the PDF. */
async function assertDelegation(citizen: Walker, call: string, expected: readonly number[]): Promise<void> {
  const named = async (): Promise<number[]> => numbersIn(await wordsOf(citizen.page.locator('main')));
  await citizen.opens(call);
  assert.deepEqual(await named(), expected);
  await citizen.follows(/Une place dans la mission/);
  await citizen.heading(missionPlan.nameFr);
  assert.deepEqual(await named(), expected);
  await citizen.follows(pressWords.title);
  await citizen.heading(`${pressWords.title.fr} · ${missionPlan.nameFr}`);
  assert.deepEqual(await named(), expected);
  const pdf = await citizen.fetches(pressWords.download.fr);
  assert.equal(pdf.type, 'application/pdf');
  if (canReadPdf()) assert.deepEqual(numbersIn(pdfText(pdf.bytes)), expected);
}

test('a territory picks 15 of 40 companies, and they appear in its mission and press kit', async () => {
  const [team, citizen] = [
    await street.passerBy({ viewport: { width: 1440, height: 900 } }),
    await street.passerBy(),
  ];
  const [company, juror] = [await street.passerBy(phone), await street.passerBy(phone)];
  await openCall(team);
  const call = '/places/cap-sur-lisbonne';
  await apply(company);
  for (const number of range(2, 40)) await applyOverHttp(call, number);

  await team.follows(callWords.applications, team.page.locator('main'));
  await team.reads(reviewWords.count.fr(40));
  await isAccessible(team);
  await team.follows(juryWords.jury);
  await team.fills({
    jurors: 'jure@jury.invalid',
  });
  await team.sends(juryWords.invite);
  await score(juror);

  await team.follows(juryWords.deciding);
  await team.unfolds(decidingWords.line);
  await team.fills({ lineWaiting: '5', refusalReasons: 'Le stand ne compte que quinze places.' });
  await Promise.all([team.page.waitForEvent('load'), team.presses(decidingWords.redraw)]);
  await confirmDecisions(team);
  await assertDelegation(citizen, call, []);
  await team.find('link', callDetails.titleFr).first().click();
  await team.fills({ kind: 'startup' });
  await team.sends(winnerWords.publish);
  await assertDelegation(citizen, call, range(1, 15));

  await company.opens(await mailedLink(emailOf(1), /\/places\/[\w-]+\/dossiers\/[\w-]+/));
  await company.reads(stateNames.chosen);
  await company.unfolds(applicationWords.renounce);
  await company.sends(applicationWords.renounce);
  await goTo(team, 'Accueil');
  await team.find('link', new RegExp(taskWords.takeNext.fr)).first().click();
  await confirmDecisions(team);
  await assertDelegation(citizen, call, range(2, 16));
  await team.follows(new RegExp(`${winnerWords.correct.fr}.*Société 16`));
  await team.heading(nameOf(16));
  await isAccessible(team);
  assert.deepEqual(complaints, []);
});
