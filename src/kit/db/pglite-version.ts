import { readFile } from 'node:fs/promises';
import { join } from 'node:path';

/** The major version of the PostgreSQL inside PGlite. It opens no other version's files. */
export const embeddedMajor = '18';

export class OtherPostgresVersion extends Error {
  readonly folder: string;
  readonly found: string;
  constructor(folder: string, found: string) {
    super(`${folder} was written by PostgreSQL ${found}, not ${embeddedMajor}`);
    this.folder = folder;
    this.found = found;
  }
}

/** Throws `OtherPostgresVersion` before anything touches the folder. */
export async function checkFolderVersion(folder: string): Promise<void> {
  const found = (await readFile(join(folder, 'PG_VERSION'), 'utf8').catch(() => '')).trim();
  if (/^[\d.]+$/.test(found) && found !== embeddedMajor) throw new OtherPostgresVersion(folder, found);
}
