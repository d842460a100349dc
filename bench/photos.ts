// The peak memory while photographs of 48 million pixels are uploaded, with the heap of a 512 MB host.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import sharp, { type Sharp } from 'sharp';
import { uploadPicture } from '../test/harness/rich-answer-steps.ts';
import { startExternal, uploadLetter } from '../test/harness/support-steps.ts';
import type { Visitor } from '../test/harness/visitor.ts';
import { freshDatabase, postgresServer } from '../test/postgres/server.ts';
import { MeasuredSite } from './job-memory-site.ts';

const size = { width: 8064, height: 6048 };

/** Enlarged noise compresses no better than a photograph. */
function photograph(): Sharp {
  const raw = { width: 1600, height: 1200, channels: 3 } as const;
  return sharp(randomBytes(1600 * 1200 * 3), { raw }).resize({ ...size, kernel: 'linear' });
}

function drawing(): Sharp {
  return sharp({ create: { ...size, channels: 4, background: '#00808080' } });
}

const formats: Readonly<Record<string, () => Sharp>> = {
  JPEG: () => photograph().jpeg({ quality: 93 }),
  'JPEG below 15 MB': () => photograph().jpeg({ quality: 82 }),
  'Progressive JPEG': () => photograph().jpeg({ quality: 90, progressive: true }),
  WebP: () => photograph().webp({ effort: 0 }),
  PNG: () => drawing().png(),
  'Interlaced PNG': () => drawing().png({ progressive: true }),
};

type Upload = (lead: Visitor, dossier: string, file: File) => Promise<unknown>;

const inAnswer: Upload = async (lead, dossier, file) =>
  assert.ok((await uploadPicture(lead, dossier, file)).id);

const uploads: Readonly<Record<string, Upload>> = {
  'In an answer': inAnswer,
  'Six at once': (...given) => Promise.all(Array.from({ length: 6 }, () => inAnswer(...given))),
  'As a letter': async (lead, dossier, files) =>
    (await uploadLetter(lead, dossier, files.name, { files })).withStatus(200),
};

export async function benchPhotos(say: (line: string) => void): Promise<void> {
  const server = process.platform === 'linux' && (await postgresServer());
  if (!server) return say('photos: needs Linux and a PostgreSQL server');
  const folder = mkdtempSync(join(tmpdir(), 'totem-photos-'));
  const site = await MeasuredSite.setUp(folder, await freshDatabase(server));
  let dossier = '';
  say(`\n| Format | Upload | Size | Resident before | Peak | Time |\n${'|---'.repeat(6)}|`);
  try {
    for (const [format, image] of Object.entries(formats)) {
      const bytes = await image().withMetadata({ orientation: 6 }).toBuffer();
      for (const [name, upload] of Object.entries(uploads)) {
        const result = await site.measure({
          name,
          size: '',
          needs: [],
          prepare: async ({ lead }) => {
            dossier ||= await startExternal(lead);
          },
          run: async ({ lead }) => {
            await upload(lead, dossier, new File([new Uint8Array(bytes)], format));
            return () => {};
          },
        });
        if (typeof result === 'string') assert.fail(result);
        const sizes = [bytes.length / 1e6, result.before, result.peak].map((one) => `${one.toFixed(0)} MB`);
        say(`| ${[format, name, ...sizes, `${(result.ms / 1000).toFixed(1)} s`].join(' | ')} |`);
      }
    }
  } finally {
    await site.stop();
    await server.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}
