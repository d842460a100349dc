// A dossier's question in a browser, for the tests of the editor.
import assert from 'node:assert/strict';
import { after, afterEach } from 'node:test';
import type { Locator, Page } from 'playwright-core';
import sharp from 'sharp';
import { exampleId } from '#kit/base/ids.ts';
import { closeWindows, launchChromium } from './chromium.ts';
import { startApp } from './start-app.ts';

const app = await startApp();
const chromium = await launchChromium();
const question = `${app.url}/candidatures/digital-grenoble-repetition/dossier/questions/entrepreneurs`;
const complaints: string[] = [];

afterEach(async () => {
  await closeWindows(chromium);
  assert.deepEqual(complaints.splice(0), []);
});
after(() => chromium.close().then(app.stop));

export const png = await sharp({ create: { width: 600, height: 400, channels: 3, background: 'teal' } })
  .png()
  .toBuffer();

export interface Writer {
  readonly page: Page;
  readonly editor: Locator;
  readonly notice: Locator;
  source(): Promise<string>;
  /** A button of the toolbar, then an item of its menu. */
  press(tool: string, item?: string): Promise<void>;
  choose(button: string, name: string, buffer: Buffer): Promise<void>;
  /** Saves the draft without waiting for a pause. */
  autosave(): Promise<void>;
  /** Saves with the form's button, and loads the page again. */
  reopen(): Promise<void>;
}

/** With `text`, that is first stored as the answer. */
export async function writer(text: string | null, mandate = 'territory-lead'): Promise<Writer> {
  const page = await chromium.newPage({ viewport: { width: 1280, height: 900 } });
  page.setDefaultTimeout(20_000);
  page.on('pageerror', ({ message }) => complaints.push(message));
  page.on('request', (request) => {
    if (!request.url().startsWith(app.url) && !request.url().startsWith('data:'))
      complaints.push(request.url());
  });
  const post = (address: string, form: Record<string, string>): Promise<unknown> =>
    page.request.post(address, { form, headers: { origin: app.url }, maxRedirects: 0 });
  await post(`${app.url}/entrer-comme`, { mandate: exampleId(`mandate/${mandate}`) });
  if (text !== null) {
    const version =
      /name="version" value="(\d+)"/.exec(await (await page.request.get(question)).text())?.[1] ?? '';
    await post(question, { text, version, act: 'save' });
  }
  const editor = page.locator('#f-text-editor');
  const open = (): Promise<void> => page.goto(question).then(() => editor.waitFor());
  const press: Writer['press'] = async (name, item) => {
    await page.locator('text-editor').getByRole('button', { name, exact: true }).first().click();
    if (item) await page.getByRole('menu').getByText(item, { exact: true }).click();
  };
  const answered = (status: number): Promise<unknown> =>
    page.waitForResponse(
      (one) => one.url() === question && one.request().method() === 'POST' && one.status() === status,
    );
  await open();
  return {
    page,
    editor,
    press,
    notice: page.locator('.editor-notice'),
    source: () => page.locator('#f-text').inputValue(),
    choose: async (button, name, buffer) => {
      const [chooser] = await Promise.all([page.waitForEvent('filechooser'), press(button)]);
      await chooser.setFiles({ name, buffer, mimeType: 'application/octet-stream' });
    },
    autosave: async () => {
      await page.evaluate(() => dispatchEvent(new Event('online')));
      await page.locator('.saved:not([data-state=unsaved])').waitFor();
    },
    reopen: async () => {
      // A picture or a block that is still loading would move the button during a click.
      await Promise.all([answered(303), page.locator('[data-rich-text] button[value=save]').press('Enter')]);
      await open();
    },
  };
}
