import { randomUUID } from 'node:crypto';
import { link, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { createFolder, renameSynced, syncFile, syncFolder } from './sync.ts';

/** Where the instance's signing key is kept, outside the database. */
export interface KeyFile {
  /** Null when there is no file. */
  read(): Promise<string | null>;
  /** Does nothing when the file exists: of two processes, one wins. */
  create(text: string): Promise<void>;
  replace(text: string): Promise<void>;
}

/** A file that only its owner can read, and that is never seen half written. */
export function keyFileAt(path: string): KeyFile {
  const write = async (text: string, name: (draft: string) => Promise<void>): Promise<void> => {
    await createFolder(dirname(path));
    const draft = `${path}.${randomUUID()}.part`;
    try {
      await writeFile(draft, text, { mode: 0o600, flag: 'wx' });
      await syncFile(draft);
      await name(draft);
    } finally {
      await rm(draft, { force: true });
    }
  };
  return {
    read: () => readFile(path, 'utf8').catch(ignoring('ENOENT')),
    create: (text) =>
      write(text, async (draft) => {
        await link(draft, path).catch(ignoring('EEXIST'));
        await syncFolder(dirname(path));
      }),
    replace: (text) => write(text, (draft) => renameSynced(draft, path)),
  };
}

/** Changes last as long as the process. Null: there is no key. */
export function keyFileInMemory(initial: string | null): KeyFile {
  let text = initial;
  return {
    read: async () => text,
    create: async (created) => {
      text ??= created;
    },
    replace: async (replaced) => {
      text = replaced;
    },
  };
}

export function ignoring(code: string): (error: NodeJS.ErrnoException) => null {
  return (error) => {
    if (error.code !== code) throw error;
    return null;
  };
}
