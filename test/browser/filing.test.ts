import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import type { Locator, Page } from 'playwright-core';
import { exampleId } from '#kit/base/ids.ts';
import { autosaveWords } from '#kit/forms/autosave.messages.ts';
import { frameWords } from '#kit/http/messages.ts';
import { documentWords } from '#label/candidature/dossier/answers/messages.ts';
import { writingWords } from '#label/candidature/dossier/writing/messages.ts';
import { axeViolations, launchChromium } from './chromium.ts';
import { startApp } from './start-app.ts';

// The file of a candidature in a real browser: a field saves itself, a colleague's text is never overwritten, the
// conflict is resolved with the keyboard's own buttons, and the filed version is an accessible page.
const app = await startApp();
const browser = await launchChromium();
after(async () => {
  await browser.close();
  await app.stop();
});

const file = '/candidatures/digital-grenoble-repetition';

async function enter(mandate: string, options: { javaScriptEnabled?: boolean } = {}): Promise<Page> {
  const context = await browser.newContext({ viewport: { width: 320, height: 720 }, ...options });
  await context.request.post(`${app.url}/entrer-comme`, {
    form: { mandate: exampleId(`mandate/${mandate}`) },
    headers: { origin: app.url },
  });
  return context.newPage();
}

test('a field saves itself after a pause, and a colleague sees the text', async () => {
  const first = await enter('territory-editor');
  await first.goto(`${app.url}${file}/dossier/questions/entrepreneurs`);
  await first.locator('#f-text-editor').fill('Les entrepreneurs président.');
  await first.locator('.saved[data-state=unsaved]').waitFor();
  await first.locator('.saved[data-state=saved]').waitFor({ timeout: 8_000 });
  const second = await enter('territory-editor-2', { javaScriptEnabled: false });
  await second.goto(first.url());
  assert.equal(await second.getByLabel('Votre réponse').inputValue(), 'Les entrepreneurs président.');

  await second.getByLabel('Votre réponse').fill('Texte de la seconde.');
  await second.getByRole('button', { name: 'Enregistrer', exact: true }).click();
  await first.getByLabel('Votre réponse').fill('Texte du premier.');
  await first.getByText(autosaveWords.conflict.fr).waitFor({ timeout: 8_000 });
  await first.getByRole('button', { name: 'Enregistrer', exact: true }).click();
  await first.getByRole('heading', { name: 'Deux versions de cette réponse' }).waitFor();
  assert.deepEqual(await axeViolations(first), []);
  assert.match((await first.textContent('main')) ?? '', /Texte de la seconde\.[\s\S]*/);
  await first.getByRole('button', { name: 'Enregistrer le texte fusionné' }).click();
  await first.getByLabel('Votre réponse').waitFor();
  assert.equal(await first.locator('#f-text').inputValue(), 'Texte du premier.\n\nTexte de la seconde.');
});

test('with scripts off, everything missing is left blank with a reason, then filed; the frozen page is accessible', async () => {
  const lead = await enter('territory-lead', { javaScriptEnabled: false });
  const missing = lead.locator('section[aria-labelledby^=missing] a').first();
  for (let left = 40; left > 0; left -= 1) {
    await lead.goto(`${app.url}${file}/dossier/verification`);
    if ((await missing.count()) === 0) break;
    const address = (await missing.getAttribute('href')) ?? '';
    await missing.click();
    if (address.includes('/questions/')) {
      await lead.locator('.answer-editor summary').click();
      await lead.getByLabel('Raison de l’absence de réponse').fill('Pas encore connu');
      await lead.getByRole('button', { name: 'Laisser vide' }).click();
    } else if (address.includes('/chiffres#')) {
      const row = lead.locator(address.slice(address.indexOf('#')));
      await row.getByRole('combobox').selectOption('none');
      await row.getByLabel('Raison de l’absence de réponse').fill('Introuvable');
      await lead.getByRole('button', { name: 'Enregistrer les chiffres' }).click();
    } else {
      const slot = address.slice(address.indexOf('#') + 1);
      const reason = lead.locator(`#${slot} textarea, #${slot} input[name^=reason]`).first();
      const closed = lead.locator(`#${slot} details:not([open]) > summary`);
      for (const one of await closed.all()) await one.click();
      await reason.fill('À venir');
      await reason.locator('xpath=ancestor::form').getByRole('button').click();
    }
  }
  await lead.goto(`${app.url}${file}/depot`);
  await lead.getByLabel('J’atteste').check();
  await lead.getByRole('button', { name: 'Déposer' }).click();
  await lead.getByRole('heading', { name: 'Version 1 déposée' }).waitFor();
  const reader = await enter('programme-office');
  await reader.goto(lead.url());
  assert.deepEqual(await axeViolations(reader), []);
  const wide = await reader.evaluate(() => document.documentElement.scrollWidth - window.innerWidth);
  assert.ok(wide <= 0, `scrolls sideways by ${wide} px at 320 px`);
});

test('a comment loses nothing of an unsaved answer, with or without scripts', async () => {
  for (const javaScriptEnabled of [true, false]) {
    const page = await enter('territory-editor', { javaScriptEnabled });
    await page.goto(`${app.url}${file}/dossier/questions/projet`, { waitUntil: 'networkidle' });
    const [text, said] = [`Texte ${javaScriptEnabled}`, `Remarque ${javaScriptEnabled}`];
    await page.getByRole('textbox', { name: 'Votre réponse' }).fill(text);
    await page
      .locator('.teamwork:not([open]) > summary')
      .evaluateAll((all: HTMLElement[]) => all[0]?.click());
    assert.equal(await page.getByLabel(writingWords.newComment.fr).isVisible(), javaScriptEnabled);
    const [tab] = javaScriptEnabled
      ? [page]
      : await Promise.all([page.context().waitForEvent('page'), page.locator('.teamwork a[target]').click()]);
    await tab.getByLabel(writingWords.newComment.fr).fill(said);
    await tab.getByRole('button', { name: writingWords.add.fr, exact: true }).click();
    await tab.locator('.question-comment', { hasText: said }).waitFor();
    assert.equal(await page.locator('textarea[name=text]').inputValue(), text);
    if (javaScriptEnabled) assert.deepEqual(await axeViolations(page), []);
  }
});

test('several answers of the document are written, with or without scripts, and none is lost', async () => {
  for (const javaScriptEnabled of [true, false]) {
    const page = await enter('territory-editor', { javaScriptEnabled });
    const keys = ['variete-densite', 'totem', 'reseaux'];
    const part = (key: string): Locator => page.locator(`.dossier-question:has(#question-${key})`);
    await page.goto(`${app.url}${file}/dossier/questions/${keys[0]}`, { waitUntil: 'networkidle' });
    for (const key of keys) {
      if (key !== keys[0]) await part(key).locator('.closed-answer button').press('Enter');
      await part(key).getByRole('textbox', { name: 'Votre réponse' }).fill(`${key} ${javaScriptEnabled}`);
      if (key === keys[0]) await part(key).locator('[value="block:map"]').click();
    }
    assert.equal(await page.locator('textarea[name=text]').count(), javaScriptEnabled ? 3 : 1);
    if (javaScriptEnabled) assert.deepEqual(await axeViolations(page), []);
    await page.getByRole('button', { name: documentWords.fillFigures.fr }).click();
    await page.locator('.figure-grid').waitFor();
    await page.goto(`${app.url}${file}/dossier/questions/projet`);
    for (const key of keys) await part(key).getByText(`${key} ${javaScriptEnabled}`).waitFor();
    assert.equal(await part('variete-densite').locator('.answer-data').count(), 1);
    // The block is offered again once the answer no longer has it.
    await page.goto(`${app.url}${file}/dossier/questions/${keys[0]}`);
    await page.locator('textarea[name=text]').evaluate((field: HTMLTextAreaElement) => {
      field.value = '';
    });
    await Promise.all([
      page.waitForResponse((one) => one.status() === 303),
      page.locator('[value=save]').press('Enter'),
    ]);
  }
});

test('the warning about a cut PDF takes the focus, in sight, with or without scripts', async () => {
  for (const javaScriptEnabled of [true, false]) {
    const page = await enter('territory-editor', { javaScriptEnabled });
    await page.goto(`${app.url}${file}/dossier/pieces`);
    const form = page.locator('#annexe form:has([type=file])');
    const buffer = Buffer.from(`%PDF-1.7\n1 0 obj\n${javaScriptEnabled}`);
    await form
      .locator('[type=file]')
      .setInputFiles({ name: 'scan.pdf', mimeType: 'application/pdf', buffer });
    await form.locator('button:not([type=button])').click();
    const box = await page.locator('[role=alert]:focus', { hasText: frameWords.pdfCut.fr }).boundingBox();
    assert.ok(box && box.y >= 0 && box.y < 720, `the warning is at ${box?.y} px`);
  }
});

test('a printed table keeps its last column, and a long text does not cut the figures beside it', async () => {
  const page = await enter('territory-editor', { javaScriptEnabled: false });
  const tables = [3, 8, 12].map((columns) => {
    const row = [...Array(columns - 1).fill('1250000'), 'Une longue description. '.repeat(20)].join('\t');
    return `${Array(columns).fill('Investissements').join('\t')}\n${row}`;
  });
  await page.goto(`${app.url}${file}/dossier/questions/projet`);
  await page.locator('textarea[name=text]').fill(tables.join('\n\nSuite\n\n'));
  await page.getByRole('button', { name: 'Enregistrer', exact: true }).click();
  await page.goto(`${app.url}${file}/dossier/lecture`);
  // An A4 page without its margins.
  await page.setViewportSize({ width: 673, height: 980 });
  await page.emulateMedia({ media: 'print' });
  const cells = await page.locator('td', { hasText: '1250000' }).evaluateAll((all) =>
    all.map((cell) => {
      const range = document.createRange();
      range.selectNodeContents(cell);
      const right = cell.closest('table')?.getBoundingClientRect().right ?? Infinity;
      return { lines: range.getClientRects().length, fits: right <= window.innerWidth };
    }),
  );
  assert.deepEqual(cells, Array(20).fill({ lines: 1, fits: true }));
});
