import { sql } from 'kysely';

/** What both homes of the database can do for us: the only surface the rest of the program stands on. */
export interface Connection {
  query(sql: string, parameters: readonly unknown[]): Promise<{ rows: unknown[]; affectedRows: number }>;
  /** Several statements without parameters: migrations and transaction control. */
  exec(sql: string): Promise<void>;
  /** Rows in COPY’s text format, added to a table: see `bulk-copy.ts`. */
  copy(target: string, text: string): Promise<void>;
  /** Only where `query` may be called before the last answer came: what is sent until the program next waits leaves in one write. */
  gather?(): void;
  /** Only on the embedded database: see `pglite-snapshot.ts`. */
  querySnapshot?: Connection['query'];
}

export interface ConnectionSource {
  readonly kind: 'pglite' | 'server';
  acquire(): Promise<Connection>;
  /** `broken` when the connection itself failed and must not be used again. */
  release(connection: Connection, broken?: boolean): void;
  close(): Promise<void>;
}

/** One transaction on a bare connection, for maintenance. Actions go through the journal instead. */
export async function inTransaction<T>(
  source: ConnectionSource,
  work: (connection: Connection) => Promise<T>,
  begin = 'begin',
): Promise<T> {
  const connection = await source.acquire();
  try {
    await connection.exec(begin);
    const result = await work(connection);
    await connection.exec('commit');
    return result;
  } catch (error) {
    await connection.exec('rollback').catch(() => {});
    throw error;
  } finally {
    source.release(connection);
  }
}

/** Rows as PostgreSQL’s COPY reads them in its text format: given as the only parameter, they make a statement a copy. */
export class CopiedRows {
  readonly text: string;
  constructor(text: string) {
    this.text = text;
  }
}

export const preparedMark = '/* prepared */';

/**
 * Written in a statement that runs while others wait: each connection to a server plans it once and keeps the plan.
 * Only where the text does not grow with the data, since nothing is ever let go.
 */
export const prepared = sql.raw(preparedMark);
