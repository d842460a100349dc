import { mkdirSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Browser, chromium, type Page } from 'playwright-core';
import { memoize } from '#kit/base/memoize.ts';
import { chromiumPath } from './chromium-path.ts';

const axeSource = readFileSync(fileURLToPath(import.meta.resolve('axe-core/axe.min.js')), 'utf8');

/** Chromium reads only the last `--disable-features`, so ours has to repeat Playwright's. */
const disabledByPlaywright = `AvoidUnnecessaryBeforeUnloadCheckSync DestroyProfileOnBrowserClose HttpsUpgrades
  HttpsFirstBalancedModeAutoEnable LensOverlay MediaRouter PaintHolding ThirdPartyStoragePartitioning
  AvoidCorsURLLoaderRestartOnRedirect OptimizationHints NetworkTimeServiceQuerying AimEnabled PreconnectToSearch`.split(
  /\s+/,
);
/** Work that no page can see. The address bar's pop-ups alone cost each window over a second of processor time. */
const disabledForSpeed = [
  'WebUIOmniboxPopup',
  'WebUIOmniboxAimPopup',
  'SpareRendererForSitePerProcess',
  'RenderDocument',
];
const args = [
  '--disable-gpu',
  // Otherwise French pages would offer English, depending on the machine's language.
  '--accept-lang=fr-FR',
  `--disable-features=${[...disabledByPlaywright, ...disabledForSpeed]}`,
  // A test's page lives for a second: optimising its scripts costs more than it saves.
  '--js-flags=--no-opt --no-maglev',
];

/** A headless Chromium, with web security on. The caller closes it. */
export async function launchChromium(extraArgs: readonly string[] = []): Promise<Browser> {
  return chromium.launch({ executablePath: chromiumPath(), args: [...args, ...extraArgs] });
}

/** For the end of a test: a live page left open is fetched and drawn again at each act of the next tests. */
export async function closeWindows(browser: Browser, kept?: Page): Promise<void> {
  for (const context of browser.contexts()) if (context !== kept?.context()) await context.close();
}

const standards = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];
// Preloading serves two rules: on sound that plays by itself, which Totem has none of, and an experimental one that does not run.
const axeOptions = {
  runOnly: { type: 'tag', values: standards },
  resultTypes: ['violations'],
  preload: false,
};

interface AxeOutcome {
  violations: {
    id: string;
    impact: string | null;
    help: string;
    nodes: { target: unknown; html: string }[];
  }[];
}

/** Halfway through a transition, a button has neither its old contrast nor its new one. */
function endTransitions(): void {
  if (document.adoptedStyleSheets.length > 0) return;
  const sheet = new CSSStyleSheet();
  sheet.replaceSync('* { transition: none !important }');
  document.adoptedStyleSheets = [sheet];
}

/** What surrounds the content of most pages. */
const frameParts = ':is(header, nav, footer):not(main *, dialog *)';

/**
 * The page and its frame without their words and addresses, which is the same in both languages: elements, attributes, where there
 * is text, and the window's width and colours. The frame's shape also names every landmark, since some rules compare them.
 * Runs in the page.
 */
function shapesOfPage(frame: string): { page: string; frame: string } {
  const wording = /^(href|action|src|alt|title|value|placeholder|lang|hreflang|.*-label|data-suggestions)$/;
  const shape = (node: Node): string => {
    if (!(node instanceof Element)) return node.textContent?.trim() ? 'text' : '';
    const attributes = [...node.attributes]
      .filter(({ name }) => name !== 'aria-current')
      .map(({ name, value }) => `${name}=${wording.test(name) ? value !== '' : value}`);
    const children = [...node.childNodes].map(shape).join('');
    return `<${node.localName} ${attributes} ${node.matches(':popover-open')}>${children}</>`;
  };
  const view = `${innerWidth} ${matchMedia('(prefers-color-scheme: dark)').matches}`;
  const landmarks = [
    ...document.querySelectorAll('main, nav, aside, search, [role=search], [role=navigation]'),
  ];
  const names = landmarks.map((one) => `${one.localName} ${one.getAttribute('aria-label')}`);
  return {
    page: `${view} ${shape(document.body)}`,
    frame: `${view} ${names} ${[...document.querySelectorAll(frame)].map(shape)}`,
  };
}

/** Axe takes half a second a page, so it does not read again a page or a frame in whose shape it found nothing. */
const soundShapes = new Set<string>();

const sessionOf = memoize((page: Page) => page.context().newCDPSession(page));

/** The content security policy would refuse a script element, and V8 compiles the source anew for each `page.evaluate`. */
async function loadAxe(page: Page): Promise<void> {
  await (await sessionOf(page)).send('Runtime.evaluate', { expression: axeSource });
}

/** What axe-core finds wrong on the page by WCAG 2.2 AA and its best practices: one readable line per element, none is []. */
export async function axeViolations(page: Page): Promise<string[]> {
  const shapes = await page.evaluate(shapesOfPage, frameParts);
  if (soundShapes.has(shapes.page)) return [];
  const context = soundShapes.has(shapes.frame) ? JSON.stringify({ exclude: [[frameParts]] }) : 'document';
  if (!(await page.evaluate('window.axe?.version'))) await loadAxe(page);
  await page.evaluate(endTransitions);
  const outcome = await page.evaluate<AxeOutcome>(
    `axe.run(${context}, ${JSON.stringify(axeOptions)}).then(({ violations }) => ({ violations }))`,
  );
  if (outcome.violations.length === 0) soundShapes.add(shapes.page).add(shapes.frame);
  return outcome.violations.flatMap((found) =>
    found.nodes.map(
      (node) =>
        `${found.id} (${found.impact}): ${found.help}: ${String(node.target)} ${node.html.slice(0, 200)}`,
    ),
  );
}

/** A picture of the whole page at that width in CSS pixels, written to `path` (.png). */
export async function shoot(
  page: Page,
  path: string,
  as: { width: number; colorScheme: 'light' | 'dark' },
): Promise<void> {
  mkdirSync(dirname(path), { recursive: true });
  await page.setViewportSize({ width: as.width, height: 900 });
  await page.emulateMedia({ colorScheme: as.colorScheme });
  await page.screenshot({ path, fullPage: true, animations: 'disabled' });
}
