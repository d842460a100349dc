// Connections to a PostgreSQL server that may stop, hang or be replaced. Statements have no time limit, since imports and
// migrations are long: while one is waited for, a separate connection checks that the server is alive.
import pg from 'pg';
import { DatabaseUnavailable } from './database-error.ts';
import { afterLimit, cut, findPrimary, NoAnswer, NoStandby, primaryStart } from './server-probe.ts';

const tickMs = 250;
/** A wait of this many ticks starts a probe. With `probeLimitMs`, a silent server is given up within four seconds. */
const ticksBeforeProbe = 4;
const probeLimitMs = 2_500;
/** At start nobody waits for a page, and a hosted database may have to wake up. */
const firstProbeLimitMs = 30_000;
const connectLimitMs = 4_000;
/** A new connection costs tens of milliseconds, and would be needed at the busiest moments. */
const idleMs = 60_000;

/** The pool's own time limit would also count the wait for a free connection, which is no failure. `sendAhead` needs `pipeline`. */
class TimedClient extends pg.Client {
  constructor(config?: pg.ClientConfig) {
    super({ ...config, pipeline: true });
    const timer = afterLimit(connectLimitMs, (reason) => cut(this, reason)).unref();
    for (const event of ['connect', 'end'] as const) this.once(event, () => clearInterval(timer));
  }
}

interface Waiter {
  ticks: number;
  readonly reject: (error: Error) => void;
}

export class ServerPool {
  readonly #url: string;
  readonly #max: number;
  #current: { readonly url: string; readonly pool: pg.Pool } | null = null;
  #failure: DatabaseUnavailable | null = null;
  #probing: Promise<void> | null = null;
  /** Open connections, with the start time of their server. */
  readonly #clients = new Map<pg.Client, string | null>();
  readonly #waiters = new Set<Waiter>();
  readonly #timer = setInterval(() => this.#tick(), tickMs).unref();
  #answers = 0;
  #quietTicks = 0;
  #closed = false;

  constructor(url: string, max: number) {
    this.#url = url;
    this.#max = max;
  }

  async connect(): Promise<pg.PoolClient> {
    // After a silence, each caller would wait for the same limit again: the ticks probe in the background instead.
    if (!this.#current && !(this.#failure?.cause instanceof NoAnswer)) await this.#probe();
    if (!this.#current) throw this.#failure ?? new Error('The database was closed.');
    const connecting = this.#current.pool.connect();
    try {
      return await this.#wait(connecting);
    } catch (error) {
      connecting.then((client) => client.release(true)).catch(() => {});
      throw this.unavailable(error);
    }
  }

  /** Waits for a statement for as long as the server is alive. */
  async watch<T>(statement: Promise<T>): Promise<T> {
    const result = await this.#wait(statement);
    this.#answers += 1;
    return result;
  }

  isOpen(client: pg.PoolClient): boolean {
    return this.#clients.has(client);
  }

  /** The error for a failed connection. Also looks for the primary, which may be another host now. */
  unavailable(cause: unknown): DatabaseUnavailable {
    if (cause instanceof DatabaseUnavailable) return cause;
    this.#probe();
    return new DatabaseUnavailable(cause);
  }

  async close(): Promise<void> {
    this.#closed = true;
    const pool = this.#current?.pool;
    this.#current = null;
    if (pool) await this.#wait(pool.end()).catch(() => {});
    clearInterval(this.#timer);
  }

  #wait<T>(work: Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      const waiter = { ticks: 0, reject };
      this.#waiters.add(waiter);
      work.then(resolve, reject).then(() => this.#waiters.delete(waiter));
    });
  }

  #tick(): void {
    let suspect = this.#failure !== null;
    for (const waiter of this.#waiters) if (++waiter.ticks >= ticksBeforeProbe) suspect = true;
    if (++this.#quietTicks >= (this.#failure ? 1 : ticksBeforeProbe) && suspect) this.#probe();
  }

  /** Never rejects. One at a time. */
  #probe(): Promise<void> {
    this.#probing ??= this.#findServer().finally(() => {
      this.#probing = null;
      this.#quietTicks = 0;
    });
    return this.#probing;
  }

  async #findServer(): Promise<void> {
    const answers = this.#answers;
    const before = [...this.#clients];
    const isFirst = !this.#current && !this.#failure && !this.#closed;
    try {
      const { url, startedAt } = await findPrimary(this.#url, isFirst ? firstProbeLimitMs : probeLimitMs);
      const replaced = new DatabaseUnavailable(new Error('the PostgreSQL server was replaced'));
      if (this.#current && this.#current.url !== url) this.#giveUp(replaced);
      // Behind a proxy, a connection to a machine that vanished stays open and silent.
      for (const [client, started] of before) if (started && started !== startedAt) cut(client, replaced);
      if (!this.#closed) this.#current ??= { url, pool: this.#newPool(url) };
      this.#failure = null;
    } catch (error) {
      // A server that refuses one more connection, or answers the others, is busy and not gone.
      const isBusy = isRefusal(error) || (answers !== this.#answers && !(error instanceof NoStandby));
      if (this.#current && isBusy) return;
      this.#failure = new DatabaseUnavailable(error);
      this.#giveUp(this.#failure);
    }
  }

  #giveUp(reason: DatabaseUnavailable): void {
    this.#current?.pool.end().catch(() => {});
    this.#current = null;
    for (const client of this.#clients.keys()) cut(client, reason);
    for (const waiter of this.#waiters) waiter.reject(reason);
    this.#clients.clear();
    this.#waiters.clear();
  }

  #newPool(url: string): pg.Pool {
    const onConnect = async (base: pg.ClientBase): Promise<void> => {
      const client = base as pg.Client;
      const forget = (): boolean => this.#clients.delete(client);
      // The pool listens to idle clients only: an error on a borrowed one would end the process.
      this.#clients.set(client.on('error', forget).on('end', forget), null);
      const startedAt = await primaryStart(client);
      if (this.#clients.has(client)) this.#clients.set(client, startedAt);
    };
    const keepAlive = { keepAlive: true, keepAliveInitialDelayMillis: 10_000 };
    const config = { connectionString: url, max: this.#max, Client: TimedClient, onConnect, ...keepAlive };
    return new pg.Pool({ ...config, idleTimeoutMillis: idleMs }).on('error', () => {});
  }
}

/** PostgreSQL itself refused a new connection: too many of them, say. Class 08 is a pooler that lost its server. */
function isRefusal(error: unknown): boolean {
  return error instanceof pg.DatabaseError && !error.code?.startsWith('08');
}
