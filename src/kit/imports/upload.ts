import { readFile } from 'node:fs/promises';
import type { Lang } from '../base/i18n.ts';
import { ok, refuse } from '../base/result.ts';
import type { IncomingFile } from '../files/incoming-file.ts';
import type { Encoding } from '../tables/encoding.ts';
import { sheetFaultSentence } from '../tables/messages.ts';
import { lookAtSheets } from '../tables/read-sheets.ts';
import { SheetFault } from '../tables/sheet.ts';
import type { ImportResult } from './spec.ts';

interface Upload {
  readonly field: string;
  readonly lang: Lang;
  readonly encoding?: Encoding | undefined;
}

/** The bytes of an uploaded table, after `reduce`, or why it cannot be read. */
export async function readTableUpload(
  file: IncomingFile | undefined,
  upload: Upload,
  reduce: (bytes: Uint8Array) => ImportResult<Uint8Array> = async (bytes) => ok(bytes),
): ImportResult<Uint8Array> {
  if (!file) return refuse({ field: upload.field, code: 'FILE_MISSING' });
  return readTableBytes(await readFile(file.path), upload, reduce);
}

/** The same for a table that came in another way. */
export async function readTableBytes(
  whole: Uint8Array,
  { field, lang, encoding }: Upload,
  reduce: (bytes: Uint8Array) => ImportResult<Uint8Array>,
): ImportResult<Uint8Array> {
  try {
    const bytes = await reduce(whole);
    if (bytes.ok) await lookAtSheets(bytes.value, encoding);
    return bytes;
  } catch (error) {
    if (!(error instanceof SheetFault)) throw error;
    return refuse({ field, code: error.code, sentence: sheetFaultSentence(error, lang) });
  }
}
