// Pictures of every page that a territory team's menu and tabs lead to, at 1440 px, in the example and on an empty instance.
// Options: SHEETS (the folder that gets them), SITES (example,empty), EXAMPLE_DATA (a folder that keeps the example for the next run).
import { mkdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import sharp from 'sharp';
import { exampleId } from '#kit/base/ids.ts';
import { launchChromium } from '../test/browser/chromium.ts';
import { type RunningApp, startApp } from '../test/browser/start-app.ts';
import { setUpLink } from './site.ts';

type Say = (line: string) => void;

interface Site {
  start(): Promise<RunningApp>;
  signIn(page: Page, app: RunningApp): Promise<void>;
}

interface Picture {
  readonly path: string;
  readonly file: string;
  readonly height: number;
}

const viewport = { width: 1440, height: 900 };
const cell = { width: 576, height: 360, caption: 28, gap: 16 };
const columns = 4;
const menuLinks = '.shell-menu a, .shell-tabs a, main .view-tabs a';

const sites: Readonly<Record<string, Site>> = {
  example: {
    start: () => {
      const dataFolder = process.env['EXAMPLE_DATA'];
      return startApp({ ...(dataFolder && { dataFolder }), env: { TOTEM_EXAMPLE_YEAR: 'true' } });
    },
    signIn: async (page, app) => {
      await page.request.post('/entrer-comme', {
        form: { mandate: exampleId('mandate/territory-lead') },
        headers: { origin: app.url },
      });
    },
  },
  empty: {
    start: () => startApp({ args: ['--empty'] }),
    signIn: async (page, app) => {
      await page.goto(await setUpLink(app));
      await page.getByLabel('Votre nom').fill('Anna (fictive)');
      await page.getByLabel('Votre adresse').fill('anna@exemple.invalid');
      await page.getByLabel('Un territoire').first().check();
      await page.getByLabel('Nom du site').fill('Tech Littoral');
      await page.getByRole('button', { name: 'Créer le site' }).click();
      await page.locator('.shell-menu').waitFor();
    },
  },
};

export async function benchContactSheet(say: Say): Promise<void> {
  const folder = process.env['SHEETS'] ?? join(tmpdir(), 'totem-contact-sheet');
  const only = process.env['SITES']?.split(',');
  const browser = await launchChromium();
  try {
    for (const [name, site] of Object.entries(sites))
      if (!only || only.includes(name)) await drawSite(say, browser, site, join(folder, name));
  } finally {
    await browser.close();
  }
}

/** Writes each whole page into `folder`, and two sheets beside it: the menu's pages, and the settings. */
async function drawSite(say: Say, browser: Browser, site: Site, folder: string): Promise<void> {
  mkdirSync(folder, { recursive: true });
  const app = await site.start();
  try {
    const page = await browser.newPage({ baseURL: app.url, viewport });
    await site.signIn(page, app);
    const work = await photograph(page, ['/mon-espace'], menuLinks, folder);
    await page.goto('/reglages');
    const others = await linksOn(page, '.settings-list a');
    const unseen = others.filter((path) => !work.some((one) => one.path === path));
    const settings = await photograph(page, unseen, null, folder);
    await writeSheet(work, `${folder}.png`);
    await writeSheet(settings, `${folder}-settings.png`);
    say(`Contact sheet: ${work.length} pages and ${settings.length} settings, in ${folder}.png`);
    for (const { path, height } of work) say(`  ${path}: ${height} px`);
    await page.close();
  } finally {
    await app.stop();
  }
}

/** Opens these pages and those that their `links` lead to. A page's tabs come right after it. */
async function photograph(
  page: Page,
  first: readonly string[],
  links: string | null,
  folder: string,
): Promise<Picture[]> {
  const pictures: Picture[] = [];
  const waiting = [...first];
  const known = new Set(first);
  for (let path = waiting.shift(); path !== undefined; path = waiting.shift()) {
    await page.goto(path);
    if ((await page.locator('[data-grid]').count()) > 0)
      await page.locator('[data-grid][data-state=ready]').waitFor();
    const file = join(folder, `${path.slice(1).replace(/\W+/g, '-')}.png`);
    await page.screenshot({ path: file, fullPage: true, animations: 'disabled' });
    pictures.push({ path, file, height: await page.evaluate(() => document.documentElement.scrollHeight) });
    const found = links ? (await linksOn(page, links)).filter((one) => !known.has(one)) : [];
    for (const one of found) known.add(one);
    waiting.unshift(...found);
  }
  return pictures;
}

async function linksOn(page: Page, selector: string): Promise<string[]> {
  const paths = await page
    .locator(selector)
    .evaluateAll((links: HTMLAnchorElement[]) => links.map((link) => link.pathname + link.search));
  return [...new Set(paths)];
}

/** The first screen of each page, under its address and its whole height. */
async function writeSheet(pictures: readonly Picture[], file: string): Promise<void> {
  const step = { x: cell.width + cell.gap, y: cell.height + cell.caption + cell.gap };
  const layers = await Promise.all(
    pictures.map(async (picture, rank) => {
      const left = cell.gap + (rank % columns) * step.x;
      const top = cell.gap + Math.floor(rank / columns) * step.y;
      const screen = sharp(picture.file).extract({ left: 0, top: 0, ...viewport });
      return [
        { input: captionOf(picture), left, top },
        { input: await screen.resize(cell.width).toBuffer(), left, top: top + cell.caption },
      ];
    }),
  );
  const width = cell.gap + columns * step.x;
  const height = cell.gap + Math.ceil(pictures.length / columns) * step.y;
  await sharp({ create: { width, height, channels: 3, background: '#c9ced1' } })
    .composite(layers.flat())
    .png()
    .toFile(file);
}

function captionOf({ path, height }: Picture): Buffer {
  return Buffer.from(
    `<svg xmlns="http://www.w3.org/2000/svg" width="${cell.width}" height="${cell.caption}">
      <text y="19" font-family="sans-serif" font-size="17">${path.replaceAll('&', '&amp;')} · ${height} px</text>
    </svg>`,
  );
}
