import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import type { Page } from 'playwright-core';
import { overviewWords } from '#register/directory/profile/messages.ts';
import {
  establishmentColumns,
  establishmentRow,
  siretOf,
  stockCsv,
  unitColumns,
  unitRow,
} from '../harness/stock-files.ts';
import { axeViolations, launchChromium } from './chromium.ts';
import { keyboardOf } from './keyboard.ts';
import { instanceOf, startApp } from './start-app.ts';
import { streetOf } from './walk.ts';

// The living register in a real browser: an actor claims its page and the team answers; the reference says otherwise and the team
// accepts. What is said of these SIREN here is invented.
const folder = mkdtempSync(join(tmpdir(), 'totem-living-'));
const instance = await instanceOf();
const { dataFolder } = instance;
const root = fileURLToPath(new URL('../../', import.meta.url));
const units = join(folder, 'units.csv');
const shops = join(folder, 'establishments.csv');
const [metro, grain] = ['200040715', '423244300'];
writeFileSync(
  units,
  stockCsv(unitColumns, [
    unitRow({ siren: metro, denominationUniteLegale: 'METROPOLE D ESSAI' }),
    unitRow({ siren: grain, etatAdministratifUniteLegale: 'C', dateDebut: '2026-06-30' }),
  ]),
);
writeFileSync(
  shops,
  stockCsv(establishmentColumns, [
    establishmentRow({
      siret: siretOf(metro, 1),
      codeCommuneEtablissement: '38229',
      libelleCommuneEtablissement: 'MEYLAN',
    }),
  ]),
);
const args = [
  'register',
  'import',
  '--legal-units',
  units,
  '--establishments',
  shops,
  '--published',
  '2026-11-01',
];
const imported = spawnSync(process.execPath, ['bin/totem.mjs', ...args, '--data', dataFolder], {
  cwd: root,
  env: { ...process.env, ...instance.env },
});
assert.equal(imported.status, 0, String(imported.stderr));
const app = await startApp(instance);
const browser = await launchChromium();
const street = streetOf(browser, app.url, []);
after(async () => {
  await browser.close();
  await app.stop();
  rmSync(folder, { recursive: true, force: true });
  await instance.remove();
});

/** The page as it is, in English on a small phone and in French on a desk: whole, and open to everybody. */
async function look(page: Page): Promise<void> {
  const path = new URL(page.url()).pathname.replace(/^\/en(?=\/)/, '') + new URL(page.url()).search;
  for (const [lang, width] of [
    ['/en', 320],
    ['', 1440],
  ] as const) {
    await page.setViewportSize({ width, height: 900 });
    await page.goto(`${app.url}${lang}${path}`);
    const overflow = await page.evaluate(
      () => document.documentElement.scrollWidth - document.documentElement.clientWidth,
    );
    assert.equal(overflow, 0, `${lang}${path} scrolls sideways by ${overflow} px at ${width}`);
    assert.deepEqual(await axeViolations(page), [], `${lang}${path} at ${width}`);
  }
  await page.setViewportSize({ width: 1024, height: 900 });
}

test('an actor claims its page, corrects it by the link in the mail, the team accepts, and the profile shows it with its source', async () => {
  const actor = await street.passerBy({ javaScriptEnabled: false });
  await actor.opens('/acteurs/minalogic');
  await actor.follows('Corriger ou revendiquer cette page');
  await actor.heading('Corriger ou revendiquer la page : Minalogic');
  await look(await lookingAt(actor.page));
  await actor.writes('Votre adresse électronique', 'quelqu-un@gmail.com');
  await actor.presses('Recevoir un lien personnel');
  await actor.reads('Cette adresse ne correspond pas au domaine du site affiché');
  await actor.writes('Votre adresse électronique', 'contact@minalogic.com');
  await actor.presses('Recevoir un lien personnel');
  await actor.heading('Consultez votre messagerie');
  await actor.follows('vous pouvez lire ses messages sur le site');
  await actor.reads('Corriger la page « Minalogic »');
  await actor.follows(/\/acteurs\/minalogic\/correction\//);
  await actor.heading('Votre demande sur la page : Minalogic');
  await look(await lookingAt(actor.page));
  await actor.page.getByRole('textbox', { name: 'Commune' }).fill('Meylan');
  await actor.page.getByLabel(/^Motif/).fill('Nous avons déménagé.');
  await actor.presses('Envoyer ces corrections');
  await actor.heading('Votre demande a été envoyée');

  const lead = await street.silently('territory-lead', { reducedMotion: 'reduce' });
  const keys = keyboardOf(lead.page);
  await lead.opens('/acteurs');
  await keys.enters('link', /^À traiter/);
  await lead.heading('À traiter');
  await look(lead.page);
  await keys.enters('link', /Minalogic, Correction/);
  await lead.page.waitForURL(/fiche=/);
  await lead.reads('contact@minalogic.com');
  await look(lead.page);
  await keys.enters('button', 'Accepter');
  await lead.reads(/Accepté\s: Minalogic/);
  await look(lead.page);
  await actor.opens('/acteurs/minalogic');
  await actor.page.getByText('Sources et provenance').click();
  await actor.reads(/Meylan \(code INSEE 38229\)/);
  await actor.opens('/acteurs/minalogic/valeurs#commune');
  await actor.reads('Meylan (38229)', 'Déclaration de l’acteur');
});

test('an actor denies a fact by a box, the team accepts, and what the others say stays readable', async () => {
  const actor = await street.passerBy({ javaScriptEnabled: false });
  await actor.opens('/acteurs/linksium/revendication');
  await actor.writes('Votre adresse électronique', 'quelqu-un@exemple.invalid');
  await actor.presses('Recevoir un lien personnel');
  await actor.follows('vous pouvez lire ses messages sur le site');
  await actor.follows(/\/acteurs\/linksium\/correction\//);
  await actor.page.getByText('Autres informations').first().click();
  await actor.page.getByLabel('Autres noms : retirer « GIFT »').check();
  await actor.page.locator('select[name=layer]').selectOption('');
  await actor.page.locator('input[name=other_names]').fill('Linksium Alpes');
  await actor.presses('Envoyer ces corrections');
  await actor.heading('Votre demande a été envoyée');

  const lead = await street.silently('territory-lead', { reducedMotion: 'reduce' });
  const keys = keyboardOf(lead.page);
  await lead.opens('/territoire/a-traiter?origine=corrections');
  await keys.enters('link', /Linksium, Correction/);
  await lead.page.waitForURL(/fiche=/);
  await lead.reads('à retirer : la valeur « GIFT » est fausse ou périmée');
  await look(lead.page);
  await lead.page.keyboard.press('m');
  await lead.page.getByLabel(/^Afficher les valeurs acceptées/).check();
  await keys.enters('button', 'Accepter avec ces modifications');
  await lead.reads(/Modifié et accepté\s: Linksium/);
  await look(lead.page);
  await actor.opens('/acteurs/linksium');
  await actor.page.getByText('Sources et provenance').click();
  await actor.reads(/Alpes, Linksium Alpes/);
  const values = await lookingAt(actor.page);
  await look(values);
  await values.goto(`${app.url}/acteurs/linksium/valeurs`);
  await look(values);
});

test('the old address of a merged profile leads on, and a form that was open writes nothing', async () => {
  const lead = await street.silently('territory-lead', { reducedMotion: 'reduce' });
  const late = await street.silently('territory-lead', { reducedMotion: 'reduce' });
  await late.opens('/acteurs/minatec/confirmation');
  await lead.opens('/acteurs/doublons/linksium/minatec');
  await lead.sends('Fusionner en gardant « Linksium »');
  await late.writes('Source consultée', 'Le site');
  await late.presses('Confirmer l’organisation');
  await late.heading('Cette organisation a été fusionnée avec une autre');
  assert.deepEqual(await axeViolations(late.page), []);
  await late.follows('Ouvrir : Linksium');
  await late.heading('Vérifier l’organisation : Linksium');
  await late.reads('voici sa nouvelle page');
  await look(late.page);
  const visitor = await street.passerBy({ reducedMotion: 'reduce' });
  await visitor.opens('/acteurs/minatec/revendication');
  await visitor.heading('Corriger ou revendiquer la page : Linksium');
  await look(visitor.page);
  await lead.opens('/territoire/a-traiter?origine=doublons');
  await look(lead.page);
});

/** Another window, with scripts, on the same address: axe needs them, and the form here must stay as it is. */
async function lookingAt(page: Page): Promise<Page> {
  const other = (await street.passerBy({ reducedMotion: 'reduce' })).page;
  await other.goto(page.url());
  return other;
}

test('the reference says otherwise: read, accept by the keyboard, take back', async () => {
  const lead = await street.silently('territory-lead', { reducedMotion: 'reduce' });
  const keys = keyboardOf(lead.page);
  await lead.opens('/territoire/a-traiter?origine=sirene');
  await lead.reads('Cessées', 'Déménagées', 'Données Sirene à enregistrer pour 2 unités légales');
  await look(lead.page);
  await keys.enters('button', 'Enregistrer les données actuelles');
  await lead.reads('Données Sirene enregistrées pour 2 unités légales.');
  const { page } = lead;
  const opened = (name: string) => page.locator('.list-panel h2', { hasText: name }).waitFor();
  for (const name of ['GRAIN', 'Métropole']) {
    await page.keyboard.press('j');
    await opened(name);
  }
  // Turbo shows a frame's content two repaints before it has loaded. Those repaints are held here.
  await page.locator('turbo-frame[complete]:not([aria-busy]) > .list-panel').waitFor();
  const repaint = await page.evaluateHandle(() => {
    const [request, held] = [requestAnimationFrame, [] as FrameRequestCallback[]];
    window.requestAnimationFrame = (callback) =>
      document.querySelector('.list-panel h2')?.textContent?.includes('GRAIN')
        ? held.push(callback)
        : request(callback);
    return () => {
      window.requestAnimationFrame = request;
      for (const callback of held) request(callback);
    };
  });
  await page.keyboard.press('k');
  await opened('GRAIN');
  // A key pressed while the panel loads acts afterwards, and the letters that follow it decide nothing.
  await page.keyboard.press('m');
  await page.keyboard.press('r');
  await repaint.evaluate((resume) => resume());
  await page.locator('turbo-frame[complete] > .list-panel').waitFor();
  await page.locator('form[data-inbox="amend"] :focus').waitFor();
  // No key decides in a field, or once the shortcuts are turned off.
  await page.keyboard.press('r');
  await page.getByLabel('Raccourcis clavier').uncheck();
  await page.keyboard.press('r');
  await page.getByLabel('Raccourcis clavier').check();
  // The letter that was typed in the field is lost, so the page asks first.
  page.once('dialog', (dialog) => dialog.accept());
  await page.keyboard.press('r');
  await lead.reads(/Refusé\s: GRAIN/);
  await opened('Métropole');
  await page.keyboard.press('z');
  await lead.reads(/Décision annulée\s: GRAIN/);
  await opened('GRAIN');
  await page.keyboard.press('a');
  await lead.reads(/Accepté\s: GRAIN/);
  await look(lead.page);
  await lead.opens('/acteurs/grain-incubateur');
  await page.getByText(overviewWords.provenance.fr).click();
  await lead.reads('30 juin 2026', /62\.01Z/);
  await look(lead.page);
  await lead.opens('/territoire/a-traiter?vue=traites&origine=sirene&etat=accepted');
  await keys.enters('link', /GRAIN/);
  await keys.enters('button', 'Annuler');
  await lead.reads(/Décision annulée\s: GRAIN/);
  await lead.opens('/acteurs/grain-incubateur/confirmation');
  await look(lead.page);
  await lead.opens('/acteurs/a-revoir');
  await look(lead.page);
});
