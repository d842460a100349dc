import assert from 'node:assert/strict';
import { after, afterEach, test } from 'node:test';
import type { Page } from 'playwright-core';
import { exampleId } from '#kit/base/ids.ts';
import { startFaultyProxy } from '../harness/faulty-proxy.ts';
import { visitorAt } from '../harness/http-visitor.ts';
import { axeViolations, closeWindows, launchChromium } from './chromium.ts';
import { startApp } from './start-app.ts';
import { streetOf, wordsOf } from './walk.ts';
import { sitting } from './walk-council.ts';

// Pages come through a proxy that fails, over plain HTTP/1.1 at a name that is no secure context. The desks act directly.
const app = await startApp({ args: ['--demo'] });
const proxy = await startFaultyProxy({ host: 'localhost', port: Number(new URL(app.url).port) });
const browser = await launchChromium(['--host-resolver-rules=MAP hall.test 127.0.0.1', '--no-proxy-server']);
const complaints: string[] = [];
const street = streetOf(browser, `http://hall.test:${proxy.port}`, complaints);
after(async () => {
  await browser.close();
  await proxy.close();
  await app.stop();
});
afterEach(async () => {
  proxy.repair();
  await closeWindows(browser);
  assert.deepEqual(complaints.splice(0), []);
});

async function desk(mandate: string, path: string): Promise<(button: string) => Promise<void>> {
  const visitor = visitorAt(app.url);
  await visitor.post('/entrer-comme', { mandate: exampleId(`mandate/${mandate}`) });
  return async (button) => {
    const answer = await visitor.submit(await visitor.get(`${sitting}/${path}`), button);
    assert.equal(answer.status, 200);
  };
}

const secretariat = await desk('council-secretariat', 'secretariat');
const president = await desk('council-president', 'bureau');
await secretariat('Noter l’arrivée de tous les membres');
await president('Ouvrir la séance');
let present = 124;

/** One more member leaves; returns what the hall screen must then say. */
async function oneLeaves(): Promise<string> {
  await secretariat(`Départ du siège ${present}`);
  present -= 1;
  return `${present} présents sur 124`;
}

function alerted(page: Page, text: string): Promise<void> {
  return page.getByRole('alert').getByText(text).waitFor();
}

function quorumDecoration(page: Page): Promise<string> {
  return page.locator('.hall-quorum').evaluate((line) => getComputedStyle(line).textDecorationLine);
}

for (const fault of ['502', 'stall'] as const) {
  test(`after a ${fault}, the hall screen says that it is out of date, then catches up`, async () => {
    const hall = await street.passerBy();
    await hall.opens(`${sitting}/ecran`);
    await hall.reads(await oneLeaves());
    proxy.fail(fault);
    const missed = await oneLeaves();
    await alerted(hall.page, 'Connexion perdue');
    assert.equal(await quorumDecoration(hall.page), 'line-through');
    if (fault === '502') assert.deepEqual(await axeViolations(hall.page), []);
    proxy.repair();
    hall.page.setDefaultTimeout(60_000);
    await alerted(hall.page, 'Connexion rétablie');
    assert.match(await wordsOf(hall.page.locator('.hall-quorum')), new RegExp(missed));
    assert.equal(await quorumDecoration(hall.page), 'none');
  });
}

test('a refresh that fails while the stream works leaves the page in place, and is tried again', async () => {
  // A member's pages are fetched; a visitor's come in the stream.
  const hall = await street.atSeat(4);
  await hall.opens(`${sitting}/ecran`);
  await hall.page.evaluate('window.samePage = true');
  await hall.page.route(
    '**/ecran',
    (route) => route.fulfill({ status: 502, contentType: 'text/html', body: 'No' }),
    { times: 1 },
  );
  await hall.page.route('**/ecran', (route) => route.abort(), { times: 1 });
  const missed = await oneLeaves();
  await alerted(hall.page, 'Connexion perdue');
  await hall.reads(missed, 'Connexion rétablie');
  assert.equal(await hall.page.evaluate('window.samePage'), true);
});

for (const fault of ['cut', '502'] as const) {
  test(`the reload button during a ${fault} shows a waiting page, then the hall screen again`, async () => {
    // `localhost` is a secure context, as HTTPS is.
    const hall = await streetOf(browser, `http://localhost:${proxy.port}`, complaints).passerBy();
    await hall.opens(`${sitting}/ecran`);
    await hall.page.evaluate('navigator.serviceWorker.ready');
    proxy.fail(fault);
    await hall.page.reload();
    await hall.heading('Connexion perdue');
    assert.deepEqual(await axeViolations(hall.page), []);
    const missed = await oneLeaves();
    proxy.repair();
    await hall.reads(missed);
    await hall.reads(await oneLeaves());
  });
}

test('over plain HTTP, the reload button asks before it leaves a page whose connection is lost', async () => {
  const hall = await street.passerBy();
  await hall.opens(`${sitting}/ecran`);
  await hall.page.locator('.hall-quorum').click();
  proxy.fail('cut');
  await alerted(hall.page, 'Connexion perdue');
  const asked = hall.page.waitForEvent('dialog');
  await hall.page.evaluate('setTimeout(() => location.reload())');
  await (await asked).dismiss();
  proxy.repair();
  await alerted(hall.page, 'Connexion rétablie');
});

test('ten tabs follow the sitting, also after the first is closed', async () => {
  const first = await street.passerBy();
  await first.opens(`${sitting}/ecran`);
  assert.equal(await first.page.evaluate('isSecureContext'), false);
  const tabs: Page[] = [];
  for (let tab = 0; tab < 10; tab += 1) {
    const page = await first.page.context().newPage();
    await page.goto(`${sitting}/ecran`);
    tabs.push(page);
  }
  await first.page.close();
  const now = await oneLeaves();
  for (const page of tabs) await page.getByText(now).waitFor();
});

test('a visitor’s page comes in the stream, without a request', async () => {
  const hall = await street.passerBy();
  await hall.opens(`${sitting}/ecran`);
  // Once this has come, the stream is open.
  await hall.reads(await oneLeaves());
  await hall.page.route('**/ecran', (route) => route.abort());
  await hall.reads(await oneLeaves());
  await hall.reads(await oneLeaves());
  assert.equal(await quorumDecoration(hall.page), 'none');
});

test('during a cut, a ballot and a refresh keep the page, in a browser without shared workers too', async () => {
  await president('Ouvrir le point 1');
  await president('Mettre aux voix le point 1');
  const member = await street.atSeat(3);
  const { page } = member;
  await page.addInitScript('delete window.SharedWorker');
  await member.opens(`/en${sitting}/ma-place`);
  await page.getByRole('radio', { name: 'For', exact: true }).check();
  proxy.fail('cut');
  await alerted(page, 'Connection lost');
  await Promise.all([
    page.waitForEvent('requestfailed', (request) => request.url().endsWith('/ma-place')),
    page.getByRole('link', { name: 'Refresh' }).first().click(),
  ]);
  const f5 = `dispatchEvent(new KeyboardEvent('keydown', { key: 'F5', cancelable: true }))`;
  assert.equal(await page.evaluate(f5), false, 'the reload key is held back');
  proxy.fail('502');
  await member.presses('Vote');
  await alerted(page, 'Your submission was not confirmed');
  assert.deepEqual(await axeViolations(page), []);
  proxy.repair();
  await alerted(page, 'Connection restored');
  assert.equal(await page.evaluate(f5), true);
  await member.presses('Vote');
  await member.reads('Your vote is recorded');
  assert.equal(await page.getByText('Your submission was not confirmed').count(), 0);
});
