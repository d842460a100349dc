// A backup is written under a temporary name, which a killed process leaves behind.
import { rmSync } from 'node:fs';
import { readdir, rm, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';

/** `totem-` is absent from the names that the first version gave. */
const unfinishedName = /^(.+)\.(totem-)?(\d+)\.part$/;
const idleMs = 3_600_000;

export function unfinishedPath(file: string): string {
  return `${file}.totem-${process.pid}.part`;
}

/**
 * Removes what killed backups left beside `file`: at once under the same name, and after an hour without a write under another
 * name, which a process of another machine or container may be writing.
 */
export async function removeAbandoned(file: string, now: Date): Promise<void> {
  for (const name of await readdir(dirname(file)).catch(() => [])) {
    const [, target, mark, pid] = unfinishedName.exec(name) ?? [];
    const isSameTarget = target === basename(file);
    if (!isSameTarget && !mark) continue;
    const path = join(dirname(file), name);
    const found = await stat(path).catch(() => null);
    if (!found?.isFile()) continue;
    const isIdle = now.getTime() - found.mtimeMs > idleMs;
    // Another user's file may not be ours to remove, which is no reason to go without a backup.
    if (isIdle || (isSameTarget && !isOtherProcess(Number(pid)))) await rm(path).catch(() => {});
  }
}

/** In a container, each run may have the id of the one that was killed. */
function isOtherProcess(pid: number): boolean {
  try {
    return pid !== process.pid && process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}

/** Removes `path` before SIGINT or SIGTERM ends the process. Answers the function that stops listening. */
export function removeWhenStopped(path: string): () => void {
  const onInterrupt = (): never => stop(130);
  const onTerminate = (): never => stop(143);
  function stop(exitCode: number): never {
    rmSync(path, { force: true });
    process.exit(exitCode);
  }
  process.once('SIGINT', onInterrupt).once('SIGTERM', onTerminate);
  return () => void process.off('SIGINT', onInterrupt).off('SIGTERM', onTerminate);
}
