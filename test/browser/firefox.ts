// Playwright drives only its own build of Firefox. Puppeteer drives Debian's.
import { existsSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { launch } from 'puppeteer-core';
import { fillNextCopy } from './editor-steps.ts';

const executablePath = '/usr/bin/firefox-esr';

export const withoutFirefox = existsSync(executablePath) ? false : 'firefox-esr is not here';

/** Opens the same draft as `like`, with its session, pastes into the editor, and waits for the save. */
export async function pasteInFirefox(like: Page, html: string): Promise<void> {
  const browser = await launch({ browser: 'firefox', executablePath, timeout: 120_000 });
  try {
    for (const { name, value, domain } of await like.context().cookies())
      await browser.setCookie({ name, value, domain });
    const page = await browser.newPage();
    await page.goto(like.url());
    await page.locator('.editor-text').click();
    await page.evaluate(fillNextCopy, { content: html, type: 'text/html' });
    await page.keyboard.down('Control');
    await page.keyboard.press('c');
    await page.keyboard.press('v');
    await page.keyboard.up('Control');
    await page.waitForSelector('text-editor + textarea[data-stored]');
  } finally {
    await browser.close();
  }
}
