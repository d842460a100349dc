// Times the table inside the browser, up to the end of the frame that shows the result.
import type { Page } from 'playwright-core';

/** Milliseconds from the start of the navigation. */
export interface Load {
  /** The page's own table. */
  readonly rows: number;
  /** The grid that takes its place. */
  readonly grid: number;
}

/** Each is a CSS selector. */
export interface Gesture {
  /** Clicked beforehand, and not timed. */
  readonly first?: string;
  readonly click: string;
  /** What appears. By default, the grid's rows change. */
  readonly shows?: string;
}

interface Watched {
  /** When the first frame in which `isShown` holds has been painted. */
  painted(isShown: () => boolean): Promise<number>;
  load: Promise<Load>;
}

/** Runs in each page, before its own scripts. */
export function watchPaints(): void {
  const painted: Watched['painted'] = (isShown) =>
    new Promise((resolve) => {
      const check = (): void => {
        if (!isShown()) return void requestAnimationFrame(check);
        // A message sent from a frame's callback arrives after that frame is painted.
        const { port1, port2 } = new MessageChannel();
        port1.onmessage = () => resolve(performance.now());
        port2.postMessage(null);
      };
      requestAnimationFrame(check);
    });
  const selectors = ['.list-rows tbody tr:nth-child(20)', '[data-state=ready] .ag-row[row-index="19"] bdi'];
  const times = selectors.map((selector) => painted(() => document.querySelector(selector) !== null));
  const load = Promise.all(times).then(([rows = 0, grid = 0]) => ({ rows, grid }));
  Object.assign(globalThis, { watched: { painted, load } satisfies Watched });
}

declare const watched: Watched;

/** Lets the page's later requests and frames end, so that they are not counted in the next figure. */
function settle(page: Page): Promise<void> {
  return page.waitForTimeout(150);
}

export async function timeLoad(page: Page, path: string): Promise<Load> {
  await page.goto('about:blank');
  await page.goto(path, { waitUntil: 'commit' });
  const load = await page.evaluate(() => watched.load);
  await settle(page);
  return load;
}

/** From the click to the painted result. The page then goes back to the whole table. */
export async function timeGesture(
  page: Page,
  gesture: Gesture,
  before?: (page: Page) => Promise<void>,
): Promise<number> {
  if (gesture.first) await page.locator(gesture.first).dispatchEvent('click');
  await page.waitForSelector(gesture.click, { state: 'attached' });
  await before?.(page);
  await settle(page);
  const ms = await page.evaluate(clickAndWait, gesture);
  await page.keyboard.press('Escape');
  if (!gesture.shows) {
    await page.evaluate(() => {
      const link = Object.assign(document.createElement('a'), { id: 'whole', href: '?q=' });
      document.getElementById('list')?.append(link);
    });
    await page.evaluate(clickAndWait, { click: '#whole' });
  }
  await settle(page);
  return ms;
}

/** Runs in the page. The grid draws its cells over several frames: the last of the first rows' must be there. */
async function clickAndWait({ click, shows }: Gesture): Promise<number> {
  const rowsNow = (): Element[] => [...document.querySelectorAll('.ag-row:has([col-id=name])')];
  const namesNow = (): string => `${rowsNow().map((row) => row.querySelector('[col-id=name]')?.textContent)}`;
  const before = namesNow();
  const isDrawn = (): boolean =>
    [...document.querySelectorAll('.ag-row')]
      .filter((row) => Number(row.getAttribute('row-index')) < 20)
      .every((row) => row.querySelector('.ag-cell') !== null);
  const began = performance.now();
  document.querySelector<HTMLElement>(click)?.click();
  const isShown = (): boolean =>
    shows
      ? document.querySelector(shows) !== null
      : rowsNow().length > 0 && namesNow() !== before && isDrawn();
  return (await watched.painted(isShown)) - began;
}
