// What the port answers during a first start. It needs no database and no other request.
import { createHash } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { VNode } from 'preact';
import { renderToString } from 'preact-render-to-string';
import type { Lang } from '#kit/base/i18n.ts';
import { jobWords } from '#kit/jobs/messages.ts';
import { BrandMark } from '#kit/ui/frame-parts.tsx';
import { firstStartWords, type StartStep } from './first-start.messages.ts';

const retrySeconds = '2';
const pauseParameter = '_wait';

/** The colours are those of kit/styles/tokens.css. */
const style = `
  body { max-width: 36rem; margin: 8vh auto; padding: 0 1rem; font: 1.1rem/1.5 system-ui, sans-serif; }
  body { background: #f4f7f7; color: #12232b; }
  header { display: flex; gap: 0.6rem; align-items: center; font-size: 1.5rem; font-weight: bold; }
  section + section { margin-top: 2rem; border-top: 1px solid #6a7d85; }
  h1 { line-height: 1.2; }
  a { color: inherit; }
  .brand-mark { width: 2.5rem; fill: currentColor; }
  .brand-lit { fill: #e5532a; }
  @media (prefers-color-scheme: dark) { body { background: #0d171c; color: #e9f0f1; } }`;

/** Always 503, to health checks too: the site does not serve yet. */
export function answerWhileStarting(
  request: IncomingMessage,
  response: ServerResponse,
  step: StartStep,
): void {
  const [path = '', ...search] = (request.url ?? '').split('?');
  const headers = {
    'cache-control': 'no-store',
    'retry-after': retrySeconds,
    'x-content-type-options': 'nosniff',
  };
  if (!['GET', 'HEAD'].includes(request.method ?? '') || /^\/(healthz$|readyz$|api\/)/.test(path)) {
    response.writeHead(503, { ...headers, 'content-type': 'text/plain; charset=utf-8' }).end('starting\n');
    return;
  }
  const query = new URLSearchParams(search.join('?'));
  const isPaused = query.has(pauseParameter);
  if (isPaused) query.delete(pauseParameter);
  else query.set(pauseParameter, '1');
  const lang = /^\/en(\/|$)/.test(path) ? 'en' : 'fr';
  const styleHash = createHash('sha256').update(style).digest('base64');
  response.writeHead(503, {
    ...headers,
    'content-type': 'text/html; charset=utf-8',
    'content-security-policy': `default-src 'none'; style-src 'sha256-${styleHash}'`,
    ...(!isPaused && { refresh: retrySeconds }),
  });
  response.end(
    `<!doctype html>${renderToString(<Page lang={lang} step={step} isPaused={isPaused} toggleHref={`?${query}`} />)}`,
  );
}

interface Props {
  readonly lang: Lang;
  readonly step: StartStep;
  readonly isPaused: boolean;
  readonly toggleHref: string;
}

function Page(props: Props): VNode {
  const { lang } = props;
  return (
    <html lang={lang}>
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <meta name="color-scheme" content="light dark" />
        <title>{`${firstStartWords.title[lang]} · Totem`}</title>
        <style>{style}</style>
      </head>
      <body>
        <header>
          <BrandMark /> Totem
        </header>
        <main>
          <Notice {...props} Heading="h1" />
          <Notice {...props} Heading="h2" lang={lang === 'fr' ? 'en' : 'fr'} />
        </main>
      </body>
    </html>
  );
}

function Notice({ lang, step, isPaused, toggleHref, Heading }: Props & { Heading: 'h1' | 'h2' }): VNode {
  return (
    <section lang={lang}>
      <Heading>{firstStartWords.title[lang]}</Heading>
      <p>{firstStartWords.lead[lang]}</p>
      <p role="status">
        <strong>{firstStartWords[step][lang]}…</strong>
      </p>
      <p>
        <a href={toggleHref}>{(isPaused ? jobWords.resumeRefreshing : jobWords.stopRefreshing)[lang]}</a>
      </p>
    </section>
  );
}
