/** An error of PostgreSQL, the same whichever home it comes from. `code` is the SQLSTATE, `constraint` its name if any. */
export class DatabaseError extends Error {
  readonly code: string | null;
  readonly constraint: string | null;

  constructor(message: string, code: string | null, constraint: string | null) {
    super(message);
    this.name = 'DatabaseError';
    this.code = code;
    this.constraint = constraint;
  }
}

/** The violated constraint's name, or null when the error is of another kind. */
export function violatedConstraint(error: unknown): string | null {
  // Class 23 of SQLSTATE: integrity constraint violation; P0001: raised by one of our triggers, whose message is its name.
  if (!(error instanceof DatabaseError)) return null;
  if (error.code?.startsWith('23')) return error.constraint;
  return error.code === 'P0001' ? error.message : null;
}

/**
 * The database cannot be reached, or the connection was lost. A write under way may or may not have been committed: its
 * idempotency key makes it safe to send again.
 */
export class DatabaseUnavailable extends Error {
  constructor(cause: unknown) {
    const { message, code } = cause as NodeJS.ErrnoException;
    super(message || String(code), { cause });
    this.name = 'DatabaseUnavailable';
  }
}

/** A restore is running, or was interrupted. */
export class UnfinishedRestore extends DatabaseUnavailable {
  /** Where an embedded database was being restored. */
  readonly folder: string | null;
  constructor(folder: string | null = null) {
    super(new Error('a restore is not finished'));
    this.name = 'UnfinishedRestore';
    this.folder = folder;
  }
}

export interface DiskShortage {
  readonly folder: string;
  /** In bytes. */
  readonly free: number;
  readonly needed: number;
}

/** A write was refused for lack of disk space. As after an outage, it can be sent again. `shortage` is null where it is not known. */
export class DiskFull extends DatabaseUnavailable {
  readonly shortage: DiskShortage | null;
  constructor(shortage: DiskShortage | null, cause?: unknown) {
    super(cause ?? new Error('disk full'));
    this.name = 'DiskFull';
    this.message = shortage
      ? `disk full: ${shortage.free} bytes free in ${shortage.folder}, ${shortage.needed} needed`
      : `disk full: ${this.message}`;
    this.shortage = shortage;
  }
}

/** The `DiskFull` that this error, or one of its causes, amounts to; null for any other error. */
export function asDiskFull(error: unknown): DiskFull | null {
  if (error instanceof DiskFull) return error;
  if (!(error instanceof Error)) return null;
  // 53100 is PostgreSQL's `disk_full`.
  const isFull = 'code' in error && ['ENOSPC', 'EDQUOT', '53100'].includes(String(error.code));
  return isFull ? new DiskFull(null, error) : asDiskFull(error.cause);
}

/** The database, or a backup, has migrations that this program lacks. */
export class NewerDatabase extends Error {
  readonly migrations: readonly string[];
  constructor(migrations: readonly string[]) {
    super(`migrated by a newer version: ${migrations.join(', ')}`);
    this.migrations = migrations;
  }
}

/** A command that only reads was pointed at a place where Totem never ran; the message is that place. */
export class NoDatabase extends Error {}

/** Its transaction is rolled back, with the other migrations of the same upgrade. */
export class MigrationFailed extends Error {}
