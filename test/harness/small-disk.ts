import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, rmSync, statfsSync } from 'node:fs';
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import { filesFolder } from './files-folder.ts';

export interface SmallDisk {
  readonly folder: string;
  /** Fills the disk as another program would, until this many megabytes are free. */
  leave(megabytes: number): void;
  /** Removes what `leave` wrote. */
  clear(): void;
}

/**
 * A tmpfs of that size, removed after the test; null where it cannot be mounted. It is mounted in the namespace of a child
 * process and reached through /proc, so it needs no privilege and cannot outlive the test.
 */
export async function smallDisk(t: TestContext, megabytes: number): Promise<SmallDisk | null> {
  const mountPoint = filesFolder();
  const script = 'mount -t tmpfs -o "size=$1" tmpfs "$2" && echo mounted && exec cat';
  const holder = spawn('unshare', ['-rm', 'sh', '-c', script, 'sh', String(megabytes * 1e6), mountPoint], {
    stdio: ['pipe', 'pipe', 'ignore'],
  });
  const mounted = await Promise.race([
    once(holder.stdout, 'data').then(() => true),
    once(holder, 'exit').then(() => false),
  ]).catch(() => false);
  if (!mounted) return null;
  t.after(() => void holder.stdin.end());
  const folder = `/proc/${holder.pid}/root${mountPoint}`;
  const filler = join(folder, 'filler');
  const clear = (): void => rmSync(filler, { force: true });
  return {
    folder,
    clear,
    leave: (left) => {
      clear();
      const { blocks, bsize } = statfsSync(folder);
      if (blocks * bsize > (megabytes + 1) * 1e6) throw new Error(`${folder} is not the small disk`);
      // In steps, since a running server may take space meanwhile.
      const excess = (): number => statfsSync(folder).bavail * bsize - left * 1e6;
      for (let bytes = excess(); bytes > 0; bytes = excess())
        appendFileSync(filler, Buffer.alloc(Math.min(bytes, 2 ** 20)));
    },
  };
}
