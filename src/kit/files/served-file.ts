import { buffer } from 'node:stream/consumers';
import type { FileStore } from './file-store.ts';
import { withoutLocation } from './photo-metadata.ts';

const photoTypes: Readonly<Record<string, 'jpeg' | 'png'>> = { 'image/jpeg': 'jpeg', 'image/png': 'png' };

export function isPhoto(mediaType: string): boolean {
  return mediaType in photoTypes;
}

/** An uploaded file as a reader gets it. A stored photograph may still hold its position: its bytes are sealed, so it is cleaned here. */
export async function servedFile(
  files: FileStore,
  { sha256, mediaType }: { readonly sha256: string; readonly mediaType: string },
): ReturnType<FileStore['get']> {
  const stream = await files.get(sha256);
  const type = photoTypes[mediaType];
  return stream && type
    ? new Blob([new Uint8Array(withoutLocation(type, await buffer(stream)))]).stream()
    : stream;
}
