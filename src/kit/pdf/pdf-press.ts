import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { sha256 } from '../base/ids.ts';
import { JobProcess } from '../base/job-process.ts';
import { checkRoomForPdf, isVisitorWork } from '../base/visitor-work.ts';
import { createCache } from '../cache/cache.ts';
import { pictureMegabytes } from './large-documents.ts';
import type { Printed, PrintJob } from './pdf-press-child.ts';

/** The compiler ended its process, or thought for half a minute, on this document. */
export class PressFell extends Error {}

/** glibc then gives a picture's memory back as soon as it is freed. */
const freesMemory = { MALLOC_MMAP_THRESHOLD_: '131072', MALLOC_ARENA_MAX: '2' };

const compiler = new JobProcess<PrintJob, Printed>(new URL('./pdf-press-child.ts', import.meta.url), {
  timeMaxMs: 30_000,
  idleMs: 60_000,
  megabytes: 80,
  // On Linux, the compiler then finds none of the host's fonts.
  env: { ...freesMemory, FONTCONFIG_FILE: fileURLToPath(new URL('./no-host-fonts.conf', import.meta.url)) },
});

/** A process keeps the fonts that it has read, so the host's go to one that soon ends. */
const hostFontCompiler = new JobProcess<PrintJob, Printed>(new URL('./pdf-press-child.ts', import.meta.url), {
  timeMaxMs: 30_000,
  idleMs: 2_000,
  megabytes: 125,
  env: freesMemory,
});

/**
 * Has one document made into a PDF by a process of its own. The compiler aborts its whole process on some texts (marks
 * in right-to-left scripts: https://github.com/typst/typst/issues/8667), so one hostile sentence would otherwise end
 * the program; besides, it keeps the event loop waiting for as long as it works.
 * Rejects with `PressFell`, or for a visitor with `QueueFull`.
 */
export function press(job: PrintJob): Promise<Printed> {
  if (!isVisitorWork()) return compile(job);
  const key = `${job.layout} ${job.standard} ${job.at} ${sha256(job.data)}`;
  return visitorPdfs.get(key, '', () => compileForVisitor(job));
}

/** By content, so that an address with other parameters finds the same PDF. */
const visitorPdfs = createCache<Printed>(
  16_000_000,
  (printed) => (printed.ok ? printed.bytes : printed.message).length,
);

const visitorQueue: { last: Promise<unknown>; waiting: number } = { last: Promise.resolve(), waiting: 0 };

/** The compiler gets one visitor's job at a time, so any other job waits for one of theirs at most. */
async function compileForVisitor(job: PrintJob): Promise<Printed> {
  checkRoomForPdf(visitorQueue.waiting);
  visitorQueue.waiting += 1;
  const printed = visitorQueue.last
    .then(() => compile(job))
    .finally(() => {
      visitorQueue.waiting -= 1;
    });
  visitorQueue.last = printed.catch(() => {});
  return printed;
}

/** About how many times the two processes hold a picture while it is set. */
const copiesOfPictures = 10;

/** Many pictures, and their PDF, go through a folder: a message would be held twice more in each process. */
async function compile(job: PrintJob): Promise<Printed> {
  const megabytes = pictureMegabytes(job.files);
  if (megabytes === 0) return runCompiler(job, 0);
  const folder = await mkdtemp(join(tmpdir(), 'totem-pdf-'));
  try {
    const { files = [], ...rest } = job;
    for (const [name, bytes] of files) await writeFile(join(folder, name), bytes);
    const output = join(folder, 'output.pdf');
    const printed = await runCompiler({ ...rest, onDisk: { folder, output } }, copiesOfPictures * megabytes);
    return printed.ok ? { ...printed, bytes: await readFile(output) } : printed;
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

function runCompiler(job: PrintJob, moreMegabytes: number): Promise<Printed> {
  return (job.usesHostFonts ? hostFontCompiler : compiler).run(job, moreMegabytes).catch((cause: unknown) => {
    throw new PressFell('the PDF compiler fell on this document', { cause });
  });
}
