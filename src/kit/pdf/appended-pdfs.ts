// Uploaded PDFs whose pages end a dossier. This process only copies them to a folder: the compiler's reads them.
import { createCache } from '../cache/cache.ts';
import { type FileStore, isStored } from '../files/file-store.ts';
import {
  appendedPagesMax,
  type InspectedPdf,
  type ReadablePdf,
  type UnreadablePdf,
} from './pdf-inspection.ts';
import { inspectFile } from './pdf-press.ts';

/** `noRoom`: it is readable, but the files before it have taken what a small host can hold. */
export type AppendFault = UnreadablePdf | 'missing' | 'noRoom';

export type Appendable = ReadablePdf | { readonly fault: AppendFault };

/** What a host of 512 MB can append to a dossier without pictures. A picture takes half as much memory again as a PDF of its size. */
const appendedBytesMax = 40_000_000;
const pictureWeight = 1.5;
/** Even the most illustrated dossier has room for letters that are not scans. */
const appendedBytesMin = 3_000_000;

/** Each language and each reader's copy has the same files. */
const inspected = createCache<InspectedPdf>(500);

/** What becomes of each file, by hash. The first ones get the room. */
export async function planAppended(
  store: FileStore,
  hashes: readonly string[],
  pictureBytes: number,
): Promise<Map<string, Appendable>> {
  const room = {
    bytes: Math.max(appendedBytesMin, appendedBytesMax - pictureWeight * pictureBytes),
    pages: appendedPagesMax,
  };
  const plan = new Map<string, Appendable>();
  for (const hash of new Set(hashes)) {
    const file: Appendable = (await isStored(store, hash))
      ? await inspected.get(hash, '', () => inspectFile(() => store.get(hash)))
      : { fault: 'missing' };
    if ('fault' in file) plan.set(hash, file);
    else if (file.bytes > room.bytes || file.pages > room.pages) plan.set(hash, { fault: 'noRoom' });
    else {
      room.bytes -= file.bytes;
      room.pages -= file.pages;
      plan.set(hash, file);
    }
  }
  return plan;
}
