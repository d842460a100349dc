// A new embedded database starts as a copy of an empty one that has the released migrations. `npm run template` makes that one.
import { closeSync, createReadStream, mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { createBrotliDecompress } from 'node:zlib';
import { extract } from 'tar-stream';
import { sha256 } from '../base/ids.ts';
import { migrationFiles, migrationText } from './migrate.ts';
import { embeddedMajor } from './pglite-version.ts';

export const templateArchive: URL = new URL('./pglite-template.tar.br', import.meta.url);
export const templateManifest: URL = new URL('./pglite-template.json', import.meta.url);

export interface TemplateManifest {
  /** How many of the first migrations it has. */
  readonly migrations: number;
  readonly key: string;
}

export async function templateKey(files: readonly string[]): Promise<string> {
  const texts = await Promise.all(files.map(migrationText));
  return sha256(JSON.stringify([embeddedMajor, files, texts.map((text) => sha256(text))]));
}

/** The migrations that the template has. Null if they are not this program's first ones: it must then not be used. */
export async function templateMigrations(): Promise<string[] | null> {
  const { migrations, key } = JSON.parse(readFileSync(templateManifest, 'utf8')) as TemplateManifest;
  const files = (await migrationFiles()).slice(0, migrations);
  return (await templateKey(files)) === key ? files : null;
}

/** Writes the database's files in a new folder, without syncing them. `migrate` completes it. */
export async function unpackTemplate(folder: string): Promise<void> {
  const entries = extract();
  mkdirSync(folder, { mode: 0o700 });
  const write = async (): Promise<void> => {
    for await (const entry of entries) {
      const path = join(folder, entry.header.name);
      if (entry.header.type === 'directory') {
        mkdirSync(path, { mode: 0o700 });
        entry.resume();
      } else await writeEntry(path, entry);
    }
  };
  await Promise.all([
    write(),
    pipeline(createReadStream(templateArchive), createBrotliDecompress({ chunkSize: 2 ** 20 }), entries),
  ]);
}

/** For thousands of small files, asynchronous calls cost more than the writes. */
async function writeEntry(path: string, chunks: AsyncIterable<unknown>): Promise<void> {
  const file = openSync(path, 'wx', 0o600);
  try {
    for await (const chunk of chunks) writeFileSync(file, chunk as Uint8Array);
  } finally {
    closeSync(file);
  }
}
