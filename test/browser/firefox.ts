// Playwright drives only its own build of Firefox. Puppeteer drives Debian's.
import { existsSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { type Browser, type ElementHandle, launch } from 'puppeteer-core';
import type { BrowserWindow } from './browser-window.ts';
import { fillNextCopy } from './editor-steps.ts';

const executablePath = '/usr/bin/firefox-esr';

export const withoutFirefox = existsSync(executablePath) ? false : 'firefox-esr is not here';

function startBrowser(): Promise<Browser> {
  return launch({ browser: 'firefox', executablePath, timeout: 120_000 });
}

export async function launchFirefox(): Promise<BrowserWindow> {
  const browser = await startBrowser();
  // In the first tab, the address bar keeps the focus, and an editor takes no text.
  const page = await browser.newPage();
  page.setDefaultTimeout(120_000);
  await page.setViewport({ width: 1280, height: 900 });
  return {
    open: async (url) => void (await page.goto(url)),
    evaluate: (expression) => page.evaluate(expression),
    click: (selector) => page.click(selector),
    type: (selector, text) => page.type(selector, text),
    setFile: async (selector, path) =>
      ((await page.$(selector)) as ElementHandle<HTMLInputElement>).uploadFile(path),
    close: () => browser.close(),
  };
}

/** Opens the same draft as `like`, with its session, pastes into the editor, and waits for the save. */
export async function pasteInFirefox(like: Page, html: string): Promise<void> {
  const browser = await startBrowser();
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
