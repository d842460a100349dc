import { mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { sha256 } from '../base/ids.ts';
import { JobFailed, JobProcess } from '../base/job-process.ts';
import { checkRoomForPdf, isVisitorWork } from '../base/visitor-work.ts';
import { createCache } from '../cache/cache.ts';
import { pictureMegabytes } from './large-documents.ts';
import type { InspectedPdf } from './pdf-inspection.ts';
import type { InspectionJob, Printed, PrintJob } from './pdf-press-child.ts';

/** The compiler ended its process, or thought for half a minute, on this document. */
export class PressFell extends Error {}

/** glibc then gives a picture's memory back as soon as it is freed. */
const freesMemory = { MALLOC_MMAP_THRESHOLD_: '131072', MALLOC_ARENA_MAX: '2' };

/** Opens a stored file. Null if it is lost. */
export type OpenFile = () => Promise<ReadableStream<Uint8Array> | null>;

/** `uploads` are the PDFs that `data` refers to, by name. */
export type PressJob = PrintJob & { readonly uploads?: ReadonlyMap<string, OpenFile> | undefined };

const compiler = new JobProcess<PrintJob | InspectionJob, Printed | InspectedPdf>(
  new URL('./pdf-press-child.ts', import.meta.url),
  {
    timeMaxMs: 30_000,
    idleMs: 60_000,
    megabytes: 80,
    // On Linux, the compiler then finds none of the host's fonts.
    env: { ...freesMemory, FONTCONFIG_FILE: fileURLToPath(new URL('./no-host-fonts.conf', import.meta.url)) },
  },
);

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
export function press(job: PressJob): Promise<Printed> {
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
async function compileForVisitor(job: PressJob): Promise<Printed> {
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
const copiesOfUploads = 5;

/** Many pictures, and their PDF, go through a folder: a message would be held twice more in each process. */
async function compile({ uploads = new Map(), ...job }: PressJob): Promise<Printed> {
  const megabytes = pictureMegabytes(job.files);
  if (megabytes === 0 && uploads.size === 0) return runCompiler(job, 0);
  return inFolder(async (folder) => {
    const { files = [], ...rest } = job;
    for (const [name, bytes] of files) await writeFile(join(folder, name), bytes);
    let more = copiesOfPictures * megabytes;
    for (const [name, open] of uploads) more += copiesOfUploads * (await copyTo(join(folder, name), open));
    const output = join(folder, 'output.pdf');
    const onDisk = { folder, output };
    const printed = await runCompiler({ ...rest, onDisk, appendsPdfs: uploads.size > 0 }, Math.ceil(more));
    return printed.ok ? { ...printed, bytes: await readFile(output) } : printed;
  });
}

async function inFolder<Value>(work: (folder: string) => Promise<Value>): Promise<Value> {
  const folder = await mkdtemp(join(tmpdir(), 'totem-pdf-'));
  try {
    return await work(folder);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/** Answers the file's megabytes. */
async function copyTo(path: string, open: OpenFile): Promise<number> {
  const stream = await open();
  if (!stream) throw new Error('a file was deleted while its dossier was rendered');
  await writeFile(path, stream);
  return (await stat(path)).size / 1e6;
}

function runCompiler(job: PrintJob, moreMegabytes: number): Promise<Printed> {
  const printed = (job.usesHostFonts ? hostFontCompiler : compiler).run(job, moreMegabytes);
  return (printed as Promise<Printed>).catch((cause: unknown) => {
    throw new PressFell('the PDF compiler fell on this document', { cause });
  });
}

/** After a smaller file, the process is kept for the next. */
const keptProcessMegabytes = 1;

/** Reads an uploaded PDF in the compiler's process. A file that ends the process, or outlasts its time, twice is unreadable. */
export function inspectFile(open: OpenFile): Promise<InspectedPdf> {
  return inFolder(async (folder) => {
    const path = join(folder, 'upload.pdf');
    const megabytes = await copyTo(path, open);
    const more = megabytes < keptProcessMegabytes ? 0 : Math.ceil(copiesOfUploads * megabytes);
    const inspect = (): Promise<InspectedPdf> =>
      compiler.run({ inspect: path }, more) as Promise<InspectedPdf>;
    return inspect()
      .catch(inspect)
      .catch((error: unknown): InspectedPdf => {
        if (!(error instanceof JobFailed)) throw error;
        return { fault: error.timedOut ? 'tooLarge' : 'damaged' };
      });
  });
}
