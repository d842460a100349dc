// The README's pictures of the example's story, taken while `story.ts` plays it.
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import sharp from 'sharp';
import { applicationPath, storyPath } from '#app/example-story/rules.ts';

interface Picture {
  readonly file: string;
  readonly height: number;
}

/** By the screen after which each is taken. */
const pictures: Readonly<Record<string, Picture>> = {
  budget: { file: 'plan.png', height: 1300 },
  'budget-done': { file: 'talk.png', height: 1460 },
  'vote-done': { file: 'vote.png', height: 1080 },
  'followUp-done': { file: 'year-later.png', height: 1000 },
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
  if (screen === 'support-done') await takeBallotPicture(current, folder);
  const picture = pictures[screen];
  if (!picture) return;
  const page = await current.context().newPage();
  await page.setViewportSize({ width: 1440, height: picture.height });
  await page.goto(current.url());
  const image = sharp(await page.screenshot({ style: withoutBar }));
  await image.png({ palette: true }).toFile(join(folder, picture.file));
  await page.close();
}
