import { fileURLToPath } from 'node:url';
import { sha256 } from '../base/ids.ts';
import { JobProcess } from '../base/job-process.ts';
import { checkRoomForPdf, isVisitorWork } from '../base/visitor-work.ts';
import { createCache } from '../cache/cache.ts';
import { pictureMegabytes } from './large-documents.ts';
import type { Printed, PrintJob } from './pdf-press-child.ts';

/** The compiler ended its process, or thought for half a minute, on this document. */
export class PressFell extends Error {}

const compiler = new JobProcess<PrintJob, Printed>(new URL('./pdf-press-child.ts', import.meta.url), {
  timeMaxMs: 30_000,
  idleMs: 60_000,
  megabytes: 80,
  // On Linux, the compiler then finds none of the host's fonts.
  env: { FONTCONFIG_FILE: fileURLToPath(new URL('./no-host-fonts.conf', import.meta.url)) },
});

/** A process keeps the fonts that it has read, so the host's go to one that soon ends. */
const hostFontCompiler = new JobProcess<PrintJob, Printed>(new URL('./pdf-press-child.ts', import.meta.url), {
  timeMaxMs: 30_000,
  idleMs: 2_000,
  megabytes: 125,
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

function compile(job: PrintJob): Promise<Printed> {
  return (job.usesHostFonts ? hostFontCompiler : compiler)
    .run(job, copiesOfPictures * pictureMegabytes(job.files))
    .catch((cause: unknown) => {
      throw new PressFell('the PDF compiler fell on this document', { cause });
    });
}
