import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import type { Page } from 'playwright-core';
import { exampleId } from '#kit/base/ids.ts';
import { pickerWords } from '#kit/forms/messages.ts';
import { frameWords } from '#kit/http/messages.ts';
import { jobsOf } from '#kit/jobs/job-list.ts';
import { jobCookieName, jobsPath } from '#kit/jobs/job-request.ts';
import { jobWords } from '#kit/jobs/messages.ts';
import { listWords, selectedCount } from '#kit/lists/messages.ts';
import { editWords } from '#register/actors/actors/editing.messages.ts';
import { keyPauseMs } from '#register/actors/matching/key-pause.island.ts';
import { inboxPath } from '#register/directory/inbox/decision.rules.ts';
import { inboxWords, originNames, verdictNames } from '#register/directory/inbox/messages.ts';
import { submissionWords } from '#register/for-companies/submissions/messages.ts';
import { statementWords } from '#site/legal/accessibility.messages.ts';
import { axeViolations, launchChromium } from './chromium.ts';
import { assertFocusInView, tabInView, zoomed } from './focus-in-view.ts';
import { startScreenReader } from './screen-reader.ts';
import { startPeople } from './start-people.ts';

const app = await startPeople();
const browser = await launchChromium();
after(() => browser.close().then(app.stop));

const formPath = '/territoire/ajouter-mon-entreprise';
const send = (page: Page): Promise<void> =>
  page.locator('main form[method=post] button').last().press('Enter');
const hasFocus = (page: Page, selector: string): Promise<void> => page.locator(`${selector}:focus`).waitFor();

/** A blank name is refused by the server. */
async function fillIn(page: Page, name: string): Promise<void> {
  await page.locator('#f-name').fill(name);
  await page.locator('#f-author').fill('Inès Morel');
  await page.locator('main input[inputmode=email]').last().fill('ines@lezia.invalid');
  await page.locator('#f-kind').selectOption('startup');
}

test('a screen reader is told of a new page, of errors and of a success', async () => {
  const page = await browser.newPage();
  await page.goto(`${app.url}/acteurs`);
  const reader = await startScreenReader(page);
  assert.equal(await page.locator(':focus').count(), 0, 'a first load leaves the focus alone');

  const title = editWords.addMine.fr;
  await page.getByRole('link', { name: title }).first().press('Enter');
  await reader.says(`heading, ${title}, level 1`, `polite: ${title} · `);

  await fillIn(page, ' ');
  await send(page);
  await reader.says(`alert, ${frameWords.faultsTitle.fr}`, `polite: ${frameWords.errorPrefix.fr} ${title}`);
  await page.locator('.error-summary a').first().press('Enter');
  await reader.says(/^textbox, .*, invalid/);
  await hasFocus(page, '#f-name');
  assert.equal(await page.locator('#f-author').inputValue(), 'Inès Morel');

  await fillIn(page, 'Lezia');
  await send(page);
  await reader.says(`status, ${submissionWords.sent.fr}`);
  await hasFocus(page, '.notice');

  await page.locator('footer a[href="/accessibilite"]').press('Enter');
  await reader.says(`heading, ${statementWords.title.fr}, level 1`);
  await page.goBack();
  await reader.says(`heading, ${title}, level 1`, `polite: ${title} · `);

  await page.locator('main').evaluate((main) => {
    main.insertAdjacentHTML('beforeend', '<a id="to-anchor" href="/acteurs#main">Voir</a>');
  });
  await page.locator('#to-anchor').press('Enter');
  await page.waitForURL(/acteurs#main/);
  await hasFocus(page, '#main');
  await reader.says(/^polite: /);

  const search = page.locator('main input[name=q]').first();
  await search.evaluate((input) => input.closest('form')?.setAttribute('data-keep-focus', ''));
  await search.fill('lezia');
  await search.press('Enter');
  await page.locator('main form:not([data-keep-focus]) input[name=q]:focus').waitFor();
  assert.deepEqual(
    (await reader.spoken()).filter((phrase) => phrase.startsWith('heading')),
    [],
  );

  await page.request.post(`${app.url}/entrer-comme`, {
    form: { mandate: exampleId('mandate/territory-lead') },
  });
  await page.goto(`${app.url}/mon-espace`);
  const signedIn = await startScreenReader(page);
  await page
    .locator('form[action="/sortie"]')
    .first()
    .evaluate((form: HTMLFormElement) => form.requestSubmit());
  await signedIn.says(`status, ${frameWords.signedOut.fr}`);
});

test('without scripts, the errors and the confirmation take the focus', async () => {
  const page = await browser.newPage({ javaScriptEnabled: false });
  await page.goto(app.url + formPath);
  await fillIn(page, ' ');
  await send(page);
  await hasFocus(page, '.error-summary');
  assert.match(await page.title(), /^Erreur\s: /);
  await page.locator('.error-summary a').first().press('Enter');
  await hasFocus(page, '#f-name');
  await fillIn(page, 'Thau Aqua');
  await send(page);
  await hasFocus(page, '.notice[data-kind=success]');
});

test('a job’s progress changes in place; without scripts, the link that stops it comes first', async () => {
  const cookie = { name: jobCookieName, value: crypto.randomUUID(), url: app.url };
  const route = { method: 'POST', job: true };
  const job = jobsOf(app.parts.live).start({ route, browser: cookie.value, session: null });
  const plain = await browser.newPage({ javaScriptEnabled: false });
  const page = await browser.newPage();
  for (const one of [plain, page]) await one.context().addCookies([cookie]);
  const address = `${app.url}${jobsPath}/${job.id}`;
  const markup = await (await plain.request.get(address)).text();
  assert.match(markup, /<body[^>]*><noscript><a class="skip" href="[^"]*manuel=1">/);
  await plain.close();

  await page.goto(address);
  const stop = page.getByRole('link', { name: jobWords.stopRefreshing.fr });
  await stop.focus();
  job.reported = { phase: 'writing', done: 1, total: 4 };
  await page.locator('progress[value="25"]').waitFor();
  await page.getByRole('status').getByText(jobWords.percent.fr(25)).waitFor();
  await stop.and(page.locator(':focus')).waitFor();
  job.end('failed');
  await page.getByRole('heading', { name: jobWords.goneTitle.fr }).waitFor();
  jobsOf(app.parts.live).remove(job.id);
  await page.close();
});

test('the browser’s refusal of a half-typed date is said', async () => {
  const page = await browser.newPage();
  await page.goto(app.url + formPath);
  const reader = await startScreenReader(page);
  await page.locator('#f-name').evaluate((field) => field.setAttribute('type', 'date'));
  await page.locator('#f-name').pressSequentially('12');
  await send(page);
  const message = await page
    .locator('#f-name')
    .evaluate((field: HTMLInputElement) => field.validationMessage);
  assert.notEqual(message, '');
  await reader.says(`polite: ${message}`);
  await page.close();
});

test('at 400 % the directory’s introduction is whole, and forced colours mark one tab', async () => {
  const lead = await asLead('/mon-espace');
  await lead.request.post('/acteurs/nouveau', {
    form: { name: 'Algolab', kind: 'startup', commune: 'Sète' },
  });
  await lead.close();
  const page = await browser.newPage({ viewport: { width: 320, height: 256 }, forcedColors: 'active' });
  await page.goto(`${app.url}/acteurs`);
  assert.ok(await page.locator('.lead').evaluate((lead) => lead.scrollHeight <= lead.clientHeight + 1));
  const lineOf = (tab: string): Promise<string> =>
    page
      .locator(`.view-switch ${tab}`)
      .first()
      .evaluate((one) => getComputedStyle(one).borderBlockEndWidth);
  assert.notEqual(await lineOf('[aria-current]'), await lineOf('a:not([aria-current])'));
  await page.close();
});

async function asLead(path: string): Promise<Page> {
  const page = await browser.newPage({ baseURL: app.url, viewport: zoomed });
  page.setDefaultTimeout(15_000);
  await page.request.post('/entrer-comme', { form: { mandate: exampleId('mandate/territory-lead') } });
  await page.goto(path);
  return page;
}

test('the inbox names each item, covers no button, and merges only after a confirmation', async () => {
  const page = await asLead('/mon-espace');
  for (const name of ['Bioxa', 'Bioxa SAS'])
    await page.request.post('/acteurs/nouveau', {
      form: { name, kind: 'startup', commune: 'Sète', distinct: 'yes' },
    });
  // The virtual reader takes a narrow window's panel for hidden, like the page around it.
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto(inboxPath);
  const reader = await startScreenReader(page);
  let posts = 0;
  page.on('request', (request) => request.method() === 'POST' && posts++);
  // The two requests come from the tests above.
  const [first, second, pair] = await page.locator('.list-name > div').allTextContents();
  assert.ok(first && second && pair);
  const moves = async (key: string, ...said: string[]) => {
    await page.locator('[aria-busy=true]').waitFor({ state: 'detached' });
    await page.keyboard.press(key);
    await reader.says(...said);
  };
  await moves('j', `heading, ${first}`);
  await moves('j', `polite: ${second}, ${listWords.covers.fr('2', '3')}`);
  await moves('k', `heading, ${first}`);

  // Keys that come as soon as the next item is drawn, and a key that stays down, decide nothing.
  await page.evaluate(() => {
    const tap = (key: string) =>
      document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
    document.addEventListener('turbo:load', () => setTimeout(() => ['a', 'r'].map(tap)), { once: true });
  });
  await page.keyboard.down('a');
  const accepted = (name: string) => inboxWords.done.fr(verdictNames.accepted.fr, name);
  await reader.says(
    `heading, ${second}`,
    `polite: ${accepted(first)}`,
    inboxWords.nowOpen.fr(second, originNames.ajouts.fr),
  );
  await hasFocus(page, '#list-panel-title');
  await page.waitForTimeout(keyPauseMs);
  await page.keyboard.down('a');
  await page.keyboard.up('a');
  await page.setViewportSize(zoomed);
  assert.ok(
    await page
      .locator('body > [aria-live]')
      .evaluate((one) => one.checkVisibility({ visibilityProperty: true })),
  );
  await tabInView(page, '[data-inbox=verdict] [value=refuse]');
  const [panel, notice] = await Promise.all(
    ['.list-panel', '.inbox > .notice'].map((one) => page.locator(one).boundingBox()),
  );
  assert.ok(panel && notice && panel.y + panel.height <= notice.y + 1, 'the panel ends above the notice');
  assert.equal(posts, 1);
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.locator('#list-panel-title').focus();

  await moves('a', accepted(second), inboxWords.nowOpen.fr(pair, originNames.doublons.fr));
  await page.waitForTimeout(keyPauseMs);
  const dialog = page.getByRole('alertdialog', { name: /Bioxa.*Bioxa/ });
  for (const leave of ['Enter', 'Escape']) {
    await page.keyboard.press('a');
    await dialog.waitFor();
    await reader.says(/^alertdialog, .*Bioxa SAS/);
    for (const key of ['a', 'r', leave]) await page.keyboard.press(key);
    await dialog.waitFor({ state: 'hidden' });
  }
  assert.equal(posts, 2);
  await page.getByRole('button', { name: inboxWords.accept.fr, exact: true }).click();
  assert.deepEqual(await axeViolations(page), []);
  await dialog.getByRole('button', { name: inboxWords.merge.fr }).click();
  await reader.says(`status, ${accepted(pair)}`);
  assert.equal(posts, 3);
  await page.close();
});

test('a list says how many rows are ticked and when a menu has no match; no bar covers the focus', async () => {
  const page = await asLead(`${inboxPath}?vue=traites`);
  const reader = await startScreenReader(page);
  const boxes = page.locator('tbody [name=ligne]');
  await boxes.first().press('Space');
  await reader.says(`polite: ${selectedCount.fr(1)}`);
  await assertFocusInView(page);
  await tabInView(page, '.list-selection [type=reset]');
  await page.locator('#list-all').press('Space');
  await reader.says(`polite: ${selectedCount.fr(3)}`);
  await page.getByRole('button', { name: listWords.clearSelection.fr }).press('Enter');
  await reader.says(`polite: ${selectedCount.fr(0)}`);

  await page.setViewportSize({ width: 1440, height: 900 });
  await page.locator('#edit-origine').press('Enter');
  const search = page.locator('.list-editor .menu-search');
  await search.fill('zzz');
  await reader.says(`polite: ${pickerWords.fr.found(0)}`);
  await page.locator('.list-editor .no-match').waitFor();
  await search.fill(originNames.doublons.fr);
  await reader.says(`polite: ${pickerWords.fr.found(1)}`);
  assert.equal(await page.locator('.no-match').count(), 0);
  await page.close();
});

test('the sticky button of an import covers no field, even without the room that the style sheet leaves', async () => {
  const page = await asLead('/acteurs/imports/nouveau');
  await page.setViewportSize({ width: 640, height: 480 });
  const buffer = Buffer.from('Nom;Ville;Type;Site\nCorolle;Sète;PME;\nhttps://projet.invalid;Mèze;PME;\n');
  await page.locator('main [type=file]').setInputFiles({ name: 'liste.csv', mimeType: 'text/csv', buffer });
  await page.locator('main form:has([type=file]) .form-actions button').first().click();
  for (const form of ['.import-form', '[data-import=preview]']) {
    const button = `${form} > .form-actions > button:last-of-type`;
    await page.locator(button).waitFor();
    await page.waitForLoadState();
    await page.locator('[aria-busy=true]').waitFor({ state: 'detached' });
    await page.evaluate(() => document.documentElement.style.setProperty('scroll-padding', '0'));
    await page.locator('main').focus();
    await tabInView(page, button);
    if (form === '.import-form') await page.keyboard.press('Enter');
  }
  await page.close();
});
