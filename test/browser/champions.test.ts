// From Grenoble's real lists to five announced champions on a mission's page. No address of the lists is requested.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { contextOf } from '#app/app.ts';
import { checkWords } from '#champions/cohorts/checks.messages.ts';
import { cohortWords } from '#champions/cohorts/messages.ts';
import { startWords } from '#champions/starts/messages.ts';
import { nobody } from '#kit/context/viewer.ts';
import { formWords } from '#kit/forms/messages.ts';
import { fromTableWords } from '#outreach/from-table/messages.ts';
import { completionWords } from '#register/team-table/completion/messages.ts';
import { tableWords } from '#register/team-table/table/messages.ts';
import { settingsWords } from '#site/settings/messages.ts';
import { issueSetUpLink } from '#site/settings/set-up.actions.ts';
import { importList } from '../../bench/real-lists.ts';
import { readLists } from '../../bench/real-lists-expected.ts';
import { sendWithSession, visitorAt } from '../harness/http-visitor.ts';
import { sharedData } from '../harness/shared-data.ts';
import { rowsOf } from '../harness/table-steps.ts';
import { Visitor } from '../harness/visitor.ts';
import { axeViolations, launchChromium } from './chromium.ts';
import { startPeople } from './start-people.ts';
import { streetOf, type Walker } from './walk.ts';

const folder = sharedData('startup_lists');
const grenoble = ['200040715', '200018166', '243800984'];
const byFunds = 'commune=38185&tri=-funds_raised';

let clock = Date.parse('2026-11-23T09:00:00Z');
const now = (): Date => new Date(++clock);
const app = await startPeople(async () => ({ demo: false, example: false, smtp: true, now }));
const browser = await launchChromium();
const complaints: string[] = [];
const street = streetOf(browser, app.url, complaints);
after(async () => {
  await browser.close();
  await app.stop();
});

/** Answers the names of the first five rows. */
async function setUpGrenoble(team: Walker): Promise<string[]> {
  const author = { kind: 'system', id: 'command', mandateId: null } as const;
  await team.opens((await issueSetUpLink({ ...contextOf(app.parts, nobody), author })) ?? '');
  await team.writes(settingsWords.personName, 'Anna (fictive)');
  await team.writes(settingsWords.email, 'anna@exemple.invalid');
  await team.writes(settingsWords.name, 'Grenoble Alpes Tech');
  await team.fills({ territory: true });
  await team.sends(settingsWords.create);
  await team.page.locator('.shell-menu').waitFor();
  const cookies = (await team.page.context().cookies()).map(({ name, value }) => `${name}=${value}`);
  const lead = new Visitor(sendWithSession(app.url, cookies.join('; ')));
  await lead.post('/territoire/perimetre/modifier', { perimeter: grenoble.join('\n') });
  for (const list of readLists(folder ?? '')) await importList(lead, list);
  return (await rowsOf(lead, byFunds)).slice(0, 5).map((row) => row.cells['name'] ?? '');
}

async function reaches(team: Walker, heading: Parameters<Walker['heading']>[0]): Promise<void> {
  await team.heading(heading);
  assert.deepEqual(await axeViolations(team.page), [], team.page.url());
}

test('five champions are named, completed, announced and taken abroad in six submissions', {
  skip: !folder,
}, async () => {
  const team = await street.passerBy({ viewport: { width: 1440, height: 900 } });
  const { page } = team;
  const names = await setUpGrenoble(team);
  let submissions = 0;
  await page.exposeFunction('countSubmission', () => submissions++);
  await page.addInitScript('addEventListener("submit", () => countSubmission(), true)');

  await page.goto(`${app.url}/territoire/acteurs?${byFunds}`);
  for (const rank of names.keys()) await page.locator(`.ag-row[row-index="${rank}"] [type=checkbox]`).check();
  await team.presses(tableWords.nameChampions);
  await reaches(team, startWords.pickTitle);
  await team.sends(startWords.next);
  await reaches(team, cohortWords.publish);
  await team.follows(checkWords.completeAll);
  await reaches(team, completionWords.title);
  await page.locator('[type=file]').first().setInputFiles('test/fixtures/logos/clean.svg');
  await team.sends(completionWords.save);
  await team.heading(cohortWords.publish);
  await team.sends(cohortWords.publish);
  await reaches(team, 'Champions 2026');
  await team.follows(cohortWords.writeNews);
  await team.sends(formWords.publish);
  await team.follows(cohortWords.takeAbroad);
  await reaches(team, fromTableWords.title);
  await team.fills({
    nameFr: 'CES 2027',
    place: 'Las Vegas, États-Unis',
    startsOn: '2027-01-06',
    endsOn: '2027-01-09',
  });
  await team.sends(fromTableWords.add);
  await team.heading('CES 2027');
  assert.equal(submissions, 6);

  const reader = visitorAt(app.url);
  const mission = (await reader.get('/international/missions/ces-2027')).shows(...names);
  const cards = mission.root.querySelectorAll('.delegate');
  assert.equal(cards.filter((card) => card.text.includes('Champions 2026')).length, 5);
  (await reader.get('/actualites/champions-2026-5-entreprises-a-suivre')).shows(...names);
  assert.deepEqual(complaints, []);
});
