import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { test } from 'node:test';
import { brotliCompressSync, gzipSync } from 'node:zlib';
import { readSources } from '../../../test/house/read-imports.ts';
import { outsideFetch } from './outside-fetch.ts';

test('Brotli is neither asked for nor decoded, no redirection is followed, and a stalled body ends', async (t) => {
  const asked = new Set<unknown>();
  const server = createServer(({ url, headers }, response) => {
    asked.add(headers['accept-encoding']);
    if (url === '/moved') response.writeHead(302, { location: '/gzip' }).end();
    else if (url === '/stalled') response.write('half');
    else if (url === '/gzip') response.writeHead(200, { 'content-encoding': 'gzip' }).end(gzipSync('é'));
    else response.writeHead(200, { 'content-encoding': 'br' }).end(brotliCompressSync('é'));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => server.close().closeAllConnections());
  const base = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  assert.equal(await (await outsideFetch(`${base}/gzip`)).text(), 'é');
  await assert.rejects(outsideFetch(`${base}/br`), /compressed with br/);
  assert.equal((await outsideFetch(`${base}/moved`)).status, 302);
  await assert.rejects(outsideFetch(`${base}/moved`, { redirect: 'error' }), /redirect/);
  const stop = new AbortController();
  const stalled = await outsideFetch(`${base}/stalled`, { signal: stop.signal });
  stop.abort();
  await assert.rejects(stalled.text());
  assert.deepEqual([...asked], ['gzip']);
});

test('on the server, only commands that ask their own instance use the global `fetch`', () => {
  const callers = readSources()
    .filter(({ path, text }) => !/(island|reload-worker)\.ts$/.test(path) && /(?<![.\w])fetch\(/.test(text))
    .map(({ path }) => path);
  assert.deepEqual(callers.sort(), [
    'cli/control.ts',
    // Its `fetch` is an argument.
    'sirene/online/recherche-entreprises.gateway.ts',
  ]);
});
