// The time and the peak memory of a long dossier's files, beside those of one a tenth of its size, with the heap of a 512 MB host.
// Option: PICTURES (2,20). Each picture comes with two pages of text and tables.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import sharp from 'sharp';
import { externalCallsPath } from '#label/candidatures/navigation.component.tsx';
import { externalWords } from '#label/external/messages.ts';
import { writeAnswer } from '../test/harness/dossier-steps.ts';
import { uploadPicture } from '../test/harness/rich-answer-steps.ts';
import type { Visitor } from '../test/harness/visitor.ts';
import { freshDatabase, postgresServer } from '../test/postgres/server.ts';
import { MeasuredSite } from './job-memory-site.ts';

const sizes = (process.env['PICTURES'] ?? '2,20').split(',').map(Number);

/** Enlarged noise compresses no better than a photograph. */
async function photograph(): Promise<File> {
  const noise = { type: 'gaussian', mean: 128, sigma: 40 } as const;
  const small = sharp({ create: { width: 500, height: 375, channels: 3, background: 'grey', noise } });
  const jpeg = await sharp(await small.png().toBuffer())
    .resize(2000)
    .jpeg()
    .toBuffer();
  return new File([new Uint8Array(jpeg)], 'photo.jpg');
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

async function measureSize(
  site: MeasuredSite,
  pictures: number,
  say: (line: string) => void,
): Promise<number> {
  let dossier = '';
  const job = { name: 'dossier', size: '', needs: [] };
  const written = await site.measure({
    ...job,
    run: async ({ lead }) => {
      dossier = await writeDossier(lead, pictures);
      return () => {};
    },
  });
  assert.equal(typeof written, 'object', String(written));
  let pdfMs = 0;
  for (const format of ['pdf', 'zip']) {
    let bytes: Buffer = Buffer.alloc(0);
    const result = await site.measure({
      ...job,
      isCold: true,
      run: async ({ lead }) => {
        bytes = await lead.download(`${dossier}/dossier.${format}`);
        return () => assert.ok(bytes.length > 100_000 * pictures, 'the file holds its pictures');
      },
    });
    if (typeof result === 'string') assert.fail(result);
    const pages = format === 'pdf' ? bytes.toString('latin1').match(/\/Type ?\/Page\b/g)?.length : '';
    const megabytes = [bytes.length / 1e6, result.before, result.peak].map((one) => `${one.toFixed(0)} MB`);
    say(`| ${[pictures, format, pages, ...megabytes, `${(result.ms / 1000).toFixed(1)} s`].join(' | ')} |`);
    pdfMs ||= result.ms;
  }
  return pdfMs;
}

export async function benchDossier(say: (line: string) => void): Promise<void> {
  const server = process.platform === 'linux' && (await postgresServer());
  if (!server) return say('dossier: needs Linux and a PostgreSQL server');
  const folder = mkdtempSync(join(tmpdir(), 'totem-dossier-'));
  const site = await MeasuredSite.setUp(folder, await freshDatabase(server));
  try {
    say(`\n| Pictures | File | Pages | Size | Resident before | Peak | Time |\n${'|---'.repeat(7)}|`);
    const times: number[] = [];
    for (const pictures of sizes) times.push(await measureSize(site, pictures, say));
    say(`The PDF's time, last ÷ first: ${((times.at(-1) ?? 0) / (times[0] ?? 1)).toFixed(1)}`);
  } finally {
    await site.stop();
    await server.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}
