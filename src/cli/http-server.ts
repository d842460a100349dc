import { randomUUID } from 'node:crypto';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { getRequestListener } from '@hono/node-server';
import type { Settings } from '#app/settings.ts';
import { clientReader } from '#kit/http/client-address.ts';
import type { App, RequestInfo } from '#kit/http/request-info.ts';
import type { SiteFrame } from '#kit/http/visit.ts';
import type { Log } from '#kit/ui/handle.ts';

export interface Answered {
  readonly method: string;
  readonly route: string;
  readonly status: number;
  readonly seconds: number;
}

export interface HttpServerParts {
  /** A server that already has the port. Its requests come here from now on. */
  readonly listening?: Server | null;
  /** Called once the port is known. */
  readonly appAt: (port: number) => App;
  readonly log: Log;
  readonly databaseAnswers: () => Promise<boolean>;
  /** False when restarting the process would help: its embedded database hangs or is down. */
  readonly isHealthy?: () => boolean;
  readonly hostingProblems?: SiteFrame['hostingProblems'];
  readonly observe?: (answered: Answered) => void;
}

export interface HttpServer {
  readonly port: number;
  liveStreams(): number;
  /** For how long no request was being answered, health checks aside. Zero while one is. */
  quietMs(): number;
  /** Takes no new request, lets those under way finish, and ends the live streams. */
  close(): Promise<void>;
}

/** How long a stop waits for the requests under way. */
const drainMs = 10_000;

/** Serves the application and the two health routes, and logs each request. */
export async function startHttpServer(
  settings: Pick<Settings, 'port' | 'host' | 'trustedProxies'>,
  parts: HttpServerParts,
): Promise<HttpServer> {
  const clientOf = clientReader(settings.trustedProxies);
  const streams = new Set<ServerResponse>();
  let app: App | null = null;
  let stopping = false;
  const traffic = createTraffic();
  const route = async (request: Request, path: string, info: RequestInfo): Promise<Response> => {
    if (path !== '/healthz' && path !== '/readyz')
      return app ? traffic.counting(app(request, info)) : status('starting');
    info.route = path;
    if (parts.isHealthy?.() === false) return status('database not answering');
    if (path === '/healthz') return status('ok');
    if (stopping) return status('stopping');
    if (!(await parts.databaseAnswers())) return status('database unavailable');
    // Only on request: a load balancer would take down a site that still serves its pages.
    return status(new URL(request.url).searchParams.has('strict') ? await strictStatus(parts) : 'ok');
  };
  const server = parts.listening?.removeAllListeners('request') ?? createServer();
  server.on(
    'request',
    getRequestListener(async (request, bindings) => {
      const { incoming, outgoing } = bindings as { incoming: IncomingMessage; outgoing: ServerResponse };
      const began = performance.now();
      const info: RequestInfo = {
        id: randomUUID(),
        client: clientOf(incoming),
        headerNames: Object.keys(incoming.headers),
        route: 'other',
      };
      const response = await route(request, incoming.url?.split('?')[0] ?? '', info);
      response.headers.set('x-request-id', info.id);
      if (response.headers.get('content-type') === 'text/event-stream' && !outgoing.destroyed) {
        streams.add(outgoing);
        outgoing.once('close', () => streams.delete(outgoing));
      }
      const seconds = (performance.now() - began) / 1000;
      report(parts, info, { method: request.method, route: info.route, status: response.status, seconds });
      return response;
    }),
  );
  // A live page fetches itself again on the connection it has. Longer than a proxy in front keeps its own open.
  server.keepAliveTimeout = 75_000;
  const port = await listen(server, settings.port, settings.host);
  app = parts.appAt(port);
  return {
    port,
    liveStreams: () => streams.size,
    quietMs: traffic.quietMs,
    close: () => {
      stopping = true;
      return drain(server, streams);
    },
  };
}

interface Traffic extends Pick<HttpServer, 'quietMs'> {
  counting(answer: ReturnType<App>): Promise<Response>;
}

function createTraffic(): Traffic {
  let [open, lastEnd] = [0, performance.now()];
  return {
    quietMs: () => (open > 0 ? 0 : performance.now() - lastEnd),
    counting: async (answer) => {
      open += 1;
      try {
        return await answer;
      } finally {
        open -= 1;
        lastEnd = performance.now();
      }
    },
  };
}

async function strictStatus({ hostingProblems }: HttpServerParts): Promise<string> {
  try {
    return ((await hostingProblems?.()) ?? []).map((one) => one.code).join(' ') || 'ok';
  } catch {
    return 'database unavailable';
  }
}

/** Answers the port taken. */
export async function listen(server: Server, port: number, host: string): Promise<number> {
  if (!server.listening)
    await new Promise<void>((resolve, reject) => server.once('error', reject).listen(port, host, resolve));
  const address = server.address();
  return typeof address === 'object' && address !== null ? address.port : port;
}

async function drain(server: Server, streams: ReadonlySet<ServerResponse>): Promise<void> {
  const sweep = setInterval(() => {
    for (const stream of streams) stream.destroy();
    server.closeIdleConnections();
  }, 20);
  const deadline = setTimeout(() => server.closeAllConnections(), drainMs);
  await new Promise((resolve) => server.close(resolve));
  clearInterval(sweep);
  clearTimeout(deadline);
}

function status(text: string): Response {
  const headers = { 'content-type': 'text/plain; charset=utf-8', 'cache-control': 'no-store' };
  return text === 'ok'
    ? new Response('ok\n', { headers })
    : new Response(`${text}\n`, { status: 503, headers: { ...headers, 'retry-after': '2' } });
}

function report({ log, observe }: HttpServerParts, info: RequestInfo, answered: Answered): void {
  observe?.(answered);
  const { seconds, ...fields } = answered;
  const limited = answered.status === 429;
  log({
    level: limited || answered.status >= 500 ? 'warn' : 'info',
    requestId: info.id,
    ...fields,
    ms: Math.round(seconds * 1000),
    ...(limited ? { client: info.client.key } : {}),
  });
}
