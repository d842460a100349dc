// Carries live messages between the processes of one PostgreSQL database, with LISTEN and NOTIFY.

import { randomInt, randomUUID } from 'node:crypto';
import { setTimeout as wait } from 'node:timers/promises';
import { type RawBuilder, sql } from 'kysely';
import pg from 'pg';
import { wallClock } from '../dates/clock.ts';
import type { Connection } from '../db/connection.ts';
import type { Database } from '../db/database.ts';
import { findPrimary } from '../db/server-probe.ts';
import { createLive, type Live, type RelayedLive } from './live.ts';

type Log = (line: Readonly<Record<string, unknown>>) => void;

export interface RelayTiming {
  /** The pause between two checks of the connection, and between two attempts to connect. */
  readonly checkMs: number;
  /** A statement unanswered for this long means a dead connection. */
  readonly answerMs: number;
}

interface RelayParts {
  readonly database: Database;
  /** A value that changes with each write that pages may show. */
  readonly lastWrite: () => Promise<string>;
  readonly log: Log;
}

export interface LiveConnection {
  readonly live: Live;
  close(): Promise<void>;
}

/** Their sum leaves a page the time to show the loss within five seconds. */
const usualTiming: RelayTiming = { checkMs: 1_000, answerMs: 2_500 };
const connectMs = 4_000;
/** Also the `application_name` by which the processes see each other. */
const channel = 'totem_live';
const everyTopic = '*';

/**
 * Live messages of this process and, with the `url` of a server, of the other processes on that database. Where LISTEN does not
 * work, as behind a transaction pooler, it polls instead. Rejects if the first connection fails; later ones are retried for ever.
 */
export async function connectLive(
  url: string | null,
  parts: RelayParts,
  timing: RelayTiming = usualTiming,
): Promise<LiveConnection> {
  // A page may be drawn by one process and follow another, or a later one: their numbers must not meet.
  const first = wallClock().getTime() * 1000 + randomInt(1000);
  if (url === null) return { live: createLive(() => {}, first), close: async () => {} };
  const relay = new Relay(url, parts, timing, first);
  await relay.start();
  return { live: relay.live, close: () => relay.close() };
}

const peersQuery =
  'select pid from pg_stat_activity where datname = current_database() and application_name = $1';

/** Whether a `totem start` is connected to this database. */
export async function hasRunningServer(connection: Connection): Promise<boolean> {
  return (await connection.query(peersQuery, [channel])).rows.length > 0;
}

class Relay {
  readonly live: RelayedLive;
  readonly #url: string;
  readonly #database: Database;
  readonly #lastWrite: RelayParts['lastWrite'];
  readonly #log: Log;
  readonly #timing: RelayTiming;
  readonly #sender = randomUUID();
  readonly #closing = new AbortController();
  #running: Promise<void> = Promise.resolve();
  #wake = (): void => {};
  #peers: readonly number[] = [];
  #peerLeft = false;
  /** Null until the first connection has tried LISTEN. */
  #listens: boolean | null = null;
  #polled: string | null = null;

  constructor(url: string, { database, lastWrite, log }: RelayParts, timing: RelayTiming, first: number) {
    this.#url = url;
    this.#database = database;
    this.#lastWrite = lastWrite;
    this.#log = log;
    this.#timing = timing;
    const live = createLive((topic) => this.#send(topic), first);
    this.live = { ...live, notify: (topics) => this.#notify(topics) };
  }

  async start(): Promise<void> {
    this.#running = this.#run(await this.#connect());
    if (!this.#listens) {
      const msg = 'LISTEN does not work, so changes are polled: set DATABASE_LISTEN_URL to the server itself';
      this.#log({ level: 'warn', part: 'live', msg });
    }
  }

  close(): Promise<void> {
    this.#closing.abort();
    this.#wake();
    return this.#running;
  }

  #notify(topics: readonly string[]): RawBuilder<unknown> {
    const payloads = topics.map((topic) => `${this.#sender} ${topic}`);
    return sql`(select count(pg_notify(${channel}, payload)) from unnest(${payloads}::text[]) as payload)`;
  }

  /** If the database is away, the message to all topics after the reconnection covers this one. */
  #send(topic: string): void {
    sql`select ${this.#notify([topic])}`.execute(this.#database).catch(() => {});
  }

  async #run(first: pg.Client): Promise<void> {
    for (let client: pg.Client | null = first; client; client = await this.#reconnect()) {
      try {
        await this.#serve(client);
        await this.#inTime(client.end());
        return;
      } catch (error) {
        client.connection.stream.destroy();
        this.live.interrupt();
        this.#log({
          level: 'warn',
          part: 'live',
          msg: 'live relay lost its database connection',
          error: String(error),
        });
      }
    }
  }

  /** Null when the relay was closed meanwhile. */
  async #reconnect(): Promise<pg.Client | null> {
    const { signal } = this.#closing;
    for (;;) {
      await wait(this.#timing.checkMs / 2, null, { signal }).catch(() => {});
      if (signal.aborted) return null;
      // Messages were missed in both directions.
      const announcement = `notify ${channel}, '${this.#sender} ${everyTopic}'`;
      const client = await this.#connect(announcement).catch(() => null);
      if (!client) continue;
      this.live.resume();
      this.#log({ level: 'info', part: 'live', msg: 'live relay reconnected' });
      return client;
    }
  }

  async #connect(announcement = ''): Promise<pg.Client> {
    const { url } = await findPrimary(this.#url, connectMs);
    const client = new pg.Client({ connectionString: url, connectionTimeoutMillis: connectMs });
    // The next statement fails, and `#run` reports it.
    client.on('error', () => this.#wake());
    client.on('notification', ({ payload = '' }) => {
      const [sender, topic] = payload.split(' ', 2);
      if (sender === this.#sender || !topic) return;
      if (topic === everyTopic) this.live.receiveAll();
      else this.live.receive(topic);
    });
    try {
      await client.connect();
      this.#listens ??= await this.#canListen(client);
      // With the timeout, the server drops the session of a machine that vanished, and the other processes see it leave.
      const listening = this.#listens ? `set idle_session_timeout = '8s'; listen ${channel};` : '';
      await this.#inTime(client.query(`set application_name = ${channel}; ${listening} ${announcement}`));
      this.#peers = await this.#listPeers(client);
      this.#peerLeft = false;
      return client;
    } catch (error) {
      client.connection.stream.destroy();
      throw error;
    }
  }

  /** A transaction pooler accepts LISTEN and then drops the notifications, so one is sent through the pool and waited for. */
  async #canListen(client: pg.Client): Promise<boolean> {
    const trial = `${channel}_${this.#sender.slice(0, 8)}`;
    const heard = new Promise((resolve) => client.once('notification', resolve));
    try {
      await this.#inTime(client.query(`listen ${trial}`));
      await sql`select pg_notify(${trial}, '')`.execute(this.#database);
      await this.#inTime(heard);
      return true;
    } catch {
      return false;
    }
  }

  async #poll(): Promise<void> {
    const last = await this.#lastWrite();
    if (last !== this.#polled) this.live.receiveAll();
    this.#polled = last;
  }

  /** Checks the connection until the relay is closed. Rejects when the connection fails. */
  async #serve(client: pg.Client): Promise<void> {
    while (!this.#closing.signal.aborted) {
      if (this.#listens) await this.#checkPeers(client);
      else await Promise.all([this.#inTime(client.query('select')), this.#poll()]);
      if (!this.#closing.signal.aborted) await this.#sleep(this.#timing.checkMs);
    }
  }

  /**
   * A process may die between a commit and its message, so every topic counts as changed when one leaves. That waits for the
   * following check, since its last commit may still be under way.
   */
  async #checkPeers(client: pg.Client): Promise<void> {
    const peers = await this.#listPeers(client);
    if (this.#peerLeft) this.live.receiveAll();
    this.#peerLeft = this.#peers.some((pid) => !peers.includes(pid));
    this.#peers = peers;
  }

  async #listPeers(client: pg.Client): Promise<number[]> {
    const { rows } = await this.#inTime(client.query<{ pid: number }>(peersQuery, [channel]));
    return rows.map((row) => row.pid);
  }

  #sleep(ms: number): Promise<void> {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, ms);
      this.#wake = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  }

  #inTime<T>(answer: Promise<T>): Promise<T> {
    const { answerMs } = this.#timing;
    return new Promise((resolve, reject) => {
      // `setImmediate` lets an answer be read that came while this process was busy.
      const timer = setTimeout(
        () => setImmediate(reject, new Error(`no answer in ${answerMs} ms`)),
        answerMs,
      );
      answer.then(resolve, reject).finally(() => clearTimeout(timer));
    });
  }
}
