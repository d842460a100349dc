import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { parse } from 'csv-parse/sync';
import type { Page } from 'playwright-core';
import { exampleId } from '#kit/base/ids.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { listWords } from '#kit/lists/messages.ts';
import { settingsWords } from '#register/actors/core/settings.messages.ts';
import { importWords } from '#register/actors/sources/messages.ts';
import { kindWords } from '#register/imports/actors-target.rules.ts';
import { summaryWords } from '#register/imports/changes/summary.messages.ts';
import { importStepsWords } from '#register/imports/steps.messages.ts';
import { columnWords, typeNames } from '#register/team-table/columns/messages.ts';
import { countsText, tableWords } from '#register/team-table/table/messages.ts';
import { visitorAt } from '../harness/http-visitor.ts';
import { shippedSectorsOf } from '../harness/laureate-sectors.ts';
import { withoutCalc } from '../harness/libreoffice.ts';
import { sharedData } from '../harness/shared-data.ts';
import { chromiumWindow } from '../journey/chromium-window.ts';
import { windowOf } from '../journey/in-process.ts';
import { prepareCandidature } from '../journey/label.ts';
import { untilDone } from '../journey/register.ts';
import { User } from '../journey/user.ts';
import { axeViolations, launchChromium } from './chromium.ts';
import { startPeople } from './start-people.ts';

type Row = Record<string, string>;
const laureates = sharedData('ilab_laureats/ilab_laureats_sans_donnees_personnelles.csv');
const skip = (laureates === null && 'the i-Lab laureates are not here') || withoutCalc;
const year = Number(civilDay(new Date()).slice(0, 4)) - 1;
const headcount = `Effectif ${year}`;

/** Opens a workbook in LibreOffice, has `edit` change its cells in the flat form, and has LibreOffice save it as a workbook again. */
async function editInLibreOffice(bytes: Buffer, edit: (xml: string) => string): Promise<Buffer> {
  const folder = mkdtempSync(join(tmpdir(), 'totem-round-trip-'));
  const profile = `-env:UserInstallation=${pathToFileURL(join(folder, 'profile'))}`;
  const convert = (name: string, format: string) =>
    promisify(execFile)('soffice', [profile, '--headless', '--convert-to', format, name], { cwd: folder });
  try {
    writeFileSync(join(folder, 'export.xlsx'), bytes);
    await convert('export.xlsx', 'fods');
    writeFileSync(join(folder, 'edited.fods'), edit(readFileSync(join(folder, 'export.fods'), 'utf8')));
    await convert('edited.fods', 'xlsx');
    return readFileSync(join(folder, 'edited.xlsx'));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

async function look(page: Page): Promise<void> {
  for (const width of [320, 1440]) {
    await page.setViewportSize({ width, height: 900 });
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${width} px`);
    assert.deepEqual(await axeViolations(page), []);
  }
}

test('a team imports its list, works in the table and in LibreOffice, and quotes one number of jobs', {
  skip,
}, async (t) => {
  const [app, browser] = await Promise.all([startPeople(), launchChromium()]);
  t.after(() => browser.close().then(app.stop));
  const page = await browser.newPage({
    baseURL: app.url,
    viewport: { width: 1440, height: 900 },
    permissions: ['clipboard-read', 'clipboard-write'],
  });
  await page.request.post('/entrer-comme', { form: { mandate: exampleId('mandate/territory-lead') } });
  const anna = new User('Anna', chromiumWindow(page, app.url), []);
  const download = async (label: string) =>
    (
      await page.request.get(
        (await page.getByRole('link', { name: label, includeHidden: true }).getAttribute('href')) ?? '',
      )
    ).body();
  const table = async (): Promise<Row[]> =>
    parse(await download(listWords.exportCsv.fr), { columns: true, bom: true });
  const send = async (name: string, bytes: Buffer, choices = {}) => {
    await anna.follow(tableWords.import.fr);
    await anna.submit('Envoyer le fichier', {
      Fichier: { name, type: 'application/octet-stream', bytes },
      [importWords.originOwn.fr]: true,
    });
    await anna.submit('Aperçu', choices);
    await untilDone(anna);
  };
  const confirm = async () => {
    await anna.submit('Importer');
    await untilDone(anna);
  };
  await anna.open('/mon-espace');
  await anna.goTo('Organisations', 'Tableau');

  const file = readFileSync(laureates ?? '');
  await send('laureats.csv', file, {
    // This free text may name researchers.
    'Contenu de C Résumé': 'non importée',
    // The table then holds companies only.
    'Contenu de T Unité de recherche liée au projet': 'non importée',
    'Contenu de W Structure liée au projet': 'non importée',
    [kindWords.defaultKind.fr]: /^Start/,
    'Colonne à filtrer': 'Région',
    'Valeurs à garder': 'Occitanie',
  });
  await confirm();

  for (const [name, type] of [
    ['Cotisation', typeNames.number],
    ['Suivi par', typeNames.text],
  ] as const) {
    if (name === 'Cotisation') await anna.goTo('Réglages');
    if (name === 'Cotisation') await anna.follow(columnWords.title.fr);
    await anna.follow(columnWords.add.fr);
    await anna.submit(columnWords.save.fr, { [columnWords.name.fr]: name, [columnWords.type.fr]: type.fr });
  }
  await look(page);
  await anna.goTo('Organisations', 'Tableau');
  const imported = await table();
  assert.equal(imported.length, 205);
  const rows = (parse(file, { columns: true, bom: true }) as Row[]).filter(
    (row) => row['Région'] === 'Occitanie',
  );
  const { actors } = await (await page.request.get('/acteurs.json')).json();
  for (const company of imported) {
    const own = rows.filter((row) => row['Libellé entreprise']?.trim() === company['Nom']);
    const sectors = company['Domaines']?.toLowerCase().split(' ; ');
    assert.ok(company['Domaines'], company['Nom']);
    // The cell leaves out the parent of a sector that it names.
    const codes = actors.find(({ name }) => name === company['Nom']).sectors;
    for (const { 'Domaine technologique': label = '' } of own)
      assert.ok(
        shippedSectorsOf[label]?.every((code) => codes.includes(code)) ??
          sectors?.includes(label.toLowerCase()),
        company['Nom'],
      );
  }

  const says = (text: string) => page.locator('.grid-bar [role=status]', { hasText: text }).waitFor();
  const paste = async (column: number, line: (rank: number) => string, edited: number) => {
    await page.locator('.ag-row[row-index="0"] [col-id=name]').click();
    for (let step = 0; step < column; step += 1) await page.keyboard.press('ArrowRight', { delay: 30 });
    const text = Array.from({ length: 30 }, (_, rank) => line(rank)).join('\r\n');
    await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
    await page.keyboard.press('Control+v');
    await says(countsText({ edited }, 'fr'));
  };
  const { columns } = await (await page.request.get('/territoire/acteurs/lignes.json')).json();
  const dues = columns.findIndex(({ head }) => head === 'Cotisation');
  await paste(dues, (rank) => `${500 + rank}\tClaire`, 60);
  assert.equal((await table())[29]?.['Cotisation'], '529');
  await page.keyboard.press('Control+z');
  await says(tableWords.undone.fr);
  assert.deepEqual(await table(), imported);
  // Fictitious headcounts, below those of large employers: 401 to 430, which add up to 12,465.
  await paste(4, (rank) => String(401 + rank), 30);

  const before = await table();
  const [first, second] = before;
  const workbook = await editInLibreOffice(await download(listWords.exportXlsx.fr), (xml) =>
    xml
      .replace('office:value="401"', 'office:value="451"')
      .replace(`<text:p>${second?.['Nom']}<`, `<text:p>${second?.['Nom']} Groupe<`)
      .replace(`<text:p>${first?.['Domaines']?.replaceAll('&', '&amp;')}<`, '<text:p>Énergie<'),
  );
  await anna.goTo('Organisations', 'Tableau');
  await send('organisations.xlsx', workbook);
  anna.sees(summaryWords.willChange.fr, importStepsWords.confirm.fr(0, 2, ['0', '2']));
  assert.equal(await page.locator('table:has(#changes) tbody tr').count(), 3);
  await look(page);
  await confirm();
  await anna.goTo('Organisations', 'Tableau');
  const expected = [
    { ...first, [headcount]: '451', Domaines: 'Énergie' },
    { ...second, Nom: `${second?.['Nom']} Groupe` },
    ...before.slice(2),
  ];
  const withoutVersion = (all: object[]) =>
    all.map((row) => Object.entries(row).filter(([head]) => !head.startsWith('Version')));
  assert.deepEqual(withoutVersion(await table()), withoutVersion(expected));

  const jobs = '12 515';
  // The selection, the call and the application are prepared outside the browser, which is faster.
  const userOf = async (name: string) => {
    const visitor = visitorAt(app.url);
    const mandate = name === 'Anna' ? 'territory-lead' : 'programme-office';
    await visitor.post('/entrer-comme', { mandate: exampleId(`mandate/${mandate}`) });
    const user = new User(name, windowOf(visitor), []);
    await user.open('/mon-espace');
    return user;
  };
  const lead = await userOf('Anna');
  await lead.goTo('Champions');
  await lead.follow('Créer des règles');
  await lead.submit('Enregistrer', {
    'Titre, en français': 'Champions d’Occitanie',
    'Date de référence': `${year}-12-31`,
    'Dernier exercice clos': String(year),
  });
  await lead.follow('Ajouter une catégorie');
  await lead.submit('Enregistrer', {
    'Titre, en français': 'Emplois',
    'Classer par': /^Effectif/,
    Places: '30',
  });
  await lead.follow('Publier le palmarès');
  await lead.submit('Publier le palmarès');
  await anna.open('/');
  await anna.follow('Les champions');
  anna.sees(`${headcount} ${jobs}`);
  await anna.goTo('Rapports et chiffres', 'Tableau de bord');
  anna.sees(`${jobs} emplois`);

  await lead.goTo('Réglages');
  await lead.follow(settingsWords.editPerimeter.fr);
  await lead.submit('Enregistrer', { [settingsWords.places.fr]: '34' });
  await prepareCandidature({ user: userOf });
  await anna.follow('Mon espace', 'Compléter le dossier de candidature');
  await anna.follow('4 Réponses', 'Chiffres du dossier');
  anna.sees(`au moins ${jobs}`);
});
