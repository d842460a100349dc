import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import type { Page } from 'playwright-core';
import { contextOf } from '#app/app.ts';
import { nobody } from '#kit/context/viewer.ts';
import { wallClock } from '#kit/dates/clock.ts';
import { createIdentityProvider } from '#people/oidc/provider.gateway.ts';
import { appointAdministrator } from '#people/sign-in/operator.actions.ts';
import { type LocalProvider, startProvider } from '../harness/oidc-provider.ts';
import { axeViolations, launchChromium } from './chromium.ts';
import { startPeople } from './start-people.ts';

let provider: LocalProvider | undefined;
const app = await startPeople(async (url) => {
  provider = await startProvider(url);
  provider.user = { sub: 'agent', email: 'anna@ville.example' };
  return { identityProvider: createIdentityProvider(provider.settings, wallClock, () => {}) };
});
const browser = await launchChromium();
after(async () => {
  await browser.close();
  await app.stop();
  await provider?.stop();
});

const press = (page: Page, name: string): Promise<void> => page.getByRole('button', { name }).click();
const follow = (page: Page, name: string): Promise<void> => page.getByRole('link', { name }).click();
const sees = (page: Page, text: string): Promise<void> => page.getByText(text).first().waitFor();

async function signedIn(email: string, javaScriptEnabled: boolean): Promise<Page> {
  const page = await browser.newPage({ javaScriptEnabled, viewport: { width: 320, height: 720 } });
  const token = await appointAdministrator(contextOf(app.parts, nobody), { email, name: 'Anna' });
  await page.request.post(`${app.url}/connexion/${token}`);
  return page;
}

async function assertAccessible(page: Page): Promise<void> {
  assert.deepEqual(await axeViolations(page), []);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= window.innerWidth));
}

test('a passkey is added, signs in and confirms a request', async () => {
  const page = await signedIn('passkey@armor.example', true);
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('WebAuthn.enable');
  await devtools.send('WebAuthn.addVirtualAuthenticator', {
    options: {
      protocol: 'ctap2',
      transport: 'internal',
      hasResidentKey: true,
      hasUserVerification: true,
      isUserVerified: true,
    },
  });
  await page.goto(`${app.url}/mon-compte`);
  await follow(page, 'Mes clés d’accès');
  await page.getByLabel('Nom de la clé').fill('Portable');
  await press(page, 'Ajouter une clé d’accès');
  await sees(page, 'Renommer');
  assert.equal(await page.getByRole('alert').count(), 0);
  await press(page, 'Ajouter une clé d’accès');
  await sees(page, 'déjà enregistrée');
  await assertAccessible(page);

  await press(page, 'Menu');
  await page.locator('.account-menu summary').click();
  await press(page, 'Se déconnecter');
  await page.locator('.menu-button').click();
  await follow(page, 'Se connecter');
  await press(page, 'Se connecter avec une clé d’accès');
  await page.getByRole('heading', { name: 'Mon espace' }).waitFor();
  await press(page, 'Menu');
  await follow(page, 'Réglages');
  await page.getByRole('link', { name: /^Clés d’accès/ }).click();
  await follow(page, 'Exiger une clé d’accès');
  await press(page, 'Exiger une clé d’accès');
  await sees(page, 'Rien n’est encore enregistré');
  await assertAccessible(page);
  await press(page, 'Confirmer avec ma clé d’accès');
  await sees(page, 'Ce site exige une clé');

  await page.goto(`${app.url.replace('localhost', '127.0.0.1')}/connexion`);
  await press(page, 'Se connecter avec une clé d’accès');
  await sees(page, `ne fonctionnent qu’à l’adresse ${app.url}`);
});

for (const scripts of [true, false])
  test(`linking, signing in and signing out reach the provider ${scripts ? 'with' : 'without'} scripts`, async () => {
    const page = await signedIn('oidc@armor.example', scripts);
    await page.goto(`${app.url}/mon-compte/connexions`);
    await press(page, 'Associer une identité ProConnect');
    await page.getByRole('button', { name: 'Dissocier' }).waitFor();
    await page.context().clearCookies();
    await page.goto(`${app.url}/connexion?vers=%2Fmon-compte%2Fconnexions`);
    await follow(page, 'S’identifier avec ProConnect');
    await press(page, 'Dissocier');
    await sees(page, 'Associez votre identité');
    await press(page, 'Menu');
    await page.locator('.account-menu summary').click();
    await press(page, 'Se déconnecter');
    await press(page, 'Sign out');
    await page.waitForURL(`${app.url}/`);
  });
