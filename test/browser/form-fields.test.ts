import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { exampleId } from '#kit/base/ids.ts';
import { editorWords, pasteNotes } from '#kit/editor/messages.ts';
import { conditionsOf } from '#kit/forms/conditions.ts';
import { lengthWords } from '#kit/forms/length.messages.ts';
import { Asked, type Question } from '#kit/forms/questions.tsx';
import { untouched } from '#kit/http/form.ts';
import { settingsWords } from '#site/settings/messages.ts';
import { logo } from '../journey/site.ts';
import { axeViolations, launchChromium } from './chromium.ts';
import { paste } from './editor-steps.ts';
import { startWorld } from './start-world.ts';

const world = await startWorld('2026-11-23T09:00:00Z');
const browser = await launchChromium();
after(() => browser.close().then(world.stop));

async function signedIn(options = {}) {
  const page = await browser.newPage(options);
  await page.request.post(`${world.url}/entrer-comme`, {
    form: { mandate: exampleId('mandate/territory-lead') },
  });
  return page;
}

/** A page of the site whose main part is replaced by these questions. */
async function asking(questions: Question[], options = {}) {
  const page = await browser.newPage(options);
  const conditions = conditionsOf(questions);
  const fields = questions.map((question) =>
    h(Asked, { lang: 'fr', state: untouched, question, conditions }),
  );
  const main = renderToString(h('main', { id: 'main' }, h('h1', {}, 'Essai'), h('form', {}, fields)));
  const frame = (await world.visitor().get('/connexion')).body;
  await page.route('**/essai', (route) =>
    route.fulfill({ contentType: 'text/html', body: frame.replace(/<main.*<\/main>/s, main) }),
  );
  await page.goto(`${world.url}/essai`);
  return page;
}

test('the editor writes Markdown, with HTML left as text, and a pasted table as a list except in a post', async () => {
  const page = await signedIn();
  await page.goto(`${world.url}/territoire/evenements/nouveau`);
  const [editor, text] = [page.locator('#f-description-editor'), page.locator('#f-description')];
  await editor.fill('<i>Bonjour</i>');
  await editor.press('ControlOrMeta+a');
  await page.getByRole('button', { name: editorWords.bold.fr }).first().click();
  assert.equal(await text.inputValue(), '**<i>Bonjour</i>**');
  await paste(editor, '<table><tr><td>A<td>B<tr><td>12<td>450</table>');
  await page.getByText(pasteNotes.noTables.fr).waitFor();
  assert.match(await text.inputValue(), /^- A\s: 12\s; B\s: 450$/);
  await page.goto(`${world.url}/actualites/nouvelle`);
  await paste(page.locator('#f-bodyFr-editor'), '<table><tr><td>A<td>B<tr><td>12<td>450</table>');
  assert.match(await page.locator('#f-bodyFr').inputValue(), /^\| 12 \| 450 \|$/m);
  assert.deepEqual(await axeViolations(page), []);
});

test('a limited text is counted while it is typed, and is not cut', async () => {
  const page = await asking([{ kind: 'long', name: 'pitch', label: 'Activité', limit: 5 }]);
  await page.getByLabel('Activité').fill('Capteurs');
  await page.getByText(lengthWords.count.fr(8, 5)).waitFor();
  assert.equal(await page.getByLabel('Activité').inputValue(), 'Capteurs');
});

test('a picked colour that is too light keeps the logo, and is saved in its darker shade', async () => {
  const page = await signedIn();
  await page.goto(`${world.url}/territoire/identite`);
  await page.locator('input[type="color"]').fill('#ffee00');
  await page
    .locator('#f-files')
    .setInputFiles({ name: logo.name, mimeType: logo.type, buffer: Buffer.from(logo.bytes) });
  const save = page.getByRole('button', { name: settingsWords.save.fr });
  await save.click();
  await page.locator('#f-shade').waitFor();
  await page.locator('[data-choose-again]').waitFor({ state: 'detached' });
  assert.ok(await page.getByRole('checkbox', { name: logo.name }).isChecked());
  assert.deepEqual(await axeViolations(page), []);
  await save.click();
  await page.locator('.brand-logo').first().waitFor();
});

test('a picker finds a name without its accents, and Enter does not send the form', async () => {
  const names = [
    'Hélène Duprés',
    'Hervé Dupré',
    ...Array.from({ length: 12 }, (_, rank) => `Membre ${rank}`),
  ];
  const choices = names.map((label, rank) => ({ value: String(rank + 1), label }));
  const page = await asking([{ kind: 'picker', name: 'seat', label: 'Membre', choices }]);
  const search = page.getByRole('searchbox', { name: 'Chercher dans la liste' });
  await search.fill('dupre');
  assert.equal(await page.locator('.picker-search [role=status]').textContent(), '2 résultats dans la liste');
  await search.fill('dupre herve');
  await search.press('Enter');
  assert.equal(await page.locator('select:focus').inputValue(), '2');
  assert.deepEqual(await axeViolations(page), []);
});

test('a conditional question follows its answer without scripts', async () => {
  const choices = ['first', 'urgent'].map((value) => ({ value, label: value }));
  const page = await asking(
    [
      { kind: 'choice', name: 'notice', label: 'Convocation', choices },
      { kind: 'long', name: 'reason', label: 'Motif', when: { name: 'notice', is: ['urgent'] } },
    ],
    { javaScriptEnabled: false },
  );
  assert.equal(await page.getByLabel('Motif').isVisible(), false);
  await page.getByLabel('Convocation').selectOption('urgent');
  assert.equal(await page.getByLabel('Motif').isVisible(), true);
});

test('a form sent after the sign-in expired is filled in again after the next one', async () => {
  const page = await signedIn();
  await page.goto(`${world.url}/territoire/registre`);
  await page.locator('#f-leadFr').fill('Un long texte');
  await page.context().clearCookies();
  await page.getByRole('button', { name: 'Enregistrer' }).click();
  await page.waitForURL(/connexion/);
  await page.locator('#f-email').fill('territory-lead@exemple.invalid');
  await page.locator('#f-email').press('Enter');
  await page.waitForURL(/envoi/);
  await page.goto(`${world.url}/boite-locale`);
  await page.locator('main article a[href*="/connexion/"]').first().click();
  await page.waitForURL(/connexion\/./);
  await page.locator('main form button').click();
  await page.waitForURL(/registre/);
  assert.equal(await page.locator('#f-leadFr').inputValue(), 'Un long texte');
  assert.deepEqual(await axeViolations(page), []);
});

test('a form that gets no answer says so, keeps what was typed, and can be sent again', async () => {
  const page = await signedIn();
  const [save, notice] = [
    page.getByRole('button', { name: 'Enregistrer' }),
    page.locator('[data-unavailable]'),
  ];
  await page.goto(`${world.url}/territoire/registre`);
  await page.locator('#f-leadFr').fill('Un texte à garder');
  await page.context().setOffline(true);
  await save.click();
  await notice.waitFor();
  await page.context().setOffline(false);
  const saved = page.waitForResponse((answer) => answer.status() === 303);
  await save.click();
  await saved;
  await notice.waitFor({ state: 'detached' });
  assert.match(
    await (await page.request.get(`${world.url}/territoire/registre`)).text(),
    /Un texte à garder/,
  );
});
