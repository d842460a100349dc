import { isbot } from 'isbot';
import type { Lang } from '#kit/base/i18n.ts';
import { memoize } from '#kit/base/memoize.ts';
import { recentResults } from '#kit/base/recent-results.ts';
import type { PublicPages } from '#kit/context/public-pages.ts';
import { isPrefetch } from '#kit/http/request-info.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Live } from '#kit/live/live.ts';
import { sectionsOf } from '../core/menu.rules.ts';

export const viewsPath = '/territoire/frequentation';

export interface PendingViews extends Pick<Visit, 'address' | 'params'> {
  readonly route: string;
  readonly lang: Lang;
  /** A booklet's query, which may name its companies. */
  readonly query: string;
  readonly at: Date;
  count: number;
}

/** What one running program has counted and not yet stored. */
export const pendingViews: (live: Live) => Map<string, PendingViews> = memoize((_live: Live) => new Map());

/** Bounds the memory while the database is down. */
const pendingMax = 10_000;
const queryLengthMax = 4000;
/** Months start on a quarter of an hour in every time zone. */
const periodMs = 900_000;

function countedRoutes(declared: readonly PublicPages[]): Map<string, 'view' | 'booklet'> {
  const sections = sectionsOf(['territory', 'programme', 'council'], true, undefined, true, true, true);
  const pages = [
    ...[...sections, ...declared.flatMap((one) => one.fixed ?? [])].map((one) => one.path),
    ...declared
      .flatMap(({ kinds = [], largeKinds = [] }) => [...kinds, ...largeKinds])
      .flatMap((one) => one.routes),
  ];
  return new Map([
    ...pages.map((route) => [route, 'view'] as const),
    ...declared.flatMap((one) => one.booklets ?? []).map(({ route }) => [route, 'booklet'] as const),
  ]);
}

const knownAgents = recentResults<boolean>(500);

function isRead(request: Request): boolean {
  const agent = request.headers.get('user-agent');
  if (request.method !== 'GET' || !agent || isPrefetch(request)) return false;
  // A live page that fetches itself again is its own referrer. Behind a proxy, the two schemes differ.
  const referrer = request.headers.get('referer');
  const isRefetch = referrer && request.url.endsWith(referrer.slice(referrer.indexOf(':')));
  // So is a page that follows its waiting page, but Turbo does not fetch that one.
  if (isRefetch && request.headers.has('x-turbo-request-id')) return false;
  return !knownAgents(agent, () => isbot(agent));
}

export type ViewCounter = (route: string, visit: Visit, status: number) => void;

/** Counts in memory, and keeps nothing of the reader. */
export function createViewCounter(declared: readonly PublicPages[], live: Live): ViewCounter {
  const routes = countedRoutes(declared);
  const pending = pendingViews(live);
  return (route, { ctx, viewer, request, address, params, lang, url }, status) => {
    const kind = routes.get(route);
    if (!kind || (status !== 200 && status !== 304) || viewer.mandates.length > 0 || !isRead(request)) return;
    const at = ctx.now();
    const query = kind === 'booklet' ? url.search.slice(0, queryLengthMax) : '';
    const key = `${Math.floor(at.getTime() / periodMs)}${lang}${address}${query}`;
    const known = pending.get(key);
    if (known) known.count += 1;
    else if (pending.size < pendingMax)
      pending.set(key, { route, address, params, lang, query, at, count: 1 });
  };
}
