// The time and the peak memory of a dossier's files, up to the limit of pictures, with the heap of a 512 MB host.
// Options: PICTURES (2,20,60). Each picture comes with two pages of text and tables.
// A last step adds twelve scanned letters of 3.3 MB, which is about what the jury's PDF can take.
// With DOSSIERS, it files that many dossiers of the first size instead. It ends with the size of the stored files and of a backup.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import sharp from 'sharp';
import { openServer } from '#kit/db/server-source.ts';
import { externalCallsPath } from '#label/candidature/candidatures/navigation.component.tsx';
import { embedsMax } from '#label/candidature/dossier/answers/rules.ts';
import { externalWords } from '#label/elsewhere/external/messages.ts';
import { writeAnswer } from '../test/harness/dossier-steps.ts';
import { uploadPicture } from '../test/harness/rich-answer-steps.ts';
import { uploadLetter } from '../test/harness/support-steps.ts';
import type { Visitor } from '../test/harness/visitor.ts';
import { freshDatabase, postgresServer } from '../test/postgres/server.ts';
import { select } from '../test/upgrade/snapshot.ts';
import { MeasuredSite, type Measures } from './job-memory-site.ts';

const sizes = (process.env['PICTURES'] ?? `2,20,${embedsMax}`).split(',').map(Number);
const dossiers = Number(process.env['DOSSIERS'] ?? 0);

/** Enlarged noise compresses no better than a photograph. */
export async function photograph(): Promise<File> {
  const noise = { type: 'gaussian', mean: 128, sigma: 40 } as const;
  const small = sharp({ create: { width: 500, height: 375, channels: 3, background: 'grey', noise } });
  const jpeg = await sharp(await small.png().toBuffer())
    .resize(2000)
    .jpeg()
    .toBuffer();
  return new File([new Uint8Array(jpeg)], 'photo.jpg');
}

/** A photograph, of which the upload makes a PDF. */
async function scannedLetter(): Promise<File> {
  const noise = { type: 'gaussian', mean: 128, sigma: 40 } as const;
  const page = sharp({ create: { width: 1900, height: 2650, channels: 3, background: 'grey', noise } });
  return new File([new Uint8Array(await page.jpeg({ quality: 90 }).toBuffer())], 'lettre.jpg');
}

function answerText(rank: number, picture: string): string {
  const sentence = `Les **entreprises** du groupe ${rank} travaillent avec les laboratoires et les écoles du territoire. `;
  const paragraphs = Array.from({ length: 9 }, (_, at) => `Partie ${at}. ${sentence.repeat(5)}`);
  const rows = Array.from({ length: 8 }, (_, at) => `Filière ${at}\t${rank + at}\t${40 * at}`);
  const table = ['Filière\tEntreprises\tEmplois', ...rows].join('\n');
  return [...paragraphs, table, `![Photographie ${rank}](image:${picture})`].join('\n\n');
}

async function writeDossier(lead: Visitor, pictures: number): Promise<string> {
  const form = (await lead.get(`${externalCallsPath}/nouveau`)).form(externalWords.create);
  const questions = Array.from({ length: pictures }, (_, rank) => `Question ${rank} ?`).join('\n');
  const tasks = await lead.send(form, { title: `Dossier ${pictures}`, callName: 'Appel', questions });
  const dossier = tasks.path.replace(/\/dossier$/, '');
  const keys = new Set(tasks.body.match(/(?<=\/dossier\/questions\/)[\w-]+/g));
  assert.equal(keys.size, pictures);
  for (const [rank, key] of [...keys].entries()) {
    const { id } = await uploadPicture(lead, dossier, await photograph());
    await writeAnswer(lead, dossier, key, answerText(rank, id));
  }
  return dossier;
}

async function fileDossier(lead: Visitor, dossier: string): Promise<void> {
  (await lead.send((await lead.get(`${dossier}/externe/depot`)).form(externalWords.save), {})).withStatus(
    200,
  );
}

/** Waits until the task has stored each filed version's PDF and DOCX, in both languages. Answers their bytes. */
async function untilStored(databaseUrl: string): Promise<number> {
  const source = openServer(databaseUrl, { max: 1 });
  try {
    for (let seconds = 0; seconds < 3600; seconds += 1) {
      const [stored] = await select<{ bytes: number }>(
        source,
        `select sum(bytes)::float as bytes from people.issued_document where kind = 'label.dossier'
        having count(*) = 4 * (select count(*) from label.deposit)`,
      );
      if (stored) return stored.bytes;
      await sleep(1000);
    }
    return assert.fail('the files were not stored within an hour');
  } finally {
    await source.close();
  }
}

type Say = (line: string) => void;

const megabytes = (bytes: number): string => `${(bytes / 1e6).toFixed(0)} MB`;

/** In a process that has just started. */
async function measure(site: MeasuredSite, work: (lead: Visitor) => Promise<unknown>): Promise<Measures> {
  const result = await site.measure({
    name: 'dossier',
    size: '',
    needs: [],
    isCold: true,
    run: async ({ lead }) => {
      await work(lead);
      return () => {};
    },
  });
  return typeof result === 'string' ? assert.fail(result) : result;
}

async function measureSize(
  site: MeasuredSite,
  databaseUrl: string,
  pictures: number,
  say: Say,
): Promise<void> {
  let dossier = '';
  await measure(site, async (lead) => {
    dossier = await writeDossier(lead, pictures);
  });
  const filedZip = (lead: Visitor): Promise<Buffer> => lead.download(`${dossier}/depots/1/dossier.zip`);
  const steps: Record<string, (lead: Visitor) => Promise<Buffer>> = {
    'The draft’s PDF': (lead) => lead.download(`${dossier}/dossier.pdf`),
    'The draft’s zip': (lead) => lead.download(`${dossier}/dossier.zip`),
    'Filing, the first zip, and storing all four files': async (lead) => {
      await fileDossier(lead, dossier);
      return filedZip(lead).finally(() => untilStored(databaseUrl));
    },
    'The zip from stored files': filedZip,
  };
  const measureStep = async (name: string, download: (lead: Visitor) => Promise<Buffer>): Promise<void> => {
    let size = 0;
    const { before, peak, ms } = await measure(site, async (lead) => {
      size = (await download(lead)).length;
    });
    assert.ok(size > 100_000 * pictures, 'the file holds its pictures');
    const sizes = [size, before * 1e6, peak * 1e6].map(megabytes);
    say(`| ${[pictures, name, ...sizes, `${(ms / 1000).toFixed(1)} s`].join(' | ')} |`);
  };
  for (const [name, download] of Object.entries(steps)) await measureStep(name, download);
  await measure(site, async (lead) => {
    for (let rank = 1; rank <= 12; rank += 1)
      (await uploadLetter(lead, dossier, `Atelier ${rank}`, { files: await scannedLetter() })).withStatus(
        200,
      );
  });
  await measureStep('The draft’s complete PDF, with twelve letters', (lead) =>
    lead.download(`${dossier}/dossier-complet.pdf`),
  );
}

async function fileMany(site: MeasuredSite, pictures: number): Promise<void> {
  await measure(site, async (lead) => {
    for (let count = 0; count < dossiers; count += 1)
      await fileDossier(lead, await writeDossier(lead, pictures));
  });
}

/** For all the dossiers that were filed. */
async function measureDisk(site: MeasuredSite, folder: string, databaseUrl: string, say: Say): Promise<void> {
  const issued = await untilStored(databaseUrl);
  await site.stop();
  const stored = readdirSync(join(folder, 'files'), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .reduce((sum, entry) => sum + statSync(join(entry.parentPath, entry.name)).size, 0);
  const backup = join(folder, 'bench.tar.gz');
  execFileSync(process.execPath, ['bin/totem.mjs', 'backup', '--data', folder, '--out', backup], {
    env: { DATABASE_URL: databaseUrl },
  });
  say(`
| Dossiers | Pictures in each | Other files | Their PDF and DOCX files | One backup |
${'|---'.repeat(5)}|`);
  say(
    `| ${[dossiers || sizes.length, dossiers ? sizes[0] : sizes.join(', '), ...[stored - issued, issued, statSync(backup).size].map(megabytes)].join(' | ')} |`,
  );
}

export async function benchDossier(say: Say): Promise<void> {
  const server = process.platform === 'linux' && (await postgresServer());
  if (!server) return say('dossier: needs Linux and a PostgreSQL server');
  const folder = mkdtempSync(join(tmpdir(), 'totem-dossier-'));
  const databaseUrl = await freshDatabase(server);
  const site = await MeasuredSite.setUp(folder, databaseUrl);
  try {
    if (dossiers > 0) await fileMany(site, sizes[0] ?? 0);
    else {
      say(`\n| Pictures | Step | Size | Resident before | Peak | Time |\n${'|---'.repeat(6)}|`);
      for (const pictures of sizes) await measureSize(site, databaseUrl, pictures, say);
    }
    await measureDisk(site, folder, databaseUrl, say);
  } finally {
    await site.stop();
    await server.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}
