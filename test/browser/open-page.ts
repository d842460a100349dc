// Opens many pages in one window. A Turbo visit keeps the scripts and axe loaded, which takes a third less time than a load.
import { createHash } from 'node:crypto';
import type { Page } from 'playwright-core';

/** One address in this many is loaded anew all the same, since a first load is not a visit. */
const loadsOneIn = 8;

/** Answers the page's status. */
export async function openPage(page: Page, url: string): Promise<number | undefined> {
  const isLoaded = createHash('sha1').update(new URL(url).pathname).digest().readUInt8() % loadsOneIn === 0;
  // A page with other scripts or styles is loaded by Turbo itself, which ends the script below.
  const status = isLoaded ? null : await page.evaluate(visit, url).catch(() => null);
  return status ?? (await page.goto(url))?.status();
}

/** Null where there is no Turbo, the visit does not end, or it is redirected, after which Turbo visits again. Runs in the page. */
function visit(url: string): Promise<number | null> {
  const { Turbo } = window as { Turbo?: { visit(url: string): void; cache: { clear(): void } } };
  if (!Turbo) return Promise.resolve(null);
  return new Promise((resolve) => {
    let status: number | null = null;
    const noteStatus = (event: Event): void => {
      const { fetchResponse } = (event as CustomEvent).detail;
      if (event.target === document.documentElement && !fetchResponse.redirected)
        status = fetchResponse.statusCode;
    };
    const end = (answer: number | null): void => {
      document.removeEventListener('turbo:before-fetch-response', noteStatus);
      resolve(answer);
    };
    document.addEventListener('turbo:before-fetch-response', noteStatus);
    document.addEventListener('turbo:load', () => end(status), { once: true });
    setTimeout(end, 10_000, null);
    Turbo.cache.clear();
    Turbo.visit(url);
  });
}
