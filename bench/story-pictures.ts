// The README's pictures of the example's story, taken while `story.ts` plays it.
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import sharp from 'sharp';
import { applicationPath } from '#app/example-story/rules.ts';

interface Picture {
  readonly file: string;
  readonly height: number;
  /** Another page than the one on the screen. */
  readonly path?: string;
}

/** By the screen after which each is taken. */
const pictures: Readonly<Record<string, readonly Picture[]>> = {
  table: [{ file: 'table.png', height: 760 }],
  'champions-done': [{ file: 'champions.jpg', height: 900 }],
  'vote-done': [{ file: 'vote.png', height: 1180 }],
  'payment-done': [{ file: 'fund.png', height: 880 }],
  'abroad-done': [
    {
      file: 'delegation.jpg',
      height: 1300,
      path: '/en/international/missions/salon-deeptech-de-tokyo-fictif',
    },
  ],
};

const dossierPages = [1, 2, 4, 5];
const sheet = { width: 480, height: 679, gap: 16 };

/** Pages of the typeset dossier, side by side. Needs Poppler's `pdftoppm`. */
async function takeDossierPicture(current: Page, folder: string): Promise<void> {
  const { width, height, gap } = sheet;
  const address = new URL(`/en${applicationPath}/dossier.pdf`, current.url()).href;
  const pdf = await (await current.request.get(address, { timeout: 120_000 })).body();
  const sheets = dossierPages.map((number, rank) => {
    const options = `-png -f ${number} -l ${number} -scale-to-x ${width} -scale-to-y ${height} -`.split(' ');
    return {
      input: execFileSync('pdftoppm', options, { input: pdf }),
      left: gap + rank * (width + gap),
      top: gap,
    };
  });
  const size = { width: gap + sheets.length * (width + gap), height: height + 2 * gap };
  await sharp({ create: { ...size, channels: 3, background: '#dde4e7' } })
    .composite(sheets)
    .jpeg({ quality: 80, mozjpeg: true })
    .toFile(join(folder, 'dossier.jpg'));
}

export async function takeReadmePicture(current: Page, screen: string, folder: string): Promise<void> {
  if (screen === 'dossier-done') await takeDossierPicture(current, folder);
  for (const { file, height, path } of pictures[screen] ?? []) {
    const context = current.context();
    const visitor = path ? await context.browser()?.newContext({ locale: 'en' }) : null;
    const page = await (visitor ?? context).newPage();
    await page.setViewportSize({ width: 1280, height });
    await page.goto(new URL(path ?? '', current.url()).href);
    // The grid is drawn after the page has loaded.
    await page.waitForTimeout(2000);
    const image = sharp(await page.screenshot());
    const encoded = file.endsWith('.jpg')
      ? image.jpeg({ quality: 80, mozjpeg: true })
      : image.png({ palette: true });
    await encoded.toFile(join(folder, file));
    await (visitor ?? page).close();
  }
}
