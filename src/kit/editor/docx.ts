// A worker converts a DOCX, so that the page stays usable and a file that takes too long can be given up.
import type { PasteNote, PasteRefusal } from './messages.ts';

declare const DOCX_WORKER_HREF: string;

export const docxBytesMax = 40 * 2 ** 20;
const timeoutMs = 30_000;

export type Converted =
  | { readonly html: string; readonly notes: readonly PasteNote[] }
  | { readonly refusal: PasteRefusal };

export function convertDocx(file: File): Promise<Converted> {
  const worker = new Worker(DOCX_WORKER_HREF);
  return new Promise<Converted>((resolve) => {
    worker.addEventListener('message', ({ data }) => resolve(data));
    worker.addEventListener('error', () => resolve({ refusal: 'noReader' }));
    setTimeout(() => resolve({ refusal: 'tooLarge' }), timeoutMs);
    worker.postMessage(file);
  }).finally(() => worker.terminate());
}
