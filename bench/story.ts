// One play of the example's story in Chromium, from the home page: its clicks, its words and its waiting.
// Options: EXAMPLE_DATA (an example that nobody has played, which this changes), WIDTH, STORY_LANG (en or fr),
// SHOTS (a folder that gets a picture of each screen), PICTURES (a folder that gets the README's).
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { actionWords } from '#app/example-story/messages.ts';
import { launchChromium } from '../test/browser/chromium.ts';
import {
  fillStoryForm,
  openNextAction,
  seeOpening,
  seeResult,
  seeSequel,
  storyButtons,
} from '../test/browser/example-story-steps.ts';
import { startApp } from '../test/browser/start-app.ts';
import { streetOf, type Walker } from '../test/browser/walk.ts';
import { takeReadmePicture } from './story-pictures.ts';

interface Words {
  /** In the story's bar, or on its page. */
  readonly story: number;
  /** In the page's main part, within the window. */
  readonly firstScreen: number;
  readonly wholePage: number;
}

interface Screen extends Words {
  readonly name: string;
  readonly seconds: number;
}

function wordsOn(page: Page): Promise<Words> {
  return page.evaluate(() => {
    const count = (text = ''): number => text.split(/\s+/).filter((word) => /[\p{L}\d]/u.test(word)).length;
    const main = document.querySelector('main') ?? document.body;
    const texts = document.createTreeWalker(main, NodeFilter.SHOW_TEXT);
    let firstScreen = 0;
    while (texts.nextNode()) {
      const range = document.createRange();
      range.selectNode(texts.currentNode);
      const { top, bottom, width } = range.getBoundingClientRect();
      const isShown = width > 1 && texts.currentNode.parentElement?.checkVisibility();
      if (isShown && bottom > 0 && top < innerHeight)
        firstScreen += count(texts.currentNode.textContent ?? '');
    }
    const guide = document.querySelector<HTMLElement>('.story-bar, main:has(.story-steps)');
    // biome-ignore lint/performance/useDomNodeTextContent: only the words that are shown are read.
    return { story: count(guide?.innerText), firstScreen, wholePage: count(main.innerText) };
  });
}

async function play(who: Walker, home: string): Promise<Screen[]> {
  const { page } = who;
  const screens: Screen[] = [];
  const reach = async (name: string, move: () => Promise<unknown>): Promise<void> => {
    const began = performance.now();
    await move();
    screens.push({ name, seconds: (performance.now() - began) / 1000, ...(await wordsOn(page)) });
    const { SHOTS, PICTURES } = process.env;
    if (SHOTS) await page.screenshot({ path: join(SHOTS, `${screens.length}-${name}.png`) });
    if (PICTURES) await takeReadmePicture(page, name, PICTURES);
  };
  await reach('home', () => who.opens(home));
  await reach('steps', async () => {
    await page.locator('[data-story-link]').click();
    await page.locator('.story-steps').waitFor();
  });
  for (const key of storyButtons) {
    if (actionWords[key].opening) await reach(`${key}-opening`, () => seeOpening(who, key));
    const fill = fillStoryForm[key];
    if (fill) await reach(key, () => openNextAction(who, key));
    await reach(`${key}-done`, async () => {
      await (fill ? fill(who) : openNextAction(who, key));
      await seeResult(who, key);
    });
    const { sequel } = actionWords[key];
    if (sequel) await reach(sequel.open, () => seeSequel(who, key));
  }
  return screens;
}

export async function benchStory(say: (line: string) => void): Promise<void> {
  const { EXAMPLE_DATA, WIDTH = '1440', STORY_LANG = 'en' } = process.env;
  const dataFolder = EXAMPLE_DATA ?? mkdtempSync(join(tmpdir(), 'totem-story-'));
  const app = await startApp({ dataFolder, env: { TOTEM_EXAMPLE_YEAR: 'true' }, timeoutMs: 600_000 });
  const browser = await launchChromium();
  try {
    const viewport = { width: Number(WIDTH), height: 900 };
    const who = await streetOf(browser, app.url, []).passerBy({ viewport, locale: STORY_LANG });
    who.page.setDefaultTimeout(120_000);
    let clicks = 0;
    await who.page.exposeFunction('countClick', () => (clicks += 1));
    // A text field costs a click too, although the driver only gives it the focus.
    await who.page.addInitScript(`addEventListener('pointerdown', () => countClick(), true);
      addEventListener('focusin', ({ target }) => target.matches('[type=text], [contenteditable]') && countClick(), true)`);
    const screens = await play(who, STORY_LANG === 'en' ? '/en' : '/');
    const total = (key: keyof Omit<Screen, 'name'>): string =>
      screens.reduce((sum, one) => sum + one[key], 0).toFixed(0);
    for (const { name, seconds, story, firstScreen, wholePage } of screens)
      say(`  ${name}: ${seconds.toFixed(1)} s; words: ${story}, ${firstScreen}, ${wholePage}`);
    say(`Story at ${WIDTH} px, in ${STORY_LANG}: ${clicks} clicks, ${total('seconds')} s of waiting`);
    say(
      `Words: ${total('story')} of the story's own, ${total('firstScreen')} on each page's first screen, ${total('wholePage')} on the whole pages`,
    );
  } finally {
    await browser.close();
    await app.stop();
  }
}
