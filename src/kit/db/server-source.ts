import pg from 'pg';
import { sha256 } from '../base/ids.ts';
import { type Connection, type ConnectionSource, preparedMark } from './connection.ts';
import { DatabaseError, DatabaseUnavailable } from './database-error.ts';
import { ServerPool } from './server-pool.ts';

pg.types.setTypeParser(pg.types.builtins.INT8, (text) => BigInt(text));
pg.types.setTypeParser(pg.types.builtins.DATE, (text) => text);

type PooledConnection = Connection & { release(broken: boolean): void };

/** A pool on a PostgreSQL server (15 or newer). `url` as in DATABASE_URL. While the server is away, everything throws `DatabaseUnavailable`. */
export function openServer(url: string, options: { max?: number } = {}): ConnectionSource {
  const pool = new ServerPool(url, options.max ?? 10);
  return {
    kind: 'server',
    acquire: async () => wrap(pool, await pool.connect()),
    release: (connection, broken) => (connection as PooledConnection).release(broken === true),
    close: () => pool.close(),
  };
}

const names = new Map<string, string>();

function nameOf(sql: string): string | undefined {
  if (!sql.includes(preparedMark)) return undefined;
  if (!names.has(sql)) names.set(sql, sha256(sql).slice(0, 32));
  return names.get(sql);
}

/** SQLSTATE of a lost connection, a server that stops, and a primary that has become read-only. */
const serverGone = /^(08(?!P01)|57P0|25006)/;

function wrap(pool: ServerPool, client: pg.PoolClient): PooledConnection {
  let lost: DatabaseUnavailable | null = null;
  const run = async <T>(statement: () => Promise<T>): Promise<T> => {
    if (lost) throw lost;
    try {
      return await pool.watch(statement());
    } catch (error) {
      if (error instanceof pg.DatabaseError && !isGone(error))
        throw new DatabaseError(error.message, error.code ?? null, error.constraint ?? null);
      const isOwnFault = !(error instanceof pg.DatabaseError || error instanceof DatabaseUnavailable);
      if (isOwnFault && pool.isOpen(client)) throw error;
      lost = pool.unavailable(error);
      throw lost;
    }
  };
  return {
    release: (broken) => client.release(broken || lost !== null),
    query: async (sql, parameters) => {
      const result = await run(() => client.query({ text: sql, name: nameOf(sql) }, [...parameters]));
      return { rows: result.rows, affectedRows: result.rowCount ?? 0 };
    },
    exec: async (sql) => {
      await run(() => client.query(sql));
    },
    gather: () => {
      const { stream } = client.connection;
      stream.cork();
      process.nextTick(() => stream.uncork());
    },
    copy: (target, text) => run(() => copyIn(client, `copy ${target} from stdin`, text)),
  };
}

function isGone({ code, severity }: pg.DatabaseError): boolean {
  return severity === 'FATAL' || serverGone.test(code ?? '');
}

/** What the driver gives to `handleCopyInResponse`; its types name neither. */
interface CopyConnection {
  sendCopyFromChunk(chunk: Uint8Array): void;
  endCopyFrom(): void;
}

/** COPY FROM STDIN, its rows in one message: https://www.postgresql.org/docs/current/protocol-flow.html#PROTOCOL-COPY */
function copyIn(client: pg.PoolClient, sql: string, text: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const handleCopyInResponse = (connection: CopyConnection): void => {
      connection.sendCopyFromChunk(Buffer.from(text));
      connection.endCopyFrom();
    };
    const query = new pg.Query(sql, (error) => (error ? reject(error) : resolve()));
    client.query(Object.assign(query, { handleCopyInResponse }));
  });
}
