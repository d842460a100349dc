import { type Context, Hono, type MiddlewareHandler } from 'hono';
import { bodyLimit } from 'hono/body-limit';
import { TrieRouter } from 'hono/router/trie-router';
import { secureHeaders } from 'hono/secure-headers';
import { getPath } from 'hono/utils/url';
import { dataDeclarations } from '#app/data.ts';
import { wasSubmitted } from '#journal/once.ts';
import { journalHead } from '#journal/public.ts';
import { addressIn, type Lang, languages } from '#kit/base/i18n.ts';
import { goFirst } from '#kit/base/sequence.ts';
import { readTogether, shareNext } from '#kit/base/shared-reads.ts';
import type { Author, Ctx } from '#kit/context/ctx.ts';
import type { RunningJob } from '#kit/context/running-job.ts';
import { splitScope } from '#kit/context/scope.ts';
import { nobody, type Viewer } from '#kit/context/viewer.ts';
import type { Clock } from '#kit/dates/clock.ts';
import { type Database, readOnly } from '#kit/db/database.ts';
import { asDiskFull, DatabaseUnavailable } from '#kit/db/database-error.ts';
import type { FileStore } from '#kit/files/file-store.ts';
import type { KeyFile } from '#kit/files/key-file.ts';
import { isMultipart } from '#kit/files/multipart.ts';
import { readCookie } from '#kit/formats/cookies.ts';
import { PageForms } from '#kit/forms/page-forms.tsx';
import { type Assets, answerAsset } from '#kit/http/assets.ts';
import type { Basemap } from '#kit/http/basemap.ts';
import { confirmationOf } from '#kit/http/just-saved.ts';
import { allowTiles, type OnlineMaps } from '#kit/http/online-maps.ts';
import { frameHeaders, openToAll, preflight } from '#kit/http/open-route.ts';
import { createPageMemory, type PageMemory } from '#kit/http/page-memory.ts';
import { type Allowance, createRateLimits, unlimited } from '#kit/http/rate-limits.ts';
import type { App, RequestInfo } from '#kit/http/request-info.ts';
import type { Route } from '#kit/http/route.ts';
import type { StopReason } from '#kit/http/stop.ts';
import { defaultIdentity, type SiteFrame, type Visit } from '#kit/http/visit.ts';
import { answerAsJob, type JobDelays, mayBeJob } from '#kit/jobs/run-job.ts';
import { createSlowPages, mayShowWaiting, type SlowPages } from '#kit/jobs/slow-pages.ts';
import type { Live } from '#kit/live/live.ts';
import { answerFailure, type Log, refuseVisit, visitOf } from '#kit/ui/handle.ts';
import { rateLimitAnswer } from '#kit/ui/rate-limit-page.tsx';
import { unavailableAnswer } from '#kit/ui/unavailable-page.tsx';
import { namedSubjects, paidPledges, presentSiteOf, rejectedPledges } from '#label/public.ts';
import { jobsSince, labelFigures, labelMention, networkReads } from '#network/parts.tsx';
import { labelResults } from '#network/progress/label-results.page.tsx';
import { applicantSite, officeLabelCalls } from '#network/public.ts';
import { requestOwnSite } from '#network/writes.ts';
import { comingMissions } from '#outreach/parts.tsx';
import { isLocalRequest } from '#people/core/demo.rules.ts';
import type { IdentityProvider } from '#people/oidc/provider.rules.ts';
import { findViewers } from '#people/public.ts';
import { teamViews } from '#register/team-table/saved-views/list-views.page.ts';
import { publishedReview } from '#reports/parts.tsx';
import type { OnlineRegister } from '#sirene/public.ts';
import { LinksTo } from '#site/core/links.component.tsx';
import { createViewCounter, type ViewCounter } from '#site/page-views/counter.rules.ts';
import { renameSite } from '#site/settings/settings.actions.ts';
import { createApi, isApiRequest } from './api/v1/server.ts';
import { closedPages, type PageAsker } from './closed-pages.ts';
import { companyGroups } from './company-groups.ts';
import { createScopeCache, type DispatchParts, dispatch, publicFrame, refuseInFrame } from './dispatch.ts';
import { createSiteIdentity } from './navigation.ts';
import { publicPages } from './public-pages.ts';
import { publicationsNaming } from './publications.ts';
import { createPushedPages, type PushedPages } from './pushed-pages.ts';
import { routes as knownRoutes, routesWith } from './routes.ts';
import { toolsOf } from './searched-tools.ts';
import { inChosenView } from './visitor-view.ts';
import { createMenuReader } from './workspace-menu.ts';

export interface AppParts {
  readonly database: Database;
  readonly now: Clock;
  readonly files: FileStore;
  readonly keyFile?: KeyFile;
  readonly live: Live;
  /** Set by a test that adds a table. */
  readonly data?: Ctx['data'];
  readonly log: Log;
  readonly assets: Assets;
  /** The ground laid under live maps; none where nobody gave an archive. */
  readonly basemap?: Basemap;
  readonly onlineMaps?: OnlineMaps | undefined;
  /** Whom the team may ask about legal units outside; none where the instance calls nobody. */
  readonly onlineRegister?: OnlineRegister;
  /** The OpenID Connect provider, where one is configured. */
  readonly identityProvider?: IdentityProvider;
  /** Demo entry and the visible outbox, for requests from this machine. */
  readonly demo: boolean;
  /** Extends `demo` to every request. */
  readonly publicDemo?: boolean;
  /** Whether a mail server is configured. */
  readonly smtp?: boolean;
  /** The private addresses and ranges that webhooks may go to. */
  readonly webhookAllow?: readonly string[] | undefined;
  /** Those at which the sites of a network may be read. */
  readonly networkAllow?: readonly string[] | undefined;
  readonly hosting?: Ctx['hosting'];
  readonly hostingProblems?: SiteFrame['hostingProblems'];
  /** Whether the Grenoble example is what this instance holds. */
  readonly example: boolean;
  readonly publicUrl: string;
  /** Requests a minute for one API token, where it is not the default. */
  readonly tokenRateLimit?: number | undefined;
  /** How long a visitor waits for a page before a waiting page. Never, if absent or 0. */
  readonly visitorWaitMs?: number;
  /** Set by tests. */
  readonly jobDelays?: JobDelays;
  /** Replaced by the benchmark that measures its cost. */
  readonly countView?: ViewCounter;
}

const smallBodyBytes = 1_000_000;
const pageMemoryBytes = 32_000_000;

/** The whole program as one function from request to response: no socket, no environment, no clock of its own. */
export function createApp(parts: AppParts): (request: Request) => Promise<Response> {
  const app = createServedApp(parts);
  return (request) => app(request);
}

/** The same behind an HTTP server, which says who sent each request: rate limits apply, and logs carry its id. */
export function createServedApp(parts: AppParts): App {
  const read = { db: readOnly(parts.database), now: parts.now };
  const shared: Shared = {
    parts,
    memory: createPageMemory(pageMemoryBytes),
    slowPages: createSlowPages(parts.visitorWaitMs ?? 0),
    countView: parts.countView ?? createViewCounter(publicPages, parts.live),
    allowance: createRateLimits(),
    head: shareNext(() => journalHead(read)),
    viewer: readTogether((tokens) => findViewers(read, tokens, false)),
    demoViewer: readTogether((tokens) => findViewers(read, tokens, true)),
    pushedPages: createPushedPages(async (request, demo) =>
      router.fetch(request, { ...shared, parts: { ...parts, demo } }),
    ),
    dispatching: {
      log: parts.log,
      findScope: createScopeCache({ ...read, live: parts.live }),
      frame: createSiteIdentity(),
      menu: createMenuReader(read, parts.log),
    },
  };
  const { onlineRegister = null, identityProvider = null } = parts;
  const router =
    onlineRegister || identityProvider
      ? createRouter(routesWith(onlineRegister, identityProvider))
      : defaultRouter();
  const https = parts.publicUrl.startsWith('https:');
  const api = apiOf(shared);
  return async (request, info) => {
    const response = await (isApiRequest(request)
      ? api(request, info)
      : router.fetch(request, info ? forRequest(shared, info) : shared));
    allowTiles(response.headers);
    if (https) response.headers.set('strict-transport-security', 'max-age=31536000');
    return response;
  };
}

function apiOf({ parts, allowance, dispatching }: Shared): App {
  return createApi({
    publicUrl: parts.publicUrl,
    tokenRateLimit: parts.tokenRateLimit,
    log: parts.log,
    findScope: dispatching.findScope,
    contextOf: (viewer) => contextOf(parts, viewer),
    isDemo: (request) => inDemo(parts, request),
    spendAnonymous: (client) => allowance({ method: 'GET' }, client).spend(),
    siteOf: (request, territory) => {
      const visit = visitWith(parts, nobody, 'fr', request, {});
      return dispatching.frame({ ...visit, ctx: { ...visit.ctx, territory } });
    },
  });
}

function forRequest(shared: Shared, info: RequestInfo): Shared {
  const log: Log = (line) => shared.parts.log({ ...line, requestId: info.id });
  return { ...shared, info, dispatching: { ...shared.dispatching, log } };
}

type Router = Hono<{ Bindings: Shared }>;
let builtRouter: Router | undefined;

/** A router holds no state and is slow to build, so the applications of one process share it. */
function defaultRouter(): Router {
  builtRouter ??= createRouter(knownRoutes);
  return builtRouter;
}

function createRouter(routes: readonly Route[]): Router {
  const app: Router = new Hono({ getPath: routedPath, router: new TrieRouter() });
  for (const route of routes.filter((one) => one.open === 'framed'))
    for (const lang of languages)
      app.use(addressIn(lang, route.path), async (c, next) => {
        await next();
        frameHeaders(c.res.headers);
      });
  for (const route of routes.filter((one) => one.preview))
    for (const lang of languages)
      app.get(addressIn(lang, route.path), async (c, next) => {
        await next();
        const sent = c.res.headers.get('content-security-policy') ?? '';
        c.res.headers.set('content-security-policy', sent.replace(/(?<=frame-ancestors )'none'/, "'self'"));
        c.res.headers.set('x-frame-options', 'SAMEORIGIN');
      });
  // Other sites show these in an <img>.
  for (const route of routes.filter((one) => one.open && one.path.endsWith('.svg')))
    for (const lang of languages)
      app.use(addressIn(lang, route.path), async (c, next) => {
        await next();
        c.res.headers.set('cross-origin-resource-policy', 'cross-origin');
      });
  // Other sites load the embed script, and a frame in a sandbox has no origin of its own.
  const inFrames = ['/acteurs/carte/couches', '/agenda/:id/image.jpg'].flatMap((path) =>
    languages.map((lang) => addressIn(lang, path)),
  );
  for (const path of ['/assets/*', '/logos/acteurs/*', '/fond-de-carte/*', ...inFrames])
    app.use(path, async (c, next) => {
      await next();
      openToAll(c.res).headers.set('cross-origin-resource-policy', 'cross-origin');
    });
  // Not `no-referrer`: browsers then send `Origin: null` with a form, and on plain HTTP nothing else tells where it came from.
  const referrerPolicy = 'same-origin';
  const kept = secureHeaders({
    referrerPolicy,
    contentSecurityPolicy: policy,
    strictTransportSecurity: false,
  });
  const lent = secureHeaders({
    // In a sandbox, the map can start its worker only from a `data:` address.
    contentSecurityPolicy: { ...policy, frameAncestors: ['*'], workerSrc: ["'self'", 'data:'] },
    strictTransportSecurity: false,
    referrerPolicy,
    xFrameOptions: false,
  });
  app.use((c, next) => (isFrame(c.req.path) ? lent(c, next) : kept(c, next)));
  app.get('/assets/*', (c) => answerAsset(c.env.parts.assets, c.req.path, c.req.raw));
  app.get('/fond-de-carte/*', (c) => c.env.parts.basemap?.answer(c.req.path) ?? c.notFound());
  for (const lang of languages) {
    for (const route of routes) {
      const path = addressIn(lang, route.path);
      const handler = (c: Context<{ Bindings: Shared }>): Promise<Response> =>
        respond(c.env, routeAsPosted(route, c.req.raw), lang, c.req.raw, c.req.param());
      if (route.open) app.options(path, preflight);
      if (route.method === 'GET') app.get(path, handler);
      else if (route.upload === 'optional') app.post(path, limitPlainPost, handler);
      else if (route.upload) app.post(path, handler);
      else app.post(path, limit, handler);
    }
  }
  app.notFound(
    (c) =>
      withoutTrailingSlash(c.req.raw) ??
      refuse(c.env, c.req.raw, knownPath(c.req.path) ? 'METHOD_NOT_ALLOWED' : 'NOT_FOUND'),
  );
  return app;
}

/** The context of an act signed by this viewer. */
export function contextOf(
  parts: Pick<
    AppParts,
    'database' | 'now' | 'files' | 'live' | 'keyFile' | 'identityProvider' | 'data' | 'hosting'
  >,
  viewer: Viewer,
): Ctx {
  const author: Author =
    viewer.personId === null
      ? { kind: 'system', id: 'visitor', mandateId: null }
      : { kind: 'person', id: viewer.personId, mandateId: viewer.acting?.id ?? null };
  return {
    db: readOnly(parts.database),
    writer: parts.database,
    now: parts.now,
    files: parts.files,
    keyFile: parts.keyFile,
    hosting: parts.hosting,
    requiredIssuer: parts.identityProvider?.emailLinks === 'off' ? parts.identityProvider.issuer : undefined,
    live: parts.live,
    data: parts.data ?? dataDeclarations,
    author,
  };
}

/** What the requests of one program have in common: what one of them reads serves the others who wait. */
interface Shared {
  readonly parts: AppParts;
  readonly dispatching: DispatchParts;
  readonly memory: PageMemory;
  readonly countView: ViewCounter;
  readonly slowPages: SlowPages;
  readonly pushedPages: PushedPages;
  readonly allowance: ReturnType<typeof createRateLimits>;
  /** Absent when the application is called without a socket. */
  readonly info?: RequestInfo;
  readonly head: () => Promise<string>;
  readonly viewer: (sessionToken: string) => Promise<Viewer | undefined>;
  /** The same, demo sessions included. */
  readonly demoViewer: Shared['viewer'];
}

/** Answers a request of a route, as a job if it may have to wait. */
function respond(
  shared: Shared,
  route: Route,
  lang: Lang,
  request: Request,
  params: Record<string, string>,
): Promise<Response> {
  const { parts, dispatching, info } = shared;
  if (info) info.route = route.path;
  const fail = async (error: unknown): Promise<Response> => {
    const visit = visitWith(parts, nobody, lang, request, {});
    const cause = asDiskFull(error) ?? error;
    if (!(cause instanceof DatabaseUnavailable)) return answerFailure(route, visit, error, dispatching.log);
    dispatching.log({
      level: 'warn',
      part: 'database',
      route: `${route.method} ${route.path}`,
      error: cause.message,
    });
    return unavailableAnswer(route, visit, sameOrigin(request), cause);
  };
  const work = (job?: RunningJob): Promise<Response> => {
    const response = answer(shared, route, lang, request, params, job).catch(fail);
    return route.path.startsWith('/connexion') ? goFirst(response) : response;
  };
  if (!mayBeJob(route, parts.live, parts.database)) return work();
  const visit = visitWith(parts, nobody, lang, request, params, inDemo(parts, request, info));
  return answerAsJob({ route, visit, database: parts.database, delays: parts.jobDelays, work, fail });
}

async function answer(
  {
    parts,
    dispatching,
    memory,
    slowPages,
    countView,
    pushedPages,
    head,
    viewer: realViewer,
    demoViewer,
    allowance,
    info,
  }: Shared,
  route: Route,
  lang: Lang,
  request: Request,
  params: Record<string, string>,
  job: RunningJob | undefined,
): Promise<Response> {
  const demo = inDemo(parts, request, info);
  const viewerOf = demo ? demoViewer : realViewer;
  const token = readCookie(request, 'totem_session') || null;
  const viewer = token === null || route.open ? nobody : ((await viewerOf(token)) ?? nobody);
  const asked = visitWith(parts, viewer, lang, request, params, demo);
  const visit: Visit = {
    ...asked,
    ctx: job ? { ...asked.ctx, job } : asked.ctx,
    publicPage: (path) => pushedPages(visit.url.origin + path, demo),
  };
  // PostgreSQL refuses the NUL character in any text: no address of ours holds one.
  if (visit.path.includes('%00'))
    return refuseVisit({ ...visit, site: await dispatching.frame(visit) }, 'NOT_FOUND');
  if (route.method === 'POST' && !route.open && !sameOrigin(request))
    return refuseVisit({ ...visit, site: await dispatching.frame(visit) }, 'WRONG_ORIGIN');
  const isShared = !route.open && viewer.personId === null && confirmationOf(visit) === null;
  const steady = isShared ? route.steady : undefined;
  const allowed: Allowance = info && viewer.personId === null ? allowance(route, info.client) : unlimited;
  // A page served from memory costs the client nothing: a room of spectators shares one address.
  const wait = await (steady ? allowed.wait() : allowed.spend());
  if (wait > 0) return rateLimitAnswer(route, { ...visit, site: await dispatching.frame(visit) }, wait);
  if (route.open) return openToAll(await dispatch(route, visit, dispatching));
  const draw = async (): Promise<Response> => {
    if (!steady) return inChosenView(route, visit, (seen) => dispatch(route, seen, dispatching));
    const version = memory.versionOf(steady, await head(), parts.now());
    const drawAnew = (): Promise<Response> => allowed.spend().then(() => dispatch(route, visit, dispatching));
    // A streamed file is read here, after its screen has returned.
    return memory
      .answer(`${demo} ${request.url}`, version, request, drawAnew)
      .catch((error: unknown) => answerFailure(route, visit, error, dispatching.log));
  };
  const mayWait = info && viewer.personId === null && mayShowWaiting(route, visit);
  const frame = (): Promise<SiteFrame> => publicFrame(route, visit, dispatching);
  const response = await (mayWait ? slowPages(visit, info.client.key, draw, frame) : draw());
  countView(route.path, visit, response.status);
  if (viewer.personId !== null && !response.headers.has('cache-control')) {
    response.headers.set('cache-control', 'private, no-store');
  }
  return response;
}

function inDemo(parts: AppParts, request: Request, info?: RequestInfo): boolean {
  return parts.demo && (parts.publicDemo === true || isLocalRequest(request, info?.headerNames));
}

export function visitWith(
  parts: AppParts,
  viewer: Viewer,
  lang: Lang,
  request: Request,
  params: Record<string, string>,
  demo: boolean = inDemo(parts, request),
): Visit {
  const site: SiteFrame = {
    nav: [],
    identity: defaultIdentity,
    mail: parts.smtp ? 'smtp' : demo ? 'outbox' : 'none',
    demo,
    publicDemo: parts.publicDemo ?? false,
    example: parts.example,
    publicUrl: parts.publicUrl,
    PageForms,
    publicPages,
    closedPages: (ctx, reader, paths) => closedPages(ctx, pageAsker(parts), reader, paths),
    toolsOf,
    wasSubmitted,
    listViews: teamViews,
    publicationsNaming,
    network: networkReads,
    labelFigures,
    labelResults,
    jobsSince,
    applicantSite,
    presentSiteOf,
    namedSubjects,
    rejectedPledges,
    paidPledges,
    requestOwnSite,
    renameSite,
    labelMention,
    publishedReview,
    companyGroups,
    comingMissions,
    LinksTo,
    officeLabelCalls,
    styleHref: parts.assets.styleHref,
    scriptHref: parts.assets.scriptHref,
    fontHref: parts.assets.fontHref,
    mapLibrary: parts.assets.mapLibrary,
    basemap: parts.basemap?.style ?? null,
    onlineMaps: parts.onlineMaps,
    webhookAllow: parts.webhookAllow,
    networkAllow: parts.networkAllow,
    hostingProblems: parts.hostingProblems,
  };
  return visitOf({ request, lang, params, ctx: contextOf(parts, viewer), viewer, site });
}

function pageAsker(parts: AppParts): PageAsker {
  const findScope = createScopeCache(contextOf(parts, nobody));
  const frame = createSiteIdentity();
  return {
    dispatching: { log: parts.log, findScope, frame: (visit) => frame(visit), menu: async () => undefined },
    visitAt: (viewer, path, params) => {
      const visit = visitWith(parts, viewer, 'fr', new Request(parts.publicUrl + path), params, false);
      // The links of a page that is only asked for its status are not followed.
      return { ...visit, site: { ...visit.site, closedPages: undefined } };
    },
  };
}

async function refuse(
  { parts, dispatching }: Shared,
  request: Request,
  reason: StopReason,
): Promise<Response> {
  const lang: Lang = /^\/en(\/|$)/.test(new URL(request.url).pathname) ? 'en' : 'fr';
  const visit = visitWith(parts, nobody, lang, request, {});
  return refuseInFrame(visit, reason, dispatching);
}

/** The path that picks the route: a territory's or a council's prefix is left to `dispatch`. */
function routedPath(request: Request): string {
  const path = getPath(request);
  if (!path.startsWith('/en/')) return splitScope(path).path;
  const { slug, path: rest } = splitScope(path.slice(3));
  return slug === null ? path : addressIn('en', rest);
}

function withoutTrailingSlash(request: Request): Response | null {
  const { pathname, search } = new URL(request.url);
  if (pathname === '/' || !pathname.endsWith('/')) return null;
  // Empty segments are dropped: a location that starts with `//` would name another host.
  const location = `/${pathname.split('/').filter(Boolean).join('/')}${search}`;
  return new Response(null, { status: 308, headers: { location } });
}

const countBody = bodyLimit({
  maxSize: smallBodyBytes,
  onError: (c) => refuse(c.env, c.req.raw, 'BODY_TOO_LARGE'),
});

/** `bodyLimit` opens a web stream even on a body of known length, which costs more than the rest of a small request. */
const limit: MiddlewareHandler = (c, next) => {
  const { headers } = c.req.raw;
  const length = headers.has('transfer-encoding') ? null : headers.get('content-length');
  return length !== null && Number(length) <= smallBodyBytes ? next() : countBody(c, next);
};

const limitPlainPost: MiddlewareHandler = (c, next) => (isMultipart(c.req.raw) ? next() : limit(c, next));

function routeAsPosted(route: Route, request: Request): Route {
  return route.upload === 'optional' && !isMultipart(request) ? { ...route, upload: false } : route;
}

function knownPath(path: string): boolean {
  const bare = path.replace(/^\/en(?=\/|$)/, '') || '/';
  return knownRoutes.some((route) =>
    new RegExp(`^${route.path.replace(/:[a-zA-Z]+/g, '[^/]+')}$`).test(bare),
  );
}

/** Refuses a form sent by another site (OWASP CSRF): browsers say where a POST comes from. */
function sameOrigin(request: Request): boolean {
  const site = request.headers.get('sec-fetch-site');
  if (site !== null) return site === 'same-origin' || site === 'none';
  const origin = request.headers.get('origin');
  return origin === null || new URL(request.url).host === hostOf(origin);
}

function hostOf(origin: string): string | null {
  return URL.canParse(origin) ? new URL(origin).host : null;
}

const policy = {
  defaultSrc: ["'self'"],
  scriptSrc: ["'self'"],
  styleSrc: ["'self'", "'unsafe-inline'"],
  imgSrc: ["'self'", 'data:'],
  formAction: ["'self'"],
  frameAncestors: ["'none'"],
  baseUri: ["'self'"],
  objectSrc: ["'none'"],
};

/** A frame is made to be shown in other sites' pages: nothing is signed there, so nobody can be made to press there unknowingly. */
function isFrame(path: string): boolean {
  return /^(\/en)?\/integrer\//.test(path);
}
