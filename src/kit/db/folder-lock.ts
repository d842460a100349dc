import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { closeSync, openSync } from 'node:fs';
import { realpath, rm } from 'node:fs/promises';
import { connect, createServer, type Server } from 'node:net';

/** Another process holds the folder: two on one embedded database would corrupt its indexes. */
export class FolderInUse extends Error {
  readonly folder: string;
  constructor(folder: string) {
    super(`folder in use: ${folder}`);
    this.folder = folder;
  }
}

/**
 * Takes the data folder for this process, until the answer is called or the process ends, however it ends.
 * The lock is on the folder itself on Linux, and is a named pipe on Windows: the system frees both when the process dies.
 * Elsewhere it is a socket file in /tmp, taken over when nobody listens on it any more.
 */
export async function lockFolder(
  folder: string,
  platform: NodeJS.Platform = process.platform,
): Promise<() => Promise<void>> {
  const name = `totem-${createHash('sha256')
    .update(await realpath(folder))
    .digest('hex')
    .slice(0, 32)}`;
  if (platform === 'linux') return lockOnLinux(folder, name);
  // Not in TMPDIR, which differs between a terminal, cron and sudo.
  const file = `/tmp/${name}.sock`;
  const server =
    platform === 'win32'
      ? await listenOn(`\\\\.\\pipe\\${name}`)
      : ((await listenOn(file)) ?? (await takeOver(file)));
  if (!server) throw new FolderInUse(folder);
  return () => close(server);
}

/** The size of a socket's address. The name fills it, as that of an earlier release does, so that each sees the other's lock. */
const addressBytes = 108;

/** The abstract socket also works on a file system that takes neither a lock nor a socket. */
async function lockOnLinux(folder: string, name: string): Promise<() => Promise<void>> {
  const server = await listenOn(`\0${name}`.padEnd(addressBytes, '.'));
  if (!server) throw new FolderInUse(folder);
  try {
    const unlock = await lockAcrossContainers(folder);
    if (!unlock) throw new FolderInUse(folder);
    return () => unlock().then(() => close(server));
  } catch (error) {
    await close(server);
    throw error;
  }
}

/** Each container has its own abstract sockets, so the folder is locked too. Null when it is taken. */
async function lockAcrossContainers(folder: string): Promise<(() => Promise<void>) | null> {
  const descriptor = openSync(folder, 'r');
  const outcome = await flock(descriptor);
  // Through the descriptor, since the folder's path may be too long for a socket's address.
  const file = `/proc/self/fd/${descriptor}/lock.sock`;
  const server = outcome === 'unavailable' ? await socketInFolder(file) : null;
  let isOpen = true;
  const unlock = async (): Promise<void> => {
    if (!isOpen) return;
    isOpen = false;
    if (server && server !== 'unavailable') await close(server);
    closeSync(descriptor);
  };
  if (outcome === 'locked' || server) return unlock;
  await unlock();
  return null;
}

/** Node has no flock(2). The program of that name locks our descriptor and exits: the lock lasts until we close it, or die. */
async function flock(descriptor: number): Promise<'locked' | 'taken' | 'unavailable'> {
  // Without variables, it is looked for in the system's default folders, whatever PATH says.
  const child = spawn('flock', ['-n', '3'], { env: {}, stdio: ['ignore', 'ignore', 'pipe', descriptor] });
  let hasError = false;
  child.stderr?.on('data', () => {
    hasError = true;
  });
  const [status] = await once(child, 'close').catch(() => [null]);
  if (status === 0) return 'locked';
  return status === 1 && !hasError ? 'taken' : 'unavailable';
}

/** In the data folder only without `flock`, since some programs cannot copy a folder that holds a socket. Null when it is taken. */
async function socketInFolder(file: string): Promise<Server | 'unavailable' | null> {
  try {
    return (await listenOn(file)) ?? (await takeOver(file));
  } catch {
    return 'unavailable';
  }
}

function close(server: Server): Promise<void> {
  return new Promise((resolve) => server.close(() => resolve()));
}

/** Null when the address is taken. */
function listenOn(address: string): Promise<Server | null> {
  const server = createServer((socket) => socket.destroy());
  return new Promise((resolve, reject) => {
    server.once('error', (error: NodeJS.ErrnoException) =>
      error.code === 'EADDRINUSE' ? resolve(null) : reject(error),
    );
    server.listen(address, () => resolve(server.unref()));
  });
}

/** Replaces the socket file of a dead process. A second lock keeps two newcomers from removing each other's. */
async function takeOver(file: string): Promise<Server | null> {
  if (!(await isAbandoned(file))) return null;
  const guard = (await listenOn(`${file}~`)) ?? (await takeOver(`${file}~`));
  if (!guard) return null;
  try {
    if (await isAbandoned(file)) await rm(file, { force: true });
    return await listenOn(file);
  } finally {
    guard.close();
  }
}

function isAbandoned(file: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(file, () => {
      socket.destroy();
      resolve(false);
    });
    socket.once('error', (error: NodeJS.ErrnoException) => resolve(error.code === 'ECONNREFUSED'));
  });
}
