import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import type { Page } from 'playwright-core';
import { routes } from '#app/routes.ts';
import { exampleId } from '#kit/base/ids.ts';
import { type Role, roles } from '#kit/context/viewer.ts';
import { exampleMandate } from '../harness/readers.ts';
import { axeViolations, launchChromium } from './chromium.ts';
import { openPage } from './open-page.ts';
import { samplesToday } from './samples-today.ts';
import { startApp } from './start-app.ts';

// Every page of the site map, as somebody who may see it, in both languages, at the width of a small phone:
// no accessibility violation, no sideways scroll, a title, one h1, and the language it says.
const app = await startApp();
const browser = await launchChromium();
after(async () => {
  await browser.close();
  await app.stop();
});

const windows = new Map<string, Promise<Page>>();

/** A browser window of somebody with this role, or of nobody, for one language; kept, since opening one takes longer than reading a page. */
function windowOf(role: Role | null, prefix = ''): Promise<Page> {
  const known = windows.get(`${role}${prefix}`);
  if (known) return known;
  const opened = (async () => {
    const context = await browser.newContext({ viewport: { width: 320, height: 720 } });
    if (role !== null) {
      const mandate = exampleId(exampleMandate(role));
      await context.request.post(`${app.url}/entrer-comme`, {
        form: { mandate },
        headers: { origin: app.url },
      });
    }
    return context.newPage();
  })();
  windows.set(`${role}${prefix}`, opened);
  return opened;
}

/** Adds the own column and the own kind that the example lacks. Returns the address of the kind's page. */
async function addOwnFields(): Promise<string | null> {
  const page = await windowOf('territory_lead');
  const post = (path: string, form: Record<string, string>) =>
    page.request.post(`${app.url}/territoire/${path}`, { form, headers: { origin: app.url } });
  await post('colonnes/nouvelle', {
    nameFr: 'Collège',
    type: 'choice',
    choices: 'Or\nArgent',
    public: 'yes',
  });
  await post('taxonomie/types/nouveau', { nameFr: 'Deeptech', kind: 'startup' });
  await page.goto(`${app.url}/territoire/taxonomie`);
  return page.getByRole('link', { name: 'Deeptech' }).getAttribute('href');
}

const samples: typeof samplesToday = { ...samplesToday, '/territoire/taxonomie/:id': await addOwnFields() };

for (const route of routes.filter((one) => one.method === 'GET')) {
  // Not « ?? »: a null there says that this is no page.
  const known = samples[route.path];
  const sample = known === undefined && !route.path.includes(':') ? route.path : known;
  if (sample === null) continue;
  test(`${route.path}`, async () => {
    assert.ok(sample !== undefined, `${route.path} has no sample address in sample-paths.ts`);
    const { gate } = route;
    const role =
      gate.kind === 'public'
        ? null
        : gate.kind === 'signed-in'
          ? signedInReader(sample)
          : (usualRoles(route.path).find((one) => gate.admits(actingAs(one))) ?? null);
    for (const prefix of ['', '/en']) {
      const page = await windowOf(role, prefix);
      const path: string = prefix !== '' && sample === '/' ? '/en' : prefix + sample;
      assert.equal(await openPage(page, app.url + path), 200, path);
      // Not with locators: Playwright would load their code into each page.
      const { lang, headings, wide } = await page.evaluate(() => ({
        lang: document.documentElement.lang,
        headings: document.querySelectorAll('h1').length,
        wide: document.documentElement.scrollWidth - window.innerWidth,
      }));
      assert.equal(lang, prefix === '' ? 'fr' : 'en');
      assert.equal(headings, 1, `${path}: one h1`);
      // The markup is the same in both languages, and this is half of the time that a page takes.
      if (prefix === '') assert.deepEqual(await axeViolations(page), [], path);
      assert.ok(wide <= 0, `${path} scrolls sideways by ${wide} px at 320 px`);
    }
  });
}

/** Several roles pass these routes' gates, but the example's missions are the programme's, and its awards a fund manager's. */
function usualRoles(path: string): readonly (typeof roles)[number][] {
  if (['/financements/paiements/selection', '/financements/dossiers/:id/parties'].includes(path))
    return ['fund_manager'];
  if (path === '/financements/dossiers/:id/start-up') return ['beneficiary'];
  return path.startsWith('/international/') ? ['programme_office'] : roles;
}

/** A jury's pages check the right themselves, since it depends on the kind of call. */
function signedInReader(address: string): Role {
  if (address === '/mon-entreprise') return 'company_manager';
  return address.startsWith('/jurys/financements/') ? 'fund_manager' : 'territory_lead';
}

function actingAs(role: (typeof roles)[number]) {
  const acting = { id: 'm', role, organisationId: 'o', organisationSlug: 'o', organisationName: 'O' };
  return { personId: 'p', name: 'P', acting, mandates: [acting] };
}
