// A visitor's browser gets a public page, or a waiting page, within about a second. See docs/reference/jobs.md.
import { within } from '../base/within.ts';
import type { Route } from '../http/route.ts';
import type { SiteFrame, Visit } from '../http/visit.ts';
import { isNavigation } from './job-request.ts';
import { isPaused, waitingPage } from './waiting-page.tsx';

export const usualVisitorWaitMs = 750;
/** The site's name and logo are usually in memory. If they take longer than this, the waiting page shows Totem's. */
const frameWaitMs = 100;
/** A finished page is kept so long for the browser that comes back for it. */
const keptMs = 5_000;
/** Beyond so many, a request keeps its connection and waits. */
const pagesMax = 500;
/** A kept answer goes only to a request that has the same. */
const varyingHeaders = ['cookie', 'accept-encoding', 'accept-language', 'if-none-match', 'turbo-frame'];

/** Whether a browser asks for a page that changes nothing, and so can be asked for again. */
export function mayShowWaiting({ method, steady, job }: Route, { request, path, url }: Visit): boolean {
  if (method !== 'GET' || job === true || steady === 'for a moment' || !(steady || job)) return false;
  // A download would leave the waiting page on the screen.
  if (/\.\w+$/.test(path) || url.searchParams.has('format')) return false;
  return isNavigation(request) || request.headers.get('sec-fetch-dest') === 'iframe';
}

export type SlowPages = (
  visit: Visit,
  client: string,
  draw: () => Promise<Response>,
  frame: () => Promise<SiteFrame>,
) => Promise<Response>;

export function createSlowPages(waitMs: number): SlowPages {
  if (waitMs === 0) return (_visit, _client, draw) => draw();
  const pending = new Map<string, Promise<Response>>();
  const keep = (key: string, drawing: Promise<Response>): void => {
    pending.set(key, drawing);
    const forget = (): boolean => pending.get(key) === drawing && pending.delete(key);
    const forgetLater = (): void => void setTimeout(forget, keptMs).unref();
    drawing.then(forgetLater, forgetLater);
  };
  return async (visit, client, draw, frame) => {
    if (isPaused(visit)) return waitingPageIn(frame, visit);
    const { url, headers } = visit.request;
    const key = JSON.stringify([
      client,
      visit.site.demo,
      url,
      varyingHeaders.map((name) => headers.get(name)),
    ]);
    const begun = pending.get(key);
    if (!begun && pending.size >= pagesMax) return draw();
    // An answer can be read once, so only one request waits for it at a time.
    pending.delete(key);
    const drawing = begun ?? draw();
    const response = await within(waitMs, drawing);
    if (response) return response;
    keep(key, drawing);
    return waitingPageIn(frame, visit);
  };
}

async function waitingPageIn(frame: () => Promise<SiteFrame>, visit: Visit): Promise<Response> {
  const site = await within(
    frameWaitMs,
    frame().catch(() => null),
  );
  return waitingPage({ ...visit, site: site ?? visit.site });
}
