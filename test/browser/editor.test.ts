import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inLang } from '#kit/base/i18n.ts';
import { editorWords, spokenWords } from '#kit/editor/messages.ts';
import { pictureRowWords } from '#kit/formats/picture-rows.messages.ts';
import { autosaveWords } from '#kit/forms/autosave.messages.ts';
import { lengthWords } from '#kit/forms/length.messages.ts';
import { axeViolations } from './chromium.ts';
import { png, writer } from './editor-stage.ts';
import { paste } from './editor-steps.ts';

const w = inLang(editorWords, 'fr');

test('headings, lists, links and a table are written with the keyboard alone', async () => {
  const { page, editor, source } = await writer('');
  const keys = async (...names: string[]): Promise<void> => {
    for (const name of names) await page.keyboard.press(name);
  };
  await editor.pressSequentially('# Bilan\n- 12 %\n* un\n');
  await keys('Tab', 'ControlOrMeta+b', 'a', 'ControlOrMeta+b', 'Enter', 'Enter', 'Enter', 'ControlOrMeta+k');
  await page.keyboard.type('www.exemple.fr/a\n');
  await keys(
    'Shift+Tab',
    ...Array(9).fill('ArrowRight'),
    'Enter',
    'Enter',
    'x',
    ...Array(8).fill('Tab'),
    'y',
    'Tab',
    'z',
    'Escape',
  );
  assert.equal(await page.locator('text-editor:focus-within').count(), 0);
  assert.equal(await page.locator('body :focus').count(), 1);
  assert.deepEqual((await source()).split('\n\n'), [
    '## Bilan',
    '-\u034f 12 %',
    '- un\n  - **a**',
    '[www.exemple.fr/a](https://www.exemple.fr/a)',
    '| x |  |  |\n| --- | --- | --- |\n|  |  |  |\n|  |  | y |\n| z |  |  |',
  ]);
  const limit = Number(await page.locator('[data-rich-text]').getAttribute('data-limit'));
  await page.getByText(lengthWords.count.fr(33, limit)).waitFor();
});

test('a screen reader is told of formats, cells and blocks, and a letter deletes no block', async () => {
  const { page, editor, source, press } = await writer('');
  const said = inLang(spokenWords, 'fr');
  // The virtual screen reader throws when a menu that had the focus is removed.
  const says = (text: string): Promise<void> =>
    page.locator('body > [aria-live]', { hasText: text }).waitFor({ state: 'attached' });
  await editor.pressSequentially('* ');
  assert.match((await editor.getAttribute('aria-describedby')) ?? '', /f-text-keys/);
  await says(said.level(w.bullets, 1));
  await page.emulateMedia({ forcedColors: 'active' });
  const colourOf = (name: string): Promise<string> =>
    page.getByRole('button', { name, exact: true }).evaluate((one) => getComputedStyle(one).color);
  assert.notEqual(await colourOf(w.bullets), await colourOf(w.numbers));
  await page.keyboard.press('ControlOrMeta+b');
  await says(said.on(w.bold));
  await page.keyboard.press('Enter');
  await press(w.data);
  const block = `${said.data}, ${await page.getByRole('menuitem').first().textContent()}`;
  await page.keyboard.press('Enter');
  await says(said.inserted(block));
  await page.keyboard.press('ArrowUp');
  await says(said.selected(block));
  await page.keyboard.type('x');
  assert.match(await source(), /\(block:.+\)\n\nx$/);
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('Delete');
  await says(said.removed(block));
  await press(w.table, w.insertTable);
  await says(said.inserted(said.table(3, 3)));
  await page.keyboard.type('Nom');
  for (let cell = 0; cell < 3; cell++) await page.keyboard.press('Tab');
  await says(`${said.column(1)}, Nom, ${said.row(2)}, ${said.empty}`);
});

test('each table command changes the table, and undoing them all gives the typed text back', async () => {
  const typed = '|a|b|\n|--|--|\n|c|d|';
  const { page, editor, source, press } = await writer(typed);
  await editor.focus();
  for (const [command, expected] of [
    [w.rowBefore, '|||/|---|---|/|a|b|/|c|d|'],
    [w.header, '|||/|a|b|/|c|d|'],
    [w.columnAfter, '||||/|a||b|/|c||d|'],
    [w.mergeRight, '||||/|a|<<|b|/|c||d|'],
    [w.mergeDown, '||||/|a<br>c|<<|b|/|^^|^^|d|'],
    [w.split, '||||/|a<br>c||b|/|||d|'],
    [w.deleteColumn, '||/|b|/|d|'],
    [w.deleteTable, ''],
  ]) {
    await press(w.table, command);
    assert.equal((await source()).replaceAll(' ', '').replaceAll('\n', '/'), expected, command);
  }
  while (await page.getByRole('button', { name: w.undo }).isEnabled()) await press(w.undo);
  assert.equal(await source(), typed);
});

test('pictures and data go in with their labels, and the page is accessible at 320 px', async () => {
  const { page, editor, notice, source, press, choose, reopen } = await writer(
    'Texte\n\n| Filière | Entreprises | Emplois | Créations | Fermetures |\n\n![Plan](image:)',
  );
  await choose(w.chooseFile, 'plan.png', Buffer.from('no picture'));
  await notice.and(page.locator('[data-kind=error]')).waitFor();
  await choose(w.chooseFile, 'plan.png', png);
  await editor.locator('.editor-embed img').waitFor();
  await choose(w.picture, 'plan.png', png);
  await editor.locator('input:focus').pressSequentially('Le hall\n');
  await press(w.data);
  await page.getByRole('menuitem').first().click();
  await editor.getByLabel(w.caption, { exact: true }).fill('Nos chiffres');
  await reopen();
  assert.match(
    await source(),
    /^!\[Le hall\]\(image:.+\)\n\n!\[Nos chiffres\]\(block:.+\)\n\nTexte\n\n.*\n\n!\[Plan\]\(image:.+\)$/,
  );
  await editor.locator('[data-block-content]').waitFor();
  assert.equal(await page.locator('.without-editor:visible').count(), 0);
  await page.setViewportSize({ width: 320, height: 720 });
  await press(w.link);
  assert.deepEqual(await axeViolations(page), []);
  await press(w.close);
  await press(w.data);
  assert.deepEqual(await axeViolations(page), []);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
});

test('two writers’ paragraphs merge, with the cursor and undo kept; the same line asks', async () => {
  const first = await writer('Un\n\nDeux\n\nTrois');
  const second = await writer(null, 'territory-editor');
  await first.editor.pressSequentially('Zéro\n');
  await first.page.locator('.answer-editor summary').click();
  await first.page.locator('[name=ready]').check();
  await first.autosave();
  await second.editor.getByText('Trois').click();
  await second.page.keyboard.type(' et ');
  await second.autosave();
  await second.page.getByText(autosaveWords.merged.fr).waitFor();
  await second.page.keyboard.type('quatre');
  assert.equal(await second.source(), 'Zéro\n\nUn\n\nDeux\n\nTrois et quatre');
  while (await second.page.getByRole('button', { name: w.undo }).isEnabled()) await second.press(w.undo);
  await second.page.keyboard.type('!');
  await second.reopen();
  assert.equal(await second.source(), 'Zéro\n\nUn\n\nDeux\n\nTrois!');
  assert.ok(await second.page.locator('[name=ready]').isChecked());
  await first.editor.getByText('Trois').click();
  await first.page.keyboard.type('?');
  await first.autosave();
  await first.page.getByText(autosaveWords.conflict.fr).waitFor();
  assert.match(await first.source(), /Trois\?$/);
});

test('two writers’ cells and new rows merge, and the cursor stays in its cell', async () => {
  const first = await writer('| Loyer | bureau | dix |\n| Salaires | équipe | vingt |');
  const second = await writer(null, 'territory-editor');
  await first.editor.getByText('bureau').click();
  await first.page.keyboard.press('End');
  await first.page.keyboard.type('x');
  await first.press(w.table, w.rowAfter);
  await first.autosave();
  await second.editor.getByText('dix').click();
  await second.page.keyboard.press('End');
  await second.page.keyboard.type('-');
  await second.autosave();
  await second.page.getByText(autosaveWords.merged.fr).waitFor();
  await second.page.keyboard.type('sept');
  assert.equal(
    await second.source(),
    '| Loyer | bureaux | dix-sept |\n|  |  |  |\n| Salaires | équipe | vingt |',
  );
});

test('pasted pictures keep their widths, rows and captions, which the keyboard changes', async () => {
  const { page, editor, source, reopen } = await writer('');
  const picture = (size: string): string =>
    `<img ${size} src="data:image/png;base64,${png.toString('base64')}">`;
  const cell = `<td>${picture('width="113"')}</td>`;
  await paste(
    editor,
    `<table><tr>${cell}${cell}</tr><tr><td>Anne</td><td>Badr</td></tr></table>
     <p>${picture('style="width:2cm"').repeat(2)}</p><figure>${picture('')}<figcaption>Plan</figcaption></figure>`,
  );
  await editor.locator('.editor-embed img').nth(4).waitFor();
  await editor.getByLabel(w.description).nth(1).focus();
  for (const key of ['Tab', 'ArrowDown']) await page.keyboard.press(key);
  await editor.getByLabel(pictureRowWords.beside.fr).nth(4).press('Space');
  await page.setViewportSize({ width: 320, height: 720 });
  assert.deepEqual(await axeViolations(page), []);
  await page.setViewportSize({ width: 1280, height: 900 });
  await reopen();
  assert.deepEqual((await source()).replace(/\(image:\w+/g, '(').split('\n\n'), [
    '![Anne](--30mm)',
    '![Badr](--35mm--beside)',
    '![](--20mm)',
    '![](--20mm--beside)',
    '![Plan](--beside)',
  ]);
  const tops = await editor
    .getByLabel(w.description)
    .evaluateAll((all) => all.map((one) => Math.round(one.getBoundingClientRect().top)));
  assert.equal(new Set(tops).size, 2);
  // The picture's tools close at the end of a click elsewhere, or the button would move away from the pointer.
  await editor
    .locator('.editor-embed img')
    .evaluateAll((all: HTMLImageElement[]) => Promise.all(all.map((one) => one.decode())));
  await editor.getByLabel(w.description).nth(4).focus();
  const height = (): Promise<number> => editor.evaluate((one) => one.scrollHeight);
  const open = await height();
  await page.locator('.answer-editor summary').hover();
  await page.mouse.down();
  assert.equal(await height(), open);
  await page.mouse.up();
  assert.ok((await height()) < open);
});

test('the editor follows its field through a save, the next question and the Back button', async () => {
  const { page, editor, source } = await writer('');
  const send = async (act: string): Promise<void> => {
    await page.locator('main').evaluate((main) => main.setAttribute('data-left', ''));
    await page.locator(`[data-rich-text] button[value=${act}]`).click();
    await page.locator('html:not([aria-busy]) main:not([data-left])').waitFor();
  };
  await editor.fill('Un');
  await send('save');
  assert.equal(await page.locator('.without-editor:visible, #f-text:visible').count(), 0);
  await editor.fill('Deux mots');
  await send('next');
  assert.doesNotMatch(await editor.textContent(), /Deux mots/);
  await page.goBack();
  await editor.getByText('Deux mots').click();
  await page.keyboard.type('.');
  assert.equal(await source(), 'Deux mots.');
});

test('a page refreshed in place shows what a colleague saved after the writer', async () => {
  const { page, editor, source, autosave } = await writer('');
  await editor.fill('Le mien');
  await autosave();
  await writer('Le sien', 'territory-editor');
  await page.evaluate('Turbo.visit(location.href, { action: "replace" })');
  await editor.getByText('Le sien').waitFor();
  assert.equal(await source(), 'Le sien');
});

test('a text that is cut and pasted back is the same', async () => {
  const typed =
    '## A\n\n### B\n\n**c** [d](/e)\nf\n\n3. g\n   - h\n\n| i | << |\n| j | k |\n\n![l](image:)\n\nm';
  const { editor, source } = await writer(typed);
  for (const key of ['a', 'x']) await editor.press(`ControlOrMeta+${key}`);
  assert.equal(await source(), '');
  await editor.press('ControlOrMeta+v');
  assert.equal(await source(), typed);
});
