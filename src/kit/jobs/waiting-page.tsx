import { renderToString } from 'preact-render-to-string';
import { inLang } from '../base/i18n.ts';
import { frameScriptPath } from '../http/embeds.ts';
import type { Visit } from '../http/visit.ts';
import { BareDocument } from '../ui/bare-document.tsx';
import { jobWords } from './messages.ts';

const pauseParameter = '_pause';

/** Whether the reader stopped the waiting page from refreshing. */
export function isPaused({ url }: Visit): boolean {
  return url.searchParams.has(pauseParameter);
}

/** Stands at the address of a page that is not ready, and asks for it again each second, without scripts too. */
export function waitingPage(visit: Visit): Response {
  const w = inLang(jobWords, visit.lang);
  const isFramed = visit.path.includes('/integrer/');
  const paused = isPaused(visit);
  const toggled = new URL(visit.url);
  if (paused) toggled.searchParams.delete(pauseParameter);
  else toggled.searchParams.set(pauseParameter, '1');
  const head = (
    <>
      {/* A visit by Turbo would ignore the `Refresh` header. */}
      <meta name="turbo-visit-control" content="reload" />
      {isFramed && <script type="module" src={frameScriptPath} />}
    </>
  );
  const markup = renderToString(
    <BareDocument visit={visit} title={w.heldUpTitle} head={head} isFramed={isFramed} isBranded>
      <h1>{w.heldUpTitle}</h1>
      <p role="status">{w.preparing}</p>
      <p>
        <a href={toggled.pathname + toggled.search} target="_self" rel="nofollow">
          {paused ? w.resumeRefreshing : w.stopRefreshing}
        </a>
      </p>
    </BareDocument>,
  );
  return new Response(`<!doctype html>${markup}`, {
    status: 202,
    headers: {
      'content-type': 'text/html; charset=utf-8',
      'content-language': visit.lang,
      'cache-control': 'no-store',
      ...(!paused && { refresh: '1' }),
    },
  });
}
