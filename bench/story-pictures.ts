// The README's pictures of the example's story, taken while `story.ts` plays it.
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import sharp from 'sharp';
import { applicationPath, storyPath } from '#app/example-story/rules.ts';

interface Picture {
  readonly file: string;
  readonly height: number;
  /** A public page, instead of the one on the screen. */
  readonly path?: string;
}

/** By the screen after which each is taken. */
const pictures: Readonly<Record<string, readonly Picture[]>> = {
  home: [
    { file: 'territory.jpg', height: 900, path: '/en/territoire' },
    { file: 'landscape.png', height: 900, path: '/en/acteurs/paysage' },
  ],
  talk: [{ file: 'talk.png', height: 1000 }],
  'vote-done': [{ file: 'vote.png', height: 1080 }],
  'payment-done': [{ file: 'fund.png', height: 800 }],
};

const withoutBar = '.story-bar { display: none !important }';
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

/** A councillor's ballot on a phone. It opens the vote that the story's next click ends. */
async function takeBallotPicture(current: Page, folder: string): Promise<void> {
  const { origin } = new URL(current.url());
  const phone = await current
    .context()
    .browser()
    ?.newPage({ viewport: { width: 320, height: 720 } });
  if (!phone) return;
  const post = { form: { step: 'vote' }, headers: { origin }, timeout: 120_000 };
  await phone.goto((await phone.request.post(`${origin}/en${storyPath}`, post)).url());
  const image = sharp(await phone.screenshot({ style: withoutBar }));
  await image.png({ palette: true }).toFile(join(folder, 'member-320.png'));
  await phone.close();
}

export async function takeReadmePicture(current: Page, screen: string, folder: string): Promise<void> {
  if (screen === 'dossier-done') await takeDossierPicture(current, folder);
  if (screen === 'talk') await takeBallotPicture(current, folder);
  for (const { file, height, path } of pictures[screen] ?? []) {
    const context = current.context();
    const visitor = path ? await context.browser()?.newContext({ locale: 'en' }) : null;
    const page = await (visitor ?? context).newPage();
    await page.setViewportSize({ width: 1280, height });
    await page.goto(new URL(path ?? '', current.url()).href);
    const image = sharp(await page.screenshot({ style: withoutBar }));
    const encoded = file.endsWith('.jpg')
      ? image.jpeg({ quality: 80, mozjpeg: true })
      : image.png({ palette: true });
    await encoded.toFile(join(folder, file));
    await (visitor ?? page).close();
  }
}
