import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Locator } from 'playwright-core';
import { exampleId } from '#kit/base/ids.ts';
import { launchChromium } from '../browser/chromium.ts';
import { startPeople } from '../browser/start-people.ts';
import { until } from '../crash/restart-under-traffic.ts';

test('the grid saves pasted rows and an edited cell, and shows them after a reload', async (t) => {
  const app = await startPeople();
  t.after(app.stop);
  const browser = await launchChromium();
  t.after(() => browser.close());
  const page = await browser.newPage({
    viewport: { width: 1440, height: 900 },
    permissions: ['clipboard-read', 'clipboard-write'],
  });
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(error.message));
  const name = (row: number): Locator => page.locator(`.ag-row[row-index="${row}"] [col-id=name]`);
  const isPublished = async (text: string): Promise<boolean> =>
    (await (await fetch(`${app.url}/acteurs`)).text()).includes(text);
  await page.request.post(`${app.url}/entrer-comme`, {
    form: { mandate: exampleId('mandate/territory-lead') },
  });
  await page.goto(`${app.url}/territoire/acteurs`);

  await name(0).click();
  await page.evaluate(() => navigator.clipboard.writeText('Algolab\tPME\r\nBioxa\tStart-up\r\n'));
  await page.keyboard.press('Control+v');
  await until(() => isPublished('Bioxa'));
  await page.reload();
  await name(1).getByText('Bioxa').waitFor();
  await name(1).dblclick();
  await page.locator('.ag-cell-inline-editing input').fill('Cobalt');
  await page.keyboard.press('Enter');
  await until(() => isPublished('Cobalt'));

  await page.reload();
  await name(1).getByText('Cobalt').waitFor();
  assert.deepEqual(await page.locator('[col-id=name] bdi').allTextContents(), ['Algolab', 'Cobalt', '']);
  assert.deepEqual(errors, []);
});
