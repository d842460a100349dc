import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { NodeCompiler, type NodeTypstDocument } from '@myriaddreamin/typst-ts-node-compiler';
import { typefacePath } from '../files/typeface-path.ts';
import type { PdfStandard } from './pdf-document.ts';
import { type InspectedPdf, inspectPdf } from './pdf-inspection.ts';
import { titleShown } from './pdf-title-shown.ts';

/** `data` is what the layout reads, as JSON; `at` is in seconds since 1970. */
export interface PrintJob {
  readonly layout: 'document' | 'designed' | 'photos' | 'slides' | 'poster';
  readonly data: string;
  /** By name, the pictures that `data` refers to. */
  readonly files?: ReadonlyMap<string, Buffer>;
  /** In place of `files`: the folder that holds them, and where the PDF is written instead of being answered. */
  readonly onDisk?: { readonly folder: string; readonly output: string };
  readonly standard: PdfStandard;
  readonly at: number;
  readonly usesHostFonts?: boolean;
  /** It holds pages of other PDFs, which neither standard allows. */
  readonly appendsPdfs?: boolean;
}

/** The path of an uploaded PDF. */
export interface InspectionJob {
  readonly inspect: string;
}

export type Printed =
  { readonly ok: true; readonly bytes: Uint8Array } | { readonly ok: false; readonly message: string };

// Only `pdf-press.ts` starts this file, as a process of its own.
const shapes = readFileSync(new URL('./shapes.typ', import.meta.url), 'utf8');
const layouts = {
  photos: readFileSync(new URL('./photo-pages.typ', import.meta.url), 'utf8'),
  poster: readFileSync(new URL('./poster.typ', import.meta.url), 'utf8'),
  document: readFileSync(new URL('./pdf-document.typ', import.meta.url), 'utf8'),
  designed:
    shapes +
    readFileSync(new URL('./designed-text.typ', import.meta.url), 'utf8') +
    readFileSync(new URL('./designed-blocks.typ', import.meta.url), 'utf8') +
    readFileSync(new URL('./designed.typ', import.meta.url), 'utf8') +
    readFileSync(new URL('./appendices.typ', import.meta.url), 'utf8'),
  slides: shapes + readFileSync(new URL('./slides.typ', import.meta.url), 'utf8'),
};
const compilers = new Map<PrintJob['layout'], NodeCompiler>();

/** An act does not get the site's typeface. */
function compilerFor(layout: PrintJob['layout']): NodeCompiler {
  const known = compilers.get(layout);
  if (known) return known;
  const styles = ['Regular', 'It', 'Semibold', 'Bold', 'BoldIt'];
  const read = (style: string): Buffer => readFileSync(typefacePath(`TTF/SourceSans3-${style}.ttf`));
  const fonts = layout === 'designed' && { fontArgs: [{ fontBlobs: styles.map(read) }] };
  const compiler = NodeCompiler.create({ workspace: import.meta.dirname, ...fonts });
  compilers.set(layout, compiler);
  return compiler;
}

process.on('message', async (job: PrintJob | InspectionJob) =>
  process.send?.('inspect' in job ? await inspect(job) : print(job)),
);

/** A PDF takes pages of its own version or an earlier one. */
const latestVersion = '2.0';

async function inspect({ inspect: path }: InspectionJob): Promise<InspectedPdf> {
  const compiler = compilerFor('photos');
  const file = readFileSync(path);
  try {
    compiler.mapShadow(join(import.meta.dirname, 'upload.pdf'), file);
    return await inspectPdf(file, (pages) => {
      const mainFileContent = pages.map((page) => `#page(image("upload.pdf", page: ${page}))`).join('\n');
      const compiled = compiler.compile({ mainFileContent });
      if (!compiled.result) throw new Error(JSON.stringify(compiled.takeError()?.shortDiagnostics));
      return compiler.pdf(compiled.result, { pdfStandard: latestVersion }).length;
    });
  } finally {
    compiler.resetShadow();
    compiler.evictCache(0);
  }
}

/** Only the accessible standard reports the signs that no font draws. It also refuses the appended pages, which is expected. */
function withAppendedPages(inStandard: (standard: string) => Uint8Array): Uint8Array {
  try {
    return inStandard('ua-1');
  } catch (error) {
    if (String(error).includes('could not be displayed')) throw error;
    return inStandard(latestVersion);
  }
}

/** The process ends after such a job, so they are not unmapped. */
function mapFolder(compiler: NodeCompiler, folder: string): void {
  for (const name of readdirSync(folder))
    compiler.mapShadow(join(import.meta.dirname, name), readFileSync(join(folder, name)));
  // The compiler has its own copies, and no collection would happen while it works.
  setFlagsFromString('--expose-gc');
  setFlagsFromString('--no-concurrent-array-buffer-sweeping');
  runInNewContext('gc()');
}

function print(job: PrintJob): Printed {
  const compiler = compilerFor(['slides', 'poster'].includes(job.layout) ? 'designed' : job.layout);
  try {
    for (const [name, bytes] of job.files ?? []) compiler.mapShadow(join(import.meta.dirname, name), bytes);
    if (job.onDisk) mapFolder(compiler, job.onDisk.folder);
    const compiled = compiler.compile({
      mainFileContent: layouts[job.layout],
      inputs: { document: job.data },
    });
    if (!compiled.result)
      return { ok: false, message: JSON.stringify(compiled.takeError()?.shortDiagnostics) };
    const inStandard = (pdfStandard: string): Uint8Array =>
      compiler.pdf(compiled.result as NodeTypstDocument, { pdfStandard, creationTimestamp: job.at });
    // Always tried, because it refuses what a reader who does not see would lack; then written as it is kept.
    const accessible = job.appendsPdfs ? withAppendedPages(inStandard) : inStandard('ua-1');
    const bytes = job.standard === 'ua-1' ? accessible : titleShown(inStandard('a-2a'));
    if (job.onDisk) writeFileSync(job.onDisk.output, bytes);
    return { ok: true, bytes: job.onDisk ? new Uint8Array() : bytes };
  } catch (error) {
    return { ok: false, message: String(error) };
  } finally {
    if (job.files) compiler.resetShadow();
    compiler.evictCache(job.files ? 0 : 5);
  }
}
