// A story's world, in which the first successful request of each wanted route is timed.
import { setImmediate } from 'node:timers/promises';
import { TrieRouter } from 'hono/router/trie-router';
import { routes } from '#app/routes.ts';
import { exampleId } from '#kit/base/ids.ts';
import { splitScope } from '#kit/context/scope.ts';
import type { Connection, ConnectionSource } from '#kit/db/connection.ts';
import type { Route } from '#kit/http/route.ts';
import { borrowed } from '../../test/harness/test-database.ts';
import type { Visitor } from '../../test/harness/visitor.ts';
import { type Story, type World, worldOn } from '../../test/harness/world.ts';
import { childrenSeconds } from '../processor-time.ts';
import { adoptCompanies, editCompany, execute } from './data.ts';
import type { Cost } from './timings.ts';

type App = (request: Request) => Promise<Response>;
type Answer = { readonly cost: Cost; readonly response: Response };

export interface Watcher {
  wants(key: string): boolean;
  timed(key: string, afterWrite: Cost, again: Cost): void;
  /** Once true, each request and each statement fails, which ends the story. */
  isOver(): boolean;
}

/** A longer request may have filled a cache or met a garbage collection, so it is timed once more. */
const doubtfulMs = 100;

const router = new TrieRouter<Route>();
for (const route of routes) router.add(route.method, route.path, route);

/** Of this thread, where the database also runs. The others mostly compile, which would be counted to any request. */
export function processorMs(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
}

async function keyOf(request: Request): Promise<string | null> {
  const { path } = splitScope(new URL(request.url).pathname.replace(/^\/en(?=\/)/, ''));
  const route = router.match(request.method, path)[0][0]?.[0];
  if (!route) return null;
  const isPlainForm = request.headers.get('content-type')?.includes('urlencoded');
  const act = isPlainForm && new URLSearchParams(await request.clone().text()).get('act')?.match(/^[a-z_]+/);
  return `${route.method} ${route.path}${act ? ` ${act}` : ''}`;
}

export class TimedWorld {
  readonly world: World;
  readonly #watcher: Watcher;
  readonly #statements = new Map<string, [number, number, string]>();
  #hasCompanies: boolean;
  #requests = 0;

  /** `connection` is in a transaction that will be rolled back. */
  constructor(base: ConnectionSource, connection: Connection, content: Story['content'], watcher: Watcher) {
    this.#watcher = watcher;
    this.#hasCompanies = content !== 'empty';
    const query: Connection['query'] = async (sql, parameters) => {
      this.#stopIfOver();
      const began = processorMs();
      const result = await connection.query(sql, parameters);
      const [ms = 0, count = 0] = this.#statements.get(sql) ?? [];
      this.#statements.set(sql, [ms + processorMs() - began, count + 1, sql]);
      return result;
    };
    const world = worldOn(borrowed(base, { ...connection, query }), {
      example: content === 'example',
      relay: (request, app) => {
        this.#requests += 1;
        return this.#answer(request, app).finally(() => {
          this.#requests -= 1;
        });
      },
    });
    // The harness would also read the landing page, which fills every cache of the directory.
    const enter = async (mandate: string): Promise<Visitor> => {
      const visitor = world.visitor();
      await visitor.postExactly('/entrer-comme', { mandate: exampleId(mandate) });
      return visitor;
    };
    this.world = { ...world, enter };
  }

  #stopIfOver(): void {
    if (this.#watcher.isOver()) throw new Error('the benchmark needs no more of this story');
  }

  async #answer(request: Request, app: App): Promise<Response> {
    this.#stopIfOver();
    const key = await keyOf(request);
    // Lets the requests that are sent together be counted: none of them is timed.
    await setImmediate();
    if (this.#requests > 1) return app(request);
    this.#hasCompanies ||= await adoptCompanies(this.world.source);
    if (key === null || !this.#watcher.wants(key)) return app(request);
    const body = request.method === 'POST' ? await request.arrayBuffer() : null;
    const send = (): Promise<Answer> =>
      this.#time(app, new Request(request.url, { method: request.method, headers: request.headers, body }));
    return body ? this.#timeForm(key, send) : this.#timePage(key, send);
  }

  async #timePage(key: string, send: () => Promise<Answer>): Promise<Response> {
    const afterWrite = await this.#afterWrite(send);
    const { response } = afterWrite;
    if (isRefused(response) || isEndless(response)) return response;
    this.#watcher.timed(key, afterWrite.cost, (await send()).cost);
    return response;
  }

  /** The form is rolled back after its first timing. Its second is the story's own request. */
  async #timeForm(key: string, send: () => Promise<Answer>): Promise<Response> {
    const { source } = this.world;
    const afterWrite = await this.#afterWrite(async () => {
      await execute(source, 'savepoint timed');
      return send().finally(() => execute(source, 'rollback to savepoint timed; release savepoint timed'));
    });
    const again = await send();
    if (!isRefused(afterWrite.response)) this.#watcher.timed(key, afterWrite.cost, again.cost);
    return again.response;
  }

  async #afterWrite(send: () => Promise<Answer>): Promise<Answer> {
    await editCompany(this.world.ctx);
    const first = await send();
    if (first.cost.ms < doubtfulMs || isRefused(first.response)) return first;
    await editCompany(this.world.ctx);
    const second = await send();
    return second.cost.ms < first.cost.ms && !isRefused(second.response) ? second : first;
  }

  async #time(app: App, request: Request): Promise<Answer> {
    this.#statements.clear();
    // Documents are set, and pictures read, in other processes.
    const began = 1000 * childrenSeconds() + processorMs();
    const answer = await app(request);
    const response =
      answer.body && !isEndless(answer) ? new Response(await answer.arrayBuffer(), answer) : answer;
    const ms = Math.round(processorMs() + 1000 * childrenSeconds() - began);
    const statements = [...this.#statements.values()]
      .toSorted(([a], [b]) => b - a)
      .slice(0, ms < doubtfulMs ? 0 : 8)
      .map(
        ([spent, count, sql]) => [Math.round(spent), count, sql.replace(/\s+/g, ' ').slice(0, 600)] as const,
      );
    return { cost: { ms, statements }, response };
  }
}

function isRefused({ status, headers }: Response): boolean {
  return status >= 400 || headers.get('location')?.includes('/connexion?') === true;
}

function isEndless({ headers }: Response): boolean {
  return headers.get('content-type')?.includes('event-stream') === true;
}
