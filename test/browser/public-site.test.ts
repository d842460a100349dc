import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { after, test } from 'node:test';
import { axeViolations, launchChromium } from './chromium.ts';
import { startApp } from './start-app.ts';

// The public site on a visitor's phone, and inside another site.
const [app, browser] = await Promise.all([startApp(), launchChromium()]);
after(async () => {
  await browser.close();
  await app.stop();
});
const phone = { width: 390, height: 844 };

test('on a phone the header is one line, companies come early, and filters open without scripts', async () => {
  const page = await browser.newPage({ viewport: phone, javaScriptEnabled: false });
  await page.goto(`${app.url}/en/acteurs`);
  assert.ok(((await page.locator('.site-header-bar').boundingBox())?.height ?? 99) <= 56);
  const boxes = await Promise.all((await page.locator('.actor-card').all()).map((one) => one.boundingBox()));
  assert.ok((boxes[0]?.y ?? 999) <= 380, `the first company starts at ${boxes[0]?.y}`);
  assert.ok(boxes.every((box) => box && box.height <= 140));
  await page.locator('.filter-bar summary', { hasText: /^Type$/ }).click();
  await page.getByLabel(/^Investor/).check();
  await page.getByRole('button', { name: 'Filter', exact: true }).click();
  await page.waitForURL(/kind=investor/);
  await page.locator('.sort-menu summary').click();
  await page.getByRole('link', { name: 'town', exact: true }).click();
  await page.waitForURL(/kind=investor&sort=commune/);
  await page.close();
});

test('on a wide screen the header is one row, and a row of the list and its town mark each other', async () => {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.goto(`${app.url}/acteurs`);
  assert.ok(((await page.locator('.site-header-bar').boundingBox())?.height ?? 99) <= 64);
  await page.locator('.actor-card h3 a').first().focus();
  await page.locator('.map-card', { hasText: 'Lumivane' }).waitFor();
  assert.deepEqual(await axeViolations(page), []);
  const town = page.locator('.map-pane a[data-towns~="38185"]');
  await town.focus();
  assert.ok((await page.locator('.actor-card[data-pointed]').count()) > 1);
  await town.press('Enter');
  await page.waitForURL(/commune=38185/);
  await page.close();
});

test('the first champion is on a phone’s first screen, and the home page passes axe', async () => {
  const page = await browser.newPage({ viewport: phone });
  for (const [path, colorScheme] of [
    ['/', 'light'],
    ['/en', 'dark'],
  ] as const) {
    await page.emulateMedia({ colorScheme });
    await page.goto(app.url + path);
    const box = await page.locator('[data-kind=champions] .logo-row').first().boundingBox();
    assert.ok(box && box.y + box.height <= phone.height, `the first champion is at ${box?.y}`);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
    assert.deepEqual(await axeViolations(page), []);
  }
  await page.close();
});

/** What WordPress does with an oEmbed answer from a site that it does not know, and with the frame's messages. */
function asWordPress(html: string): string {
  const frame = /<iframe.*<\/iframe>/.exec(html)?.[0].replace(' loading="lazy"', '') ?? '';
  const sandboxed = frame.replace(
    /src="([^"]+)"/,
    'sandbox="allow-scripts" style="position:absolute;clip:rect(1px,1px,1px,1px);visibility:hidden" src="$1#?secret=a1b2"',
  );
  return `${sandboxed}<script>addEventListener('message', ({ data }) => {
    if (data.secret !== 'a1b2') return;
    document.querySelector('iframe').removeAttribute('style');
    if (data.message === 'height') document.querySelector('iframe').height = data.value;
    if (data.message === 'link') location.href = data.value;
  })</script>`;
}

for (const host of ['any site', 'WordPress'])
  test(`in ${host}, the directory is searched in place and takes the height of its content`, async () => {
    const { html } = await (await fetch(`${app.url}/oembed?url=${app.url}/acteurs`)).json();
    const server = createServer((_request, response) => {
      const body = host === 'WordPress' ? asWordPress(html) : html;
      response.setHeader('content-type', 'text/html; charset=utf-8').end(`<!doctype html>${body}`);
    });
    await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
    const page = await browser.newPage({ colorScheme: 'dark' });
    try {
      await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
      const frame = page.frameLocator('iframe');
      await page.waitForFunction(() => Number(document.querySelector('iframe')?.height) > 1000);
      assert.equal(await frame.locator('.cards').evaluate((one) => getComputedStyle(one).display), 'grid');
      assert.equal(
        await frame.locator('body').evaluate((one) => getComputedStyle(one).color),
        'rgb(18, 35, 43)',
      );
      const layers = frame
        .locator('body')
        .evaluate(() => fetch('/acteurs/carte/couches').then((one) => one.status));
      assert.equal(await layers, 200);
      await frame.locator('#q').fill('lumivane');
      await frame.locator('#q').press('Enter');
      await page.waitForFunction(() => Number(document.querySelector('iframe')?.height) < 1000);
      assert.equal(await frame.locator('.actor-card').count(), 1);
      assert.ok(
        await frame.locator('img.logo').evaluate((one: HTMLImageElement) => one.decode().then(() => true)),
      );
      const opened = host === 'WordPress' ? page : page.waitForEvent('popup');
      await frame.getByRole('link', { name: /^Lumivane/ }).click();
      await (await opened).waitForURL(/\/acteurs\/lumivane/);
    } finally {
      await page.close();
      server.close();
    }
  });

test('the open menu and the open filters pass axe', async () => {
  const page = await browser.newPage({ viewport: phone, colorScheme: 'dark' });
  for (const button of [
    '.menu-button',
    '.filter-bar summary >> nth=0',
    '.filter-bar .menu:last-child > summary',
  ]) {
    await page.goto(`${app.url}/acteurs`);
    await page.locator(button).click();
    assert.deepEqual(await axeViolations(page), []);
  }
  await page.close();
});

test('on a phone the first champion is on the first screen, and the filters take one line until opened', async () => {
  const page = await browser.newPage({ viewport: phone, javaScriptEnabled: false });
  await page.goto(`${app.url}/champions`);
  const name = await page.locator('.champion h3').first().boundingBox();
  assert.ok(name && name.y + name.height <= phone.height, `the first champion's name is at ${name?.y}`);
  assert.ok(((await page.locator('.showcase-search').boundingBox())?.height ?? 99) <= 48);
  await page.locator('.showcase-search summary').click();
  await page.getByRole('main').getByRole('searchbox').fill('lumivane');
  await page.keyboard.press('Enter');
  await page.waitForURL(/q=lumivane/);
  assert.equal(await page.locator('.champion').count(), 1);
  await page.close();
});
