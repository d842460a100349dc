// A foreign investor on a phone, in English: from the home page to three introductions, their outcome and the annual report.
import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { getRequestListener } from '@hono/node-server';
import type { Locator } from 'playwright-core';
import { createApp } from '#app/app.ts';
import { listWords } from '#register/actors/core/messages.ts';
import { followWords } from '#register/community/following/messages.ts';
import { shortlistWords } from '#register/community/shortlist-links/messages.ts';
import { shortlistPageWords } from '#register/directory/shortlist/messages.ts';
import { mailWords } from '#register/for-companies/introductions/mail.messages.ts';
import { askForOutcomes } from '#register/for-companies/introductions/outcome-mail.actions.ts';
import {
  companySideWords,
  outcomeNames,
  requestWords,
  stageNames,
} from '#register/for-companies/introductions/request.messages.ts';
import { needWords } from '#register/for-companies/needs/messages.ts';
import { submissionWords } from '#register/for-companies/submissions/messages.ts';
import { measureNames } from '#reports/content/messages.ts';
import { settingsWords } from '#site/settings/messages.ts';
import { issueSetUpLink } from '#site/settings/set-up.actions.ts';
import { saveForm } from '../harness/actor-steps.ts';
import { signInAs } from '../harness/company-steps.ts';
import { visitorAt } from '../harness/http-visitor.ts';
import { investor, mailedLink, skipApproval } from '../harness/introduction-steps.ts';
import { draftReport, publishReport } from '../harness/report-steps.ts';
import { outbox, storedRow, storedRows } from '../harness/stored.ts';
import { openForServing } from '../harness/test-database.ts';
import type { Visitor } from '../harness/visitor.ts';
import { filled } from '../harness/wording.ts';
import { worldOn } from '../harness/world.ts';
import { axeViolations, launchChromium } from './chromium.ts';
import { untilDrawn } from './drawn.ts';
import { streetOf, type Walker } from './walk.ts';

const source = await openForServing();
const server = createServer();
await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
const url = `http://localhost:${(server.address() as AddressInfo).port}`;
const world = worldOn(source, { example: false, sandbox: false, publicUrl: url });
// With `smtp`, messages wait in the outbox, where the test reads them: nothing here sends them.
server.on('request', getRequestListener(createApp({ ...world.parts, demo: false, smtp: true })));
const browser = await launchChromium();
const complaints: string[] = [];
const street = streetOf(browser, url, complaints);
after(async () => {
  await browser.close();
  server.closeAllConnections();
  server.close();
  await source.close();
});

const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, reducedMotion: 'reduce' } as const;
const pictures = process.env['TOTEM_PICTURES'];
const tapsMax = 12;

/** All fictitious, and described in French only. The last three must not be found by an investor in robotics. */
const companies = [
  { name: 'Agribot', summary_fr: 'Robotique agricole : désherbage sans produit chimique.', raises: 'public' },
  { name: 'Brasarm', summary_fr: 'Robots collaboratifs pour les petites séries.', raises: 'public' },
  { name: 'Coquille', summary_fr: 'Robotique sous-marine pour inspecter les coques.', raises: 'public' },
  { name: 'Dronelle', summary_fr: 'Robots d’inventaire.', raises: 'team' },
  { name: 'Exoptim', summary_fr: 'Robotique de rééducation.', raises: null },
  { name: 'Fermentis', summary_fr: 'Levures pour la brasserie.', raises: 'public' },
];
const wanted = ['Agribot', 'Brasarm', 'Coquille'];
const contactOf = (name: string): string => `ceo@${name.toLowerCase()}.invalid`;

/** A control's name, with whom it is about. */
const about = ({ en }: { en: string }, name: string): RegExp => new RegExp(`${en} ?, ${name}`);

async function setUp(team: Visitor): Promise<void> {
  const form = (await team.get((await issueSetUpLink(world.ctx)) ?? '')).form(settingsWords.create);
  await team.send(form, {
    personName: 'Anna (fictive)',
    email: 'anna@armor.invalid',
    name: 'Armor',
    territory: true,
  });
  await skipApproval(team);
  for (const { raises, ...company } of companies) {
    await saveForm(team, '/acteurs/nouveau', { ...company, kind: 'startup', commune: 'Brest' });
    const page = `/acteurs/${company.name.toLowerCase()}`;
    if (wanted.includes(company.name))
      await saveForm(team, `${page}/contacts/nouveau`, { email: contactOf(company.name) });
    if (raises)
      await team.send((await team.get(page)).form(needWords.save), {
        investors: true,
        investorsAudience: raises,
      });
  }
}

let pagesSeen = 0;

/** A picture shows the window as the reader has it. */
async function checkPage({ page }: Walker): Promise<void> {
  const { pathname } = new URL(page.url());
  const name = `${String(++pagesSeen).padStart(2, '0')}${pathname.replace(/\W/g, '-').slice(0, 36)}.png`;
  if (pictures) await page.screenshot({ path: join(pictures, name) });
  assert.equal(
    await page.evaluate(() => document.documentElement.scrollWidth),
    phone.viewport.width,
    pathname,
  );
}

async function settles(who: Walker, next: Locator): Promise<void> {
  await next.waitFor();
  await untilDrawn(who.page);
  await checkPage(who);
}

const toggle = (who: Walker, word: 'add' | 'remove', name: string): Locator =>
  who.find('link', about(shortlistWords[word], name));

const raising = ({ page }: Walker): Locator => page.locator('.need-links a[href*="need=investors"]');

/** Answers how many taps it took. The browser counts them, so a field can only be typed in after a tap. */
async function asksForIntroductions(who: Walker): Promise<number> {
  const { page } = who;
  let taps = 0;
  await page.exposeFunction('countTap', () => taps++);
  await page.addInitScript('addEventListener("pointerdown", () => countTap(), true)');
  const types = async (name: string, text: string): Promise<void> => {
    await page.locator(`main [name=${name}]`).tap();
    await page.keyboard.insertText(text);
  };
  await who.opens('/en');
  await page.locator('.hero a[href$="/acteurs"]').tap();
  await types('q', 'robotics');
  await page.keyboard.press('Enter');
  await page.waitForURL(/q=robotics/);
  await settles(who, raising(who));
  await raising(who).tap();
  await page.waitForURL(/need=investors/);
  await settles(who, toggle(who, 'add', 'Agribot'));
  assert.deepEqual((await page.locator('.actor-card h3').allTextContents()).sort(), wanted);
  for (const name of wanted) {
    await toggle(who, 'add', name).evaluate((link) => link.scrollIntoView({ block: 'center' }));
    const before = await toggle(who, 'add', name).boundingBox();
    await toggle(who, 'add', name).tap();
    await settles(who, toggle(who, 'remove', name));
    assert.equal((await toggle(who, 'remove', name).boundingBox())?.y, before?.y, 'the page did not move');
  }
  complaints.push(...(await axeViolations(page)).map((one) => JSON.stringify(one)));
  await page.locator('[data-shortlist-remove]').first().press('Tab');
  const inBar = who.find('link', shortlistWords.view, page.locator('.shortlist-bar'));
  assert.equal(await page.locator(':focus').getAttribute('href'), await inBar.getAttribute('href'));
  await inBar.tap();
  await settles(who, who.find('link', shortlistPageWords.request));
  complaints.push(...(await axeViolations(page)).map((one) => JSON.stringify(one)));
  await who.find('link', shortlistPageWords.request).tap();
  await settles(who, who.find('button', submissionWords.send));
  for (const name of ['author', 'email', 'message'] as const) await types(name, investor[name]);
  await who.find('button', submissionWords.send).tap();
  await who.reads(filled(requestWords.checkMail, 7));
  await checkPage(who);
  return taps;
}

/** By the link in the company's mail. */
async function answers(name: string, answer: 'accept' | 'decline'): Promise<void> {
  const company = visitorAt(url);
  const request = await company.get(await mailedLink(world, { to: contactOf(name) }));
  request.shows(investor.message).lacks(investor.email);
  await company.send(request.form((lang) => `${companySideWords[answer][lang]}, ${investor.author}`));
}

test('an investor asks three robotics companies in twelve taps, and the report counts what came of it', async (t) => {
  world.at('2026-11-23T09:00:00Z');
  await setUp(visitorAt(url));
  const ann = await street.passerBy(phone);
  const taps = await asksForIntroductions(ann);
  t.diagnostic(`${taps} taps`);
  assert.ok(taps > wanted.length && taps <= tapsMax, `${taps} taps`);
  assert.deepEqual(await outbox(world, { body: investor.message }), []);

  const link = await mailedLink(world, { to: investor.email });
  await ann.opens(link);
  await checkPage(ann);
  await ann.presses(requestWords.confirm);
  await ann.heading(requestWords.title);
  await answers('Agribot', 'accept');
  await answers('Brasarm', 'accept');
  await answers('Coquille', 'decline');
  await ann.opens(link);
  await checkPage(ann);
  (await ann.seen())
    .shows(contactOf('Agribot'), contactOf('Brasarm'), stageNames.declined)
    .lacks(contactOf('Coquille'));

  world.at('2026-12-23T10:00:00Z');
  await askForOutcomes(world.ctx, url);
  await ann.opens(await mailedLink(world, { to: investor.email, subject: mailWords.outcomeSubject }));
  for (const [name, outcome] of [
    ['Agribot', 'investment'],
    ['Brasarm', 'meeting'],
  ] as const) {
    await ann.presses(about(outcomeNames[outcome], name));
    await ann.reads(filled(requestWords.yourOutcome, outcomeNames[outcome].en.toLowerCase()));
    await storedRow(world, 'register.introduction', { visitor_outcome: outcome });
  }
  await checkPage(ann);
  assert.equal((await storedRows(world, 'register.introduction')).length, 3);

  const { visitor: lead } = await signInAs(world, 'anna@armor.invalid');
  await publishReport(lead, await draftReport(lead, 2026));
  const report = await visitorAt(url).get('/rapports-annuels/2026');
  // One company's outcome could be recognised.
  report.lacks(measureNames.introductionInvestments.fr[0], investor.author);
  await ann.opens('/en/rapports-annuels/2026');
  const line = ann.page.locator('.report-figures > li', { hasText: measureNames.introductions.en[0] });
  await line.scrollIntoViewIfNeeded();
  assert.equal(await line.locator('.report-number').textContent(), '2');
  await checkPage(ann);
  assert.deepEqual(complaints.splice(0), []);
});

test('a shortlist survives the Back button and the home page, and needs no script', async () => {
  const ann = await street.passerBy(phone);
  await ann.opens('/en/acteurs?q=robotics');
  await ann.follows('Coquille');
  await ann.heading(needWords.lookingFor);
  await toggle(ann, 'add', 'Coquille').tap();
  await settles(ann, toggle(ann, 'remove', 'Coquille'));
  await ann.page.goBack();
  await settles(ann, ann.page.locator('.actor-card').locator(toggle(ann, 'remove', 'Coquille')));
  await ann.find('combobox', listWords.search).waitFor();
  // The second tap comes before the first is answered.
  await ann.page.evaluate(() => {
    for (const slug of ['agribot', 'brasarm']) document.getElementById(`liste-${slug}`)?.click();
  });
  await toggle(ann, 'remove', 'Brasarm').waitFor();
  await ann.opens('/en');
  await ann.page.locator('.hero a[href*="/acteurs"]').first().tap();
  await raising(ann).tap();
  await ann.page.waitForURL(/need=investors&company=coquille&company=agribot&company=brasarm/);
  await ann.follows(followWords.title);
  await settles(ann, ann.find('button', followWords.follow));
  assert.deepEqual(await ann.page.context().cookies(), []);

  const plain = await street.passerBy({ ...phone, javaScriptEnabled: false });
  await plain.opens('/en/acteurs');
  await toggle(plain, 'add', 'Fermentis').tap();
  const box = await toggle(plain, 'remove', 'Fermentis').boundingBox();
  assert.ok(box && box.y > 0 && box.y < phone.viewport.height, `the card is at ${box?.y}`);
  await plain.find('link', shortlistWords.view, plain.page.locator('.shortlist-bar')).tap();
  await plain.heading('Fermentis');
  assert.deepEqual(complaints, []);
});
