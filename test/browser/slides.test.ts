import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { papersWords } from '#council/papers/messages.ts';
import { exampleId } from '#kit/base/ids.ts';
import { noteWords } from '#label/candidature/council-note/messages.ts';
import { convene, draftSitting } from '../harness/convocation-steps.ts';
import { visitorAt } from '../harness/http-visitor.ts';
import type { Visitor } from '../harness/visitor.ts';
import { axeViolations, launchChromium } from './chromium.ts';
import { startApp } from './start-app.ts';

const app = await startApp();
const browser = await launchChromium();
after(async () => {
  await browser.close();
  await app.stop();
});

async function enter(mandate: string): Promise<Visitor> {
  const visitor = visitorAt(app.url);
  await visitor.post('/entrer-comme', { mandate: exampleId(mandate) });
  return visitor;
}

test('each slide fits the hall screen and a phone’s width, and a key leads to the next', async () => {
  const lead = await enter('mandate/territory-lead');
  const clerk = await enter('mandate/council-secretariat');
  const note = `/candidatures/digital-grenoble-repetition/dossier/notes/${exampleId('council-note')}`;
  await lead.send((await lead.get(note)).form(noteWords.send), {});
  const base = await draftSitting(clerk, { day: '2035-12-10' });
  await clerk.send((await clerk.get(`${base}/preparation`)).form(papersWords.add), {});
  await convene(clerk, base);

  const page = await browser.newPage();
  await page.goto(`${app.url}${base}/points/1/diapositives/1`);
  const count = Number((await page.locator('.slide-foot nav span').textContent())?.split('/')[1]);
  assert.ok(count >= 6);
  for (let number = 1; number <= count; number++) {
    await page.getByText(`${number} / ${count}`, { exact: true }).waitFor();
    await page.setViewportSize({ width: 320, height: 720 });
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 320, `slide ${number}`);
    await page.setViewportSize({ width: 1280, height: 720 });
    assert.equal(await page.evaluate(() => document.documentElement.scrollHeight), 720, `slide ${number}`);
    assert.deepEqual(await axeViolations(page), []);
    await page.keyboard.press('PageDown');
  }
});
