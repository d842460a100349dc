import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { exampleId } from '#kit/base/ids.ts';
import { editorWords as w } from '#site/core/editor.messages.ts';
import { axeViolations, launchChromium } from './chromium.ts';
import { startApp } from './start-app.ts';

const [app, browser] = await Promise.all([startApp(), launchChromium()]);
after(async () => {
  await browser.close();
  await app.stop();
});

async function openEditor(options = {}) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, ...options });
  await page.request.post(`${app.url}/entrer-comme`, {
    form: { mandate: exampleId('mandate/territory-lead') },
  });
  await page.goto(`${app.url}/territoire/pages`);
  return page;
}

test('sections move by pointer and by keyboard, beside a preview of two widths and languages', async () => {
  const page = await openEditor();
  const row = (position: number) => page.locator(`[data-position="${position}"]`);
  const id = await row(1).getAttribute('data-part');
  const isAt = (position: number) =>
    row(position)
      .and(page.locator(`[data-part="${id}"]`))
      .waitFor();
  await row(1).locator('[data-icon=grip]').dragTo(row(4));
  await isAt(4);
  await row(4).locator('[value=up]').focus();
  for (const position of [3, 2]) {
    await page.keyboard.press('Enter');
    await row(position).locator('[value=up]:focus').waitFor();
    await isAt(position);
  }
  const preview = page.frameLocator('.site-preview iframe');
  await preview.locator(`.previewed[data-section="${id}"]`).waitFor();
  await page.locator('[data-part=partners] .badge').waitFor();
  await page.locator('[data-phone]').click();
  await page.locator('[data-address^="/en/"]').click();
  assert.equal(await preview.locator('html[lang=en]').evaluate(() => innerWidth), 390);
  await row(2).locator('.outline-name').click();
  await page.locator('.outline-form').waitFor();
  await preview.locator('html[lang=en] .previewed').waitFor();
  assert.deepEqual(await axeViolations(page), []);
  await page.close();
});

test('without scripts, on a narrow screen, the forms work and the preview is a link', async () => {
  const page = await openEditor({ javaScriptEnabled: false, viewport: { width: 320, height: 700 } });
  assert.equal(await page.locator('.site-preview iframe').isVisible(), false);
  await page.getByRole('link', { name: w.addSection.fr }).click();
  await page.locator('a[href$="/ajouter/text"]').click();
  await page.locator('[name=textFr]').fill('Sans script');
  await page.getByRole('button', { name: w.save.fr }).click();
  await page.waitForURL(/section=/);
  assert.equal((await page.screenshot({ fullPage: true })).readUInt32BE(16), 320);
  await page.goto(app.url + (await page.locator('.site-preview a').getAttribute('href')));
  await page.getByText('Sans script').waitFor();
  await page.close();
});
