import {
  type CompiledQuery,
  type DatabaseConnection,
  type Driver,
  DummyDriver,
  Kysely,
  PostgresAdapter,
  PostgresIntrospector,
  PostgresQueryCompiler,
  type QueryResult,
  sql,
  type Transaction,
} from 'kysely';
import { requireRoom } from '../base/memory-room.ts';
import { assert } from '../base/result.ts';
import { transactionScope } from '../base/sequence.ts';
import { type Connection, type ConnectionSource, CopiedRows } from './connection.ts';
import { SharedConnection, type SharedSource, sharedSource } from './shared-connection.ts';

/** No tables at all: each module adds its own with `withTables<ModuleTables>()`. */
export type NoTables = Record<never, never>;

/** What a view receives: it can select, and nothing else compiles. */
export interface ReadDb<T = NoTables> {
  readonly selectFrom: Kysely<T>['selectFrom'];
  readonly getExecutor: Kysely<T>['getExecutor'];
  withTables<U extends Record<string, unknown>>(): ReadDb<T & U>;
}

/** What an action receives inside `journal.record`, and only there. */
export type Tx<T = NoTables> = Transaction<T>;
export type Database = Kysely<NoTables>;

/** The same handle, able to read only: the one cast, so that no view can write. */
export function readOnly(database: Database): ReadDb {
  return database as unknown as ReadDb;
}

/** For a readiness check: one statement. False within five seconds when a server is stopped, silent or a standby. */
export function databaseAnswers(database: Database): Promise<boolean> {
  return sql`select 1`.execute(database).then(
    () => true,
    () => false,
  );
}

/** Says, rather than waiting for ever, that an act was begun inside another act's transaction. */
export function assertOutsideTransaction(): void {
  assert(!transactionScope.getStore()?.open, 'a transaction was opened inside another one');
}

/** Runs `work` in one transaction. Called by the journal and by migrations; house test `one-throat` refuses it elsewhere. */
export function transact<T>(database: Database, work: (tx: Tx) => Promise<T>): Promise<T> {
  assertOutsideTransaction();
  return database.transaction().execute((tx) => {
    const scope = { open: true };
    return transactionScope.run(scope, () =>
      work(tx).finally(() => {
        scope.open = false;
      }),
    );
  });
}

/**
 * Sends the statement of `work`, which runs one at most, without waiting for its answer: the server runs it while the program
 * prepares the next. Statements still run in order, each with its own snapshot. If it fails, every later statement of the transaction
 * throws its error, and nothing is committed. The function returned gives the result. The embedded database is waited for.
 */
export async function sendAhead<T>(tx: Tx, work: (tx: Tx) => Promise<T>): Promise<() => Promise<T>> {
  const connection = await tx.getExecutor().provideConnection(async (one) => one);
  assert(connection instanceof Borrowed, 'sendAhead was called inside sendAhead');
  const driver = new OneStatementDriver(connection);
  // Kysely's own transaction handle waits for each answer before it sends the next statement.
  const result = connection.inOrder(work(builderOn(driver) as Tx));
  connection.ahead = result;
  await Promise.race(connection.raw.gather ? [driver.sent, result] : [result]);
  return () => result;
}

/**
 * Called first in a long transaction: on the embedded database, other requests may then read between its statements, and do not see
 * its writes. Each of its statements should be short.
 */
export async function shareConnection(tx: Tx): Promise<void> {
  const connection = await tx.getExecutor().provideConnection(async (one) => one);
  if (connection instanceof Borrowed && connection.raw instanceof SharedConnection)
    await connection.raw.startSharing();
}

/** Once `signal` is aborted, each further statement of this transaction throws its reason. */
export async function interruptOn(tx: Tx, signal: AbortSignal): Promise<void> {
  const connection = await tx.getExecutor().provideConnection(async (one) => one);
  if (connection instanceof Borrowed) connection.signal = signal;
}

const sharedSources = new WeakMap<Database, SharedSource>();

/** Whether a write would now wait for a transaction that called `shareConnection`. Never on a server. */
export function isInLongTransaction(database: Database): boolean {
  return sharedSources.get(database)?.isShared() ?? false;
}

/** The query builder on either home. With `sandbox`, every transaction becomes a savepoint of one that is never committed. */
export function openDatabase(source: ConnectionSource, options: { sandbox?: boolean } = {}): Database {
  const shared = source.kind === 'pglite' ? sharedSource(source) : null;
  const database = builderOn(new SourceDriver(shared ?? source, options.sandbox === true));
  if (shared) sharedSources.set(database, shared);
  return database;
}

function builderOn(driver: Driver): Database {
  return new Kysely<NoTables>({
    dialect: {
      createAdapter: () => new PostgresAdapter(),
      createDriver: () => driver,
      createIntrospector: (db) => new PostgresIntrospector(db),
      createQueryCompiler: () => new PostgresQueryCompiler(),
    },
  });
}

class Borrowed implements DatabaseConnection {
  readonly raw: Connection;
  /** Settles when all that was sent ahead is answered; rejects with the first failure. */
  ahead: Promise<unknown> | null = null;
  signal: AbortSignal | null = null;
  constructor(raw: Connection) {
    this.raw = raw;
  }
  /** After a failure PostgreSQL only says that the transaction is aborted: the earlier error is thrown instead. */
  inOrder<T>(answer: Promise<T>): Promise<T> {
    if (!this.ahead) return answer;
    answer.catch(() => {});
    return this.ahead.then(() => answer);
  }
  executeQuery<R>(query: CompiledQuery): Promise<QueryResult<R>> {
    return this.inOrder(this.send(query));
  }
  async send<R>(query: CompiledQuery): Promise<QueryResult<R>> {
    this.signal?.throwIfAborted();
    const [only] = query.parameters;
    if (only instanceof CopiedRows) {
      await this.raw.copy(query.sql, only.text);
      return { rows: [] };
    }
    const { rows, affectedRows } = await this.raw.query(query.sql, query.parameters);
    // A server gives no rows for a text of several statements.
    requireRoom(rows?.length ?? 0);
    return { rows: rows as R[], numAffectedRows: BigInt(affectedRows) };
  }
  streamQuery<R>(): AsyncIterableIterator<QueryResult<R>> {
    throw new Error('Impossible: streaming is not offered, because the embedded database cannot do it');
  }
}

class OneStatementDriver extends DummyDriver {
  readonly #connection: Borrowed;
  #onSent: (() => void) | null = null;
  readonly sent = new Promise<void>((resolve) => {
    this.#onSent = resolve;
  });
  constructor(connection: Borrowed) {
    super();
    this.#connection = connection;
  }
  override async acquireConnection(): Promise<DatabaseConnection> {
    return {
      executeQuery: (query) => {
        assert(this.#onSent !== null, 'sendAhead sends one statement: a second would run out of order');
        this.#onSent();
        this.#onSent = null;
        this.#connection.raw.gather?.();
        return this.#connection.send(query);
      },
      streamQuery: () => this.#connection.streamQuery(),
    };
  }
}

class SourceDriver implements Driver {
  readonly #source: ConnectionSource;
  readonly #sandbox: boolean;
  constructor(source: ConnectionSource, sandbox: boolean) {
    this.#source = source;
    this.#sandbox = sandbox;
  }
  async init(): Promise<void> {}
  async acquireConnection(): Promise<Borrowed> {
    // On the embedded database's single connection this would wait for ever; say it instead, on both homes.
    assert(!transactionScope.getStore()?.open, 'the outer handle was used inside a transaction: use `tx`');
    return new Borrowed(await this.#source.acquire());
  }
  async beginTransaction(connection: Borrowed): Promise<void> {
    // The id under which triggers collect this transaction's seals. Set here, so that no database default can stand for it.
    const id = `set local totem.transaction = '${crypto.randomUUID()}'`;
    await connection.raw.exec(`${this.#sandbox ? 'savepoint act' : 'begin'}; ${id}`);
  }
  async commitTransaction(connection: Borrowed): Promise<void> {
    await connection.ahead;
    if (connection.raw instanceof SharedConnection) await connection.raw.stopSharing('commit');
    await connection.raw.exec(this.#sandbox ? 'release savepoint act' : 'commit');
  }
  async rollbackTransaction(connection: Borrowed): Promise<void> {
    if (connection.raw instanceof SharedConnection) await connection.raw.stopSharing('rollback');
    await connection.raw.exec(
      this.#sandbox ? 'rollback to savepoint act; release savepoint act' : 'rollback',
    );
  }
  async releaseConnection(connection: Borrowed): Promise<void> {
    this.#source.release(connection.raw);
  }
  async destroy(): Promise<void> {
    await this.#source.close();
  }
}
