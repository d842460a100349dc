import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import type { Page } from 'playwright-core';
import { exampleId } from '#kit/base/ids.ts';
import { frameWords } from '#kit/http/messages.ts';
import { editWords } from '#register/editing/messages.ts';
import { submissionWords } from '#register/submissions/messages.ts';
import { launchChromium } from './chromium.ts';
import { startScreenReader } from './screen-reader.ts';
import { startPeople } from './start-people.ts';

const app = await startPeople();
const browser = await launchChromium();
after(() => browser.close().then(app.stop));

const formPath = '/territoire/ajouter-mon-entreprise';
const send = (page: Page): Promise<void> =>
  page.locator('main form[method=post] button').last().press('Enter');
const hasFocus = (page: Page, selector: string): Promise<void> => page.locator(`${selector}:focus`).waitFor();

/** A blank name passes the browser's own checks, and is refused by the server. */
async function fillIn(page: Page, name: string): Promise<void> {
  await page.locator('#f-name').fill(name);
  await page.locator('#f-author').fill('Inès Morel');
  await page.locator('main input[type=email]').last().fill('ines@lezia.invalid');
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
  await reader.says(`heading, ${frameWords.accessibility.fr}, level 1`);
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
