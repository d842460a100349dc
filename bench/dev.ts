// The time from a save to the reloaded page under `npm run dev` (targets: 1 s for a style sheet or an island, 4 s for the rest). Options: RUNS (3), PAUSE_MS between saves (5000).
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { launchChromium } from '../test/browser/chromium.ts';
import { type DevCheckout, startDev } from '../test/harness/dev-checkout.ts';
import { median } from './load.ts';

const runs = Number(process.env['RUNS'] ?? 3);
/** Between a reload and the next save. */
const pauseMs = Number(process.env['PAUSE_MS'] ?? 5000);

interface Edit {
  readonly name: string;
  readonly save: (dev: DevCheckout, mark: string) => void;
  /** An expression that is true in the page once it shows the edit. */
  readonly shown: (mark: string) => string;
}

const edits: readonly Edit[] = [
  {
    name: 'a message',
    save: (dev, mark) =>
      dev.save('src/kit/http/messages.ts', (text) => text.replace(/(?<=skip: \{ fr: ')[^']*/, mark)),
    shown: (mark) => `document.querySelector('.skip')?.textContent === '${mark}'`,
  },
  {
    name: 'a component',
    save: (dev, mark) =>
      dev.save('src/kit/ui/page.tsx', (text) => text.replaceAll('<a class="skip', `$& ${mark}`)),
    shown: (mark) => `document.querySelector('.${mark}') !== null`,
  },
  {
    name: 'a style sheet',
    save: (dev, mark) => dev.save('src/kit/styles/base.css', (text) => `${text}body { --mark: ${mark} }`),
    shown: (mark) => `getComputedStyle(document.body).getPropertyValue('--mark').trim() === '${mark}'`,
  },
  {
    name: 'an island',
    save: (dev, mark) =>
      dev.save('src/kit/forms/fields.island.ts', (text) => `${text}window.name = '${mark}';`),
    shown: (mark) => `window.name === '${mark}'`,
  },
  {
    name: 'a new migration',
    save: (dev, mark) =>
      dev.save(`migrations/9999-${mark}.sql`, () => `create table totem.${mark} (id int);`),
    shown: () => 'true',
  },
];

/** `npm run dev` with the example: from the save of a file to the end of the home page's reload in Chromium. */
export async function benchDev(say: (line: string) => void): Promise<void> {
  const dev = startDev(process.execPath, ['--port', '0']);
  const browser = await launchChromium();
  try {
    const page = await browser.newPage();
    await page.goto(await dev.printed(/http:\/\/localhost:\d+/));
    let saves = 100;
    for (const edit of edits) {
      const seconds: number[] = [];
      for (let run = 0; run < runs; run += 1) seconds.push(await timeEdit(dev, page, edit, `m${saves++}`));
      const [middle, longest] = [median(seconds), Math.max(...seconds)].map((one) => one.toFixed(1));
      say(
        `npm run dev, ${edit.name}: save to reloaded page ${middle} s (median of ${runs}), at most ${longest} s`,
      );
    }
  } finally {
    await browser.close();
    await dev.remove();
  }
}

async function timeEdit(dev: DevCheckout, page: Page, edit: Edit, mark: string): Promise<number> {
  await sleep(pauseMs);
  const reloaded = page.waitForEvent('load', { timeout: 60_000 });
  const began = performance.now();
  edit.save(dev, mark);
  await reloaded;
  // A waiting page may come first.
  const deadline = began + 60_000;
  while (!(await page.evaluate(edit.shown(mark)).catch(() => false))) {
    if (performance.now() > deadline) throw new Error(`The page does not show ${edit.name}.`);
    await sleep(50);
  }
  return (performance.now() - began) / 1000;
}
