// A service worker for live pages. A reload during a cut gets a waiting page that comes back by itself, in place of the browser's
// or the proxy's error page. It stores nothing, and leaves every other request to the browser.
import { retryMs } from './pace.ts';

interface FetchEvent extends Event {
  readonly request: Request;
  respondWith(response: Promise<Response>): void;
}

const words = {
  fr: {
    title: 'Connexion perdue',
    text: 'Cette page se rechargera automatiquement dès que le serveur répondra.',
  },
  en: {
    title: 'Connection lost',
    text: 'This page will reload automatically as soon as the server responds.',
  },
} as const;

const outageFrom = 502;

addEventListener('fetch', (event) => {
  const { request } = event as FetchEvent;
  if (request.mode === 'navigate' && request.method === 'GET')
    (event as FetchEvent).respondWith(pageOrWaitingPage(request));
});

async function pageOrWaitingPage(request: Request): Promise<Response> {
  const response = await fetch(request).catch(() => null);
  if (response && response.status < outageFrom) return response;
  const lang = new URL(request.url).pathname.startsWith('/en/') ? 'en' : 'fr';
  const headers = { 'content-type': 'text/html; charset=utf-8' };
  return new Response(waitingPage(lang), { status: 503, headers });
}

function waitingPage(lang: keyof typeof words): string {
  const { title, text } = words[lang];
  return `<!doctype html><html lang="${lang}"><meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark"><title>${title}</title>
<body style="font: 1.25rem/1.5 system-ui, sans-serif; margin: 10vh auto; max-width: 40rem; padding: 0 1rem">
<main><div role="alert"><h1>${title}</h1><p>${text}</p></div></main>
<script>(async function retry() {
  const response = await fetch(location.href, { signal: AbortSignal.timeout(10000) }).catch(() => null);
  if (response && response.status < ${outageFrom}) location.reload();
  else setTimeout(retry, ${retryMs} * (1 + Math.random()));
})()</script>`;
}
