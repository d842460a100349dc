import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { after, afterEach, test } from 'node:test';
import { getRequestListener } from '@hono/node-server';
import type { Page } from 'playwright-core';
import { createApp } from '#app/app.ts';
import { draftWords } from '#funding/applications/drafts.messages.ts';
import { migrate } from '#kit/db/migrate.ts';
import { sampleFiles } from '#kit/files/sample-files.ts';
import { autosaveWords, backgroundWords } from '#kit/forms/autosave.messages.ts';
import { conditionalWords, formWords } from '#kit/forms/messages.ts';
import { unsentWords } from '#kit/forms/unsent/messages.ts';
import { attachmentWords } from '#kit/questionnaire/attachments.messages.ts';
import { form, signUp } from '../harness/applying-steps.ts';
import { openCallWithLease, reviewToScore } from '../harness/draft-steps.ts';
import { apply } from '../harness/grant-jury-steps.ts';
import { addJury, expertMandate } from '../harness/jury-rows.ts';
import { openPlaceCall, signUpFor } from '../harness/place-steps.ts';
import { storedRow, storedRows } from '../harness/stored.ts';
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
/** Each takes the place of the application for one post, as a slow line would. */
const nextPosts: ((request: Request) => Promise<Response>)[] = [];
server.on(
  'request',
  getRequestListener((request) => ((request.method === 'POST' && nextPosts.shift()) || app)(request)),
);
const browser = await launchChromium();
const errors: string[] = [];
afterEach(async () => {
  await closeWindows(browser);
  assert.deepEqual(errors.splice(0), []);
});
after(async () => {
  await browser.close();
  server.closeAllConnections();
  server.close();
  await source.close();
});

world.at('2026-11-30T21:00:00Z');
const { manager } = await openCallWithLease(world);
const review = await reviewToScore(world, manager);
const lea = await signUp(world, 'lea@ondine.invalid');
const office = await world.enter('mandate/programme-office');

/** A tab with the session of this visitor. Its clock can be moved, so that no test waits for a pause. */
async function opens(who: Visitor, path: string): Promise<Page> {
  const context = await browser.newContext({ baseURL: url, viewport: { width: 1440, height: 900 } });
  await context.addCookies(who.cookies.map((one) => ({ ...one, url })));
  await context.clock.install();
  const page = await context.newPage();
  page.setDefaultTimeout(20_000);
  page.on('pageerror', ({ message }) => errors.push(message));
  await page.goto(path);
  return page;
}

const field = (page: Page, name: string) => page.locator(`[name="${name}"]`);
const status = (page: Page, state: string, text = '') =>
  page.locator(`.saved[data-state=${state}]`, { hasText: text }).waitFor();

async function types(page: Page, name: string, text: string): Promise<void> {
  await (await typingPlace(field(page, name))).fill(text);
  await page.clock.fastForward(30_000);
}

/** Resolves once the next post has arrived. Its answer never comes. */
function nextPost(fate: 'stored' | 'lost'): Promise<void> {
  return new Promise((arrived) => {
    nextPosts.push(async (request) => {
      if (fate === 'stored') await app(request);
      arrived();
      return new Promise(() => {});
    });
  });
}

async function typesAndCloses(page: Page, name: string, text: string): Promise<void> {
  await (await typingPlace(field(page, name))).fill(text);
  await Promise.all([nextPost('stored'), page.close()]);
}

/** Chooses to stay each time the page asks, and lists the kinds of dialog. */
function dialogsOf(page: Page): { asked: string[] } {
  const reply = { asked: [] as string[] };
  page.on('dialog', (dialog) => {
    reply.asked.push(dialog.type());
    void dialog.dismiss();
  });
  return reply;
}

/** A dossier on a call that has a questionnaire. */
async function dossierWithQuestionnaire(lead: Visitor): Promise<string> {
  const editor = await office.get('/appels/nouveau?depuis=french-tech-2014');
  const said = (text: string) => ({ fr: text, en: text });
  const item = { kind: 'question', type: 'integer', required: true, key: '1', label: said('Adhérents') };
  const file = {
    ...JSON.parse(editor.root.querySelector('[name=file]')?.text ?? ''),
    effect: said('Une question de plus.'),
    questionnaire: { items: [item], rules: [], lastKey: 1 },
  };
  await office.post('/appels/nouveau', { act: 'publish', once: 'publish-2', file: JSON.stringify(file) });
  return openDraft(lead, 'Brestois', '29019');
}

test('each kind of draft is still there after its tab was closed', async () => {
  const lead = await territoryLead(world, 'Brestois', 'brestois@exemple.invalid');
  const assignment = (await addJury(world, [[2, 1]])).assignment(2, 1);
  const dossier = await dossierWithQuestionnaire(lead);
  const team = await world.enter('mandate/territory-lead');
  const place = await openPlaceCall(team, '/places', { prize: 'list', places: '1' });
  await office.post('/appels/brouillons', { act: 'erratum', kind: 'erratum', of: 'french-tech-2019' });
  const drafts: [Visitor, string, string][] = [
    [lea, form, 'asked'],
    [(await signUpFor(world, place, 7)).visitor, `${place}/candidature`, 'reply1'],
    [world.visitor(), review, 'reason-whole'],
    [lead, `${dossier}/dossier/questions/entrepreneurs`, 'text'],
    [lead, `${dossier}/dossier/questionnaire`, 'reply1'],
    [await world.enter(expertMandate(1)), `/expertise/${assignment}`, 'reason-C1'],
    [office, '/appels/brouillons/french-tech-2019/C1', 'name.fr'],
  ];
  for (const [who, path, name] of drafts) {
    const page = await opens(who, path);
    await types(page, name, 'À');
    await status(page, 'saved', autosaveWords.savedAt.fr(''));
    await page.route('**/*', (route) =>
      route.request().method() === 'POST' ? route.abort() : route.continue(),
    );
    await types(page, name, 'À moitié écr');
    await status(page, 'failed');
    const reopened = await page.context().newPage();
    await reopened.goto(page.url());
    await reopened.getByRole('button', { name: unsentWords.restore.fr }).waitFor();
    await reopened.close();
    await page.unrouteAll();
    await page.clock.fastForward(10_000);
    await status(page, 'saved', autosaveWords.savedAt.fr(''));
    assert.deepEqual((await who.get(path)).field(name).values, ['À moitié écr'], path);
    await Promise.all([nextPost('stored'), types(page, name, 'À moitié écrit')]);
    await typesAndCloses(page, name, 'Écrit à 100 % & relu');
    await page.context().close();
    assert.deepEqual((await who.get(path)).field(name).values, ['Écrit à 100 % & relu'], path);
  }
});

test('the last words of a form over 64 kB outlive its tab', { timeout: 120_000 }, async () => {
  for (const fate of [null, 'stored', 'lost'] as const) {
    const long = `${fate} ${'L’été à Sète. '.repeat(5000)}`;
    const page = await opens(lea, form);
    await types(page, 'description', long);
    await status(page, 'saved');
    if (fate) await Promise.all([nextPost(fate), types(page, 'description', `${long}Derniers`)]);
    await typesAndCloses(page, 'description', `${long}Derniers mots`);
    assert.ok((await lea.get(form)).field('description').values[0] === `${long}Derniers mots`, String(fate));
  }
});

test('a screen reader is told of the first save, of a failure and of its end only', async () => {
  const page = await opens(lea, form);
  const spoken: boolean[] = [];
  for (const [rank, state] of ['saved', 'saved', 'failed', 'saved', 'saved'].entries()) {
    await page.unrouteAll();
    if (state === 'failed') await page.route('**/*', (route) => route.abort());
    await types(page, 'title', `Titre ${rank}`);
    await status(page, state);
    spoken.push((await page.locator('.saved [role=status]').textContent()) !== '');
  }
  assert.deepEqual(spoken, [true, false, true, true, false]);
});

test('steady typing makes few entries in the journal, and leaving saves the rest without asking', async () => {
  const page = await opens(lea, form);
  const dialogs = dialogsOf(page);
  const saves = async () =>
    (await storedRows(world, 'journal.entry', { event: 'application.drafted' })).length;
  const before = await saves();
  // Otherwise the time that a slow host takes would add to the minute.
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 60_000);
  for (let word = 1; word <= 20; word += 1) {
    await field(page, 'description').fill(`${word} mots`);
    await page.clock.fastForward(3_000);
  }
  await page.clock.resume();
  await field(page, 'description').fill('Fin');
  await page.locator('footer a, .breadcrumb a, main nav a').first().click();
  await page.waitForURL((at) => at.pathname !== form);
  assert.ok((await saves()) - before <= 6, 'a minute of typing, with a pause after each of 20 words');
  assert.deepEqual([(await lea.get(form)).field('description').values, dialogs.asked], [['Fin'], []]);
});

test('what is typed during a slow save waits for its own pause', async () => {
  const page = await opens(lea, form);
  const sent: (string | null)[] = [];
  let release = () => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route('**/*', async (route) => {
    if (route.request().method() === 'POST') {
      sent.push(new URLSearchParams(route.request().postData() ?? '').get('description'));
      await released;
    }
    await route.continue();
  });
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 60_000);
  for (const text of ['Un', 'Deux']) {
    await field(page, 'description').fill(text);
    await page.clock.fastForward(3_000);
  }
  const answered = page.waitForEvent('requestfinished', (request) => request.method() === 'POST');
  release();
  await answered;
  await field(page, 'description').fill('Trois');
  await page.clock.fastForward(5_000);
  await page.clock.resume();
  await page.locator('.saved[data-state=saved]').waitFor();
  assert.deepEqual(sent, ['Un', 'Trois']);
});

test('a conditional question appears without the network, and takes its file in place', async () => {
  const page = await opens(lea, form);
  await page.context().setOffline(true);
  await field(page, 'reply13').selectOption('c14');
  assert.ok(await field(page, 'attachment.16').isVisible());
  await page
    .locator('[aria-live]', { hasText: conditionalWords.appeared.fr(1, 'Bail en Bretagne') })
    .waitFor();
  await page.context().setOffline(false);
  await field(page, 'title').fill('Toujours là');
  const choose = (name: string, buffer: Buffer) =>
    field(page, 'attachment.16').setInputFiles({ name, buffer, mimeType: 'application/octet-stream' });
  await choose('quotes.zip', sampleFiles.zip);
  await page.getByText(formWords.unpackArchive.fr).waitFor();
  await choose('pitch.odp', sampleFiles.odp);
  await page.getByRole('link', { name: 'pitch.odp' }).waitFor();
  assert.deepEqual(await axeViolations(page), []);
  await page.getByRole('button', { name: attachmentWords.remove.fr }).click();
  await page.getByText(attachmentWords.removed.fr('pitch.odp')).waitFor();
  assert.equal(await field(page, 'title').inputValue(), 'Toujours là');
});

test('another long form, and the side panel, ask only before typing would be lost', async () => {
  await apply(world, 2);
  const page = await opens(manager, '/financements/dossiers');
  const dialogs = dialogsOf(page);
  await page.locator('[data-panel-key]').first().click();
  const note = page.locator('.list-panel [name=note]');
  await page.locator('.list-panel details:has([name=note]) > summary').click();
  await note.fill('À rappeler');
  await page.keyboard.press('Escape');
  await page.locator('.list-panel [data-closes]').click();
  await page.locator('#list-panel-next').click();
  assert.deepEqual([dialogs.asked.splice(0).length, await note.inputValue()], [3, 'À rappeler']);
  await note.fill('');
  await page.keyboard.press('Escape');
  await note.waitFor({ state: 'detached' });

  await page.goto('/financements/appels/amorcage');
  await page.evaluate(`Turbo.visit('/financements/appels/amorcage/modification')`);
  await field(page, 'reason').fill('Une raison');
  await page.evaluate(`Turbo.visit('/mon-espace')`);
  for (const leave of ['history.back()', 'location.reload()'])
    await Promise.all([page.waitForEvent('dialog'), page.evaluate(`setTimeout(() => ${leave})`)]);
  assert.deepEqual(dialogs.asked.splice(0), ['confirm', 'confirm', 'beforeunload']);
  assert.equal(await field(page, 'reason').inputValue(), 'Une raison');
  await field(page, 'contact').fill('autre@cap.invalid');
  await field(page, 'contact').press('Enter');
  await page.waitForURL((at) => !at.pathname.endsWith('/modification'));
  assert.deepEqual(dialogs.asked, []);
});

test('without a network or a session, with two tabs or a closed call, the text stays and the person is told', async () => {
  const page = await opens(lea, form);
  const [context, dialogs] = [page.context(), dialogsOf(page)];
  const title = async () => (await lea.get(form)).field('title').values[0];
  await context.setOffline(true);
  await types(page, 'title', 'Sans réseau');
  await status(page, 'failed', backgroundWords.offline.fr);
  await Promise.all([page.waitForEvent('dialog'), page.evaluate(`Turbo.visit('/mon-espace')`)]);
  await context.setOffline(false);
  await status(page, 'saved');
  assert.deepEqual([await title(), dialogs.asked], ['Sans réseau', ['confirm']]);

  const cookies = await context.cookies();
  await context.clearCookies();
  await types(page, 'title', 'Sans session');
  await status(page, 'failed', backgroundWords.signIn.fr);
  await context.addCookies(cookies);
  await page.clock.fastForward(10_000);
  await status(page, 'saved');
  assert.equal(await title(), 'Sans session');

  await lea.send((await lea.get(form)).form(draftWords.save), { title: 'Autre onglet' });
  await types(page, 'title', 'Premier onglet');
  await status(page, 'failed', autosaveWords.conflict.fr);
  assert.deepEqual(
    [await title(), await field(page, 'title').inputValue()],
    ['Autre onglet', 'Premier onglet'],
  );
  await page.getByRole('button', { name: draftWords.save.fr }).click();
  await page.getByText(formWords.changedTitle.fr).first().waitFor();
  await page.getByRole('button', { name: draftWords.save.fr }).click();
  await page.getByText(draftWords.saved.fr).first().waitFor();

  world.at('2026-11-30T23:00:00Z');
  await types(page, 'title', 'Après la clôture');
  await status(page, 'warning', draftWords.savedTooLate.fr);
  assert.partialDeepStrictEqual(await storedRow(world, 'funding.draft'), {
    fields: { title: 'Après la clôture' },
  });
  assert.deepEqual(dialogs.asked, ['confirm']);
});
