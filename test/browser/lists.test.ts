import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import type { Locator } from 'playwright-core';
import { exampleId } from '#kit/base/ids.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { listWords } from '#kit/lists/messages.ts';
import { mailingWords } from '#people/outbox/mailing.messages.ts';
import { axeViolations, launchChromium } from './chromium.ts';
import { startPeople } from './start-people.ts';

const app = await startPeople();
const browser = await launchChromium();
after(() => browser.close().then(app.stop));
const page = await browser.newPage({ baseURL: app.url, viewport: { width: 1440, height: 900 } });
page.setDefaultTimeout(15_000);
const errors: string[] = [];
page.on('pageerror', (error) => errors.push(error.message));
await page.request.post('/entrer-comme', { form: { mandate: exampleId('mandate/territory-lead') } });

const table = '/territoire/acteurs';
const year = civilDay(new Date()).slice(0, 4);
const organisations = Array.from({ length: 60 }, (_, rank) => ({
  name: `Atelier ${rank + 1}`,
  kind: rank % 5 === 4 ? 'PME' : 'Start-up',
  commune: ['Lille', 'Roubaix', 'Brest'][rank % 3],
  contact_email: `atelier${rank + 1}@exemple.invalid`,
  [`dues_${year}`]: '120',
  [`dues_paid_${year}`]: rank % 4 === 3 ? 'Payée' : 'Non payée',
}));
const rows = organisations.map((one) => ({
  id: null,
  cells: Object.entries(one).map(([column, text]) => ({ column, text })),
}));
await page.request.post(`${table}/cellules.json`, { form: { rows: JSON.stringify(rows) } });

const counts = (count: number) =>
  page.locator('#list-count', { hasText: new RegExp(`^${count}\\s`) }).waitFor();
const hasFocus = (selector: string) => page.locator(`:is(${selector}):focus`).waitFor();

/** Runs in the page, in one step: a grid may replace the plain table between two. */
function rowsInView() {
  const rows = [...document.querySelectorAll('.ag-row, .list-rows tbody tr')];
  const boxes = rows.map((row) => row.getBoundingClientRect()).filter((box) => box.height > 0);
  const seen = boxes.filter(({ bottom }) =>
    document.elementFromPoint(600, bottom - 2)?.closest('.ag-row, tbody tr'),
  );
  return {
    top: Math.min(...boxes.map((box) => box.top)),
    inView: new Set(seen.map((box) => box.top)).size,
  };
}

/** The grid takes its height, then draws its rows, a few frames after it appears. */
async function assertRowsComeFirst(what: string): Promise<void> {
  const deadline = Date.now() + 15_000;
  for (;;) {
    const { top, inView } = await page.evaluate(rowsInView);
    if (top <= 220 && inView >= 20) return;
    assert.ok(Date.now() < deadline, `${what}: first row at ${top} px, ${inView} rows in view`);
    await page.waitForTimeout(100);
  }
}

test('the rows come first, and ten clicks write to the start-ups of Lille or Roubaix that have not paid', async () => {
  for (const path of ['/territoire/adherents', '/territoire/contacts', table]) {
    await page.goto(path);
    await assertRowsComeFirst(path);
  }
  let clicks = 0;
  const click = async (target: Locator): Promise<void> => {
    clicks += 1;
    await target.click();
  };
  const tick = (name: string | RegExp) =>
    click(page.locator('.list-editor').getByRole('checkbox', { name, exact: true }));
  await click(page.locator('#edit-kind'));
  await tick('Start-up');
  await counts(48);
  await click(page.locator('#edit-commune'));
  await tick('Lille');
  await tick('Roubaix');
  await counts(32);
  await hasFocus('.list-editor [type=checkbox]');
  assert.deepEqual(await axeViolations(page), []);
  await click(page.locator('#edit-membership'));
  await tick(/non payée/i);
  await counts(24);
  await page.keyboard.press('Escape');
  await hasFocus('#edit-membership');
  await assertRowsComeFirst('three chips');
  assert.equal(await page.locator('.list-selection').isVisible(), false);
  await click(page.locator(':is(.ag-header [type=checkbox], #list-page-box):visible').first());
  await click(page.getByRole('button', { name: listWords.write.fr }));
  await page.getByLabel(mailingWords.subject.fr, { exact: true }).fill('Cotisation de {nom}');
  await page.locator('#f-text-editor').fill('Bonjour {nom}');
  await click(page.getByRole('button', { name: mailingWords.send.fr, exact: true }));
  await page.waitForURL(/envoyes=24/);
  assert.equal(clicks, 10);
});

test('the menu returns to the last view; its panel loads alone, and a phone scrolls only the table', async () => {
  await page.goto('/mon-espace');
  await page.locator(`.shell-menu a[href="${table}"]`).click();
  await counts(24);
  await page.locator('#list-group summary').click();
  await page.locator('#list-group [value=commune]').click();
  await page.waitForURL(/groupe=commune/);
  await page.locator('#list-group [data-state=active]').waitFor();
  await hasFocus('#list-group summary');
  const fetched = page.waitForResponse(/fiche=/);
  await page.locator('a[data-turbo-frame=list-panel]:visible').first().click();
  assert.doesNotMatch(await (await fetched).text(), /list-toolbar/);
  await hasFocus('#list-panel-title');
  await page.locator('#list-panel-next').click();
  await page.getByRole('heading', { name: 'Atelier 7', exact: true }).waitFor();
  await hasFocus('#list-panel-next');
  await page.keyboard.press('Escape');
  await hasFocus(':is(.ag-row, tr) *');
  assert.match((await page.locator(':is(.ag-row, tr):has(:focus)').textContent()) ?? '', /Atelier 7/);
  assert.doesNotMatch(page.url(), /fiche=/);

  await page.goto('/territoire/contacts');
  await page.locator('#list-q').pressSequentially('atelier12@');
  await counts(1);
  await hasFocus('#list-q');
  await page.locator('#list-clear').click();
  await page.locator('#list-clear').waitFor({ state: 'detached' });
  assert.equal(await page.locator('#list-q').inputValue(), '');
  await page.getByRole('link', { name: 'English' }).click({ trial: true });
  await page.locator('#list-q').fill('atelier12@');
  await counts(1);
  await page.setViewportSize({ width: 320, height: 720 });
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.locator('#list-page-box').click();
  await page.locator('#list-columns summary').click();
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
  await page.keyboard.press('Escape');
  assert.deepEqual(await axeViolations(page), []);
  assert.deepEqual(errors, []);
});
