// An empty instance, and a company's people who use it on a phone. Each page that they reach is checked.
import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { after } from 'node:test';
import { getRequestListener } from '@hono/node-server';
import type { Locator } from 'playwright-core';
import { createApp } from '#app/app.ts';
import { companyWords } from '#company/core/messages.ts';
import { signInWords } from '#people/core/messages.ts';
import { outbox } from '../harness/stored.ts';
import { openForServing } from '../harness/test-database.ts';
import type { Wording } from '../harness/wording.ts';
import { worldOn } from '../harness/world.ts';
import { axeViolations, launchChromium, shoot } from './chromium.ts';
import { streetOf, type Walker } from './walk.ts';

const source = await openForServing();
const server = createServer();
await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
export const url = `http://localhost:${(server.address() as AddressInfo).port}`;
export const world = worldOn(source, { example: false, sandbox: false, publicUrl: url });
// With `smtp`, messages wait in the outbox, where the test reads them: nothing here sends them.
server.on('request', getRequestListener(createApp({ ...world.parts, demo: false, smtp: true })));
const browser = await launchChromium();
export const complaints: string[] = [];
const street = streetOf(browser, url, complaints);
after(async () => {
  await browser.close();
  server.closeAllConnections();
  server.close();
  await source.close();
});

const width = 390;
const pictures = process.env['TOTEM_PICTURES'];

/** All that was typed so far. */
export const typed: string[] = [];

/** Reads each field, and types its answer unless the form has it already. */
export async function answers(who: Walker, byName: Record<string, string>): Promise<void> {
  for (const [name, text] of Object.entries(byName)) {
    if ((await who.page.locator(`main [name="${name}"]:visible`).inputValue()) === text) continue;
    typed.push(text);
    await who.fills({ [name]: text });
  }
}

export function moveClock(): void {
  world.at(new Date(world.ctx.now().getTime() + 60_000).toISOString());
}

let pagesSeen = 0;

async function checkPage({ page }: Walker): Promise<void> {
  const { pathname } = new URL(page.url());
  const name = `${String(++pagesSeen).padStart(2, '0')}${pathname.replace(/\W/g, '-').slice(0, 40)}.png`;
  if (pictures) await shoot(page, join(pictures, name), { width, colorScheme: 'light' });
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), width, pathname);
  assert.deepEqual(await page.locator('main [aria-invalid=true]').all(), [], pathname);
  if (pathname.includes('/mon-entreprise')) assert.deepEqual(await axeViolations(page), [], pathname);
}

/** Clicks, then checks the next page, whether the browser or Turbo loads it. */
export async function leavesBy(who: Walker, control: Locator): Promise<void> {
  const { page } = who;
  moveClock();
  await page.evaluate(() => document.querySelector('main')?.setAttribute('data-left', ''));
  await control.click();
  await page.locator('html:not([aria-busy],[data-turbo-preview]) main:not([data-left])').waitFor();
  await page.waitForLoadState();
  await checkPage(who);
}

export const follows = (who: Walker, link: Wording) =>
  leavesBy(who, who.find('link', link, who.page.locator('main')).first());
export const presses = (who: Walker, button: Wording) => leavesBy(who, who.find('button', button).first());

/** From a page outside the company's own, by the header. */
export async function goesHome(who: Walker): Promise<void> {
  const link = who.find('link', companyWords.title, who.page.getByRole('banner'));
  if (!(await link.isVisible())) await who.presses('Menu');
  await leavesBy(who, link);
}

export const onPhone = (): Promise<Walker> =>
  street.passerBy({ viewport: { width, height: 844 }, reducedMotion: 'reduce' });

/** The only address that anybody opens is the link of their invitation. */
export async function acceptsInvitation(email: string, companyName: string, prefix = ''): Promise<Walker> {
  const who = await onPhone();
  const bodies = (await outbox(world, { to: email })).map((mail) => mail.body).join();
  await who.opens(
    new RegExp(`${prefix}/connexion/[\\w-]{43}`).exec(bodies)?.[0] ?? assert.fail(`${email} was not invited`),
  );
  await checkPage(who);
  await presses(who, signInWords.use);
  await who.heading(companyName);
  const tabs = who.page.locator('main .view-tabs a');
  for (const one of [320, width]) {
    await who.page.setViewportSize({ width: one, height: 844 });
    const tops = await tabs.evaluateAll((all) => all.map((tab) => tab.getBoundingClientRect().top));
    assert.equal(new Set(tops).size, 1, `rows of tabs at ${one} px`);
  }
  return who;
}
