// glibc keeps up to 64 MB of freed memory for each thread, and compiling the embedded database fills several. Fixed
// thresholds make it give that memory back, but it reads them only when a program starts.
import { getHeapStatistics } from 'node:v8';

const smallMemoryBytes = 1000 * 2 ** 20;

/**
 * The container's limit, in bytes. Where it is hidden, the heap is set to half of it.
 * @returns {number}
 */
export function hostMemory() {
  return Math.min(process.constrainedMemory() || Infinity, 2 * getHeapStatistics().heap_size_limit);
}

/**
 * Starts this program again in the same process, with those thresholds, before it serves or imports, on the embedded database
 * or in a small container.
 * Does nothing where a process manager's channel would be lost.
 * @returns {void}
 */
export function releaseFreedMemory() {
  const { env, argv } = process;
  if (process.platform !== 'linux' || process.send || !(argv.includes('start') || argv.includes('import')))
    return;
  const hasRoom = env.DATABASE_URL && hostMemory() >= smallMemoryBytes;
  if (hasRoom || env.MALLOC_TRIM_THRESHOLD_) return;
  // V8 compiles in blocks of 32 kB. From the common pool, the 50 MB of a start without a compile cache would not be given back.
  const isCrowded = !env.DATABASE_URL && hostMemory() < smallMemoryBytes;
  process.execve(process.execPath, [process.execPath, ...process.execArgv, ...argv.slice(1)], {
    MALLOC_MMAP_THRESHOLD_: String(isCrowded ? 2 ** 15 : 2 ** 20),
    ...env,
    MALLOC_TRIM_THRESHOLD_: String(2 ** 21),
  });
}
