// A story's world, in which the first successful request of each wanted route is timed, or the first link to it.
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
import { linksIn } from '../pages-readers.ts';
import { childrenSeconds } from '../processor-time.ts';
import { adoptCompanies, editCompany, execute } from './data.ts';
import type { Cost } from './timings.ts';

type App = (request: Request) => Promise<Response>;
type Answer = { readonly cost: Cost; readonly response: Response };

export interface Watcher {
  wants(key: string): boolean;
  timed(key: string, afterWrite: Cost, again?: Cost): void;
  /** Once true, each request and each statement fails, which ends the story. */
  isOver(): boolean;
}

/** A longer request may have filled a cache or met a garbage collection, so it is timed once more. */
const doubtfulMs = 400;
/** A shorter request is sent only once. */
const cheapMs = 150;

/** The addresses of links that were refused, which other pages would offer again. */
const refusedLinks = new Set<string>();

const router = new TrieRouter<Route>();
for (const route of routes) router.add(route.method, route.path, route);

/** Of this thread, where the database also runs. The others mostly compile, which would be counted to any request. */
export function processorMs(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
}

function routeAt(method: string, address: string): Route | undefined {
  const { path } = splitScope(address.replace(/^\/en(?=\/)/, ''));
  return router.match(method, path)[0][0]?.[0];
}

async function keyOf(request: Request): Promise<string | null> {
  const route = routeAt(request.method, new URL(request.url).pathname);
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
    const isWanted = key !== null && this.#watcher.wants(key);
    const response = await (isWanted ? this.#timeRequest(key, request, app) : app(request));
    if (!response.headers.get('content-type')?.startsWith('text/html')) return response;
    const html = await response.arrayBuffer();
    await this.#timeLinks(Buffer.from(html).toString(), request, app);
    return new Response(html, response);
  }

  /** Stories leave most links of their pages aside. */
  async #timeLinks(html: string, from: Request, app: App): Promise<void> {
    const headers = { cookie: from.headers.get('cookie') ?? '' };
    for (const link of new Set(linksIn(html)).difference(refusedLinks)) {
      const route = routeAt('GET', link);
      // An address with a token may sign its reader in, or serve only once.
      if (!route || route.path.endsWith('/:token') || !this.#watcher.wants(`GET ${route.path}`)) continue;
      const request = new Request(new URL(link, from.url), { headers });
      if (isRefused(await this.#timeRequest(`GET ${route.path}`, request, app))) refusedLinks.add(link);
    }
  }

  /** Gives the answer of the last sending, the only one that is not rolled back. */
  async #timeRequest(key: string, request: Request, app: App): Promise<Response> {
    const { source, ctx } = this.world;
    const body = request.method === 'POST' ? await request.arrayBuffer() : null;
    const send = (): Promise<Answer> =>
      this.#time(app, new Request(request.url, { method: request.method, headers: request.headers, body }));
    const isLast = ({ cost, response }: Answer): boolean =>
      cost.ms < cheapMs || isRefused(response) || isEndless(response);
    const afterWrite = async (isKept: (answer: Answer) => boolean): Promise<Answer> => {
      await editCompany(ctx);
      if (!body) return send();
      await execute(source, 'savepoint timed');
      const answer = await send();
      await execute(
        source,
        `${isKept(answer) ? '' : 'rollback to savepoint timed;'} release savepoint timed`,
      );
      return answer;
    };
    const first = await afterWrite(isLast);
    if (isLast(first)) {
      if (!isRefused(first.response)) this.#watcher.timed(key, first.cost);
      return first.response;
    }
    const second = first.cost.ms < doubtfulMs ? first : await afterWrite(() => false);
    const best = second.cost.ms < first.cost.ms && !isRefused(second.response) ? second : first;
    const again = await send();
    this.#watcher.timed(key, best.cost, again.cost);
    return again.response;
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
      .slice(0, ms < cheapMs ? 0 : 8)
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
