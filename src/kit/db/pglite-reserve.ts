// A file that holds disk space for the embedded database. If another program fills the disk, deleting it lets the database
// start, recover and answer reads.
import { randomBytes } from 'node:crypto';
import { rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { freeBytes, minimumFreeBytes } from './disk-space.ts';

/** A 16 MB segment of the log, and as much again for recovery. */
const reserveBytes = 32_000_000;

export class ReserveFile {
  readonly #path: string;
  #isHeld: boolean;

  constructor(path: string) {
    this.#path = path;
    this.#isHeld = statSync(path, { throwIfNoEntry: false })?.size === reserveBytes;
  }

  /** Writes the file if it is missing and `free` bytes leave ample room for it. */
  restore(free: number): void {
    if (this.#isHeld || free < minimumFreeBytes + 2 * reserveBytes) return;
    // Tried once: the database works without the file.
    this.#isHeld = true;
    try {
      // Random, because a file system that compresses would keep no room for zeros.
      writeFileSync(this.#path, Buffer.alloc(reserveBytes, randomBytes(1_000_000)), { mode: 0o600 });
    } catch {
      rmSync(this.#path, { force: true });
    }
  }

  releaseIfNeeded(): void {
    if (freeBytes(dirname(this.#path)) >= reserveBytes) return;
    rmSync(this.#path, { force: true });
    this.#isHeld = false;
  }
}
