// Reads an uploaded Word file in a process of its own, which is limited in time and in memory.
import { mkdtemp, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { JobFailed, JobProcess } from '../base/job-process.ts';
import { type Result, refuse } from '../base/result.ts';
import type { WordRefusal } from './messages.ts';
import type { ReadAnswer, ReadJob, UploadedDocument, UploadedPicture } from './read-child.ts';

const reader = new JobProcess<ReadJob, ReadAnswer>(new URL('./read-child.ts', import.meta.url), {
  timeMaxMs: 20_000,
  idleMs: 1_000,
  megabytes: 200,
  env: { NODE_OPTIONS: '--max-old-space-size=128 --max-semi-space-size=4' },
});

/** The process holds the file and its unpacked pictures outside its heap. */
const megabytesFor = (bytes: number): number => Math.floor((2.5 * bytes) / 1e6);

/** The pictures' files last until `use` ends. */
export async function withWordUpload<Done, Refusal>(
  path: string,
  use: (
    document: UploadedDocument,
    pathOf: (picture: UploadedPicture) => string,
  ) => Promise<Result<Done, Refusal>>,
): Promise<Result<Done, Refusal | WordRefusal>> {
  const folder = await mkdtemp(join(tmpdir(), 'totem-word-'));
  try {
    const more = megabytesFor((await stat(path)).size);
    const answer = await reader.run({ path, folder }, more).catch((error: unknown): ReadAnswer => {
      if (error instanceof JobFailed) return { refusal: 'tooLarge' };
      throw error;
    });
    if ('refusal' in answer) return refuse(answer.refusal);
    return await use(answer.document, (picture) => join(folder, picture.sha256));
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}
