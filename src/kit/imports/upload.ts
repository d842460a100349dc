import { readFile } from 'node:fs/promises';
import type { Lang } from '../base/i18n.ts';
import { ok, refuse } from '../base/result.ts';
import type { IncomingFile } from '../files/incoming-file.ts';
import { Stop } from '../http/stop.ts';
import { sheetFaultSentence } from '../tables/messages.ts';
import { lookAtSheets } from '../tables/read-sheets.ts';
import { SheetFault } from '../tables/sheet.ts';
import type { TextFormat } from '../tables/text-format.ts';
import type { ImportResult } from './spec.ts';

interface Upload {
  readonly field: string;
  readonly lang: Lang;
  readonly format?: TextFormat;
}

export interface ReadTable {
  readonly bytes: Uint8Array;
  readonly format: TextFormat;
}

/** The bytes of an uploaded table, after `reduce`, or why it cannot be read. */
export async function readTableUpload(
  file: IncomingFile | undefined,
  upload: Upload,
  reduce: (bytes: Uint8Array) => ImportResult<Uint8Array> = async (bytes) => ok(bytes),
): ImportResult<ReadTable> {
  if (!file) return refuse({ field: upload.field, code: 'FILE_MISSING' });
  return readTableBytes(await readFile(file.path), upload, reduce);
}

/** The same for a table that came in another way. */
export async function readTableBytes(
  whole: Uint8Array,
  { field, lang, format: named = {} }: Upload,
  reduce: (bytes: Uint8Array) => ImportResult<Uint8Array>,
): ImportResult<ReadTable> {
  try {
    const bytes = await reduce(whole);
    if (!bytes.ok) return bytes;
    // A table that `reduce` wrote again is in Totem's own format.
    const format = bytes.value === whole ? named : {};
    await lookAtSheets(bytes.value, format);
    return ok({ bytes: bytes.value, format });
  } catch (error) {
    if (!(error instanceof SheetFault)) throw error;
    return refuse({ field, code: error.code, sentence: sheetFaultSentence(error, lang) });
  }
}

/** For a file that was uploaded earlier, and cannot be read as a post now asks. */
export function stopIfUnreadable(error: unknown): never {
  if (!(error instanceof SheetFault)) throw error;
  throw new Stop('BODY_UNREADABLE', {
    fr: sheetFaultSentence(error, 'fr'),
    en: sheetFaultSentence(error, 'en'),
  });
}
