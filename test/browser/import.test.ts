import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import type { Page } from 'playwright-core';
import { overviewWords } from '#register/directory/profile/messages.ts';
import { axeViolations, launchChromium } from './chromium.ts';
import { keyboardOf } from './keyboard.ts';
import { startApp } from './start-app.ts';
import { streetOf } from './walk.ts';

// A messy list, from the file to the undo, in a real browser: where scripts do not run, and with the keyboard alone; the pages that
// exist only once a list was sent are looked at on the way.
const app = await startApp();
const browser = await launchChromium();
const street = streetOf(browser, app.url, []);
after(async () => {
  await browser.close();
  await app.stop();
});

const lead = 'Responsable 1 (fictif)';
const listOf = (name: string) => ({
  name: 'membres.csv',
  mimeType: 'text/csv',
  buffer: Buffer.from(
    [
      'Annuaire, édition 2025',
      'Nom;SIRET;Ville;CP;Type;Site',
      `${name} (fictif);90197921100025;GRENOBLE CEDEX 9;38054;Start-up;https://${name.toLowerCase()}.invalid`,
      ';;Meylan;38240;PME;',
      'Minalogic;;Grenoble;38000;Pôle;https://autre.invalid',
      'https://projet.invalid;;Meylan;38240;PME;',
    ].join('\r\n'),
    'latin1',
  ),
});
const source = {
  'Titre de la liste': 'Annuaire des membres 2025 (fictif)',
  Éditeur: 'Pôle d’exemple (fictif)',
  'Adresse web (facultatif)': 'https://exemple.invalid/annuaire',
};

/** The page as it is, in both languages, at the width of a small phone and of a desk: whole, and open to everybody. */
async function look(page: Page): Promise<void> {
  const path = new URL(page.url()).pathname + new URL(page.url()).search;
  for (const lang of ['/en', '']) {
    for (const width of [1440, 320]) {
      await page.setViewportSize({ width, height: 900 });
      const answer = await page.goto(`${app.url}${lang}${path}`);
      assert.equal(answer?.status(), 200, lang + path);
      const overflow = await page.evaluate(
        () => document.documentElement.scrollWidth - document.documentElement.clientWidth,
      );
      assert.equal(overflow, 0, `${lang}${path} scrolls sideways by ${overflow} px at ${width}`);
      assert.deepEqual(await axeViolations(page), [], `${lang}${path} at ${width}`);
    }
  }
  await page.setViewportSize({ width: 1024, height: 900 });
}

test('without scripts, a list is sent, checked, written, and undone', async () => {
  const walker = await street.as(lead, { javaScriptEnabled: false });
  const { page } = walker;
  await walker.opens('/acteurs');
  await walker.follows(/^Imports/);
  await walker.reads('Aucune liste importée');
  await walker.follows('Nouvel import');
  await page.getByLabel('Fichier').setInputFiles(listOf('Corolle'));
  await walker.page.getByLabel('Je veux citer une autre source').check();
  await walker.presses('Envoyer le fichier');
  await walker.presses(/Windows-1252/);
  await walker.reads(/membres\.csv.+a bien été lu/, /WINDOWS-1252/);
  for (const [label, text] of Object.entries(source)) await walker.writes(label, text);
  await walker.presses('Choisir les colonnes');
  await walker.heading('Les colonnes');
  await walker.presses('Aperçu');
  await walker.reads('Aperçu : rien n’est encore importé', 'Organisations créées (2)');
  await walker.follows('Lignes refusées (1)');
  await walker.reads('pas de nom');
  const refused = await walker.fetches(/^Télécharger les lignes refusées/);
  assert.match(refused.text, /Ligne,Motif/);
  // Minalogic has another website in the list, so it is a question.
  await walker.ticks(/^Ligne 5/);
  await walker.ticks(/^Ligne 6/);
  await walker.presses(/^Importer : /);
  await walker.reads(/^Importé le/, 'Organisations créées (2)', 'Organisations complétées (1)');
  const address = page.url();
  await walker.opens('/acteurs/corolle-fictif');
  await walker.heading('Corolle (fictif)');
  await page.getByText('Sources et provenance').click();
  await walker.reads('901 979 211');
  await page.goto(address);
  await page.getByText('Annuler cet import', { exact: true }).click();
  await walker.presses('Annuler tout l’import');
  await walker.reads(/^Annulé le/);
  const gone = await page.goto(`${app.url}/acteurs/corolle-fictif`);
  assert.equal(gone?.status(), 410);
  await walker.heading('Organisation retirée');
});

test('with the keyboard alone, a list is sent, its columns chosen, and written; then a rival value is chosen', async () => {
  const walker = await street.silently('territory-lead', { reducedMotion: 'reduce' });
  const { page } = walker;
  const keys = keyboardOf(page);
  // The first listener asks Chromium to hand choosers over and does not wait for it: on a busy page a key pressed just after comes first.
  page.on('filechooser', () => {});
  await walker.opens('/acteurs/imports');
  await keys.enters('link', 'Nouvel import');
  await walker.heading('Nouvel import : le fichier');
  await keys.tabTo(page.getByLabel('Fichier'));
  const chooser = page.waitForEvent('filechooser');
  await page.keyboard.press('Enter');
  await (await chooser).setFiles(listOf('Dahlia'));
  await keys.tabTo(page.getByRole('radio').first());
  await page.keyboard.press('ArrowDown');
  await keys.enters('button', 'Envoyer le fichier');
  await walker.heading('Vérifiez les accents');
  await keys.enters('button', /Windows-1252/);
  await walker.heading('Nouvel import : la source');
  for (const [label, text] of Object.entries(source)) await keys.types(label, text);
  await keys.enters('button', 'Choisir les colonnes');
  await walker.heading('Les colonnes');
  await keys.tabTo(page.getByLabel('Contenu de F Site'));
  await page.keyboard.type('non');
  assert.equal(await page.getByLabel('Contenu de F Site').inputValue(), '');
  await page.keyboard.type('Site');
  await look(page);
  await keys.enters('button', 'Aperçu');
  await walker.reads('Aperçu : rien n’est encore importé');
  await look(page);
  await keys.ticks('checkbox', /Ligne 6/);
  await keys.ticks('checkbox', /Ligne 5/);
  await keys.enters('button', /^Importer\s:/);
  await walker.reads(/^Importé le/);
  await look(page);
  await keys.enters('link', 'Organisations complétées (1)');
  await keys.enters('link', 'Minalogic');
  await walker.heading('Minalogic');
  await keys.tabTo(page.locator('summary', { hasText: overviewWords.provenance.fr }));
  await page.keyboard.press('Enter');
  await keys.enters('link', 'Toutes les valeurs et leurs sources');
  await walker.heading('Valeurs et sources');
  await look(page);
  await keys.enters('link', /^Choisir la valeur affichée \(Site\)/);
  await walker.heading('Choisir la valeur affichée : Site, Minalogic');
  await look(page);
  await keys.tabTo(page.getByRole('radio').first());
  await page.keyboard.press('ArrowDown');
  await keys.enters('button', 'Enregistrer');
  await walker.reads('Affichée par choix de l’équipe.');
});
