// An unknown start-up is funded on an empty instance, one person for each role.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { sql } from 'kysely';
import type { Page } from 'playwright-core';
import { contextOf } from '#app/app.ts';
import { nobody } from '#kit/context/viewer.ts';
import { issuePersonalLinks } from '#people/sign-in/operator.actions.ts';
import { issueSetUpLink } from '#site/settings/set-up.actions.ts';
import { visitorAt } from '../harness/http-visitor.ts';
import { withoutPdftotext } from '../harness/pdf-text.ts';
import { chromiumWindow } from '../journey/chromium-window.ts';
import { windowOf } from '../journey/in-process.ts';
import { User } from '../journey/user.ts';
import { axeViolations, launchChromium, shoot } from './chromium.ts';
import { startPeople } from './start-people.ts';
import { walkFunding } from './walk-funding.ts';

let clock = new Date('2027-01-11T09:00:00Z').getTime();
const now = () => {
  clock += 5;
  return new Date(clock);
};
// With `smtp`, messages wait in the outbox, where the test reads them: nothing here sends them.
const app = await startPeople(async () => ({ demo: false, example: false, smtp: true, now }));
const browser = await launchChromium();
const ctx = {
  ...contextOf(app.parts, nobody),
  author: { kind: 'system', id: 'command', mandateId: null },
} as const;
const usual = { baseURL: app.url, locale: 'fr-FR', reducedMotion: 'reduce' } as const;
const pictures = process.env['TOTEM_PICTURES'];
const pages = new Map<User, Page>();
const phone = await browser.newPage({ ...usual, viewport: { width: 320, height: 900 } });

after(async () => {
  await browser.close();
  await app.stop();
});

async function person(name: string): Promise<User> {
  const page = await browser.newPage({ ...usual, javaScriptEnabled: false });
  const user = new User(name, chromiumWindow(page, app.url), []);
  pages.set(user, page);
  return user;
}

/** The same page on a phone with scripts, which axe needs. */
async function look(user: User, name: string): Promise<void> {
  await phone.context().addCookies((await pages.get(user)?.context().cookies()) ?? []);
  await phone.goto(user.path);
  assert.equal(await phone.evaluate(() => document.documentElement.scrollWidth - window.innerWidth), 0, name);
  assert.deepEqual(await axeViolations(phone), [], name);
  if (!pictures) return;
  await phone.goto(`/en${user.path}`);
  await shoot(phone, join(pictures, `${name}-en-dark.png`), { width: 1440, colorScheme: 'dark' });
  await phone.goto(user.path);
  for (const width of [1440, 320])
    await shoot(phone, join(pictures, `${name}-${width}.png`), { width, colorScheme: 'light' });
}

async function mail(email: string): Promise<string> {
  const { rows } = await sql<{
    body: string;
  }>`select body from people.outbox_message where recipient = ${email}`.execute(ctx.db);
  return rows.map((row) => row.body).join('\n');
}

test('a start-up applies, gets an amended award, is paid and repays a part', { skip: withoutPdftotext }, () =>
  walkFunding({
    setUpLink: async () => (await issueSetUpLink(ctx)) ?? '',
    signInLink: async (email) => (await issuePersonalLinks(ctx, email, app.url)).link ?? '',
    withoutBrowser: (name) => new User(name, windowOf(visitorAt(app.url)), []),
    mail,
    person,
    look,
  }),
);
