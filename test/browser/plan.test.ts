// The plan's tables in a browser: cells saved when they are left, the keyboard, a refusal and a colleague's change.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import type { Page } from 'playwright-core';
import { exampleId } from '#kit/base/ids.ts';
import { axeViolations, launchChromium } from './chromium.ts';
import { startApp } from './start-app.ts';

const app = await startApp();
const browser = await launchChromium();
const address = `${app.url}/candidatures/digital-grenoble-repetition/dossier/plan`;
after(() => browser.close().then(app.stop));

async function open(mandate: string): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  page.setDefaultTimeout(20_000);
  const form = { mandate: exampleId(`mandate/${mandate}`) };
  await page.request.post(`${app.url}/entrer-comme`, { form, headers: { origin: app.url }, maxRedirects: 0 });
  await page.goto(address);
  return page;
}

test('a row is typed by keyboard, each cell is saved when it is left, and nothing typed is lost', async () => {
  const page = await open('territory-lead');
  const cell = (name: string) => page.getByRole('textbox', { name, exact: true });
  const costs = (text: RegExp) =>
    page
      .getByRole('row', { name: /^Dépenses/ })
      .filter({ hasText: text })
      .waitFor();
  await cell('Nouvelle action, Action').focus();
  await page.keyboard.type('Totem');
  for (const text of ['La Ville', '', '', '120 k€', '30 000']) {
    await page.keyboard.press('Tab');
    await page.keyboard.type(text);
  }
  await page.keyboard.press('Enter');
  await costs(/150\s000/);
  assert.equal(await cell('Totem, Pilote').inputValue(), 'La Ville');
  assert.equal(await cell('Nouvelle action, Action').inputValue(), '');

  await cell('Nouvelle action, Action').focus();
  for (const text of ['Salon', '', '2028', '2027']) {
    await page.keyboard.type(text);
    await page.keyboard.press('Tab');
  }
  await page.locator('.plan-faults p', { hasText: /début/ }).waitFor();
  await cell('Salon, Début').fill('2026');
  await page.keyboard.press('Shift+Tab');
  await page.locator('.plan-faults p').waitFor({ state: 'detached' });

  const colleague = await open('territory-editor');
  const lead = await cell('Totem, Pilote').getAttribute('name');
  await colleague.locator(`[name="${lead}"]`).fill('Le Port');
  await Promise.all([colleague.waitForResponse(address), colleague.keyboard.press('Enter')]);
  await cell('Totem, Pilote').fill('La Région');
  await page.keyboard.press('ArrowDown');
  await page
    .getByText(/Le Port.*dans cette case/)
    .first()
    .waitFor();
  assert.equal(await cell('Totem, Pilote').inputValue(), 'La Région');

  await cell('Totem, Total').fill('12 $');
  await page.keyboard.press('Tab');
  await page
    .getByText(/ne lit pas/)
    .first()
    .waitFor();
  assert.deepEqual(await axeViolations(page), []);
  await cell('Totem, Total').press('Escape');
  await cell('Totem, Pilote').press('Enter');
  await page.locator('.plan-faults p').first().waitFor({ state: 'detached' });

  await cell('Totem, Total').fill('200 k€');
  await page.getByRole('link', { name: 'Détails, Totem' }).click();
  await page.getByRole('heading', { name: 'Modifier l’action' }).waitFor();
  assert.equal(await page.locator('[name=lead]').inputValue(), 'La Région');
  assert.match(await page.locator('[name=total]').inputValue(), /^50\s000$/);
});
