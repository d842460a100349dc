import { documentTypes } from '#kit/files/file-types.ts';
import type { IncomingFile } from '#kit/files/incoming-file.ts';

/** What one upload takes. */
export const documentFiles = {
  maxBytes: 20_000_000,
  maxCount: 10,
  allowed: documentTypes,
} as const;

/** For one application. */
export const filesMax = 40;

/** Files for one question. */
export interface Upload {
  readonly slot: string;
  readonly files: readonly IncomingFile[];
}
