import { Readable } from 'node:stream';
import { keyRing } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { BackupFailed, type WrittenBackup } from '#kit/context/hosting.ts';
import type { ConnectionSource } from '#kit/db/connection.ts';
import { keyCopyName, readBackupName } from '#site/backups/rules.ts';
import type { Opened } from '../open-home.ts';
import { totemVersion } from '../version.ts';
import type { Chunks } from './archive.ts';
import { FileCipher } from './encryption.ts';
import { checkBackup } from './restore-backup.ts';
import type { BackupStore } from './stores.ts';
import { writeBackup } from './write-backup.ts';

interface Order {
  readonly store: BackupStore;
  readonly name: string;
  readonly publicKey: string | null;
  /** The host keeps a signing key that is in a variable, so no backup holds it. */
  readonly isKeyInVariable: boolean;
  /** The store is a folder on the disk that has the signing key's file. */
  readonly isOnKeysDisk: boolean;
  readonly signal: AbortSignal | undefined;
  openDatabase(): Promise<Opened>;
}

/**
 * Writes a backup, then reads it from the store as a restore would. An encrypted one holds the signing key. Another gets a copy of
 * the key beside it, unless the key would leave its disk.
 */
export async function writeCheckedBackup(ctx: Ctx, order: Order): Promise<WrittenBackup> {
  const { store, name, publicKey, signal } = order;
  const cipher = publicKey === null ? null : new FileCipher(publicKey);
  const signer =
    !order.isKeyInVariable && (cipher || order.isOnKeysDisk) ? (await keyRing(ctx)).signer : null;
  const signingKeys = signer && (await ctx.keyFile?.read());
  const opened: Opened[] = [];
  const reopen = async (): Promise<ConnectionSource> => {
    await opened.pop()?.close();
    const database = await order.openDatabase();
    opened.push(database);
    return database.source;
  };
  const save = (chunks: Chunks): Promise<void> =>
    store.put(name, untilAborted(cipher?.encrypt(chunks) ?? chunks, signal));
  try {
    const written = writeBackup(save, await reopen(), reopen, { ...ctx, signingKeys: cipher && signingKeys });
    const { rows, files, missing } = await written.finally(() => opened.pop()?.close());
    const bytes = await readBack(order, cipher);
    const series = readBackupName(name)?.series;
    if (signingKeys && !cipher && series)
      await store.put(keyCopyName(series), Readable.from([Buffer.from(signingKeys)]));
    return {
      version: totemVersion(),
      bytes,
      rows,
      files,
      missingFiles: missing.size,
      keyId: (cipher && signer?.key.id) ?? null,
    };
  } catch (error) {
    // What cannot be removed now is removed before the next backup.
    await store.remove(name).catch(() => {});
    throw error;
  }
}

/** Answers its size. */
async function readBack({ store, name, signal }: Order, cipher: FileCipher | null): Promise<number> {
  const stream = await store.read(name);
  if (!stream) throw new BackupFailed('READ_BACK', 'ENOENT');
  let bytes = 0;
  async function* counted(chunks: Chunks): Chunks {
    for await (const chunk of untilAborted(chunks, signal)) {
      bytes += chunk.length;
      yield chunk;
    }
  }
  const chunks = counted(stream);
  await checkBackup(() => cipher?.decrypt(chunks) ?? chunks).catch((error: Error) => {
    throw new BackupFailed('READ_BACK', error.message);
  });
  return bytes;
}

async function* untilAborted(chunks: Chunks, signal: AbortSignal | undefined): Chunks {
  for await (const chunk of chunks) {
    signal?.throwIfAborted();
    yield chunk;
  }
}
