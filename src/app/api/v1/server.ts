// Answers everything under /api/v1. It reads no cookie and draws no page, so it stands beside the site's router.

import { randomBytes } from 'node:crypto';
import { problems } from '#kit/api/messages.ts';
import { Problem, problemText, problemType } from '#kit/api/problem.ts';
import type { Resource } from '#kit/api/resource.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { MemoryShort } from '#kit/base/memory-room.ts';
import { eachMandate, nobody } from '#kit/context/viewer.ts';
import { asDiskFull, DatabaseUnavailable } from '#kit/db/database-error.ts';
import { type ApiRateLimits, createApiRateLimits } from '#kit/http/rate-limits.ts';
import type { RequestInfo } from '#kit/http/request-info.ts';
import { admits } from '#kit/http/route.ts';
import { Stop } from '#kit/http/stop.ts';
import { type Bearer, findBearer } from '#people/tokens/queries.ts';
import { noteUse } from '#people/tokens/requests.actions.ts';
import { type Answer, type ApiParts, apiRoot, type Call } from './call.ts';
import { answerList, answerRecord } from './reads.ts';
import { resources } from './resources.ts';
import { answerWrite } from './writes.ts';

const apiAddress = /^https?:\/\/[^/]*(\/en)?\/api\/v1(?=[/?]|$)/;

export function isApiRequest(request: Request): boolean {
  return apiAddress.test(request.url);
}

const commonHeaders = {
  'access-control-allow-origin': '*',
  'access-control-expose-headers': 'ETag, Location, Content-Location, Link, Retry-After, WWW-Authenticate',
  'cache-control': 'private, no-cache',
  'content-security-policy': "default-src 'none'; frame-ancestors 'none'",
  vary: 'Authorization, Accept-Language',
  'x-content-type-options': 'nosniff',
};

const preflight: Answer = {
  status: 204,
  body: null,
  headers: {
    'access-control-allow-methods': 'GET, HEAD, POST, PATCH, DELETE, OPTIONS',
    'access-control-allow-headers':
      'authorization, content-type, accept, accept-language, if-match, if-none-match, idempotency-key',
    'access-control-max-age': '86400',
  },
};

export function createApi(parts: ApiParts): (request: Request, info?: RequestInfo) => Promise<Response> {
  const limits = createApiRateLimits(parts.tokenRateLimit);
  return async (request, info) => {
    const url = new URL(request.url);
    const lang = languageOf(request, url);
    const { status, headers, body } =
      request.method === 'OPTIONS'
        ? preflight
        : await answer(parts, limits, { request, url, lang, info }).catch((error: unknown) =>
            problemAnswer(problemOf(error, parts, info), lang),
          );
    const type: Answer['headers'] = body === null ? {} : { 'content-type': 'application/json' };
    return new Response(request.method === 'HEAD' ? null : body, {
      status,
      headers: { ...commonHeaders, ...type, ...headers },
    });
  };
}

/** The better of French and English in Accept-Language; without either, that of the address. */
function languageOf(request: Request, { pathname }: URL): Lang {
  const header = request.headers.get('accept-language') ?? '';
  const [best] = [...header.matchAll(/(?:^|,)\s*(fr|en)\b[\w-]*\s*(?:;\s*q=([\d.]+))?/gi)]
    .map(([, name = '', weight = '1']) => ({ isEnglish: /en/i.test(name), weight: Number(weight) }))
    .filter(({ weight }) => weight > 0)
    .sort((a, b) => b.weight - a.weight);
  return (best?.isEnglish ?? pathname.startsWith('/en/')) ? 'en' : 'fr';
}

interface Incoming extends Pick<Call, 'request' | 'url' | 'lang'> {
  readonly info: RequestInfo | undefined;
}

async function answer(parts: ApiParts, limits: ApiRateLimits, incoming: Incoming): Promise<Answer> {
  const { request, url, lang, info } = incoming;
  if (info) info.route = apiRoot;
  const bearer = await authenticate(parts, limits, incoming);
  const { resource, id, isWrite } = routeOf(request.method, url.pathname);
  if (info) info.route = `${apiRoot}/${resource.name}${id === null ? '' : '/:id'}`;
  const hasLimitedToken = bearer?.limited ?? false;
  const isBeyondToken = hasLimitedToken && resource.needsFullToken;
  const viewer = bearer && !isBeyondToken ? bearer.viewer : nobody;
  const gate = isWrite && resource.writes ? resource.writes.writers : resource.readers;
  if (gate.kind !== 'public') {
    if (bearer === null) throw new Problem('TOKEN_REQUIRED', { headers: challenge() });
    if (isBeyondToken) throw new Problem('LIMITED_TOKEN', { headers: challenge('insufficient_scope') });
    if (isWrite && bearer.scope !== 'write')
      throw new Problem('READ_ONLY_TOKEN', { headers: challenge('insufficient_scope') });
    if (!eachMandate(viewer).some((one) => admits(gate, one))) throw new Problem('FORBIDDEN');
  }
  const call: Call = { parts, request, url, lang, viewer, resource, hasLimitedToken, head: bearer?.head };
  if (isWrite && resource.writes) return answerWrite(call, resource.writes, id);
  return id === null ? answerList(call) : answerRecord(call, id);
}

/** RFC 6750, section 3. */
function challenge(error?: string): Record<string, string> {
  return { 'www-authenticate': `Bearer realm="Totem"${error ? `, error="${error}"` : ''}` };
}

function refuseIfWaiting(seconds: number): void {
  if (seconds > 0) throw new Problem('TOO_MANY_REQUESTS', { headers: { 'retry-after': String(seconds) } });
}

/** Null without a token. A token that does not work is refused even for public data, so that its owner notices. */
async function authenticate(
  parts: ApiParts,
  limits: ApiRateLimits,
  { request, info }: Incoming,
): Promise<Bearer | null> {
  const header = request.headers.get('authorization');
  if (header === null) {
    if (info) refuseIfWaiting(await parts.spendAnonymous(info.client));
    return null;
  }
  const ctx = parts.contextOf(nobody);
  const secret = /^Bearer +(\S+)$/i.exec(header)?.[1];
  const bearer = secret === undefined ? null : await findBearer(ctx, secret, parts.isDemo(request));
  refuseIfWaiting(await limits.spend(bearer?.id ?? null, info?.client));
  if (bearer === null) throw new Problem('TOKEN_INVALID', { headers: challenge('invalid_token') });
  // A full disk must not stop reads.
  await noteUse(ctx, bearer).catch((error: unknown) => {
    if (!asDiskFull(error)) throw error;
  });
  return bearer;
}

const byName = new Map(resources.map((one) => [one.name, one]));
/** What people ask for and the API refuses on purpose. */
const neverWritten = ['decisions', 'votes', 'payments'];

function routeOf(method: string, path: string): { resource: Resource; id: string | null; isWrite: boolean } {
  const [name = '', id = null, ...rest] = path.replace(/^(\/en)?\/api\/v1\/?|\/$/g, '').split('/');
  const resource = byName.get(name);
  const isWrite = method !== 'GET' && method !== 'HEAD';
  if (isWrite && (resource ? !resource.writes : neverWritten.includes(name)))
    throw new Problem('NOT_WRITABLE', { headers: { allow: resource ? 'GET, HEAD, OPTIONS' : 'OPTIONS' } });
  if (!resource || rest.length > 0 || (id !== null && !/^[\w.-]{1,200}$/.test(id)))
    throw new Problem('NOT_FOUND');
  const writes = id === null ? ['POST'] : ['PATCH', 'DELETE', ...(id === 'batch' ? ['POST'] : [])];
  if (isWrite && !writes.includes(method))
    throw new Problem('METHOD_NOT_ALLOWED', {
      headers: { allow: `GET, HEAD, ${writes.join(', ')}, OPTIONS` },
    });
  return { resource, id, isWrite };
}

function problemOf(error: unknown, { log }: ApiParts, info: RequestInfo | undefined): Problem {
  if (error instanceof Problem) return error;
  if (error instanceof Stop) return new Problem(error.reason === 'NOT_FOUND' ? 'NOT_FOUND' : 'FORBIDDEN');
  const line = { route: info?.route ?? apiRoot, requestId: info?.id };
  if (error instanceof MemoryShort) {
    log({ ...line, level: 'warn', part: 'memory', error: error.message });
    return new Problem('UNAVAILABLE', { headers: { 'retry-after': '60' } });
  }
  const unavailable = asDiskFull(error) ?? error;
  if (unavailable instanceof DatabaseUnavailable) {
    log({ ...line, level: 'warn', part: 'database', error: unavailable.message });
    return new Problem('UNAVAILABLE', { headers: { 'retry-after': '5' } });
  }
  const reference = randomBytes(4).toString('hex');
  log({ ...line, level: 'error', reference, error: error instanceof Error ? error.stack : String(error) });
  return new Problem('FAILED', { reference });
}

function problemAnswer(problem: Problem, lang: Lang): Answer {
  const headers = { ...problem.particulars.headers, 'content-type': problemType, 'content-language': lang };
  return { status: problems[problem.code].status, headers, body: problemText(problem, lang) };
}
