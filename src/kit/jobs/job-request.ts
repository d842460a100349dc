// Who sent a request, as far as that is known without the database.
import { sha256 } from '../base/ids.ts';
import type { Form } from '../http/form.ts';
import type { Route } from '../http/route.ts';
import type { Visit } from '../http/visit.ts';

export const jobsPath = '/traitements';
export const jobCookieName = 'totem_job';

/** A hidden field, for a client that sends a page's form without a browser's headers. It then gets the progress page too. */
export const progressField = { _progress: 'yes' } as const;

/** Shorter keys may be guessed. */
const onceMinLength = 16;

export interface JobRequest {
  readonly route: Route;
  /** Its path and query. */
  readonly address: string;
  readonly session: string | null;
  readonly browser: string | null;
  readonly isFromPage: boolean;
  /** A hash of the method, the address and the form without its idempotency key. Null for an upload. */
  readonly content: string | null;
  readonly once: string | null;
  /** The live number at its arrival. */
  readonly moment: number;
  /** It uses up a link that works once, and its answer opens a session. */
  readonly usesSignInLink: boolean;
  /** The page that it came from. */
  readonly back: string | null;
}

export async function readJobRequest(route: Route, visit: Visit): Promise<JobRequest> {
  const { url } = visit;
  const isPost = route.method === 'POST';
  // The screen gets the same form, or the same refusal.
  const form = isPost && !route.upload ? await visit.form().catch(() => null) : null;
  const address = url.pathname + url.search;
  const names = Object.keys(form?.values ?? {}).filter((name) => name !== 'once');
  const fields = names.map((name) => [name, form?.all(name)]);
  const once = form?.values['once'] ?? '';
  return {
    route,
    address,
    ...cookiesOf(visit),
    isFromPage: isNavigation(visit.request) || (form !== null && asksForProgress(form)),
    content: route.upload ? null : sha256(JSON.stringify([route.method, address, fields])),
    once: once.length >= onceMinLength ? once : null,
    moment: visit.began,
    usesSignInLink: isPost && route.unconfirmed === true && 'token' in visit.params,
    back: pageBefore(visit),
  };
}

export function cookiesOf({ cookie }: Visit): Pick<JobRequest, 'session' | 'browser'> {
  const browser = cookie(jobCookieName) ?? '';
  return { session: cookie('totem_session'), browser: /^[\w-]{20,100}$/.test(browser) ? browser : null };
}

export function asksForProgress(form: Form): boolean {
  return Object.keys(progressField).some((name) => name in form.values);
}

/** Whether a browser will show the answer as a page. Over plain HTTP, browsers send no `Sec-Fetch-Dest`. */
export function isNavigation({ headers }: Request): boolean {
  if (headers.has('x-turbo-request-id')) return true;
  const destination = headers.get('sec-fetch-dest');
  return destination === null ? headers.has('upgrade-insecure-requests') : destination === 'document';
}

function pageBefore({ request, url }: Visit): string | null {
  const referer = request.headers.get('referer') ?? '';
  const from = URL.canParse(referer) ? new URL(referer) : null;
  if (from?.host !== url.host) return null;
  if (from.pathname.includes(`${jobsPath}/`)) return from.searchParams.get('vers');
  const address = from.pathname + from.search;
  return address.length <= 500 ? address : from.pathname;
}
