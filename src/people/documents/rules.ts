import type { Lang } from '#kit/base/i18n.ts';
import type { IssuedFormat } from '#kit/context/issued-shape.ts';

/** One file of an issued document. */
export interface FileKey {
  readonly record: string;
  readonly variant: string;
  /** Empty for a document that exists in one language. */
  readonly lang: Lang | '';
  readonly format: IssuedFormat;
}

/** Ends the variant of a file that replaces a lost one. The original keeps its row, since it may be found again. */
export const replacementSuffix = '#replacement';

export function replacementKey(key: FileKey): FileKey {
  return { ...key, variant: key.variant + replacementSuffix };
}

export interface AskedFile {
  readonly record: string;
  /** Only where a record has several at once. */
  readonly variant?: string;
  /** Not needed for a document that exists in one language. */
  readonly lang?: Lang;
  readonly format: IssuedFormat;
}

export interface IssuedFile {
  readonly sha256: string;
  readonly size: number;
  /** Null if an erasure has just removed it. */
  content(): Promise<Uint8Array | ReadableStream<Uint8Array> | null>;
}
