// The process that reads uploaded Word files. Only `read-upload.ts` starts it.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { sha256 } from '../base/ids.ts';
import type { WordNotice, WordRefusal } from './messages.ts';
import type { WordBlock, WordPicture } from './model.ts';
import { readWord } from './read-word.ts';

export interface ReadJob {
  readonly path: string;
  /** Gets each picture, under its hash. */
  readonly folder: string;
}

/** Its `bytes` are empty: they are in the folder. */
export type UploadedPicture = WordPicture & { readonly sha256: string };
export type UploadedBlock = WordBlock<UploadedPicture>;

export interface UploadedDocument {
  readonly blocks: readonly UploadedBlock[];
  readonly notices: readonly WordNotice[];
}

export type ReadAnswer = { readonly document: UploadedDocument } | { readonly refusal: WordRefusal };

process.on('message', (job: ReadJob) => process.send?.(read(job)));
process.once('disconnect', () => process.exit());

function read({ path, folder }: ReadJob): ReadAnswer {
  const reading = readWord(readFileSync(path));
  if ('refusal' in reading) return reading;
  const hashes = new Map<Uint8Array, string>();
  const onDisk = (picture: WordPicture): UploadedPicture => {
    const hash = hashes.get(picture.bytes) ?? sha256(picture.bytes);
    if (!hashes.has(picture.bytes)) writeFileSync(join(folder, hash), picture.bytes);
    hashes.set(picture.bytes, hash);
    return { ...picture, bytes: new Uint8Array(), sha256: hash };
  };
  const uploaded = ({ pictures, items, rows, ...block }: WordBlock): UploadedBlock => ({
    ...block,
    pictures: pictures.map(onDisk),
    ...(items && { items: items.map(uploaded) }),
    ...(rows && {
      rows: rows.map((cells) => cells.map((cell) => ({ ...cell, blocks: cell.blocks.map(uploaded) }))),
    }),
  });
  const blocks = reading.document.blocks.map(uploaded);
  return { document: { blocks, notices: reading.document.notices } };
}
