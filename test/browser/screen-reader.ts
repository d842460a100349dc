import assert from 'node:assert/strict';
import { fileURLToPath } from 'node:url';
import type { Page } from 'playwright-core';

const library = fileURLToPath(import.meta.resolve('@guidepup/virtual-screen-reader/browser.js'));
/** On the page's own origin, which its content security policy allows. Playwright answers it. */
const libraryPath = '/assets/virtual-screen-reader.js';
const patienceMs = 20_000;

/** A virtual screen reader. It follows the focus and live regions in the accessibility tree, and is not NVDA or VoiceOver. */
export interface ScreenReader {
  /** The phrases since it started or was last cleared, such as `heading, Annuaire, level 1` or `polite: Annuaire · Totem`. */
  spoken(): Promise<string[]>;
  /** Waits until each text is in a phrase, then clears the phrases. All kinds of space are equal. */
  says(...texts: readonly (string | RegExp)[]): Promise<void>;
  clear(): Promise<void>;
}

/** Starts it on the page that is open. It lasts through Turbo's visits; start it again after a full load. */
export async function startScreenReader(page: Page): Promise<ScreenReader> {
  await page.route(`**${libraryPath}`, (route) =>
    route.fulfill({ path: library, contentType: 'text/javascript' }),
  );
  // Turbo replaces the body, so the reader is given the root.
  await page.evaluate(`import('${libraryPath}').then(async ({ virtual }) => {
    window.screenReader = virtual;
    await virtual.start({ container: document.documentElement });
    await virtual.clearSpokenPhraseLog();
  })`);
  const spoken = async (): Promise<string[]> =>
    (await page.evaluate<string[]>('screenReader.spokenPhraseLog()')).map(plainSpaces);
  const clear = (): Promise<void> => page.evaluate('screenReader.clearSpokenPhraseLog()');
  const says = async (...texts: readonly (string | RegExp)[]): Promise<void> => {
    const deadline = performance.now() + patienceMs;
    for (;;) {
      const phrases = await spoken();
      const missing = texts.filter((text) => !phrases.some((phrase) => holds(phrase, text)));
      if (missing.length === 0) return clear();
      assert.ok(
        performance.now() < deadline,
        `Not said: ${missing.join(' | ')}\nSaid: ${phrases.join(' | ')}`,
      );
      await page.waitForTimeout(50);
    }
  };
  return { spoken, says, clear };
}

function plainSpaces(text: string): string {
  return text.replace(/\s+/g, ' ');
}

function holds(phrase: string, text: string | RegExp): boolean {
  return typeof text === 'string' ? phrase.includes(plainSpaces(text)) : text.test(phrase);
}
