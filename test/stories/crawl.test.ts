import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formWords } from '#kit/forms/messages.ts';
import { crawl } from '../journey/crawl.ts';

test('the crawler reports dead links, refusals and the example’s text, and stays on the site', async () => {
  const links = [
    '/gone',
    '/moved',
    '/closed',
    '/feed',
    '/stream',
    '//elsewhere.invalid/away',
    ...[1, 2, 3].map((page) => `/acteurs?page=${page}`),
  ];
  const typed = (body: string | ReadableStream, type = 'text/html'): Response =>
    new Response(body, { headers: { 'content-type': type } });
  const pages: Record<string, Response> = {
    '/': typed(links.map((href) => `<a href="${href}">lien</a>`).join('')),
    '/en': typed('<input placeholder="Grenoble"><p>Concours 2014</p>'),
    '/gone': new Response(null, { status: 404 }),
    '/moved': new Response(null, { status: 303, headers: { location: '/private' } }),
    '/private': new Response(null, { status: 403 }),
    '/closed': typed(
      `<main><div class="notice"><p>Clos</p><a href="/">${formWords.back.fr}</a></div></main>`,
    ),
    '/feed': typed('<title>French Tech</title>', 'application/atom+xml'),
    '/stream': typed(new ReadableStream(), 'text/event-stream'),
  };
  const { visited, problems } = await crawl('Anna', async (path) => pages[path] ?? typed(''), {
    ownText: /Concours 2014/,
  });
  assert.deepEqual(
    problems.map((one) => /Anna: (.*? at [\w/]+)/.exec(one)?.[1]),
    [
      'example text at /en',
      'dead link (404) at /gone',
      'refusal (Clos) at /closed',
      'example text at /feed',
      'refusal (403) at /private',
    ],
  );
  assert.deepEqual(
    visited.filter((one) => /page|away/.test(one)),
    ['/acteurs?page=1', '/acteurs?page=2'],
  );
});
