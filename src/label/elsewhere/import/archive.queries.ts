// Reads dossier.zip, even after it was unpacked and zipped again: in a folder, with other names and with the system's own files.

import { createHash } from 'node:crypto';
import { sha256 } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { type IncomingFile, receiveFile } from '#kit/files/incoming-file.ts';
import type { ByteSource } from '#kit/tables/byte-source.ts';
import { SheetFault } from '#kit/tables/sheet.ts';
import { type Archive, isZip, openZip } from '#kit/tables/zip.ts';
import {
  type Attachment,
  attachmentsIn,
  dossierFileName,
} from '../../candidature/downloads/dossier-file.rules.ts';
import { archiveBytesMax, pieceLimits } from '../../model/completeness.rules.ts';
import { type FileFault, readSignedFile, type SignedFile } from './signed-file.rules.ts';

const jsonBytesMax = 10_000_000;
const attachmentsMax = 1000;

export interface DossierArchive extends SignedFile {
  readonly json: Buffer;
  /** By `attachmentKey`. The caller discards them. */
  readonly attachments: ReadonlyMap<string, IncomingFile>;
}

/** A file's type is checked against its name, so the same bytes under two names are two attachments. */
export function attachmentKey({ filename, sha256: hash }: Attachment): string {
  return sha256(`${hash}/${filename}`);
}

export async function readArchive(
  bytes: ByteSource,
  pinned: string | null,
): Promise<Result<DossierArchive, FileFault>> {
  if (!isZip(bytes.read(0, 4))) return refuse({ code: 'NOT_ZIP' });
  const attachments = new Map<string, IncomingFile>();
  let isKept = false;
  try {
    const zip = await openZip(bytes, { bytes: archiveBytesMax });
    const [name, other] = zip.names.filter((one) => one.toLowerCase().split('/').at(-1) === dossierFileName);
    if (!name || other) return refuse({ code: other ? 'SEVERAL_DOSSIERS' : 'NO_DOSSIER' });
    const json = await readJson(zip, name);
    const signed = readSignedFile(json, pinned);
    if (!signed.ok) return signed;
    const faults = await receiveAttachments(zip, attachmentsIn(signed.value.file), attachments);
    isKept = faults.length === 0;
    return isKept ? ok({ ...signed.value, json, attachments }) : refuse(...faults.slice(0, 10));
  } catch (error) {
    if (!(error instanceof SheetFault)) throw error;
    if (error.code === 'SHEET_ZIP_ENCRYPTED') return refuse({ code: 'ZIP_ENCRYPTED' });
    return refuse({ code: error.code === 'SHEET_ZIP_DAMAGED' ? 'ZIP_DAMAGED' : 'ZIP_TOO_LARGE' });
  } finally {
    if (!isKept) for (const file of attachments.values()) await file.discard();
  }
}

async function readJson(zip: Archive, name: string): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of zip.read(name)) {
    size += chunk.length;
    if (size > jsonBytesMax) throw new SheetFault('SHEET_ZIP_TOO_LARGE');
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

/** Finds each attachment by its hash, checks it like any upload, and adds it to `received`. */
async function receiveAttachments(
  zip: Archive,
  wanted: readonly Attachment[],
  received: Map<string, IncomingFile>,
): Promise<FileFault[]> {
  if (wanted.length > attachmentsMax) return [{ code: 'ZIP_TOO_LARGE' }];
  const names = new Map<string, string>();
  for (const name of zip.names.filter((one) => !one.endsWith('/'))) {
    const hash = createHash('sha256');
    for await (const chunk of zip.read(name)) hash.update(chunk);
    names.set(hash.digest('hex'), name);
  }
  const faults: FileFault[] = [];
  let size = 0;
  for (const [key, { filename, sha256: hash }] of new Map(wanted.map((one) => [attachmentKey(one), one]))) {
    const name = names.get(hash);
    if (name === undefined) {
      faults.push({ code: 'ATTACHMENT_ALTERED', text: filename });
      continue;
    }
    const file = await receiveFile(zip.read(name), filename, { ...pieceLimits, isExact: true });
    if (!file.ok) return [...faults, { code: 'ATTACHMENT_REFUSED', text: filename }];
    received.set(key, file.value);
    size += file.value.size;
    if (size > archiveBytesMax) return [{ code: 'ZIP_TOO_LARGE' }];
  }
  return faults;
}
