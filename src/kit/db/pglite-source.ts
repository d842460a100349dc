import { fork } from 'node:child_process';
import type { EventEmitter } from 'node:events';
import { fileURLToPath } from 'node:url';
import { Worker } from 'node:worker_threads';
import { isSmallHost } from '../base/memory-room.ts';
import type { Connection, ConnectionSource } from './connection.ts';
import { DatabaseError, DatabaseUnavailable } from './database-error.ts';
import type { WorkerAnswer, WorkerOptions, WorkerRequest } from './pglite-messages.ts';

type Waiting = { resolve: (answer: WorkerAnswer) => void; reject: (e: Error) => void };

export interface PgliteSource extends ConnectionSource {
  /** The whole data directory as an uncompressed archive: a template for tests. */
  dump(): Promise<Uint8Array>;
}

const entry = new URL('./pglite-worker.ts', import.meta.url);

/** The thread or process that runs the database. */
export interface PgliteWorker {
  send(request: WorkerRequest, given: ArrayBuffer[]): Promise<WorkerAnswer>;
  end(): Promise<unknown>;
  isAlive(): boolean;
}

export function startWorker(options: WorkerOptions): Promise<PgliteWorker> {
  const worker = new Worker(entry, { workerData: { ...options, isSmallHost: isSmallHost() } });
  return connected(
    worker,
    (request, given) => worker.postMessage(request, given),
    () => worker.terminate(),
  );
}

/** Starts the embedded database in a worker thread. It has one connection, lent to one borrower at a time, in order. */
export async function openPglite(options: WorkerOptions): Promise<PgliteSource> {
  const { send, end } = await startWorker(options);
  return pgliteSource(send, end);
}

/** The same in a child process. Creating a database takes about 200 MB more, which a thread that ends does not give back. */
export async function openPgliteApart(options: WorkerOptions): Promise<PgliteSource> {
  const child = fork(fileURLToPath(entry), [JSON.stringify(options)], {
    // See bin/engine.mjs. This process is short-lived, and runs beside the server, so its code is never optimised.
    execArgv: ['--no-wasm-code-gc', '--no-wasm-dynamic-tiering', '--no-wasm-tier-up'],
    serialization: 'advanced',
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
  });
  const ended = new Promise((resolve) => child.once('exit', resolve));
  const { send, end } = await connected(
    child,
    (request) => child.send(request),
    () => {
      child.kill();
      return ended;
    },
  );
  return pgliteSource(send, end);
}

async function connected(
  engine: EventEmitter,
  post: (request: WorkerRequest, given: ArrayBuffer[]) => unknown,
  end: () => Promise<unknown>,
): Promise<PgliteWorker> {
  const waiting = new Map<number, Waiting>();
  let failure: Error | null = null;
  await new Promise<void>((resolve, reject) => {
    const fail = (error: Error): void => {
      failure ??= error;
      reject(failure);
      for (const one of waiting.values()) one.reject(new DatabaseUnavailable(failure));
      waiting.clear();
    };
    engine.once('message', () => resolve()).on('error', fail);
    engine.once('exit', () => fail(new Error('the embedded database has stopped')));
  });
  engine.on('message', (answer: WorkerAnswer) => {
    waiting.get(answer.id)?.resolve(answer);
    waiting.delete(answer.id);
  });
  return {
    send: (request, given) =>
      new Promise((resolve, reject) => {
        if (failure) return reject(new DatabaseUnavailable(failure));
        waiting.set(request.id, { resolve, reject });
        post(request, given);
      }),
    end,
    isAlive: () => failure === null,
  };
}

/** The embedded database that answers `send`, whichever thread it runs in. `end` is called once it is closed. */
export function pgliteSource(
  send: (request: WorkerRequest, given: ArrayBuffer[]) => Promise<WorkerAnswer>,
  end?: () => Promise<unknown>,
): PgliteSource {
  let nextId = 1;
  const ask = async (
    request: Omit<WorkerRequest, 'id'>,
    given: ArrayBuffer[] = [],
  ): ReturnType<Connection['query']> => {
    const answer = await send({ ...request, id: nextId++ } as WorkerRequest, given);
    if ('error' in answer)
      throw new DatabaseError(answer.error.message, answer.error.code, answer.error.constraint);
    return answer;
  };
  const connection: Connection = {
    query: (sql, parameters) => ask({ verb: 'query', sql, parameters } as WorkerRequest),
    querySnapshot: (sql, parameters) => ask({ verb: 'snapshot', sql, parameters } as WorkerRequest),
    exec: async (sql) => {
      await ask({ verb: 'exec', sql } as WorkerRequest);
    },
    copy: async (target, text) => {
      const rows = new TextEncoder().encode(text);
      await ask({ verb: 'copy', target, rows } as WorkerRequest, [rows.buffer]);
    },
  };
  const turn = takeTurns(connection);
  return {
    kind: 'pglite',
    acquire: turn.acquire,
    release: turn.release,
    dump: async () => (await ask({ verb: 'dump' })).rows[0] as Uint8Array,
    close: async () => {
      await turn.acquire();
      await ask({ verb: 'close' }).finally(end);
    },
  };
}

/** Lends one connection in order of arrival: a transaction keeps it until it ends. */
function takeTurns(connection: Connection): Pick<ConnectionSource, 'acquire' | 'release'> {
  const queue: (() => void)[] = [];
  let lent = false;
  return {
    acquire: async () => {
      if (lent) await new Promise<void>((resolve) => queue.push(resolve));
      lent = true;
      return connection;
    },
    release: () => {
      const next = queue.shift();
      if (next) next();
      else lent = false;
    },
  };
}
