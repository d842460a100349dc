// The embedded database has one connection. A long transaction may share it: other requests then read between its statements, and see
// what was committed before it began, as they would on a server. Writes wait for its end.
import { setImmediate, setTimeout as sleep } from 'node:timers/promises';
import type { Connection, ConnectionSource } from './connection.ts';
import { dropSnapshot, takeSnapshot } from './pglite-snapshot.ts';

type Answer = Awaited<ReturnType<Connection['query']>>;

/** A page that has sent no statement for this long is taken to be finished. */
const pauseMs = 10;
/** Readers get as much time as the transaction took, and no more than this at once. */
const readersTurnMaxMs = 500;

/** Totem's volatile functions take a new snapshot, which holds the transaction's writes. PostgreSQL's own have oids under 16384. */
const volatileFunctions = `select nspname || '.' || proname as name from pg_proc join pg_namespace as n on n.oid = pronamespace
  where pg_proc.oid >= 16384 and provolatile = 'v' and prorettype <> 'trigger'::regtype`;

const select = /^(?:\s|\(|\/\*.*?\*\/)*(?:select|with)\b/i;

/** Runs the statements of one transaction and the others' reads, one at a time. */
class SharedTransaction {
  readonly #connection: Connection;
  readonly #volatile: readonly string[];
  #last: Promise<unknown> = Promise.resolve();
  #isOpen = true;
  #reads = 0;
  #lastReadAt = Number.NEGATIVE_INFINITY;
  #resumedAt = performance.now();
  #owedMs = 0;

  constructor(connection: Connection, volatile: readonly string[]) {
    this.#connection = connection;
    this.#volatile = volatile;
  }

  /** Null for a statement that must wait for the connection: it writes, locks or fails, or the transaction is over. */
  async read(sql: string, parameters: readonly unknown[]): Promise<Answer | null> {
    if (!select.test(sql) || this.#volatile.some((name) => sql.includes(`${name}(`))) return null;
    this.#reads += 1;
    const answer = await this.#inTurn(async () =>
      this.#isOpen ? this.#connection.querySnapshot?.(sql, parameters) : null,
    ).catch(() => null);
    this.#reads -= 1;
    this.#lastReadAt = performance.now();
    return answer ?? null;
  }

  /** A page is several statements in a row: it gets time to send them all, or it would wait once for each. */
  async write<T>(statement: () => Promise<T>): Promise<T> {
    const began = performance.now();
    const until = began + Math.min(readersTurnMaxMs, this.#owedMs + began - this.#resumedAt);
    await setImmediate();
    while (performance.now() < until && (this.#reads > 0 || performance.now() - this.#lastReadAt < pauseMs))
      await sleep(2);
    this.#resumedAt = performance.now();
    this.#owedMs = Math.max(0, until - this.#resumedAt);
    return this.#inTurn(statement);
  }

  /** Resolves once no read is under way. */
  end(): Promise<void> {
    this.#isOpen = false;
    return this.#inTurn(async () => {});
  }

  #inTurn<T>(statement: () => Promise<T>): Promise<T> {
    const answer = this.#last.then(statement);
    this.#last = answer.catch(() => {});
    return answer;
  }
}

interface Sharing {
  readonly source: ConnectionSource;
  transaction: SharedTransaction | null;
  /** Wakes the readers that were already waiting when a transaction began to share. */
  readonly waiting: Set<() => void>;
}

/** One borrower's use of the connection. It joins the queue at its first statement, unless a shared transaction can answer that. */
export class SharedConnection implements Connection {
  readonly #sharing: Sharing;
  #turn: Promise<Connection> | null = null;
  #held: Connection | null = null;
  #shared: SharedTransaction | null = null;
  #hasQueried = false;

  constructor(sharing: Sharing) {
    this.#sharing = sharing;
  }

  async query(sql: string, parameters: readonly unknown[]): Promise<Answer> {
    this.#hasQueried = true;
    if (!this.#held && !this.#sharing.transaction) await this.#turnOrSharing();
    const read = this.#held ? null : await this.#sharing.transaction?.read(sql, parameters);
    return read ?? this.#run((connection) => connection.query(sql, parameters));
  }

  exec(sql: string): Promise<void> {
    return this.#run((connection) => connection.exec(sql));
  }

  copy(target: string, text: string): Promise<void> {
    this.#hasQueried = true;
    return this.#run((connection) => connection.copy(target, text));
  }

  /** Does nothing after the transaction's first statement, whose writes the snapshot would hold. */
  async startSharing(): Promise<void> {
    const connection = this.#held;
    if (!connection?.querySnapshot || this.#hasQueried || this.#shared) return;
    await connection.exec(takeSnapshot);
    const functions = (await connection.query(volatileFunctions, [])).rows as { name: string }[];
    this.#shared = new SharedTransaction(
      connection,
      functions.map(({ name }) => name),
    );
    this.#sharing.transaction = this.#shared;
    for (const wake of this.#sharing.waiting) wake();
  }

  async stopSharing(before: 'commit' | 'rollback'): Promise<void> {
    const shared = this.#shared;
    if (!shared) return;
    this.#shared = null;
    this.#sharing.transaction = null;
    await shared.end();
    if (before === 'commit') await this.exec(dropSnapshot);
  }

  release(): void {
    const { source } = this.#sharing;
    if (this.#held) source.release(this.#held);
    else
      this.#turn?.then(
        (connection) => source.release(connection),
        () => {},
      );
  }

  async #run<T>(statement: (connection: Connection) => Promise<T>): Promise<T> {
    const connection = this.#held ?? (await this.#takeTurn());
    return this.#shared ? this.#shared.write(() => statement(connection)) : statement(connection);
  }

  #takeTurn(): Promise<Connection> {
    this.#turn ??= this.#sharing.source.acquire().then((connection) => {
      this.#held = connection;
      return connection;
    });
    return this.#turn;
  }

  #turnOrSharing(): Promise<void> {
    const { waiting } = this.#sharing;
    return new Promise((resolve) => {
      const wake = (): void => {
        waiting.delete(wake);
        resolve();
      };
      waiting.add(wake);
      // A failure is thrown by the statement.
      this.#takeTurn().then(wake, wake);
    });
  }
}

export interface SharedSource extends ConnectionSource {
  /** Whether a transaction shares the connection now. */
  isShared(): boolean;
}

/** The embedded database's source, with a connection that a transaction can share. */
export function sharedSource(source: ConnectionSource): SharedSource {
  const sharing: Sharing = { source, transaction: null, waiting: new Set() };
  return {
    kind: source.kind,
    acquire: async () => new SharedConnection(sharing),
    release: (connection) => (connection as SharedConnection).release(),
    close: () => source.close(),
    isShared: () => sharing.transaction !== null,
  };
}
