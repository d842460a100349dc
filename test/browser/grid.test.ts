import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { sql } from 'kysely';
import type { Page } from 'playwright-core';
import { contextOf } from '#app/app.ts';
import { exampleId } from '#kit/base/ids.ts';
import { nobody } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { pickerWords } from '#kit/forms/messages.ts';
import { choiceWords } from '#kit/imports/messages.ts';
import { listWords, selectedCount } from '#kit/lists/messages.ts';
import { memberWords } from '#register/community/memberships/messages.ts';
import { paymentWords } from '#register/community/memberships/payments/messages.ts';
import { panelWords } from '#register/directory/panel/messages.ts';
import { columnWords } from '#register/team-table/columns/messages.ts';
import { fill, gridWords } from '#register/team-table/table/grid-words.rules.ts';
import { cellFaults, tableWords } from '#register/team-table/table/messages.ts';
import { axeViolations, launchChromium } from './chromium.ts';
import { typingPlace } from './editor-steps.ts';
import { assertFocusInView, zoomed } from './focus-in-view.ts';
import { startScreenReader } from './screen-reader.ts';
import { startPeople } from './start-people.ts';

const app = await startPeople();
const browser = await launchChromium();
after(() => browser.close().then(app.stop));
const errors: string[] = [];
const year = civilDay(app.parts.now()).slice(0, 4);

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
  assert.equal(await page.locator('.grid-bar button:focus').count(), 1);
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
  await page.locator('.ag-header-cell[col-id=commune]').getByText('Commune').click();
  await page.waitForURL('**/acteurs?tri=commune');
  await cell(page, 0, 'commune').getByText('Nantes').waitFor();
  for (const row of [0, 2]) await cell(page, row, 'tick').getByRole('checkbox').check();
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

const heading = (column: string) => page.locator(`.ag-header-cell[col-id="${column}"]`);
const saved = (row: number, column: string, text: string) =>
  cell(page, row, column).and(page.locator(':not(.grid-unsaved, .grid-wrong)')).getByText(text).waitFor();

test('the first rows come with the page; a column and a choice are added, moved and hidden in place', async () => {
  const asked: string[] = [];
  page.on('request', (request) => asked.push(request.url()));
  await page.goto(`${app.url}/territoire/acteurs?colonne=name&colonne=kind&colonne=commune`);
  await cell(page, 0, 'name').waitFor();
  const last = await cell(page, 19, 'name').boundingBox();
  const box = await page.locator('.grid-box').boundingBox();
  assert.ok(last && box && last.y + last.height <= Math.min(900, box.y + box.height), '20 rows are in view');
  assert.deepEqual(
    asked.filter((url) => url.includes('lignes.json')),
    [],
  );
  await page.locator('.grid-box').evaluate((grid) => grid.setAttribute('data-first', ''));

  await page.getByRole('button', { name: gridWords.addColumn.fr }).click();
  const dialog = page.getByRole('dialog');
  await dialog.locator('[name=nameFr]').fill('Stade');
  await dialog.locator('[name=type]').selectOption('choice');
  await dialog.getByRole('button', { name: columnWords.save.fr }).click();
  await dialog.locator('.error-summary:focus').waitFor();
  assert.match(errors.splice(0).join(), /^[^,]*status of 422[^,]*$/);
  await dialog.locator('[name=choices]').fill('Amorçage');
  await dialog.getByRole('button', { name: columnWords.save.fr }).click();
  await cell(page, 0, 'col_3').dblclick();
  await page.keyboard.type('Série A');
  await page.getByRole('option', { name: fill(gridWords.createChoice.fr, { name: 'Série A' }) }).click();
  await cell(page, 0, 'col_3').locator('.choice-tag[data-colour=purple]').waitFor();
  await cell(page, 1, 'col_3').click();
  await press(page, 'Enter');
  assert.deepEqual(await axeViolations(page), []);
  await press(page, 'a', 'm', 'Enter');
  await saved(1, 'col_3', 'Amorçage');

  const choose = async (column: string, item: string) => {
    await heading(column).getByRole('button').click();
    await page.getByRole('menuitem', { name: item }).click();
  };
  await choose('col_3', gridWords.editChoices.fr);
  await dialog.locator('[name=choice_2_colour]').selectOption('pink');
  await dialog.getByRole('button', { name: columnWords.save.fr }).click();
  await cell(page, 0, 'col_3').locator('[data-colour=pink]').waitFor();
  await choose('col_3', gridWords.moveLeft.fr);
  await choose('kind', gridWords.hide.fr);
  await heading('kind').waitFor({ state: 'detached' });
  assert.equal(await page.locator('.grid-box[data-first]').count(), 1, 'the same grid took the new columns');
  await page.reload();
  await cell(page, 0, 'name').waitFor();
  await cell(page, 0, 'name').click();
  await press(page, 'ArrowRight');
  assert.equal(await page.locator('.ag-cell:focus').getAttribute('col-id'), 'col_3');
  assert.deepEqual(errors, []);
});

test('a screen reader hears the row, the range, what is read-only and each outcome', async () => {
  await page.goto(
    `${app.url}/territoire/acteurs?colonne=name&colonne=commune&colonne=col_2&colonne=funds_raised`,
  );
  await cell(page, 0, 'name').waitFor();
  const reader = await startScreenReader(page);
  await cell(page, 2, 'name').locator('bdi').click();
  await reader.says(/^rowheader, Cobalt/);
  await press(page, 'ArrowLeft', 'Space');
  await reader.says(
    fill(gridWords.tick.fr, { name: 'Cobalt' }),
    `${fill(gridWords.ticked.fr, { name: 'Cobalt' })} ${selectedCount.fr(1)}`,
  );
  await press(page, 'ArrowRight');
  await reader.says(/^rowheader, Cobalt.*(?<!not) selected/);
  assert.equal(await page.getByRole('row', { selected: true }).getAttribute('row-index'), '2');
  await press(page, 'ArrowLeft');
  await press(page, 'Space', 'ArrowRight', 'ArrowRight', 'Shift+ArrowRight', 'Shift+ArrowUp');
  const corners = { from: 'Bioxa "Lab", Commune', to: 'Cobalt, text' };
  await reader.says(`polite: ${fill(gridWords.range.fr, { cells: 4, rows: 2, columns: 2, ...corners })}`);
  await press(page, 'Delete');
  await reader.says('polite: 4 cellules modifiées.');
  await press(page, 'ArrowRight');
  await reader.says(/^gridcell, .*read only/);
  await press(page, '5');
  await reader.says(`polite: ${gridWords.cannotEdit.fr}`);
  await type(page, 2, 'commune', 'Nulle part');
  await reader.says(/^assertive: .*Cobalt, Commune/);
  await page.getByRole('button', { name: gridWords.discard.fr }).click();
  await type(page, 1, 'commune', 'Brest');
  await reader.says(/^polite: Bioxa "Lab", Commune.*Brest/, fill(gridWords.nowOn.fr, { name: 'Cobalt' }));
  await press(page, 'ArrowUp');
  await reader.says(/^polite: Bioxa "Lab"\s?$/);
  await page.getByRole('rowheader', { name: 'Cobalt', exact: true }).waitFor();
  const menu = fill(gridWords.columnMenu.fr, { name: '' });
  assert.equal(await page.getByRole('columnheader', { name: menu }).count(), 0);
});

test('at 400 % the focus stays on a cell while arrows pass under the selection’s bar', async () => {
  await page.setViewportSize({ width: 320, height: 256 });
  await page.goto(`${app.url}/territoire/acteurs`);
  await cell(page, 1, 'name').waitFor();
  await cell(page, 1, 'name').focus();
  await press(page, 'Space');
  for (let row = 2; row < 12; row++) {
    await press(page, 'ArrowDown');
    await cell(page, row, 'name').and(page.locator(':focus')).waitFor();
    await assertFocusInView(page);
  }
  await page.setViewportSize({ width: 1440, height: 900 });
});

const rowCount = (count: number) => page.locator(`[role=grid][aria-rowcount="${count}"]`).waitFor();

test('the grid counts the whole list, and its last row is reached and seen, at 200 % too', async () => {
  await page.goto(`${app.url}/territoire/acteurs`);
  // With the headings and the empty row.
  await rowCount(265);
  const reader = await startScreenReader(page);
  await cell(page, 0, 'kind').click();
  await page.keyboard.type('zzz');
  await reader.says(`polite: ${pickerWords.fr.found(0)}`);
  await press(page, 'Escape');
  await page.getByRole('checkbox', { name: gridWords.tickAll.fr }).click();
  await reader.says(`polite: ${selectedCount.fr(263)}`);
  for (const viewport of [zoomed, { width: 1440, height: 900 }]) {
    await page.setViewportSize(viewport);
    await cell(page, 0, 'name').focus();
    await press(page, 'Control+End');
    await page.locator('[aria-rowindex="264"][aria-selected=true] [aria-selected=true]:focus').waitFor();
    await assertFocusInView(page);
    await press(page, 'Home');
    await cell(page, 262, 'name').and(page.locator(':focus')).waitFor();
    await press(page, 'Control+Home');
    await cell(page, 0, 'name').and(page.locator(':focus')).waitFor();
    await assertFocusInView(page);
  }
  await rowCount(265);
  assert.deepEqual(await axeViolations(page), []);
});

test('groups have counts and sums, and collapse; the panel and the grid show each other’s edits', async () => {
  await page.goto(`${app.url}/territoire/acteurs?groupe=kind`);
  const group = page.locator('.ag-row').getByRole('button', { name: /^PME 261/ });
  await cell(page, 0, 'name').waitFor();
  await rowCount(267);
  await group.click();
  await page.waitForURL(/replie=/);
  await rowCount(267 - 261);
  await page.locator('.ag-row').getByText('Zone 1000').waitFor({ state: 'detached' });
  const link = page
    .locator('.ag-row')
    .getByRole('link', { name: fill(gridWords.open.fr, { name: 'Cobalt' }) });
  await link.click();
  const panel = page.locator('.list-panel');
  await panel.getByRole('heading', { name: 'Cobalt' }).waitFor();
  const row = Number(await page.locator('.ag-row.grid-open').first().getAttribute('row-index'));
  await type(page, row, 'headcount', '40');
  await page.locator('.grid-sum', { hasText: /Total 49$/ }).waitFor();
  await type(page, row, 'headcount', '10-19');
  await panel.getByText('10 à 19').first().waitFor();
  await page.locator('.grid-sum', { hasText: /Total 9$/ }).waitFor();
  const form = panel.locator('details:has(form [name=id][value^=headcount])').last();
  await form.locator('summary').click();
  await form.getByRole('textbox').fill('14');
  await press(page, 'Enter');
  await saved(row, 'headcount', '14');
  await press(page, 'Escape');
  await page.locator(`.ag-row[row-index="${row}"] .ag-cell:focus`).waitFor();
  assert.deepEqual(errors, []);
});

test('start-ups of Lille or Roubaix that have not paid each get a personal reminder, in ten clicks', async () => {
  const companies = [
    ['Lezia', 'Start-up', 'Lille', 'Inès Morel', '120', 'non'],
    ['Nordal', 'Start-up', 'Roubaix', 'Paul Vasseur', '80', 'non'],
    ['Opale', 'Start-up', 'Lille', 'Aya Benali', '120', 'oui'],
    ['Quartz', 'PME', 'Lille', 'Léo Garnier', '300', 'non'],
    ['Rivage', 'Start-up', 'Dunkerque', 'Zoé Caron', '80', 'non'],
  ];
  const columns = [
    'name',
    'kind',
    'commune',
    'contact',
    `dues_${year}`,
    `dues_paid_${year}`,
    'contact_email',
  ];
  const rows = companies.map((texts) => ({
    id: null,
    cells: [...texts, `contact@${texts[0]}.invalid`].map((text, rank) => ({ column: columns[rank], text })),
  }));
  await page.request.post(`${app.url}/territoire/acteurs/cellules.json`, {
    form: { rows: JSON.stringify(rows) },
  });
  await page.request.post(`${app.url}/territoire/adherents/nouvelle`, { form: { name: 'Sam Fictif', year } });
  await page.goto(`${app.url}/territoire/acteurs`);
  await cell(page, 0, 'name').waitFor();

  let clicks = 0;
  await page.exposeFunction('countClick', () => clicks++);
  await page.evaluate("addEventListener('pointerdown', () => countClick(), true)");
  const filter = async (id: string, count: number, ...choices: string[]) => {
    await page.locator(`#edit-${id}`).click();
    for (const name of choices)
      await page.locator('.list-editor').getByRole('checkbox', { name, exact: true }).click();
    await page.locator('#list-count', { hasText: new RegExp(`^${count} `) }).waitFor();
  };
  await filter('kind', 6, 'Start-up');
  await filter('commune', 3, 'Lille', 'Roubaix');
  await filter('membership', 2, memberWords.filterChoices.fr.unpaid);
  await page.getByRole('checkbox', { name: gridWords.tickAll.fr }).click();
  await page.getByRole('button', { name: listWords.write.fr }).click();
  await page.locator('main [name=subject]').fill(`Cotisation de {nom}`);
  await (await typingPlace(page.locator('main [name=text]'))).fill(
    `Bonjour {nom_du_destinataire}, il reste {dues_${year}} à régler.`,
  );
  await page.getByRole('button', { name: /^Envoyer/ }).click();
  await page.getByText(listWords.queued.fr(2)).first().waitFor();
  assert.ok(clicks > 0 && clicks <= 10, `${clicks} clicks`);

  const mail = await sql<{ recipient: string; subject: string; body: string }>`
    select recipient, subject, people.whole_text(body, mailing_id) as body from people.outbox_message
    where subject like 'Cotisation%' order by recipient`.execute(contextOf(app.parts, nobody).db);
  assert.deepEqual(
    mail.rows.map(({ recipient, subject, body }) => [
      recipient,
      subject,
      /Bonjour (.*), il reste (\d+)/.exec(body)?.slice(1),
    ]),
    [
      ['contact@lezia.invalid', 'Cotisation de Lezia', ['Inès Morel', '120']],
      ['contact@nordal.invalid', 'Cotisation de Nordal', ['Paul Vasseur', '80']],
    ],
  );
  await page.getByRole('link', { name: memberWords.title.fr }).click();
  await cell(page, 5, 'name').getByText('Sam Fictif').waitFor();
  const today = civilDay(app.parts.now()).split('-').reverse().join('/');
  const reminders = await page.locator('.ag-row [col-id=last_reminder] bdi').allTextContents();
  assert.deepEqual(reminders, [today, today, '', '', '', '']);
});

test('members are edited in place, people too, and the totals follow', async () => {
  const totals = (amount: number) =>
    page.locator('#member-totals', { hasText: new RegExp(`: ${amount}\\s€`) }).waitFor();
  await totals(120);
  await type(page, 5, `dues_${year}`, '20');
  await cell(page, 5, 'dues_paid').dblclick();
  await page.getByRole('option', { name: memberWords.paid.fr, exact: true }).click();
  await totals(140);
  await press(page, 'Control+z');
  await totals(120);
  assert.deepEqual(await axeViolations(page), []);
  await cell(page, 0, 'name').locator('bdi').click();
  await press(page, 'Alt+Enter');
  await page.locator('.list-panel').getByRole('button', { name: panelWords.markPaid.fr }).click();
  await saved(0, 'dues_paid', memberWords.paid.fr);
  await totals(240);
  assert.equal(await cell(page, 5, 'name').getAttribute('aria-readonly'), 'true');
  await page.goto(new URL(`${new URL(page.url()).pathname}?q=Fictif`, page.url()).href);
  await cell(page, 0, 'name').locator('.grid-link').dispatchEvent('click');
  await page.locator('.list-panel').getByRole('link', { name: memberWords.edit.fr }).click();
  await page.getByRole('link', { name: paymentWords.add.fr }).click();
  await page.locator('main [name=cents]').fill('5');
  await page.getByRole('button', { name: memberWords.save.fr, exact: true }).click();
  await page.getByRole('button', { name: memberWords.undo.fr, exact: true }).waitFor();
  await page.goto(new URL('/territoire/adherents?q=Fictif', page.url()).href);
  await cell(page, 0, 'dues_paid').getByText(memberWords.partPaid.fr).waitFor();
  assert.deepEqual(errors, []);
});
