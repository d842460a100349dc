import { visit } from '@hotwired/turbo';
import {
  clearNotice,
  keepNotice,
  showLostIn,
  showUnconfirmed,
  showUpToDate,
} from './connection-notice.island.ts';
import { pauseMs, retryMs, silenceMs } from './pace.ts';
import { keepPushedPage, pushedPath, withPushedPage } from './pushed-page.island.ts';
import { guardReload, holdReloadWhileLost } from './reload.island.ts';
import { watchSubject } from './watch.island.ts';

// Client behaviour: a page that carries data-live fetches itself again when its subject changes, and morphs.
// When it cannot, it stays on screen and says that it is out of date.

const unknown = -1;
/** A stream that is back and a page that has caught up within this time are not worth an alert. */
const graceMs = 1_000;
/** A request is given up after this long; the time doubles at each attempt, so that a slow line gets through. */
const firstPatienceMs = 5_000;
const longestPatienceMs = 40_000;

let leave = (): void => {};
let following = '';
let followingPath: string | undefined;
/** The last number heard from the stream, unknown while it is lost; and the number that the page on screen holds. */
let heard = unknown;
let drawn = unknown;
/** The last number heard when the page under way was asked for: it holds at least that. Null: the page will say. */
let asked: number | null = unknown;
let soon: ReturnType<typeof setTimeout> | undefined;
let deadline: ReturnType<typeof setTimeout> | undefined;
let patienceMs = firstPatienceMs;
/** When this page last fetched itself, on this browser's monotonic clock. */
let fetched = Number.NEGATIVE_INFINITY;
/** Fetching again would stop the form that is being sent, and is ignored while another page is on its way. */
let busy: 'no' | 'sending' | 'answered' | 'refreshing' | 'visiting' = 'no';
/** Turbo throws a network error again after it was dealt with here. */
let handledError: unknown;

function versionOnPage(): number {
  return Number(document.body.dataset['liveVersion'] ?? unknown);
}

function follow(): void {
  const subject = document.body.dataset['live'] ?? '';
  if (subject !== '') guardReload();
  const path = pushedPath();
  if (subject === following && path === followingPath) return;
  stopFollowing();
  following = subject;
  followingPath = path;
  // Where the page was when it was drawn: what happens before the stream opens is not missed.
  drawn = versionOnPage();
  heard = drawn;
  if (subject === '') return;
  leave = watchSubject(
    { subject, path },
    (version, pushed) => {
      if (version === null) return lose(graceMs);
      if (pushed) keepPushedPage(version, pushed);
      hear(version);
    },
    () => lose(0),
  );
}

function stopFollowing(): void {
  leave();
  leave = () => {};
  following = '';
  clearNotice();
}

function hear(version: number): void {
  // A request sent before or during the cut may never be answered.
  if (heard === unknown && busy !== 'no') setDeadline();
  heard = version;
  if (heard === drawn) showUpToDate();
  catchUp();
}

function lose(noticeInMs: number): void {
  heard = unknown;
  drawn = unknown;
  asked = unknown;
  showLostIn(noticeInMs);
}

function isBehind(): boolean {
  return following !== '' && heard !== unknown && heard !== drawn;
}

function catchUp(pause: number = pauseMs(performance.now() - fetched)): void {
  if (!isBehind()) return;
  showLostIn(silenceMs);
  if (busy !== 'no' || soon) return;
  soon = setTimeout(() => {
    soon = undefined;
    if (busy !== 'no' || !isBehind()) return;
    fetched = performance.now();
    // Turbo's own refresh would wait without asking again whether a form is being sent.
    withPushedPage(heard, () => visit(document.baseURI, { action: 'replace', shouldCacheSnapshot: false }));
    busy = 'refreshing';
    asked = heard;
    setDeadline();
  }, pause);
}

function setDeadline(): void {
  clearTimeout(deadline);
  deadline = setTimeout(() => {
    patienceMs = Math.min(patienceMs * 2, longestPatienceMs);
    fail();
  }, patienceMs);
}

/** The request under way brought no page. The next refresh cancels what is left of it. */
function fail(): void {
  clearTimeout(deadline);
  if (following === '') return;
  if (busy === 'sending' || busy === 'answered') showUnconfirmed(true);
  busy = 'no';
  drawn = unknown;
  showLostIn(0);
  catchUp(retryMs);
}

/** The page that was asked for is on screen; what was heard meanwhile may be missing from it. */
function settle(): void {
  clearTimeout(deadline);
  patienceMs = firstPatienceMs;
  drawn = asked ?? versionOnPage();
  busy = 'no';
  if (heard !== unknown && drawn !== unknown) showUpToDate();
  follow();
  catchUp();
}

/** Whether an answer comes from an outage, and must not take the place of the page. */
function isOutage({ status, headers }: Response): boolean {
  if (status >= 502) return true;
  if (busy !== 'refreshing') return false;
  const isPage = headers.get('content-type')?.startsWith('text/html') === true;
  // Totem's own refusals state their language; a proxy's do not.
  return !isPage || status >= 429 || (status >= 400 && !headers.has('content-language'));
}

/** Left alone, Turbo draws a proxy's error page, and after a network error sends the browser to its own. */
function keepPageOnFailure(): void {
  // Links that are prefetched under the pointer send these events too.
  const isOurs = ({ target }: Event): boolean =>
    following !== '' && (target === document.documentElement || target instanceof HTMLFormElement);
  document.addEventListener('turbo:fetch-request-error', (event) => {
    if (!isOurs(event)) return;
    event.preventDefault();
    handledError = (event as CustomEvent<{ error: unknown }>).detail.error;
    fail();
  });
  document.addEventListener('turbo:before-fetch-response', (event) => {
    const { response } = (event as CustomEvent<{ fetchResponse: { response: Response } }>).detail
      .fetchResponse;
    if (!isOurs(event) || !isOutage(response)) return;
    event.preventDefault();
    fail();
  });
  // A click cancels the refresh under way. Turbo catches that while it waits for the headers, but not while it reads the body.
  window.addEventListener('unhandledrejection', (event) => {
    const aborted = event.reason instanceof DOMException && event.reason.name === 'AbortError';
    if (aborted || event.reason === handledError) event.preventDefault();
  });
}

function trackRequests(): void {
  document.addEventListener('turbo:submit-start', () => {
    clearTimeout(deadline);
    showUnconfirmed(false);
    busy = 'sending';
    asked = heard;
  });
  document.addEventListener('turbo:submit-end', (event) => {
    // Without an answer (another page was asked for), nothing will be drawn for this form.
    const { fetchResponse } = (event as CustomEvent<{ fetchResponse?: unknown }>).detail;
    if (busy !== 'sending') return;
    busy = fetchResponse ? 'answered' : 'no';
    catchUp();
  });
  document.addEventListener('turbo:visit', () => {
    clearTimeout(deadline);
    // The page that a form leads to came with its answer: it was drawn before this moment. Others may come from a cache.
    if (busy !== 'answered') asked = null;
    busy = 'visiting';
  });
  // While a form is on its way, an older page may still be finishing: it settles nothing.
  document.addEventListener('turbo:load', () =>
    busy === 'visiting' || busy === 'refreshing' ? settle() : follow(),
  );
  // A refused form is drawn without a visit.
  document.addEventListener('turbo:render', () => (busy === 'answered' ? settle() : follow()));
}

export function startLivePage(): void {
  keepNotice();
  keepPageOnFailure();
  holdReloadWhileLost();
  trackRequests();
  // The server may be on this machine, so only a request can tell.
  window.addEventListener('offline', () => {
    drawn = unknown;
    catchUp();
  });
  window.addEventListener('pagehide', stopFollowing);
  window.addEventListener('pageshow', follow);
  follow();
}

/**
 * Keeps `aria-busy` off the root element. Turbo sets it there for the length of a visit, where ARIA in HTML
 * allows no such attribute (https://www.w3.org/TR/html-aria/#el-html): on a page that follows a sitting, a screen
 * reader may go silent at each refresh. The form being sent keeps its own `aria-busy`.
 */
export function keepRootPlain(): void {
  const root = document.documentElement;
  new MutationObserver(() => root.removeAttribute('aria-busy')).observe(root, {
    attributeFilter: ['aria-busy'],
  });
}
