import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { launchChromium } from './chromium.ts';
import { startPeople } from './start-people.ts';

const app = await startPeople();
const browser = await launchChromium();
after(() => browser.close().then(app.stop));

test('without scripts, the browser sends an address that is pasted with its name', async () => {
  const page = await browser.newPage({ javaScriptEnabled: false });
  await page.goto(`${app.url}/connexion`);
  const field = page.locator('main [name=email]');
  await field.fill('"Lenoir, Sara" <sara@exemple.invalid>;');
  const answered = page.waitForResponse((response) => response.request().method() === 'POST');
  await field.press('Enter');
  assert.equal((await answered).status(), 303);
});
