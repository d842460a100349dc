// Plays Turbo's events in the orders that browsers send them.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { launchChromium } from './chromium.ts';
import { startPeople } from './start-people.ts';

const app = await startPeople();
const browser = await launchChromium();
after(() => browser.close().then(app.stop));

/** Answers, for each `before-visit`, whether the visit may go on. */
async function visitsAfter(names: readonly string[]): Promise<boolean[]> {
  const page = await browser.newPage();
  await page.goto(`${app.url}/connexion`);
  await page.waitForFunction('window.Turbo');
  return page.evaluate((names) => {
    const form = document.querySelector('main form[method=post]') as HTMLFormElement;
    const fetchResponse = { location: new URL(location.href), response: new Response('') };
    const detail = { fetchResponse, url: location.href, success: true };
    return names.flatMap((name) => {
      const event = new CustomEvent(`turbo:${name}`, { detail, bubbles: true, cancelable: true });
      const goesOn = form.dispatchEvent(event);
      return name === 'before-visit' ? [goesOn] : [];
    });
  }, names);
}

test('two answers at one address are both drawn when each visit begins before its form ends', async () => {
  const inWebKit = ['submit-start', 'before-fetch-response', 'before-visit', 'submit-end'];
  assert.deepEqual(await visitsAfter([...inWebKit, ...inWebKit]), [true, true]);
});

test('an answer is dropped when another form has left meanwhile', async () => {
  const answered = ['submit-start', 'before-fetch-response', 'submit-end'];
  assert.deepEqual(await visitsAfter([...answered, 'submit-start', 'before-visit']), [false]);
});
