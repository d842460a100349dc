// A public live page receives its next version in the event stream, and Turbo takes it as the answer to its refresh.
import { wallClock } from '../dates/clock.ts';
import type { PushedPage } from './shared-stream.ts';

/** The clocks of an older page would be visibly late. */
const freshMs = 1_000;

let kept: (PushedPage & { readonly version: number }) | null = null;

/** The path to ask the stream for, if this page is the same for every visitor. */
export function pushedPath(): string | undefined {
  const isPublic = document.body.dataset['livePublic'] !== undefined && location.search === '';
  return isPublic && 'DecompressionStream' in window ? location.pathname : undefined;
}

export function keepPushedPage(version: number, pushed: PushedPage): void {
  kept = { ...pushed, version };
}

/** Runs `refresh`, which starts a Turbo visit. If the page came at this version, the visit makes no request. */
export function withPushedPage(version: number, refresh: () => void): void {
  const page = kept?.version === version && wallClock().getTime() - kept.at < freshMs ? kept.page : null;
  kept = null;
  const answer = (event: Event): void => {
    // The property through which Turbo uses its own prefetched pages.
    if (page !== null) (event as CustomEvent).detail.fetchRequest = { response: responseOf(page) };
  };
  document.addEventListener('turbo:before-fetch-request', answer);
  refresh();
  document.removeEventListener('turbo:before-fetch-request', answer);
}

async function responseOf(page: string): Promise<Response> {
  const bytes = Uint8Array.from(atob(page), (character) => character.charCodeAt(0));
  const html = await new Response(
    new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip')),
  ).text();
  return new Response(html, { headers: { 'content-type': 'text/html; charset=utf-8' } });
}
