import { statfsSync } from 'node:fs';
import { DiskFull } from './database-error.ts';

/**
 * Writes are refused with less than this free. PostgreSQL crashes when it cannot add a 16 MB segment to its log, which even
 * reads can need. The messages and docs/OPERATIONS.md state this number.
 */
export const minimumFreeBytes = 64_000_000;

/** Infinite on a file system that does not report its size. */
export function freeBytes(folder: string): number {
  try {
    const { bavail, blocks, bsize } = statfsSync(folder);
    return blocks === 0 ? Number.POSITIVE_INFINITY : bavail * bsize;
  } catch {
    return Number.POSITIVE_INFINITY;
  }
}

/** Throws `DiskFull` unless the disk of this folder has that much free. */
export function requireFreeBytes(folder: string, needed: number): void {
  const free = freeBytes(folder);
  if (free < needed) throw new DiskFull({ folder, free, needed });
}
