import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { after, test } from 'node:test';
import { getRequestListener } from '@hono/node-server';
import type { Page } from 'playwright-core';
import { createApp } from '#app/app.ts';
import { draftWords } from '#funding/applications/drafts.messages.ts';
import { editorWords } from '#kit/questionnaire/editor/messages.ts';
import { fillingWords } from '#kit/questionnaire/messages.ts';
import { call, form, openCall, signUp } from '../harness/applying-steps.ts';
import { storedRow } from '../harness/stored.ts';
import { openForServing } from '../harness/test-database.ts';
import type { Visitor } from '../harness/visitor.ts';
import { worldOn } from '../harness/world.ts';
import { axeViolations, launchChromium } from './chromium.ts';

const source = await openForServing();
const server = createServer();
await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
const url = `http://localhost:${(server.address() as AddressInfo).port}`;
const world = worldOn(source, { example: false, sandbox: false });
server.on('request', getRequestListener(createApp({ ...world.parts, publicUrl: url })));
const browser = await launchChromium();
after(async () => {
  await browser.close();
  server.closeAllConnections();
  server.close();
  await source.close();
});

const editor = `${call}/questionnaire`;
const { manager } = await openCall(world);
const items: Record<string, string>[] = [
  { kind: 'section', labelFr: 'Votre entreprise' }, // 13
  { labelFr: 'Exportez-vous déjà ?', type: 'boolean' }, // 14
  { labelFr: 'Pays visés', type: 'text', test1: '14 = yes' }, // 15
  { labelFr: 'Effectif', type: 'integer', hintFr: 'En personnes, au 31 décembre.' }, // 16
  { kind: 'rows', labelFr: 'Équipe' }, // 17
  { parent: '17', labelFr: 'Nom', type: 'text' }, // 18
  { parent: '17', labelFr: 'Jours sur le projet', type: 'integer' }, // 19
  {
    kind: 'budget',
    labelFr: 'Budget',
    costs: 'Salaires\nMatériel',
    resources: 'Aide',
    grantLabel: '',
    open: 'yes',
    checks: 'balanced',
  }, // 20
  { labelFr: 'Secteur', type: 'choice', choices: 'Santé\nMer\nÉnergie' }, // 24
  { labelFr: 'Devis', type: 'file' },
  { act: 'rule', test1: '16 >=', value1: '50', messageFr: 'L’aide est réservée aux petites entreprises.' },
];
for (const item of items)
  assert.equal((await manager.post(editor, { act: 'item', required: 'yes', ...item })).status, 200);
await manager.send((await manager.get(`${editor}?vue=publication`)).form(editorWords.publish));
const lea = await signUp(world, 'lea@ondine.invalid');

/** A window with the session of this visitor. */
async function opens(who: Visitor, path: string, javaScriptEnabled: boolean): Promise<Page> {
  const page = await browser.newPage({ javaScriptEnabled, viewport: { width: 320, height: 700 } });
  page.setDefaultTimeout(10_000);
  await page.context().addCookies(who.cookies.map((one) => ({ ...one, url })));
  await page.goto(url + path);
  return page;
}

for (const hasScripts of [true, false])
  test(`conditions, eligibility, rows and totals follow the answers, scripts ${hasScripts ? 'on' : 'off'}`, async () => {
    const page = await opens(lea, form, hasScripts);
    const field = (name: string) => page.locator(`[name="${name}"]`);
    const press = (name: string) => page.getByRole('button', { name }).first().click();
    await page.getByLabel('Non', { exact: true }).check();
    if (!hasScripts) await press(fillingWords.refresh.fr);
    await field('reply15').waitFor({ state: 'hidden' });
    await page.getByLabel('Oui', { exact: true }).check();
    if (!hasScripts) await press(fillingWords.refresh.fr);
    await field('reply15').fill('Irlande');
    await field('reply16').fill('60');
    await field('reply20.costs.l21').fill('1 000,10');
    await field('reply20.costs.l22').fill('0,20');
    await press(fillingWords.addRow.fr);
    await field(hasScripts ? 'reply17.2.18' : 'reply17.3.18').fill('Sam');
    await page.locator('#item-16').getByText('petites entreprises').waitFor();
    await page
      .locator('#total-20-costs')
      .getByText(/1\s000,30/)
      .waitFor();
    await press(fillingWords.addLine.fr('costs'));
    await field('reply20.costs.cost1.label').fill('Stand');
    if (hasScripts) assert.deepEqual(await axeViolations(page), []);
    await press(draftWords.save.fr);
    await page.getByText(draftWords.saved.fr).first().waitFor();
    assert.partialDeepStrictEqual(await storedRow(world, 'funding.draft'), {
      fields: { reply15: 'Irlande', 'reply17.2.18': 'Sam', 'reply20.costs.cost1.label': 'Stand' },
    });
    await page.close();
  });

test('the editor’s pages are accessible, and fit a phone', async () => {
  const page = await opens(manager, editor, true);
  for (const query of ['', '?question=24', '?question=15', '?question=20', '?vue=apercu']) {
    await page.goto(url + editor + query);
    assert.deepEqual(await axeViolations(page), [], query);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= window.innerWidth), query);
  }
});
