import type { Said } from '../base/i18n.ts';
import { sha256 } from '../base/ids.ts';
import { ok, type Result, refuse } from '../base/result.ts';
import type { FileStore } from './file-store.ts';
import type { ResizeOptions } from './image-child.ts';
import { type ImageRefusal, type ImageSource, resizeImage } from './images.ts';
import type { IncomingFile } from './incoming-file.ts';

export interface ImageFile {
  readonly sha256: string;
  readonly width: number;
  readonly height: number;
}

interface PhotoTexts {
  readonly alt: Said;
  readonly credit: string | null;
}

export type SentPhoto = PhotoTexts & { readonly files: IncomingFile };
export type Photo = PhotoTexts & ImageFile;

/** Stores a copy that fits in this box, without the original's metadata. It is a WebP unless said. */
export async function storeImage(
  files: FileStore,
  source: ImageSource,
  { format = 'webp', ...box }: Omit<ResizeOptions, 'format'> & Partial<ResizeOptions>,
): Promise<Result<ImageFile, ImageRefusal>> {
  const resized = await resizeImage(source, { ...box, format });
  if (!resized.ok) return resized;
  const { width, height } = resized.value;
  const hash = sha256(resized.value.bytes);
  await files.put(hash, resized.value.bytes, `image/${format}`);
  return ok({ sha256: hash, width, height });
}

/** Stores the photograph that a form sent as `files`, and keeps its texts with it. */
export async function storePhoto(
  store: FileStore,
  { files, alt, credit }: SentPhoto,
  size: Parameters<typeof storeImage>[2],
): Promise<Result<Photo, { readonly field: 'files'; readonly code: ImageRefusal }>> {
  const image = await storeImage(store, files, size);
  if (image.ok) return ok({ ...image.value, alt, credit });
  return refuse(...image.refusals.map((code) => ({ field: 'files' as const, code })));
}
