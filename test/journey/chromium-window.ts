import type { HTMLElement } from 'node-html-parser';
import type { Locator, Page } from 'playwright-core';
import { editorsStarted, typingPlace } from '../browser/editor-steps.ts';
import type { Window } from './user.ts';

/** A Chromium page as a user's window. `direct` is the server's own address, for requests made outside the browser. */
export function chromiumWindow(page: Page, direct: string): Window {
  let status = 0;

  /** Clicks, then waits for the next page, whether the browser or Turbo loads it. */
  const leaveBy = async (element: Locator, method: string): Promise<void> => {
    await unfold(element);
    // Turbo fetches a link that is under the pointer, and its click then sends no request.
    await page.mouse.move(0, 0);
    await page.evaluate(() => document.querySelector('main')?.setAttribute('data-left', ''));
    const [response] = await Promise.all([
      page.waitForResponse((one) => {
        let first = one.request();
        for (let from = first.redirectedFrom(); from; from = from.redirectedFrom()) first = from;
        const isPage = one.headers()['content-type']?.startsWith('text/html') && !one.headers()['location'];
        return Boolean(isPage) && first.method() === method;
      }),
      element.click(),
    ]);
    status = response.status();
    await page.locator('html:not([aria-busy],[data-turbo-preview]) main:not([data-left])').waitFor();
    // On a busy machine, a job shows its progress first, on a page that reloads itself under any click.
    await page.locator('main:not(:has(.progress[data-followed]))').waitFor({ timeout: 120_000 });
    await page.waitForLoadState();
  };

  return {
    open: async (address) => {
      status = (await page.goto(address.replace(direct, '')))?.status() ?? 0;
    },
    click: async (link) => {
      // A link of a page's menu is one click further.
      const menu = locate(page, link).locator('xpath=ancestor::details[@name="menu"][not(@open)]/summary');
      if ((await menu.count()) > 0) await menu.click();
      await leaveBy(locate(page, link), 'GET');
    },
    send: async (form, button, entries) => {
      for (const [control, value] of entries) {
        const field = locate(page, control);
        await unfold(field);
        if (typeof value === 'boolean') await field.setChecked(value);
        else if (typeof value === 'object')
          await field.setInputFiles({
            name: value.name,
            mimeType: value.type,
            buffer: Buffer.from(value.bytes),
          });
        else if (control.tagName === 'SELECT') await field.selectOption(value);
        else await (await typingPlace(field)).fill(value);
      }
      const method = button.getAttribute('formmethod') ?? form.getAttribute('method') ?? 'get';
      await leaveBy(locate(page, button), method.toUpperCase());
    },
    read: async () => {
      await editorsStarted(page);
      const { pathname, search } = new URL(page.url());
      return { status, path: pathname + search, html: await page.content() };
    },
    fetch: async (path) => {
      const cookie = (await page.context().cookies()).map(({ name, value }) => `${name}=${value}`).join('; ');
      return fetch(direct + path, { headers: { cookie }, redirect: 'manual' });
    },
  };
}

/** The live element that was parsed as this one. */
function locate(page: Page, element: HTMLElement): Locator {
  const tag = element.rawTagName;
  const rank = element.closest('body')?.querySelectorAll(tag).indexOf(element) ?? -1;
  return page.locator(`body ${tag}`).nth(rank);
}

async function unfold(element: Locator): Promise<void> {
  const folded = element.locator('xpath=ancestor::details[not(@open)]/summary');
  while ((await folded.count()) > 0) await folded.first().click();
}
