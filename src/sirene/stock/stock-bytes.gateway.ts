import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { pipeline } from 'node:stream';
import zlib from 'node:zlib';
import type { Entry } from 'yauzl';
import type { StockKind } from './columns.rules.ts';
import { StockFileFault } from './file-fault.rules.ts';

/** Reads a text from its start, piece by piece, each with how far the reading is, from 0 to 1. */
export type ByteSource = () => AsyncIterable<{ readonly bytes: Buffer; readonly share: number }>;

/** Several to a batch: between two, the rows of the batch before can leave for the database. */
const pieceBytes = 65_536;

export function plainBytes(path: string): ByteSource {
  return async function* () {
    const { size } = await stat(path);
    let read = 0;
    for await (const bytes of createReadStream(path, {
      highWaterMark: pieceBytes,
    }) as AsyncIterable<Buffer>) {
      read += bytes.length;
      yield { bytes, share: read / size };
    }
  };
}

/** INSEE's files unpack to a few times their size. Far beyond that, an archive is not one of them. */
function checkSize(unpacked: number, packed: number): void {
  if (unpacked > 50_000_000 && unpacked > 200 * packed) throw new StockFileFault('ARCHIVE_TOO_LARGE');
}

export function gzipBytes(path: string): ByteSource {
  return async function* () {
    const { size } = await stat(path);
    const gunzip = zlib.createGunzip({ chunkSize: pieceBytes });
    // A failure of either stream ends the loop below.
    pipeline(createReadStream(path), gunzip, () => {});
    let read = 0;
    try {
      for await (const bytes of gunzip as AsyncIterable<Buffer>) {
        read += bytes.length;
        checkSize(read, gunzip.bytesWritten);
        yield { bytes, share: gunzip.bytesWritten / size };
      }
    } catch (error) {
      damaged(error);
    }
  };
}

const entriesMax = 1000;
const namesOfKind = { legal_units: /unite.?legale/i, establishments: /etablissement/i } as const;

/**
 * The CSV file of a zip archive, unpacked as it is read; of several, the one that is named for this kind. Null when the
 * archive holds none: it may be a workbook.
 */
export async function zipBytes(path: string, kind: StockKind): Promise<ByteSource | null> {
  const { default: yauzl } = await import('yauzl');
  const open = () => yauzl.openPromise(path, { autoClose: false }).catch(damaged);
  const texts: Entry[] = [];
  const listed = await open();
  try {
    if (listed.entryCount > entriesMax) throw new StockFileFault('ARCHIVE_TOO_LARGE');
    for await (const entry of listed.eachEntry())
      if (/\.(?:csv|tsv|txt)$/i.test(entry.fileName) && !/(?:^|\/)(?:__MACOSX|\.)/.test(entry.fileName))
        texts.push(entry);
  } catch (error) {
    damaged(error);
  } finally {
    listed.close();
  }
  if (texts.length === 0) return null;
  const tables = texts.filter(({ fileName }) => !/\.txt$/i.test(fileName));
  const named = tables.filter(({ fileName }) => namesOfKind[kind].test(fileName));
  const [entry] = [texts, tables, named].find((some) => some.length === 1) ?? [];
  if (!entry)
    throw new StockFileFault(
      'ARCHIVE_CONTENT',
      texts
        .map((one) => one.fileName)
        .slice(0, 10)
        .join(', '),
    );
  checkSize(entry.uncompressedSize, entry.compressedSize);
  return async function* () {
    const zip = await open();
    let [read, checksum] = [0, 0];
    try {
      for await (const bytes of (await zip.openReadStreamPromise(entry)) as AsyncIterable<Buffer>) {
        read += bytes.length;
        // The library checks the size only. Node has this function since 20.15.
        checksum = zlib.crc32(bytes, checksum);
        yield { bytes, share: read / entry.uncompressedSize };
      }
      if (entry.crc32 !== 0 && checksum !== entry.crc32) throw new Error('CRC-32');
    } catch (error) {
      damaged(error);
    } finally {
      zip.close();
    }
  };
}

function damaged(error: unknown): never {
  if (error instanceof StockFileFault) throw error;
  throw new StockFileFault('ARCHIVE', error instanceof Error ? error.message : String(error));
}
