import { readFileSync, writeFileSync } from 'node:fs';
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';

export type Entry = [name: string, value: string];

export interface Address {
  /** The example's name for the sender's mandate, such as `territory-lead`. Empty for the public. */
  readonly who: string;
  readonly path: string;
}

/** A form as it is posted to `path`. */
export interface Post extends Address {
  readonly fields: readonly Entry[];
  /** The fields that hold a small PDF. Null when the form is not sent as `multipart/form-data`. */
  readonly files: readonly string[] | null;
}

/** A form that the release accepted. */
export interface RecordedForm extends Post {
  /** Its route, and the button or the `act` that tells it from the route's other forms. */
  readonly key: string;
  /** Where it was offered. */
  readonly page: string;
  readonly hidden: readonly string[];
  /** What it added to the journal. */
  readonly events: readonly string[];
}

export interface RecordedExport extends Address {
  readonly headings: readonly string[];
}

export interface RecordedDocument extends Address {
  readonly sha256: string;
}

export interface FixtureRecording {
  /** The name of the snapshot on which it was recorded. */
  readonly fixture: string;
  readonly forms: RecordedForm[];
  readonly exports: RecordedExport[];
  readonly documents: RecordedDocument[];
}

export interface Recording {
  /** Each as its method and path. */
  readonly routes: readonly string[];
  readonly fixtures: readonly FixtureRecording[];
}

function fileOf(release: string): URL {
  return new URL(`${release}.json.br`, import.meta.url);
}

export function readRecording(release: string): Recording {
  return JSON.parse(brotliDecompressSync(readFileSync(fileOf(release))).toString());
}

export function writeRecording(release: string, recording: Recording): void {
  writeFileSync(
    fileOf(release),
    brotliCompressSync(JSON.stringify(recording), { params: { [constants.BROTLI_PARAM_QUALITY]: 6 } }),
  );
}
