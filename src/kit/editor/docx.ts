// A worker reads a DOCX (`kit/word/worker.ts`), so that the page stays usable and a file that takes too long can be given up.
import type { Said } from '../base/i18n.ts';
import { pasteRefusals } from './messages.ts';

declare const DOCX_WORKER_HREF: string;

const timeoutMs = 60_000;

export interface DocxRequest {
  readonly file: File;
  /** The most that one picture may weigh. */
  readonly imageBytes: number;
}

/** In `text`, which is in syntax 2, a picture's id is its rank in `files`. */
export type Converted =
  | { readonly text: string; readonly files: readonly (Blob | null)[]; readonly notices: readonly Said[] }
  | { readonly refusal: Said };

export function convertDocx(request: DocxRequest): Promise<Converted> {
  const worker = new Worker(DOCX_WORKER_HREF);
  return new Promise<Converted>((resolve) => {
    worker.addEventListener('message', ({ data }) => resolve(data));
    worker.addEventListener('error', () => resolve({ refusal: pasteRefusals.noReader }));
    setTimeout(() => resolve({ refusal: pasteRefusals.tooLarge }), timeoutMs);
    worker.postMessage(request);
  }).finally(() => worker.terminate());
}
