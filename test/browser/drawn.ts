import type { Page } from 'playwright-core';

/** Turbo first shows a page from its cache, and then replaces it: what was typed or unfolded meanwhile is lost. */
export function untilDrawn(page: Page): Promise<void> {
  return page.locator('html:not([aria-busy],[data-turbo-preview])').waitFor({ state: 'attached' });
}
