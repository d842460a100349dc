// The data folder's database: read-only while its disk is short of room, restarted after a crash, and watched for hangs.

import type { Connection, ConnectionSource } from './connection.ts';
import { DatabaseError, DatabaseUnavailable, DiskFull } from './database-error.ts';
import { freeBytes, minimumFreeBytes } from './disk-space.ts';
import { sharedSlots } from './pglite-messages.ts';
import { ReserveFile } from './pglite-reserve.ts';
import { type PgliteWorker, pgliteSource, startWorker } from './pglite-source.ts';
import { checkFolderVersion } from './pglite-version.ts';

export interface SupervisedSource extends ConnectionSource {
  /** False after a crash until the restart, and while a statement shows no sign of progress. */
  isHealthy(): boolean;
  /** Lets writes use the last free space: a server that starts on a full disk writes a few rows before it can serve reads. */
  allowLastSpace(allowed: boolean): void;
  /** For a stop: from here on, a statement that runs too long ends the worker. Its transaction is rolled back. */
  limitStatements(onEnded: () => void): void;
}

export interface SupervisorOptions {
  readonly folder: string;
  readonly reserveFile: string;
  /** How long a statement may run without reading or writing a file before it counts as a hang. */
  readonly silenceMaxMs?: number;
}

/** Since PostgreSQL 19, a read may add a page to a table's visibility map. */
const readBytes = 1_000_000;
const restartEveryMs = 5_000;
const statementAtStopMs = 10_000;
const readOnlyTransaction = '25006';
const diskFull = '53100';

export async function openSupervised(options: SupervisorOptions): Promise<SupervisedSource> {
  await checkFolderVersion(options.folder);
  const supervisor = new Supervisor(options);
  await supervisor.start();
  return supervisor;
}

class Supervisor implements SupervisedSource {
  readonly kind = 'pglite';
  readonly #folder: string;
  readonly #silenceMaxMs: number;
  readonly #reserve: ReserveFile;
  readonly #sampling: NodeJS.Timeout;
  readonly #shared = new Int32Array(new SharedArrayBuffer(8));
  readonly #source = pgliteSource((request, given) => this.#send(request, given));
  #worker: PgliteWorker | null = null;
  #restartAt = 0;
  #isReadOnly = false;
  #isStopping = false;
  /** The request under way: when it was sent, and when the worker's count of file operations was last seen to move. */
  #running: { since: number; operations: number; movedAt: number } | null = null;

  constructor({ folder, reserveFile, silenceMaxMs = 120_000 }: SupervisorOptions) {
    this.#folder = folder;
    this.#silenceMaxMs = silenceMaxMs;
    this.#reserve = new ReserveFile(reserveFile);
    // A statement's progress is sampled here, since nobody may ask during it.
    this.#sampling = setInterval(() => this.#isSilent(), silenceMaxMs / 10).unref();
  }

  async start(): Promise<void> {
    this.#reserve.releaseIfNeeded();
    this.#isReadOnly = false;
    try {
      this.#worker = await startWorker({ folder: this.#folder, template: null, shared: this.#shared });
    } catch (error) {
      this.#restartAt = performance.now() + restartEveryMs;
      throw this.#diskFull() ?? error;
    }
  }

  async acquire(): Promise<Connection> {
    if (this.#isSilent()) throw new DatabaseUnavailable(new Error('the embedded database is not answering'));
    const connection = await this.#source.acquire();
    try {
      // Only between two borrowers: the rest of a transaction must never run on a new worker.
      if (!this.#worker?.isAlive()) await this.#restart();
      await this.#followFreeSpace(connection);
      return connection;
    } catch (error) {
      this.#source.release(connection);
      throw error instanceof DatabaseUnavailable ? error : new DatabaseUnavailable(error);
    }
  }

  release(connection: Connection): void {
    this.#source.release(connection);
  }

  async close(): Promise<void> {
    this.#isStopping = true;
    this.#reserve.releaseIfNeeded();
    try {
      await this.#source.close();
    } catch (error) {
      // The worker is gone, and the next start recovers from the log.
      if (!(error instanceof DatabaseUnavailable)) throw error;
    } finally {
      clearInterval(this.#sampling);
      await this.#worker?.end();
    }
  }

  isHealthy(): boolean {
    if (this.#worker?.isAlive()) return !this.#isSilent();
    // Restarts the worker even if only health checks come.
    this.acquire().then(
      (connection) => this.release(connection),
      () => {},
    );
    return false;
  }

  allowLastSpace(allowed: boolean): void {
    Atomics.store(this.#shared, sharedSlots.lastSpaceAllowed, Number(allowed));
  }

  limitStatements(onEnded: () => void): void {
    this.#isStopping = true;
    const timer = setInterval(() => {
      if (!this.#running || performance.now() - this.#running.since < statementAtStopMs) return;
      clearInterval(timer);
      onEnded();
      this.#worker?.end();
    }, 250).unref();
  }

  async #restart(): Promise<void> {
    if (this.#isStopping || performance.now() < this.#restartAt) throw this.#stopped();
    await this.start();
  }

  async #followFreeSpace(connection: Connection): Promise<void> {
    const free = freeBytes(this.#folder);
    this.#reserve.restore(free);
    if (free < readBytes) this.#reserve.releaseIfNeeded();
    const readOnly = free < minimumFreeBytes && !Atomics.load(this.#shared, sharedSlots.lastSpaceAllowed);
    if (readOnly === this.#isReadOnly) return;
    await connection.exec(`set default_transaction_read_only = ${readOnly}`);
    this.#isReadOnly = readOnly;
  }

  async #send(...message: Parameters<PgliteWorker['send']>): ReturnType<PgliteWorker['send']> {
    if (!this.#worker?.isAlive()) throw this.#stopped();
    const now = performance.now();
    this.#running = { since: now, operations: this.#operations(), movedAt: now };
    const answer = await this.#worker
      .send(...message)
      .catch((error: unknown) => Promise.reject(this.#diskFull() ?? error))
      .finally(() => {
        this.#running = null;
      });
    if (!('error' in answer)) return answer;
    const { message: text, code } = answer.error;
    if (code !== diskFull && !(code === readOnlyTransaction && this.#isReadOnly)) return answer;
    const error = this.#diskFull() ?? new DiskFull(null, new DatabaseError(text, code, null));
    if (code === diskFull) this.#reserve.releaseIfNeeded();
    throw error;
  }

  #isSilent(): boolean {
    if (!this.#running) return false;
    const [operations, now] = [this.#operations(), performance.now()];
    if (operations !== this.#running.operations)
      this.#running = { ...this.#running, operations, movedAt: now };
    return now - this.#running.movedAt > this.#silenceMaxMs;
  }

  #operations(): number {
    return Atomics.load(this.#shared, sharedSlots.fileOperations);
  }

  #stopped(): DatabaseUnavailable {
    return this.#diskFull() ?? new DatabaseUnavailable(new Error('the embedded database has stopped'));
  }

  #diskFull(): DiskFull | null {
    const free = freeBytes(this.#folder);
    return free < minimumFreeBytes
      ? new DiskFull({ folder: this.#folder, free, needed: minimumFreeBytes })
      : null;
  }
}
