// Keeps every process out of a server database until its restore is complete.
import type { Connection, ConnectionSource } from './connection.ts';
import { UnfinishedRestore } from './database-error.ts';
import { select } from './table-dump.ts';

/** A row of `totem.migration`, so that earlier releases refuse the database too: they take it for a newer one. */
export const restoreMarker = 'unfinished-restore';

/** How long a process relies on its last check. */
export const checkValidMs = 250;

/** How often a server checks while it has nothing else to do. */
export const restorePollMs = 1_000;

interface RestoreProgress {
  readonly isUnfinished: boolean;
  /** Of the migrations' table, which a restore replaces. Null in an empty database. */
  readonly tableId: string | null;
}

export async function restoreProgress(connection: Connection): Promise<RestoreProgress> {
  const tableId = `to_regclass('totem.migration')::oid::text as "tableId"`;
  const [table] = await select<Pick<RestoreProgress, 'tableId'>>(connection, `select ${tableId}`);
  const query = `select ${tableId}, exists (select from totem.migration where name = $1) as "isUnfinished"`;
  const [progress] = table?.tableId ? await select<RestoreProgress>(connection, query, restoreMarker) : [];
  return progress ?? { isUnfinished: false, tableId: null };
}

/** `acquire` throws `UnfinishedRestore` from the start of a restore, and works again only if that restore is undone. */
export class GuardedSource implements ConnectionSource {
  readonly kind = 'server';
  readonly release: ConnectionSource['release'];
  readonly close: ConnectionSource['close'];
  /** `replaced`: the restore is complete, and this process must open the database again. */
  state: 'open' | 'restoring' | 'replaced' = 'open';
  readonly #source: ConnectionSource;
  #tableId: string | null = null;
  #validUntil = 0;

  constructor(source: ConnectionSource) {
    this.#source = source;
    this.release = (connection, broken) => source.release(connection, broken);
    this.close = () => source.close();
  }

  async acquire(): Promise<Connection> {
    const connection = await this.#source.acquire();
    try {
      if (performance.now() >= this.#validUntil) await this.#check(connection);
      if (this.state !== 'open') throw new UnfinishedRestore();
      return connection;
    } catch (error) {
      this.release(connection);
      throw error;
    }
  }

  async #check(connection: Connection): Promise<void> {
    const askedAt = performance.now();
    const { isUnfinished, tableId } = await restoreProgress(connection);
    // A later check has already answered.
    if (askedAt + checkValidMs < this.#validUntil) return;
    this.#validUntil = askedAt + checkValidMs;
    if (isUnfinished) this.state = 'restoring';
    else if (this.state === 'open') this.#tableId = tableId;
    else this.state = tableId === this.#tableId || tableId === null ? 'open' : 'replaced';
  }
}
