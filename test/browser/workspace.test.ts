import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { roleMandates } from '../harness/role-mandates.ts';
import { axeViolations, launchChromium } from './chromium.ts';
import { keyboardOf } from './keyboard.ts';
import { startApp } from './start-app.ts';
import { streetOf, type Walker } from './walk.ts';

const app = await startApp();
const browser = await launchChromium();
const complaints: string[] = [];
const street = streetOf(browser, app.url, complaints);
after(async () => {
  await browser.close();
  await app.stop();
});

for (const [role, mandate] of Object.entries(roleMandates))
  test(`the workspace of ${role} is accessible at 390 px in the dark and at 1440 px in the light`, async () => {
    const { page, opens } = await street.silently(mandate);
    await opens('/mon-espace');
    for (const [width, colorScheme] of [
      [390, 'dark'],
      [1440, 'light'],
    ] as const) {
      await page.setViewportSize({ width, height: 900 });
      await page.emulateMedia({ colorScheme });
      assert.deepEqual(await axeViolations(page), [], `${width} px`);
      assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${width} px`);
      assert.equal(
        await page.getByRole('navigation', { name: 'Menu de travail' }).isVisible(),
        width === 1440,
      );
    }
    assert.deepEqual(complaints, []);
    await page.context().close();
  });

test('at 320 px, the menu, the tabs and the account menu work by keyboard and without scripts', async () => {
  const viewport = { width: 320, height: 720 };
  const lead = await street.silently('territory-lead', { viewport, javaScriptEnabled: false });
  const keys = keyboardOf(lead.page);
  await lead.opens('/mon-espace');
  await keys.enters('button', 'Menu');
  await keys.enters('link', /^Organisations/);
  await lead.page.waitForURL('**/territoire/acteurs');
  await keys.enters('link', 'Archives');
  await lead.page.waitForURL('**/territoire/archives');
  await keys.enters('button', 'Menu');
  await keys.tabTo(lead.page.locator('.account-menu summary'));
  await lead.page.keyboard.press('Enter');
  await keys.enters('button', 'Se déconnecter');
  await lead.page
    .getByRole('link', { name: 'Se connecter', includeHidden: true })
    .waitFor({ state: 'attached' });
});

test('at 320 px, the table of organisations starts on the first screen, and its filters unfold', async () => {
  const { page, opens } = await street.silently('territory-lead', { viewport: { width: 320, height: 720 } });
  await opens('/territoire/acteurs');
  await page.locator('[data-grid][data-state=ready]').waitFor();
  const top = (await page.locator('.grid-box').boundingBox())?.y;
  assert.ok(top !== undefined && top < 680, `${top} px`);
  const coveredTabs = await page.locator('.shell-tabs li a').evaluateAll((tabs) =>
    tabs.flatMap((tab) => {
      const { right, y, height } = tab.getBoundingClientRect();
      return tab.contains(document.elementFromPoint(right - 1, y + height / 2)) ? [] : [tab.textContent];
    }),
  );
  assert.deepEqual(coveredTabs, []);
  await page.locator('#list-add summary').click();
  assert.ok(await page.locator('#list-add [value=kind]').isVisible());
});

test('the open menu of a phone is accessible, and printing leaves the menus out', async () => {
  const lead = await street.silently('territory-lead', { viewport: { width: 390, height: 800 } });
  await lead.opens('/acteurs/imports');
  await lead.presses('Menu');
  // The menu covers the tabs, and axe would take it for their background.
  await lead.page.locator('.shell-tabs').evaluate((tabs) => tabs.setAttribute('inert', ''));
  assert.deepEqual(await axeViolations(lead.page), []);
  await lead.page.keyboard.press('Escape');
  await lead.page.emulateMedia({ media: 'print' });
  for (const part of ['.shell-menu', '.shell-foot', '.shell-tabs'])
    assert.equal(await lead.page.locator(part).isVisible(), false, part);
  assert.ok(await lead.page.getByRole('heading', { level: 1 }).isVisible());
});

test('a team sees the marks of a company’s figures after one click, and a visitor at once', async () => {
  const [lead, visitor] = [await street.silently('territory-lead'), await street.passerBy()];
  const marks = ({ page }: Walker) =>
    page.locator('abbr.mark:not([data-mark="?"])').filter({ visible: true }).count();
  await visitor.opens('/acteurs/lumivane-fictive/faits');
  await lead.opens('/acteurs/lumivane-fictive/faits');
  assert.equal(await marks(lead), 0);
  await lead.page.locator('.marks-toggle > summary').click();
  assert.ok((await marks(lead)) > 0);
  assert.ok((await marks(visitor)) > 0);
});
