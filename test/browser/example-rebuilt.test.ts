import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { contextOf } from '#app/app.ts';
import { nobody } from '#kit/context/viewer.ts';
import { valueField } from '#kit/imports/answers.ts';
import { importStockText } from '../harness/import-stock-text.ts';
import { differences, exampleFile, rawFolder, rawList } from '../harness/rebuilt-example.ts';
import { launchChromium } from './chromium.ts';
import { startPeople } from './start-people.ts';
import { streetOf, type Walker } from './walk.ts';

// The Grenoble example rebuilt from three raw lists, in a real browser: who begins with an empty register sends them one after the
// other, reads each difference, writes it, corrects what stayed outside, and has the example but for what a person decides.
const app = await startPeople();
const browser = await launchChromium();
const complaints: string[] = [];
const street = streetOf(browser, app.url, complaints);
after(async () => {
  await browser.close();
  await app.stop();
});

const lead = 'Responsable 1 (fictif)';
const raw = (name: string) => fileURLToPath(new URL(name, rawFolder));

interface Source {
  readonly title: string;
  readonly publisher: string;
  readonly url: string;
  readonly published: string;
}

/** From the file to the columns, as they are proposed. */
async function sends(walker: Walker, file: string, source: Source): Promise<void> {
  await walker.opens('/acteurs/imports/nouveau');
  await walker.page.getByLabel('Fichier').setInputFiles(file);
  await walker.page.getByLabel('Je veux citer une autre source').check();
  await walker.presses('Envoyer le fichier');
  // The one list that is not in UTF-8.
  if (file === raw('laureats.csv')) await walker.presses(/Windows-1252/);
  await walker.heading('Nouvel import : la source');
  await walker.writes('Titre de la liste', source.title);
  await walker.writes('Éditeur', source.publisher);
  await walker.writes('Adresse web', source.url);
  await walker.page.getByLabel('Date de la liste').fill(source.published);
  await walker.presses('Choisir les colonnes');
  await walker.heading('Les colonnes');
  // Rows without a kind stay outside, and these lists write the day first.
  for (const kind of await walker.page.locator('select[name=kind]:visible').all())
    await kind.selectOption('');
  for (const order of await walker.page.locator('[name=dates][value=day-first]:visible').all())
    await order.check();
}

async function checks(walker: Walker): Promise<void> {
  await walker.presses('Aperçu');
  await settles(walker, 'Aperçu : rien n’est encore importé');
}

async function writes(walker: Walker): Promise<void> {
  await walker.presses(/^Importer : /);
  await settles(walker, /^Importé le/);
}

/** On a busy machine the page of progress comes first, and loads itself again until the work is done. */
async function settles({ page }: Walker, done: string | RegExp): Promise<void> {
  await page.getByText(done).first().waitFor({ timeout: 120_000 });
}

/** Imports the three lists, and answers how the register differs from the example then. */
async function importsAll(walker: Walker): Promise<string[]> {
  const { page } = walker;
  await walker.opens('/acteurs');
  await walker.reads('L’annuaire est vide');

  await sends(walker, raw('suivi-equipe.csv'), {
    title: 'Suivi de l’équipe, relevé pour l’exemple',
    publisher: 'Équipe du territoire',
    url: 'https://digital-grenoble.com/pourquoi-digital-grenoble/',
    published: '',
  });
  await page.getByLabel('Contenu de M Fin').selectOption('active_until');
  await page.locator(`[name=${valueField({ column: 2, key: 'entreprise' })}]`).selectOption('');
  await checks(walker);
  await walker.reads('Organisations créées (132)', /aucune organisation ne porte ce nom.+Digital Grenobles/);
  const outside = await walker.fetches(/^Télécharger les lignes refusées/);
  await writes(walker);
  await correctsOutside(walker, outside.text);

  await sends(walker, raw('annuaire-pole.xlsx'), {
    title: 'Annuaire des adhérents du pôle Minalogic (copie de février 2025)',
    publisher: 'Minalogic',
    url: 'https://www.minalogic.com/annuaire/',
    published: '2025-02',
  });
  assert.equal(await page.getByLabel('Feuille').inputValue(), 'Adhérents');
  await checks(walker);
  await walker.reads('Organisations créées (18)', 'Lignes refusées (2)');
  await writes(walker);

  await sends(walker, raw('laureats.csv'), {
    title: 'Lauréats du concours i-Lab, version du 19 janvier 2026',
    publisher: 'Ministère de l’Enseignement supérieur et de la Recherche',
    url: 'https://www.data.gouv.fr/datasets/laureats-i-lab-concours-national-daide-a-la-creation-dentreprises-de-technologies-innovantes-1',
    published: '2026-01-19',
  });
  await page.getByLabel('Type d’organisation par défaut').selectOption('startup');
  await checks(walker);
  await walker.reads('Organisations créées (2)', 'Lignes mises de côté (1)');
  await writes(walker);
  const file = await page.request.get(`${app.url}/acteurs.json`);
  return differences(await file.json(), await exampleFile());
}

/** The rows that stayed outside, corrected in their file as the reason says, and sent again with the columns remembered. */
async function correctsOutside(walker: Walker, text: string): Promise<void> {
  const corrected = text
    .replace(',entreprise,', ',Start-up,')
    .replace('https://inovallee.com,', 'Inovallée,');
  await walker.opens('/acteurs/imports/nouveau');
  const buffer = Buffer.from(corrected);
  await walker.page.getByLabel('Fichier').setInputFiles({ name: 'refus.csv', mimeType: 'text/csv', buffer });
  await walker.page.getByLabel('Je veux citer une autre source').check();
  await walker.presses('Envoyer le fichier');
  await walker.heading('Nouvel import : la source');
  await walker.page.getByLabel('Source déjà importée').selectOption({ index: 1 });
  await walker.presses('Choisir les colonnes');
  await walker.reads(/^Le choix des colonnes est repris du dernier import/);
  await checks(walker);
  await walker.reads('Organisations créées (1)', 'Lignes refusées (1)');
  await writes(walker);
}

/** What no list settles, as it stands before anybody reviews: profiles, SIREN, one date, and a link mistyped in the notes. */
function leftToPeople(found: readonly string[]): string[] {
  return found.map((one) => one.replace(/ https?:\/\/\S+(?=: )/, ''));
}

test('who begins with nothing imports three raw lists, matches, reviews and merges, and has the example', async () => {
  const walker = await street.as(lead);
  assert.deepEqual(leftToPeople(await importsAll(walker)), [
    '4D VIEW SOLUTIONS: too many',
    '4DViews: siren null, not 500704879',
    'ANALYTICAL PIXELS TECHNOLOGY - APIX TECHNOLOGY: too many',
    'Apix Technology: siren null, not 538315755',
    'Avalun: siren null, not 799055520',
    "Communauté d'agglomération du Pays Voironnais member_of Digital Grenoble 2014-12-10/null S: missing",
    'Defacto Technologies: siren null, not 449565241',
    'Grenoble INP member_of Digital Grenoble 2014-12-10/null S: missing',
    'INP Grenoble member_of Digital Grenoble 2014-12-10/null S: too many',
    'INP Grenoble: too many',
    'Isorg: siren null, not 522620285',
    'MicroOLED: siren null, not 498198167',
    'Spartoo: commune Meylan, not null',
    'Spartoo: communeCode 38229, not null',
    'Xenocs: activeFrom 2000-01-01, not 2000',
  ]);
  await walker.opens('/acteurs/carte');
  await walker.heading(/./);
  await addsMistypedLink(walker);
  await matchesAndReviews(walker);
  await mergesDoubles(walker);
  await correctsYear(walker);
  await clearsTown(walker);
  const file = await walker.page.request.get(`${app.url}/acteurs.json`);
  assert.deepEqual(differences(await file.json(), await exampleFile()), [], 'nothing is left');
  assert.deepEqual(complaints, []);
});

/** The reference is read as the command does; the rule links what is sure, a person answers the rest. */
async function matchesAndReviews(walker: Walker): Promise<void> {
  const author = { kind: 'system', id: 'command-line', mandateId: null } as const;
  await importStockText({ ...contextOf(app.parts, nobody), author }, await rawList('sirene-extract.csv'));
  await walker.opens('/acteurs/rapprochements');
  await walker.presses('Chercher les SIREN');
  const working = walker.page.getByText(/Recherche en cours/);
  await walker.page
    .getByText(/^Dernière recherche/)
    .or(working)
    .first()
    .waitFor();
  while ((await working.count()) > 0) await walker.opens('/acteurs/rapprochements');
  await walker.reads(/liées automatiquement\s:\s41\s; à examiner\s:\s6/);
  await walker.presses('Commencer la vérification (6)');
  for (const [name, unit] of [
    ['4DViews', /^1\. 4D VIEW SOLUTIONS/],
    ['Apix Technology', /^1\. ANALYTICAL PIXELS TECHNOLOGY/],
  ] as const) {
    await walker.heading(`Quelle unité légale correspond à ${name} ?`);
    await walker.page.getByLabel(unit).check();
    await walker.presses('Accepter le candidat choisi');
  }
  for (const name of ['Atos', 'Le Phare', 'IVèS', 'Artis']) {
    await walker.heading(`Quelle unité légale correspond à ${name} ?`);
    await walker.presses(/^Aucun/);
  }
  await walker.reads(/aucun des candidats/, 'Aucune organisation');
}

/** Three bodies that two lists name otherwise, each pair proposed with its reasons. */
async function mergesDoubles(walker: Walker): Promise<void> {
  for (const [kept, pair] of [
    ['Grenoble INP', /Grenoble INP.*, Doublon/],
    ['4DViews', /4D VIEW.*, Doublon/],
    ['Apix Technology', /ANALYTICAL.*, Doublon/],
  ] as const) {
    await walker.opens('/territoire/a-traiter?origine=doublons');
    await walker.follows(pair);
    await walker.follows('Comparer en détail');
    await walker.heading('Comparer deux organisations');
    await walker.presses(`Fusionner en gardant « ${kept} »`);
    await walker.reads(/a été fusionné avec/);
  }
}

/** A spreadsheet made the year a day. A list cannot replace a date with a vaguer one, so the team corrects it. */
async function correctsYear(walker: Walker): Promise<void> {
  await walker.opens('/acteurs/xenocs/modifier');
  await walker.page.locator('main details:has([name=active_from]) > summary').click();
  await walker.fills({ active_from: '2000' });
  await walker.sends(/^Enregistrer/);
  await walker.opens('/acteurs/xenocs');
}

/** The notes give Spartoo another row's address. */
async function clearsTown(walker: Walker): Promise<void> {
  await walker.opens('/acteurs/spartoo/modifier');
  await walker.fills({ commune: '' });
  await walker.sends(/^Enregistrer/);
  await walker.opens('/acteurs/spartoo');
}

/** The link that the notes mistyped, added by hand with its source. */
async function addsMistypedLink(walker: Walker): Promise<void> {
  await walker.opens('/acteurs/communaute-d-agglomeration-du-pays-voironnais/liens');
  await walker.page.getByRole('combobox', { name: 'Lien', exact: true }).selectOption('member_of');
  await walker.writes('Autre organisation', 'Digital Grenoble');
  await walker.page.getByLabel('Depuis').fill('10/12/2014');
  await walker.unfolds('Citer une source');
  await walker.writes('Titre de la source', 'French Tech : Digital Grenoble se dote d’une gouvernance');
  await walker.writes('Éditeur', 'La Tribune');
  await walker.writes(
    'Adresse web',
    'https://region-aura.latribune.fr/territoire/attractivite/2014-12-11/grenoble-digital-grenoble-se-dote-d-une-gouvernance.html',
  );
  await walker.page.getByLabel('Date de la source').fill('2014-12-11');
  await walker.presses('Ajouter ce lien');
  await walker.reads('Lien ajouté.');
}
