import { mkdir, readFile, rename, rm, stat, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { type AppParts, createApp } from '#app/app.ts';
import { openDataFiles } from '#app/open-data/files.ts';
import type { Settings } from '#app/settings.ts';
import { inLang } from '#kit/base/i18n.ts';
import { assert } from '#kit/base/result.ts';
import { wallClock } from '#kit/dates/clock.ts';
import { FolderInUse } from '#kit/db/folder-lock.ts';
import { gatherAssets } from '#kit/http/assets.ts';
import type { OpenDataset, ScopedFile } from '#opendata/public.ts';
import { fileStoreOf } from '../adapters.ts';
import { askSite } from '../control.ts';
import type { ExitCode, Io } from '../io.ts';
import { commandWords } from '../messages.ts';
import { openExistingHome } from '../open-home.ts';

/**
 * `totem export --out FOLDER` and `totem register export --out FOLDER`: every open-data file, or those of the register, byte for
 * byte what the site serves at the same address: one rule for the page, the API and the file. Asks the running Totem when
 * it holds the embedded database.
 */
export async function exportOpenData(
  settings: Settings,
  io: Io,
  folder: string,
  files: readonly OpenDataset[] = openDataFiles,
): Promise<ExitCode> {
  const w = inLang(commandWords, io.lang);
  const { get, close } = await reader(settings, io);
  await mkdir(folder, { recursive: true });
  const written: { file: string; bytes: number }[] = [];
  try {
    const scoped = (await (await get('/donnees/autres.json')).json()) as { files: ScopedFile[] };
    const others = scoped.files.filter((one) => files.some((own) => own.address === one.dataset));
    const waiting: Pick<OpenDataset, 'address' | 'file' | 'lists'>[] = [...files, ...others];
    for (const { address, file, lists } of waiting) {
      const response = await get(address);
      if (!response.ok) throw new Error(`${address}: ${response.status}`);
      const path = join(folder, file);
      await mkdir(dirname(path), { recursive: true });
      // Under another name until it is whole, so that a failure leaves the last export's file as it was.
      const unfinished = `${path}.part`;
      try {
        await writeFile(unfinished, response.body ?? '');
        await rename(unfinished, path);
      } finally {
        await rm(unfinished, { force: true });
      }
      if (lists)
        waiting.push(
          ...listedIn(await readFile(path)).filter((one) => !waiting.some((own) => own.file === one.file)),
        );
      written.push({ file, bytes: (await stat(path)).size });
    }
  } finally {
    await close();
  }
  io.out(io.json ? JSON.stringify({ folder, written }) : w.exported(written.length, folder));
  return 0;
}

/** The files that a list names: their paths are our own (letters, digits, dots, dashes, one folder). */
function listedIn(body: Buffer): Pick<OpenDataset, 'address' | 'file'>[] {
  const { files } = JSON.parse(body.toString('utf8')) as { files: { address: string; file: string }[] };
  for (const { file } of files)
    assert(/^[a-z]+\/[a-z0-9.-]+$/.test(file), `« ${file} » is a file of the export`);
  return files;
}

export interface Reader {
  get(address: string): Promise<Response>;
  close(): Promise<void>;
}

/** The site without a socket, or the running Totem when it holds the embedded database. */
export async function reader(settings: Settings, io: Io): Promise<Reader> {
  try {
    const home = await openExistingHome(settings, io);
    const parts: AppParts = {
      database: home.database,
      now: wallClock,
      files: fileStoreOf(settings),
      live: {
        publish: () => {},
        subscribe: () => () => {},
        version: () => 0,
        moment: () => 0,
        audience: () => 0,
      },
      log: () => {},
      assets: gatherAssets(new URL('../../app/client.ts', import.meta.url)),
      demo: false,
      example: false,
      publicUrl: settings.publicUrl ?? `http://localhost:${settings.port}`,
    };
    const app = createApp(parts);
    return { get: (address) => app(new Request(new URL(address, parts.publicUrl))), close: home.close };
  } catch (error) {
    if (!(error instanceof FolderInUse)) throw error;
    return { get: (address) => askSite(settings.dataFolder, address), close: async () => {} };
  }
}
