import { readFile } from 'node:fs/promises';
import { join } from 'node:path';

/** The major version of the PostgreSQL inside PGlite. It opens no other version's files. */
export const embeddedMajor = '19';
/** That of releases 0.1 to 0.11. The package `pglite-18` reads their folders, so that they can be moved. */
export const formerMajor = '18';

export class TooLittleMemory extends Error {
  readonly megabytes: number;
  readonly needed: number;
  constructor(megabytes: number, needed: number) {
    super(`moving the database needs ${needed} MB of memory, not ${megabytes}`);
    this.megabytes = megabytes;
    this.needed = needed;
  }
}

export class OtherPostgresVersion extends Error {
  readonly folder: string;
  readonly found: string;
  constructor(folder: string, found: string) {
    super(`${folder} was written by PostgreSQL ${found}, not ${embeddedMajor}`);
    this.folder = folder;
    this.found = found;
  }
}

/** Empty where there is no database. */
export async function folderMajor(folder: string): Promise<string> {
  return (await readFile(join(folder, 'PG_VERSION'), 'utf8').catch(() => '')).trim();
}

/** Throws `OtherPostgresVersion` before anything touches the folder. */
export async function checkFolderVersion(folder: string): Promise<void> {
  const found = await folderMajor(folder);
  if (/^[\d.]+$/.test(found) && found !== embeddedMajor) throw new OtherPostgresVersion(folder, found);
}
