import { createReadStream, existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Settings } from '#app/settings.ts';
import { verifyCheckpoint } from '#journal/checkpoints/checkpoint.queries.ts';
import {
  type CheckpointVerdict,
  checkpointBytesMax,
  readCheckpoint,
  verdictOf,
} from '#journal/checkpoints/checkpoint.rules.ts';
import { sayCheckpointVerdict } from '#journal/checkpoints/verdict.messages.ts';
import { readOnly } from '#kit/db/database.ts';
import { FolderInUse } from '#kit/db/folder-lock.ts';
import { keyFileOf } from '../adapters.ts';
import { askSite } from '../control.ts';
import { type ExitCode, fail, type Io } from '../io.ts';
import { openExistingHome } from '../open-home.ts';
import { verifyCommand } from './verify.ts';

const unreadable = {
  fr: (file: string, why: string) => `${file} est illisible (${why}).`,
  en: (file: string, why: string) => `${file} cannot be read (${why}).`,
};

/**
 * `totem verify --checkpoint FILE` (`-`: standard input). When the journal extends the checkpoint, the plain `verify` follows:
 * the journal can be whole and a record altered.
 */
export async function verifyCheckpointCommand(settings: Settings, io: Io, file: string): Promise<ExitCode> {
  let saved: Uint8Array;
  try {
    saved = await firstBytes(file === '-' ? io.input : createReadStream(file));
  } catch (error) {
    return fail(
      io,
      2,
      'UNREADABLE',
      unreadable[io.lang](file, String((error as NodeJS.ErrnoException).code)),
    );
  }
  const read = readCheckpoint(saved);
  const verdict = typeof read === 'string' ? verdictOf(read) : await ask(settings, io, saved);
  const message = sayCheckpointVerdict(verdict, io.lang).join(' ');
  const checkpoint = { ...verdict, message };
  if (verdict.result !== 'valid') {
    io.out(io.json ? JSON.stringify({ intact: false, checkpoint }) : message);
    return 1;
  }
  if (!io.json) io.out(message);
  const out = (line: string): void =>
    io.out(io.json ? JSON.stringify({ ...JSON.parse(line), checkpoint }) : line);
  return verifyCommand(settings, { ...io, out });
}

/** Stops once the input is known to be too large. */
async function firstBytes(input: Io['input']): Promise<Uint8Array> {
  let bytes = Buffer.alloc(0);
  for await (const chunk of input) {
    bytes = Buffer.concat([bytes, Buffer.from(chunk)]);
    if (bytes.length > checkpointBytesMax) break;
  }
  return bytes;
}

/** Opens the database, or asks the running server that holds the embedded one. */
async function ask(settings: Settings, io: Io, saved: Uint8Array): Promise<CheckpointVerdict> {
  try {
    const home = await openExistingHome(settings, io);
    const ctx = { db: readOnly(home.database), keyFile: keyFileOf(settings) };
    return await verifyCheckpoint(ctx, saved).finally(home.close);
  } catch (error) {
    if (!(error instanceof FolderInUse) || !existsSync(join(settings.dataFolder, 'control.json')))
      throw error;
    const body = new FormData();
    body.set('file', new Blob([new Uint8Array(saved)]), 'checkpoint.txt');
    const path = '/journal/point-de-controle?format=json';
    const response = await askSite(settings.dataFolder, path, { method: 'POST', body });
    if (!response.ok && response.status !== 422) throw new Error(`HTTP ${response.status}`);
    return (await response.json()) as CheckpointVerdict;
  }
}
