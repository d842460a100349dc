// Twelve real exhibitors go from a call to its results, on an empty instance. Their people, SIRETs, stands and figures are fictitious.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, test } from 'node:test';
import { parse } from 'csv-parse/sync';
import { sql } from 'kysely';
import { contextOf } from '#app/app.ts';
import { callPageWords } from '#intake/parts.tsx';
import { decidingWords } from '#jury/deciding/messages.ts';
import { nobody } from '#kit/context/viewer.ts';
import { applicationWords } from '#outreach/applications/messages.ts';
import { callWords } from '#outreach/calls/messages.ts';
import { missionSurveyWords } from '#outreach/mission-survey/messages.ts';
import { delegationWords } from '#outreach/missions/delegation.messages.ts';
import { missionWords, pressWords } from '#outreach/missions/messages.ts';
import { reviewWords } from '#outreach/review/messages.ts';
import { winnerWords } from '#outreach/winners/messages.ts';
import { profileWords } from '#outreach/winners/profiles.messages.ts';
import { requestWords } from '#register/for-companies/introductions/request.messages.ts';
import { submissionWords } from '#register/for-companies/submissions/messages.ts';
import { settingsWords } from '#site/settings/messages.ts';
import { issueSetUpLink } from '#site/settings/set-up.actions.ts';
import { fills } from '../harness/funding-steps.ts';
import { visitorAt } from '../harness/http-visitor.ts';
import { canReadPdf, pdfText } from '../harness/pdf-text.ts';
import { callDetails, emailOf, siretOf } from '../harness/place-steps.ts';
import { sharedData } from '../harness/shared-data.ts';
import { axeViolations, launchChromium } from './chromium.ts';
import { startPeople } from './start-people.ts';
import { streetOf, type Walker } from './walk.ts';

const list = sharedData('startup_lists/exposantsFRCES2025.csv');
const exhibitors = parse(list ? readFileSync(list) : '', {
  from: 2,
  relax_quotes: true,
  relax_column_count: true,
})
  .filter(([, , pitch, , website]) => pitch && website?.startsWith('http'))
  .slice(0, 12)
  .map(([name = '', , pitch = '', , website = ''], rank) => ({ name, pitch, website, number: rank + 1 }));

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
const [mission, call] = ['/international/missions/ces-2027', '/places/cap-sur-le-ces'];

async function mailedLink(email: string, pattern: RegExp): Promise<string> {
  const { rows } = await sql<{
    body: string;
  }>`select body from people.outbox_message where recipient = ${email}`.execute(ctx.db);
  return pattern.exec(rows.map((row) => row.body).join(' '))?.[0] ?? assert.fail(`no link for ${email}`);
}

async function isAccessible({ page }: Walker): Promise<void> {
  assert.deepEqual(await axeViolations(page), [], page.url());
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), page.viewportSize()?.width);
}

async function openCall(team: Walker): Promise<void> {
  await team.opens((await issueSetUpLink(ctx)) ?? '');
  await team.writes(settingsWords.personName, 'Anna (fictive)');
  await team.writes(settingsWords.email, 'anna@exemple.invalid');
  await team.writes(settingsWords.name, 'Armor Tech');
  await team.fills({ territory: true });
  await team.sends(settingsWords.create);
  await team.page.locator('.shell-menu').waitFor();
  await team.opens('/territoire/missions');
  await team.follows(missionWords.create);
  await team.fills({
    nameFr: 'CES 2027',
    place: 'Las Vegas, États-Unis',
    startsOn: '2027-01-06',
    endsOn: '2027-01-09',
  });
  await team.sends(missionWords.create);
  await team.heading('CES 2027');
  await team.follows(new RegExp(`^${callWords.calls.fr}`), team.page.locator('.shell-menu'));
  await team.follows(callPageWords.newCall);
  await team.follows(reviewWords.placePrize);
  await team.fills({ ...callDetails, titleFr: 'Cap sur le CES', prize: 'mission:ces-2027', places: '12' });
  await team.sends(callWords.saveDraft);
  await team.sends(winnerWords.publishCall);
}

async function apply({ name, pitch, website, number }: (typeof exhibitors)[number]): Promise<void> {
  const [visitor, email] = [visitorAt(app.url), emailOf(number)];
  await fills(visitor, `${call}/inscription`, {
    name: `Porteur ${number}`,
    email,
    organisation: name,
    siret: siretOf(number),
  });
  const form = await fills(visitor, await mailedLink(email, /\/inscriptions\/[\w-]+/), {});
  const replies = {
    reply1: 'Une jeune entreprise.',
    reply2: 'Dix clients',
    reply3: 'Exporter',
    reply4: website,
    reply6: '9',
    reply8: pitch,
  };
  (await visitor.send(form.form(applicationWords.submit), replies)).withStatus(200);
}

async function chooseAndPresent(team: Walker): Promise<void> {
  await team.opens(`/jurys${call}/decision`);
  const { rows } = await sql<{ id: string }>`select id from outreach.application`.execute(ctx.db);
  await team.fills(Object.fromEntries(rows.map(({ id }) => [`choice-${id}`, 'chosen'])));
  if ((await team.page.locator('[name="lineOpen"]').count()) > 0) await team.fills({ lineOpen: true });
  await team.presses(decidingWords.preview);
  await team.sends(decidingWords.confirm);
  await team.reads(decidingWords.done);
  await team.opens(call);
  await team.fills({ kind: 'startup' });
  await team.sends(winnerWords.publish);
  await team.follows(profileWords.title);
  await team.heading(profileWords.title);
  await isAccessible(team);
  await team.sends(profileWords.save);
  await team.follows(/CES 2027/);
  await team.follows(delegationWords.present);
  await team.heading(delegationWords.present);
  await team.page.locator('[name="files"]').setInputFiles('example/delegation.jpg');
  for (const [rank, field] of (await team.page.locator('[name^="stand-"]').all()).entries())
    await field.fill(String(60401 + rank));
  await team.sends(delegationWords.save);
  await team.reads('Stand 60412');
  await isAccessible(team);
}

async function askForMeeting(buyer: Walker): Promise<void> {
  await buyer.opens(`/en${mission}`);
  assert.equal(await buyer.page.locator('.delegate .champion-pitch:not([lang])').count(), 12);
  await isAccessible(buyer);
  const preview = new URL((await buyer.page.locator('[property="og:image"]').getAttribute('content')) ?? '');
  assert.equal((await buyer.page.request.get(preview.pathname)).headers()['content-type'], 'image/jpeg');
  const { bytes } = await buyer.fetches(delegationWords.booklet);
  if (canReadPdf()) assert.match(pdfText(bytes), /Las Vegas.*CES.*Stand 60412/s);
  await buyer.follows(delegationWords.meet, buyer.page.locator('.delegate').first());
  await buyer.fills({ author: 'Sam (fictitious)', email: 'sam@buyer.invalid' });
  await isAccessible(buyer);
  await buyer.sends(submissionWords.send);
  await buyer.page.locator('[name="author"]').waitFor({ state: 'detached' });
  await buyer.opens(await mailedLink('sam@buyer.invalid', /\/en\/territoire\/mise-en-relation\/[\w-]+/));
  await buyer.sends(requestWords.confirm);
  const { rows } = await sql`select mission, lang, held from register.introduction`.execute(ctx.db);
  assert.deepEqual(rows, [{ mission: 'ces-2027', lang: 'en', held: null }]);
}

async function collectResults(team: Walker): Promise<void> {
  clock = Date.parse('2027-02-05T09:00:00Z');
  await fills(visitorAt(app.url), '/connexion', { email: 'anna@exemple.invalid' });
  await team.opens(await mailedLink('anna@exemple.invalid', /\/connexion\/[\w-]{20,}/));
  await team.page.locator('main form button').first().click();
  await team.find('link', new RegExp(missionSurveyWords.collect.fr)).first().click();
  await team.sends(missionSurveyWords.send);
  for (const { number } of exhibitors.slice(0, 9)) {
    const link = await mailedLink(emailOf(number), /\/international\/\S+\/bilan\/[\w-]+/);
    await fills(visitorAt(app.url), link, {
      contacts: String(10 * number),
      press: '2',
      investment: number === 1 ? '500000' : '0',
    });
  }
  await team.page.reload();
  await isAccessible(team);
  await team.sends(missionSurveyWords.publish);
}

test('a buyer on a phone asks a delegate for a meeting, and the delegates give the results', {
  skip: !list,
}, async () => {
  const team = await street.passerBy({ viewport: { width: 1440, height: 900 } });
  const buyer = await street.passerBy({ viewport: { width: 320, height: 720 }, locale: 'en-US' });
  await openCall(team);
  for (const exhibitor of exhibitors) await apply(exhibitor);
  await chooseAndPresent(team);
  await askForMeeting(buyer);
  await collectResults(team);
  await buyer.opens(`/en${mission}`);
  assert.deepEqual(await buyer.page.locator('.territory-figures strong').allTextContents(), ['450', '18']);
  await buyer.reads(delegationWords.coverage.en(9, 12));
  await isAccessible(buyer);
  await buyer.follows(pressWords.title);
  await buyer.heading(`${pressWords.title.en} · CES 2027`);
  await isAccessible(buyer);
  assert.deepEqual(complaints, []);
});
