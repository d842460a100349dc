import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createPushedPages } from './pushed-pages.ts';

test('a change renders the hall’s page once, and few others however many are asked for', async () => {
  const rendered: string[] = [];
  const pageOf = createPushedPages(async ({ url }, demo) => {
    rendered.push(url);
    return new Response(`demo: ${demo}`, { headers: { 'content-encoding': 'gzip' } });
  });
  const others = Array.from({ length: 100 }, (_, rank) => pageOf(`http://localhost/${rank}`, false));
  const hall = [false, false, true, true].map((demo) => pageOf('http://localhost/hall', demo));
  assert.deepEqual(
    (await Promise.all(hall)).map((page) => atob(page ?? '')),
    ['demo: false', 'demo: false', 'demo: true', 'demo: true'],
  );
  assert.deepEqual([rendered.length, (await Promise.all(others)).filter(Boolean).length], [16, 14]);
});
