import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { after, afterEach, test } from 'node:test';
import { getRequestListener } from '@hono/node-server';
import type { BrowserContext, Page } from 'playwright-core';
import { createApp } from '#app/app.ts';
import type { Said } from '#kit/base/i18n.ts';
import { formatHour } from '#kit/dates/instant.ts';
import { migrate } from '#kit/db/migrate.ts';
import { backgroundWords } from '#kit/forms/autosave.messages.ts';
import { formWords } from '#kit/forms/messages.ts';
import { unsentWords as w } from '#kit/forms/unsent/messages.ts';
import { frameWords } from '#kit/http/messages.ts';
import { letterSigningWords } from '#label/candidature/letters/signing.messages.ts';
import { gridWords } from '#register/team-table/table/grid-words.rules.ts';
import { form as application, signUp } from '../harness/applying-steps.ts';
import { openCallWithLease } from '../harness/draft-steps.ts';
import { inviteLetter, writtenLetter } from '../harness/letter-steps.ts';
import { openDraft, territoryLead } from '../harness/territories.ts';
import { openInThread } from '../harness/test-database.ts';
import type { Visitor } from '../harness/visitor.ts';
import { exampleArchive, worldOn } from '../harness/world.ts';
import { axeViolations, closeWindows, launchChromium } from './chromium.ts';
import { typingPlace } from './editor-steps.ts';

const source = await openInThread(await exampleArchive());
await migrate(source, new Date());
const server = createServer();
await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
const url = `http://localhost:${(server.address() as AddressInfo).port}`;
const world = worldOn(source, { example: true, sandbox: false });
const app = createApp({ ...world.parts, publicUrl: url });
/** While it is set, a proxy answers every post with its own page. */
let isDown = false;
const proxyPage = () =>
  new Response('<html><body><h1>Bad Gateway</h1>', { status: 502, headers: { 'content-type': 'text/html' } });
server.on(
  'request',
  getRequestListener((request) => (isDown && request.method === 'POST' ? proxyPage() : app(request))),
);
const browser = await launchChromium();
const errors: string[] = [];
afterEach(async () => {
  await closeWindows(browser);
  isDown = false;
  assert.deepEqual(errors.splice(0), []);
});
after(async () => {
  await browser.close();
  server.closeAllConnections();
  server.close();
  await source.close();
});

const settings = '/territoire/registre';
const lead = await world.enter('mandate/territory-lead');

const signIn = (context: BrowserContext, who: Visitor) =>
  context.addCookies(who.cookies.map((one) => ({ ...one, url })));

async function browserOf(who: Visitor, timezoneId?: string): Promise<BrowserContext> {
  const context = await browser.newContext({
    baseURL: url,
    viewport: { width: 1440, height: 900 },
    timezoneId,
  });
  context.setDefaultTimeout(15_000);
  await signIn(context, who);
  return context;
}

async function tab(context: BrowserContext, path: string): Promise<Page> {
  const page = await context.newPage();
  page.on('pageerror', ({ message }) => errors.push(message));
  page.on('dialog', (dialog) => void dialog.accept());
  await page.goto(path);
  return page;
}

const field = (page: Page, name: string) => page.locator(`[name="${name}"]`);
const types = async (page: Page, name: string, text: string) =>
  (await typingPlace(field(page, name))).fill(text);
const press = (page: Page, name: Said) => page.getByRole('button', { name: name.fr }).first().click();
const submit = (page: Page) => page.locator('main .form-actions button').first().click();
const status = (page: Page, state: string) => page.locator(`.saved[data-state=${state}]`).waitFor();
const offers = (page: Page) => page.locator('[data-copy]');
const storage = (page: Page) => page.evaluate(() => JSON.stringify({ ...localStorage, ...sessionStorage }));
const hasNoCopy = (page: Page) =>
  page.waitForFunction(() => !Object.keys(localStorage).join().includes('unsent'));

test('a proxy’s error leaves the form on screen, and each closed tab’s text comes back', async () => {
  const context = await browserOf(lead);
  const tabs = { leadFr: await tab(context, settings), notesFr: await tab(context, settings) };
  isDown = true;
  for (const [name, page] of Object.entries(tabs)) {
    await types(page, name, `Texte ${name}`);
    await submit(page);
    await page.getByText(backgroundWords.noAnswer.fr).waitFor();
    await page.close();
  }
  isDown = false;
  const page = await tab(context, settings);
  await offers(page).nth(1).waitFor();
  assert.deepEqual(await axeViolations(page), []);
  await press(page, w.restore);
  await press(page, w.restore);
  await submit(page);
  await hasNoCopy(page);
  const stored = await lead.get(settings);
  for (const name of Object.keys(tabs)) assert.deepEqual(stored.field(name).values, [`Texte ${name}`]);
});

test('a text that went through a sign-in and a conflict is offered once, and leaves nothing', async () => {
  const context = await browserOf(lead);
  const page = await tab(context, settings);
  await types(page, 'leadFr', 'Sans session');
  await context.clearCookies();
  await submit(page);
  await page.getByText(formWords.expired.fr).waitFor();
  await lead.post(settings, { leadFr: 'Un collègue' });
  await signIn(context, lead);
  await page.reload();
  await page.getByRole('link', { name: w.resume.fr('') }).click();
  await page.getByText(formWords.resumed.fr).waitFor();
  assert.equal(await offers(page).count(), 0);
  await submit(page);
  await page.getByText(formWords.changedTitle.fr).first().waitFor();
  assert.equal(await offers(page).count(), 0);
  await submit(page);
  await hasNoCopy(page);
  await page.goto(settings);
  assert.deepEqual(
    [await field(page, 'leadFr').inputValue(), await page.getByText(w.title.fr).count()],
    ['Sans session', 0],
  );
});

test('an answer of the dossier comes back in the editor, and shows a newer one before replacing it', async () => {
  const writer = await territoryLead(world, 'Brestois', 'brestois@exemple.invalid');
  const path = `${await openDraft(writer, 'Brestois', '29019')}/dossier/questions/entrepreneurs`;
  const page = await tab(await browserOf(writer, 'Pacific/Auckland'), path);
  const stored = async () => (await writer.get(path)).field('text').values[0];
  for (const theirs of [null, 'Texte du collègue']) {
    const mine = theirs ? 'Seconde panne' : 'Première panne';
    isDown = true;
    const hours = [0, 1, 2].map((minutes) => formatHour(new Date(Date.now() + minutes * 60_000), 'fr'));
    await types(page, 'text', mine);
    await status(page, 'failed');
    if (theirs) await writer.post(path, { text: theirs, version: '1', act: 'save' });
    await page.reload();
    await offers(page)
      .getByText(theirs ?? w.title.fr)
      .waitFor();
    assert.equal(await stored(), theirs ?? '');
    assert.match((await offers(page).textContent()) ?? '', new RegExp(hours.join('|')));
    isDown = false;
    await press(page, theirs ? w.replace : w.restore);
    await page.locator('.editor-text', { hasText: mine }).waitFor();
    await hasNoCopy(page);
    assert.equal(await stored(), mine);
  }
});

test('a letter outlives a failed preview and a preview that is left; its link is not stored', async () => {
  const { link } = await inviteLetter(world);
  const page = await tab(await browserOf(world.visitor()), link);
  const form = (await world.visitor().get(link)).form(letterSigningWords.preview);
  for (const [label, text] of Object.entries(writtenLetter)) {
    const name = form.named(label);
    const box = page.locator(
      `[name="${name}"][value=${JSON.stringify(text)}]:is([type=radio], [type=checkbox])`,
    );
    await ((await box.count()) > 0 ? box.check() : types(page, name, text));
  }
  await types(page, 'body', 'Ma propre lettre');
  isDown = true;
  await press(page, letterSigningWords.preview);
  await page.getByText('Bad Gateway').waitFor();
  isDown = false;
  assert.ok(!(await storage(page)).includes(link.slice(-20)));
  await page.goto(link);
  await press(page, w.restore);
  await press(page, letterSigningWords.preview);
  await page.locator('#preview-title:focus').waitFor();
  await page.goto('/');
  await page.goto(link);
  assert.deepEqual(
    [await field(page, 'body').inputValue(), await offers(page).count()],
    ['Ma propre lettre', 0],
  );
  await press(page, letterSigningWords.preview);
  await press(page, letterSigningWords.sign);
  await hasNoCopy(page);
});

test('cells come back after a reload, and do not replace a colleague’s unasked', async () => {
  const path = '/territoire/acteurs';
  const page = await tab(await browserOf(lead), path);
  const colleague = await tab(await browserOf(lead), path);
  const cell = (on: Page, row: number) => on.locator(`.ag-row[row-index="${row}"] [col-id^=commune]`);
  const edit = async (on: Page, row: number, text: string) => {
    await cell(on, row).dblclick();
    await on.locator('.ag-cell-inline-editing input').fill(text);
    await Promise.all([
      on.waitForResponse((one) => one.request().method() === 'POST'),
      on.keyboard.press('Enter'),
    ]);
  };
  isDown = true;
  await edit(page, 0, 'Brest');
  await edit(page, 1, 'Rennes');
  isDown = false;
  await edit(colleague, 1, 'Sète');
  await page.reload();
  await page.getByText(gridWords.recovered.fr).nth(1).waitFor();
  await press(page, gridWords.retry);
  await page.locator('.grid-faults', { hasText: 'Sète' }).waitFor();
  await colleague.reload();
  for (const [row, text] of ['Brest', 'Sète'].entries()) await cell(colleague, row).getByText(text).waitFor();
  await press(page, gridWords.discard);
  await hasNoCopy(page);
});

test('a draft is neither offered to nor saved for the next person, and signing out deletes its copy', async () => {
  world.at('2026-11-30T21:00:00Z');
  await openCallWithLease(world);
  const lea = await signUp(world, 'lea@ondine.invalid');
  const max = await signUp(world, 'max@autre.invalid');
  const context = await browserOf(lea);
  const left = await tab(context, application);
  await signIn(context, max);
  await types(left, 'title', 'Projet de Léa');
  await status(left, 'failed');
  const page = await tab(context, application);
  assert.deepEqual([await field(page, 'title').inputValue(), await offers(page).count()], ['', 0]);
  isDown = true;
  await left.close();
  await signIn(context, lea);
  await page.reload();
  await offers(page).waitFor();
  isDown = false;
  await page.goto('/');
  await press(page, frameWords.signOut);
  await hasNoCopy(page);
});
