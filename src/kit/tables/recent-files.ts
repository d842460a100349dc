// An import reads its file at the upload, on the page of columns and at its post. The rows are kept between those steps.
import { createCache } from '../cache/cache.ts';
import { temporaryCopy } from '../files/temporary-file.ts';
import { type StoredSheets, storeSheets } from './read-sheets.ts';
import type { TextFormat } from './text-format.ts';

type OpenFile = () => AsyncIterable<Uint8Array> | Promise<AsyncIterable<Uint8Array>>;

const recent = createCache<StoredSheets>(2);
const keptMs = 10 * 60_000;

/** The sheets of the file with this hash, or at least the one named `only`. Throws a `SheetFault`. */
export function recentSheets(
  sha256: string,
  open: OpenFile,
  format?: TextFormat,
  only?: string,
): Promise<StoredSheets> {
  const whole = keyOf(sha256, format);
  const key = only === undefined || recent.peek(whole) ? whole : `${whole} ${only}`;
  return recent.get(key, '', async () => {
    const file = await temporaryCopy(await open());
    const sheets = await storeSheets(file, format, only).finally(() => file.close());
    forgetLater(key);
    return sheets;
  });
}

/** An upload is always read, so that its time does not tell whether somebody else has just sent the same file. */
export function uploadedSheets(sha256: string, open: OpenFile, format?: TextFormat): Promise<StoredSheets> {
  recent.delete(keyOf(sha256, format));
  return recentSheets(sha256, open, format);
}

function keyOf(sha256: string, { encoding = 'utf-8', separator }: TextFormat = {}): string {
  return `${sha256}/${encoding}/${separator ?? ''}`;
}

/** Apart, so that the timer holds nothing but the key. */
function forgetLater(key: string): void {
  setTimeout(() => recent.delete(key), keptMs).unref();
}
