import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import type { Page } from 'playwright-core';
import { exampleId } from '#kit/base/ids.ts';
import { choiceWords } from '#kit/imports/messages.ts';
import { gridWords } from '#register/table/grid-words.rules.ts';
import { cellFaults, tableWords } from '#register/table/messages.ts';
import { axeViolations, launchChromium } from './chromium.ts';
import { startPeople } from './start-people.ts';

const app = await startPeople();
const browser = await launchChromium();
after(() => browser.close().then(app.stop));
const errors: string[] = [];

async function opened(mandate: string, prefix = ''): Promise<Page> {
  const viewport = { width: 1440, height: 900 };
  const page = await browser.newPage({ viewport, permissions: ['clipboard-read', 'clipboard-write'] });
  page.setDefaultTimeout(15_000);
  page.on('pageerror', (error) => errors.push(error.message));
  page.on('console', (line) => /error|warn/.test(line.type()) && errors.push(line.text()));
  await page.request.post(`${app.url}/entrer-comme`, { form: { mandate: exampleId(`mandate/${mandate}`) } });
  await page.goto(`${app.url}${prefix}/territoire/acteurs`);
  await cell(page, 0, 'name').waitFor();
  return page;
}

const cell = (page: Page, row: number, column: string) =>
  page.locator(`.ag-row[row-index="${row}"] [col-id^="${column}"]`);
const textOf = (page: Page, row: number, column: string) =>
  cell(page, row, column).locator('bdi').textContent();
const says = (page: Page, text: string) =>
  page.locator('.grid-bar [role=status]', { hasText: text }).waitFor();

async function press(page: Page, ...keys: string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key, { delay: 30 });
}

async function paste(page: Page, text: string): Promise<void> {
  await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
  await press(page, 'Control+v');
}

async function type(page: Page, row: number, column: string, text: string): Promise<void> {
  await cell(page, row, column).dblclick();
  await page.locator('.ag-cell-inline-editing input').fill(text);
  await press(page, 'Enter');
}

const page = await opened('territory-lead');

test('a block pasted in an empty table adds organisations; wrong cells are marked and kept', async () => {
  await cell(page, 0, 'name').click();
  await paste(
    page,
    'Algo <img src=x>\tPME\tÉnergie\tBrest\t12\r\n"Bioxa ""Lab"""\tStart-up\t\tNulle part\t7\r\nCobalt\t\t\tSète\t\r\n',
  );
  await says(page, '2 organisations ajoutées. 2 cellules non enregistrées.');
  assert.deepEqual(await page.locator('.grid-wrong bdi').allTextContents(), ['Nulle part', '']);
  assert.deepEqual(await page.locator('[col-id=name] bdi').allTextContents(), [
    'Algo <img src=x>',
    'Bioxa "Lab"',
    'Cobalt',
    '',
  ]);
  await page.getByRole('alert').getByText(cellFaults.KIND_REQUIRED.fr).waitFor();
  await page.getByText('2 organisations', { exact: true }).waitFor();
  assert.deepEqual(await axeViolations(page), []);

  await type(page, 1, 'commune', 'Rennes');
  await says(page, '1 cellule modifiée.');
  await cell(page, 2, 'kind').click();
  await press(page, 'Enter');
  await page.locator('.grid-box').getByRole('combobox', { name: 'Type d’organisation' }).waitFor();
  await press(page, 's', 'Enter');
  await says(page, '1 organisation ajoutée.');
  assert.deepEqual([await textOf(page, 2, 'kind'), await textOf(page, 2, 'commune')], ['Start-up', 'Sète']);
  assert.equal(await page.locator('.grid-wrong').count(), 0);
});

test('by keyboard: edit, tick choices, copy and clear a range, undo, leave', async () => {
  await cell(page, 0, 'kind').click();
  await press(page, 'ArrowRight', 'Enter');
  await page.locator('.grid-choices').waitFor();
  assert.deepEqual(await axeViolations(page), []);
  await page.locator('.grid-choices').getByRole('checkbox', { name: 'Santé', exact: true }).focus();
  await press(page, 'Space', 'Enter');
  await says(page, '1 cellule modifiée.');
  assert.equal(await textOf(page, 0, 'domains'), 'Énergie ; Santé');

  await cell(page, 0, 'commune').click();
  await press(page, 'Shift+ArrowRight', 'Shift+ArrowDown', 'Control+c');
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), 'Brest\t12\nRennes\t7');
  await press(page, 'Delete');
  await says(page, '4 cellules modifiées.');
  assert.equal(await textOf(page, 1, 'headcount'), '');
  await press(page, 'Control+z');
  await says(page, tableWords.undone.fr);
  assert.deepEqual([await textOf(page, 0, 'commune'), await textOf(page, 1, 'headcount')], ['Brest', '7']);
  await press(page, '9');
  await page
    .locator('.grid-box')
    .getByRole('textbox', { name: /^Effectif/ })
    .waitFor();
  await press(page, 'Enter');
  await says(page, '1 cellule modifiée.');
  assert.equal(await textOf(page, 1, 'headcount'), '9');
  await press(page, 'Tab');
  assert.equal(await page.locator('#list-scope:focus').count(), 1);
});

test('keys and the mouse act on the cell that has the focus, even on a busy machine', async () => {
  // The grid sends its events from a timer, which a busy browser runs after the next keys.
  const busy = await opened('territory-lead');
  await busy.evaluate(() => {
    const start = window.setTimeout;
    window.setTimeout = (work, delay = 0, ...rest) => start(work, Math.max(delay, 2000), ...rest);
  });
  const copied = async () => {
    await busy.evaluate(() => navigator.clipboard.writeText('nothing'));
    await press(busy, 'Control+c');
    return busy.evaluate(() => navigator.clipboard.readText());
  };
  await cell(busy, 0, 'commune').click();
  await press(busy, 'Shift+ArrowRight', 'Shift+ArrowDown');
  assert.equal(await copied(), 'Brest\t12\nRennes\t9');
  await cell(busy, 1, 'headcount').click();
  assert.equal(await copied(), '9');
  await cell(busy, 0, 'headcount').click({ modifiers: ['Shift'] });
  assert.equal(await copied(), '12\n9');
  await cell(busy, 0, 'commune').dragTo(cell(busy, 2, 'commune'));
  assert.equal(await copied(), 'Brest\nRennes\nSète');
  await cell(busy, 0, 'commune').click();
  assert.equal(await copied(), 'Brest');

  const headcounts = () => Promise.all([0, 1].map((row) => textOf(busy, row, 'headcount')));
  await cell(busy, 0, 'headcount').click();
  await press(busy, 'ArrowDown', 'Delete');
  await says(busy, '1 cellule modifiée.');
  assert.deepEqual(await headcounts(), ['12', '']);
  await type(busy, 0, 'headcount', '50');
  await press(busy, 'Control+z');
  await says(busy, tableWords.undone.fr);
  assert.deepEqual(await headcounts(), ['12', '']);
  await press(busy, 'Control+z');
  await cell(busy, 1, 'headcount').getByText('9').waitFor();
  assert.deepEqual(await headcounts(), ['12', '9']);
  await busy.close();
});

test('an edit is saved once by Enter, Tab or a click elsewhere, and not by Escape', async () => {
  const typing = await opened('territory-lead');
  let saves = 0;
  typing.on('request', (request) => request.method() === 'POST' && saves++);
  const enter = async (row: number, column: string, text: string) => {
    await cell(typing, row, column).dblclick();
    await typing.locator('.ag-cell-inline-editing input').fill(text);
  };
  const saved = (text: string) =>
    cell(typing, 2, 'headcount').and(typing.locator(':not(.grid-unsaved)')).getByText(text).waitFor();
  await enter(2, 'headcount', '30');
  await press(typing, 'Escape');
  assert.equal(await textOf(typing, 2, 'headcount'), '');
  await enter(2, 'headcount', '31');
  await press(typing, 'Tab', 'Escape');
  await saved('31');
  await enter(2, 'headcount', '32');
  await typing.locator('h1').click();
  await saved('32');
  await enter(2, 'headcount', '33');
  await press(typing, 'Enter');
  await saved('33');
  assert.equal(saves, 3);

  // Typing in the last row adds an empty one below, where Enter leads.
  await enter(3, 'name', 'Delta');
  await press(typing, 'Enter');
  await cell(typing, 4, 'name').and(typing.locator(':focus')).waitFor();
  await typing.getByRole('alert').getByText(cellFaults.KIND_REQUIRED.fr).waitFor();
  assert.equal(await textOf(typing, 3, 'name'), 'Delta');
  await typing.close();
});

test('the second person to change a cell is told, in their language, and may insist', async () => {
  const other = await opened('territory-editor', '/en');
  await type(page, 0, 'commune', 'Mèze');
  await cell(page, 0, 'commune').and(page.locator(':not(.grid-unsaved)')).getByText('Mèze').waitFor();
  await type(other, 0, 'commune', 'Nantes');
  await other
    .getByRole('alert')
    .getByText(/\(fictif\) changed this cell to “Mèze”/)
    .waitFor();
  assert.equal(await textOf(other, 0, 'commune'), 'Nantes');
  await other.setViewportSize({ width: 320, height: 720 });
  await other.emulateMedia({ colorScheme: 'dark' });
  await other.getByRole('button', { name: gridWords.retry.en }).click();
  await says(other, '1 cell changed.');
  await other.reload();
  await cell(other, 0, 'name').waitFor();
  assert.deepEqual(await axeViolations(other), []);
  assert.ok(await other.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
});

test('a heading sorts, and ticked rows go to a bulk action that can be undone', async () => {
  await page.locator('.ag-header-cell[col-id=commune]').click();
  await page.waitForURL('**/acteurs?tri=commune');
  await cell(page, 0, 'commune').getByText('Nantes').waitFor();
  for (const row of [0, 2]) await cell(page, row, 'ag-Grid-Selection').getByRole('checkbox').check();
  await page.getByRole('button', { name: tableWords.archive.fr }).click();
  await page.getByText('Algo <img src=x>, Cobalt').waitFor();
  await page.getByRole('button', { name: tableWords.archive.fr }).click();
  await page.getByText('2 organisations archivées.').waitFor();
  await page.getByRole('button', { name: tableWords.undo.fr }).click();
  await cell(page, 2, 'name').getByText('Cobalt').waitFor();
});

test('a paste goes on into the rows that are not loaded yet', async () => {
  const lines = (text: (rank: number) => string) =>
    Array.from({ length: 260 }, (_, rank) => text(rank)).join('\n');
  await cell(page, 3, 'name').click();
  await paste(
    page,
    lines((rank) => `Zone ${1000 + rank}\tPME`),
  );
  await says(page, '260 organisations ajoutées.');
  await page.goto(`${app.url}/territoire/acteurs`);
  await cell(page, 3, 'headcount').click();
  await paste(page, lines(String));
  await says(page, '260 cellules modifiées.');
  await press(page, 'Control+ArrowDown');
  assert.deepEqual(
    [await textOf(page, 262, 'name'), await textOf(page, 262, 'headcount')],
    ['Zone 1259', '259'],
  );
  assert.deepEqual(errors, []);
});

test('a doubtful pasted date is asked about; quotes and line breaks stay in their cell', async () => {
  for (const type of ['date', 'text'])
    await page.request.post(`${app.url}/territoire/colonnes/nouvelle`, { form: { nameFr: type, type } });
  await page.goto(`${app.url}/territoire/acteurs?colonne=name&colonne=col_1&colonne=col_2`);
  await cell(page, 0, 'col_1').click();
  await paste(page, '03/04/2026\t"Ligne 1\nLigne 2"\n05/05/2026\t');
  await says(page, '2 cellules modifiées.');
  assert.deepEqual(await axeViolations(page), []);
  await page.getByRole('button', { name: choiceWords.monthFirst.fr }).click();
  await cell(page, 0, 'col_1').getByText('04/03/2026').waitFor();

  await cell(page, 0, 'col_2').dblclick();
  await page.locator('.grid-lines:focus').waitFor();
  await press(page, 'Shift+Enter', '3', 'Enter');
  await cell(page, 0, 'col_2').and(page.locator(':not(.grid-unsaved)')).getByText('Ligne 2 3').waitFor();
  assert.equal(await textOf(page, 0, 'col_2'), 'Ligne 1\nLigne 2\n3');

  await page.evaluate(() => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', '"À voir\nÉcran 27"');
    clipboardData.setData('text/html', '<table><tr><td style="color:red">"À voir<tr><td>Écran 27"</table>');
    document.dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
  });
  await says(page, '2 cellules modifiées.');
  assert.deepEqual(
    [await textOf(page, 1, 'col_2'), await textOf(page, 2, 'col_2')],
    ['"À voir', 'Écran 27"'],
  );
  assert.deepEqual(errors, []);
});
